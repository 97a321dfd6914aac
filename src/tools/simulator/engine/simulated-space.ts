import type { DiskSpace } from "../../../model/files/disk-space.ts";
import { type DiskImage, encode } from "../../../model/index.ts";

/** `DiskSpace.floorBytes` in the simulator. It is small, so that even short runs can use up a reserve. */
const floorBytes = 512;
const baseBytes = 16 * floorBytes;
/** The free space that a disk reports before it fills. It is finite, so that protocols prepare for a full disk. */
const freeBytes = 64 * floorBytes;
/** The space that a log always has preallocated, even without a reserve. */
const aheadBytes = 4 * floorBytes;

/**
 * The encoded size of the records and log entries in an image. Empty logs take no space, because a module adds one to
 * the image just by looking at it, without any write.
 */
const bytesIn = (image: DiskImage): number =>
  encode(
    [...image.values()].flatMap(({ records, logs }) => [
      ...records,
      ...[...logs.values()].flatMap((log) => log.entries),
    ]),
  ).length;

/** Access to what a node has stored: its disk image and the size of its files. */
export interface SpaceSite {
  image(): DiskImage;
  filesBytes(): number;
}

/** The sizes of the log, the files and the reserve at the moment when the disk filled. */
interface Filled {
  readonly logBytes: number;
  readonly filesBytes: number;
  readonly reserveBytes: number;
}

/**
 * The space on the disk of a simulated node. While the disk is full, its records, logs and synced files together may
 * grow only by the size of the reserve. Space that they free goes back to the reserve. A write that does not fit waits
 * until the disk has space again.
 */
export class SimulatedSpace implements DiskSpace {
  readonly floorBytes: number = floorBytes;
  loggedBytes = 0;
  readonly #site: SpaceSite;
  #targetBytes = 0;
  #filled: Filled | null = null;
  /** The number of file bytes that have been stored on the full disk. The remaining bytes wait in memory. */
  #writtenBytes = 0;
  /** Caches the size of the disk image. A write clears the cache, and a crash invalidates it by replacing the image. */
  #measured: { readonly image: DiskImage; readonly bytes: number } | null = null;

  constructor(site: SpaceSite) {
    this.#site = site;
  }

  get #logBytes(): number {
    const image = this.#site.image();
    if (this.#measured?.image !== image) this.#measured = { image, bytes: bytesIn(image) };
    return this.#measured.bytes;
  }

  get isLow(): boolean {
    return this.#filled !== null;
  }

  get freeBytes(): number {
    return this.isLow ? 0 : freeBytes;
  }

  get reserveBytes(): number {
    if (this.#filled === null) return aheadBytes + this.#targetBytes;
    const { logBytes, filesBytes, reserveBytes } = this.#filled;
    this.#writtenBytes = Math.min(this.#writtenBytes, this.#site.filesBytes());
    return reserveBytes + logBytes + filesBytes - this.#logBytes - this.#writtenBytes;
  }

  get filesRoomBytes(): number {
    return this.freeBytes + this.reserveBytes - this.unwrittenBytes - floorBytes;
  }

  get unwrittenBytes(): number {
    return this.isLow ? Math.max(0, this.#site.filesBytes() - this.#writtenBytes) : 0;
  }

  reserveFor(bytes: number): void {
    this.#targetBytes = baseBytes + Math.floor(bytes);
  }

  compactLog(): void {
    // There is nothing to do: in the simulator, discarded log entries free their space at once.
  }

  /**
   * Fills the disk, as if another program took all free space. If `hasReserve` is false, that happened before the node
   * could allocate its reserve.
   */
  fill(hasReserve: boolean): void {
    this.#writtenBytes = this.#site.filesBytes();
    this.#filled = {
      logBytes: this.#logBytes,
      filesBytes: this.#writtenBytes,
      reserveBytes: aheadBytes + (hasReserve ? this.#targetBytes : 0),
    };
  }

  free(): void {
    this.#filled = null;
  }

  /** Accounts for a frame that has just been applied to the image. Returns whether the disk has room for it. */
  write(frame: unknown): boolean {
    this.#measured = null;
    this.loggedBytes += encode(frame).length;
    return this.reserveBytes >= 0;
  }

  /** Takes space for the unwritten bytes of the files, which a sync requires. Returns false if they do not fit. */
  writeFiles(): boolean {
    if (this.unwrittenBytes > Math.max(0, this.reserveBytes)) return false;
    this.#writtenBytes = this.#site.filesBytes();
    return true;
  }
}
