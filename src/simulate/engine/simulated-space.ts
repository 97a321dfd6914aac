import type { DiskSpace } from "../../model/files/disk-space.ts";
import { type DiskImage, encode } from "../../model/index.ts";

/** Small, so that short runs use up a reserve. */
const floorBytes = 512;
const baseBytes = 16 * floorBytes;
/** What a disk has free before the fault: limited, so that protocols prepare for it. */
const freeBytes = 64 * floorBytes;
/** What a log has preallocated in any case. */
const aheadBytes = 4 * floorBytes;

/** Counts only what was written. An empty log joins the image without a write, when a module first looks at it. */
const bytesIn = (image: DiskImage): number =>
  encode(
    [...image.values()].flatMap(({ records, logs }) => [
      ...records,
      ...[...logs.values()].flatMap((log) => log.entries),
    ]),
  ).length;

/** What a node keeps on its disk. */
export interface SpaceSite {
  image(): DiskImage;
  filesBytes(): number;
}

/** What a disk held when it filled, and the reserve that it had. */
interface Filled {
  readonly logBytes: number;
  readonly filesBytes: number;
  readonly reserveBytes: number;
}

/**
 * The space on the disk of a simulated node. While the disk is full, its records, logs and synced files together may
 * grow by the reserve, and what they free returns to it. A write beyond that waits until the disk has space again.
 */
export class SimulatedSpace implements DiskSpace {
  readonly floorBytes: number = floorBytes;
  loggedBytes = 0;
  readonly #site: SpaceSite;
  #targetBytes = 0;
  #filled: Filled | null = null;
  /** The bytes of files that have space on the full disk. */
  #writtenBytes = 0;
  /** The size of the image, until a write changes it or a crash replaces it. */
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
    // Discarded entries take no space here.
  }

  /** Another program takes the free space. Without `hasReserve`, it was first. */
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

  /** Counts a frame that is already in the image. Returns whether it has found space. */
  write(frame: unknown): boolean {
    this.#measured = null;
    this.loggedBytes += encode(frame).length;
    return this.reserveBytes >= 0;
  }

  /** Returns whether the files have found space, as a sync needs. */
  writeFiles(): boolean {
    if (this.unwrittenBytes > Math.max(0, this.reserveBytes)) return false;
    this.#writtenBytes = this.#site.filesBytes();
    return true;
  }
}
