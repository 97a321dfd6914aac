import { join } from "node:path";
import type { DiskSpace } from "../../../model/files/disk-space.ts";
import { DiskFullError } from "../errors.ts";
import { DiskUsage } from "./disk-usage.ts";
import type { Files } from "./files.ts";
import { storageError } from "./node-files.ts";
import { blockBytes, ReserveFiles, type Shortage, wantedFor } from "./reserve-files.ts";

/** The reserve is a fifth larger than needed, for the margins of its spare files. */
const marginFactor = 1.2;

const checkMs = 1_000;
/** The part of the reserve that does not depend on the data. Small volumes and small segments get less. */
const baseBytesMax = 8 * 1024 * 1024;
const baseBytesMin = 64 * 1024;
const fileBytesMax = 32 * 1024 * 1024;
/**
 * Free space counts as ample if it is at least this many times the base reserve, since the writes in flight can't fill
 * that much.
 */
const ampleFactor = 32;
/**
 * After a start on a full disk, the reserve releases nothing for this many checks. A start removes files and writes
 * them again from the log, so their space is needed again soon.
 */
const startChecks = 5;

/** What `NodeDiskSpace` needs to know about the log's disk space, and can ask the log to do. */
export interface LogSpace {
  /** Preallocated bytes, minus those that wait to be written. */
  roomBytes(): number;
  /** The space that a compaction in progress still needs before it can free any. */
  compactionBytes(): number;
  loggedBytes(): number;
  needsSnapshot(): boolean;
  isWaiting(): boolean;
  /** Starts to free the dead part of the log, if that is worthwhile. */
  compact(isUrgent: boolean): void;
  /** Whether the log can begin another segment without allocating space. */
  hasNextFile(): boolean;
  /** Frees preallocated space, except for `keptBytes`. Resolves with false if no more is left. */
  release(bytes: number, keptBytes: number): Promise<boolean>;
}

/** What `NodeDiskSpace` needs to know about the files of a state machine. */
export interface FilesSpace {
  readonly unwrittenBytes: number;
  readonly isWaiting: boolean;
}

export interface NodeDiskSpaceOptions {
  /** The data directory. */
  readonly directory: string;
  readonly files: Files;
  /** The bytes that the log preallocates at a time. */
  readonly aheadBytes: number;
  /** Called with an error when the disk becomes full, and with null when it has space again. */
  readonly onSpace: (lack: DiskFullError | null) => void;
  readonly onFailure: (error: Error) => void;
}

/**
 * Decides whether the disk of a node is full, and keeps its reserve, which consists of *spare files*. The disk counts
 * as full (`isLow`) from the first allocation that fails, until the whole reserve and some headroom could be allocated
 * again. Meanwhile the log uses spare files as its segments, and turns dead segments back into spare files. So the same
 * space is reused however long the disk stays full.
 */
export class NodeDiskSpace implements DiskSpace {
  readonly usage: DiskUsage;
  readonly floorBytes: number;
  /**
   * A segment in a spare file is closed this many bytes before the end of the file, so that its last batch still fits.
   */
  readonly marginBytes: number;
  log: LogSpace | null = null;
  files: FilesSpace | null = null;
  /**
   * The size of the damaged data that a repair has set aside. It counts as room, since the first new data removes it.
   */
  asideBytes = 0;
  readonly #options: NodeDiskSpaceOptions;
  readonly #reserve: ReserveFiles;
  readonly #baseBytes: number;
  /** The size that the reserve should have. In a new directory it is 0 until a module asks for a reserve. */
  #targetBytes: number;
  /** The last call of `reserveFor` raised the target, which means that clients are writing. */
  #isGrowing = false;
  #isLow = false;
  #checksToWait = 0;
  #checking: Promise<void> | null = null;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;

  private constructor(options: NodeDiskSpaceOptions, reserve: ReserveFiles, usage: DiskUsage) {
    this.#options = options;
    this.#reserve = reserve;
    this.usage = usage;
    this.#targetBytes = reserve.bytes;
    const byVolume = usage.sizeBytes > 0 ? usage.sizeBytes / 8 : baseBytesMax;
    const baseBytes = Math.max(baseBytesMin, Math.min(baseBytesMax, 8 * options.aheadBytes, byVolume));
    this.floorBytes = blockBytes * Math.floor(baseBytes / 16 / blockBytes);
    this.#baseBytes = 16 * this.floorBytes;
    this.marginBytes = (5 * this.floorBytes) / 8;
  }

  static async open(options: NodeDiskSpaceOptions): Promise<NodeDiskSpace> {
    const { directory, files } = options;
    const usage = new DiskUsage(directory);
    await usage.update();
    const space = new NodeDiskSpace(options, await ReserveFiles.open(files, join(directory, "reserve")), usage);
    if (space.#looksFull) {
      space.#checksToWait = startChecks;
      space.noteFull(storageError("reserve space in", directory, { code: "ENOSPC" }) as DiskFullError);
    }
    space.#timer = setInterval(() => space.#check(), checkMs).unref();
    return space;
  }

  get isLow(): boolean {
    return this.#isLow;
  }

  get freeBytes(): number {
    const { freeBytes, sizeBytes } = this.usage;
    if (this.#isLow) return 0;
    return sizeBytes > 0 && freeBytes < ampleFactor * this.#baseBytes ? freeBytes : Number.POSITIVE_INFINITY;
  }

  get reserveBytes(): number {
    return this.spareBytes + this.#otherBytes;
  }

  get filesRoomBytes(): number {
    // This is what `lendToFiles` can give. Unlike the log, files can use a spare file's margin too.
    const lentBytes = Math.max(0, this.#reserve.bytes - 2 * this.floorBytes) + this.#otherBytes - this.floorBytes;
    return this.freeBytes + lentBytes - this.unwrittenBytes;
  }

  get unwrittenBytes(): number {
    return this.files?.unwrittenBytes ?? 0;
  }

  get loggedBytes(): number {
    return this.log?.loggedBytes() ?? 0;
  }

  get needsSnapshot(): boolean {
    return this.log?.needsSnapshot() === true;
  }

  /** What the log can write to the spare files. */
  get spareBytes(): number {
    return this.#reserve.sum((bytes) => Math.max(0, bytes - this.marginBytes));
  }

  /** Whether a spare file is large enough for a segment. */
  get hasSegment(): boolean {
    return this.#reserve.sum((bytes) => Number(bytes >= 2 * this.marginBytes)) > 0;
  }

  /** The size of the spare files, and the size that they should have. */
  get size(): { readonly bytes: number; readonly targetBytes: number } {
    return { bytes: this.#reserve.bytes, targetBytes: this.#targetBytes };
  }

  reserveFor(bytes: number, mayShrink: boolean): void {
    const targetBytes = this.#baseBytes + blockBytes * Math.floor((marginFactor * bytes) / blockBytes);
    this.#isGrowing = targetBytes > this.#targetBytes && this.#targetBytes > 0;
    this.#targetBytes = mayShrink ? targetBytes : Math.max(this.#targetBytes, targetBytes);
    if (this.#reserve.bytes < this.#targetBytes) this.#adjustSoon();
  }

  compactLog(): void {
    // Wait until the step has ended: within a step, the log's image has writes that its batch doesn't have yet.
    setImmediate(() => this.log?.compact(true));
  }

  /** Records that the disk is full, because an allocation or a write has failed. */
  noteFull(error: DiskFullError): void {
    if (this.#isLow) return;
    this.#isLow = true;
    this.#options.onSpace(error);
  }

  /** Moves a spare file to `path`, for a segment. Resolves with its size, or with null if there is none. */
  takeSegment(path: string): Promise<number | null> {
    return this.#reserve.take(path, 2 * this.marginBytes);
  }

  /** Removes a file durably. On a full disk the reserve keeps its space. */
  remove(path: string): Promise<void> {
    return this.#isLow ? this.#reserve.recycle(path) : this.#options.files.remove(path);
  }

  /** Frees space for a write of the log, for which every output waits. Resolves with false if there is none. */
  async lendToLog(shortage: Shortage): Promise<boolean> {
    const wanted = wantedFor(shortage.bytes);
    if (await this.#reserve.lend(wanted, shortage)) return true;
    // The spare files are empty. If the batch is waiting for another file, such as the list of features, give up some
    // of the log's preallocated space: the log can't use it until that file is written.
    if (shortage.length > 0 || this.log === null) return false;
    return this.log.release(wanted, this.log.hasNextFile() ? 0 : this.floorBytes / 4);
  }

  /**
   * Frees space for a write of a state machine's file. An urgent write, such as one that a sync waits for, may use most
   * of the reserve. Other writes get only what the reserve has beyond its target: nothing waits for them, and a
   * compaction may remove their file first. Even an urgent write leaves room for a running log compaction, which frees
   * nothing until it is complete.
   */
  async lendToFiles(shortage: Shortage, isUrgent: boolean): Promise<boolean> {
    const wanted = wantedFor(shortage.bytes);
    if (this.#compactionBytes > 0 && this.reserveBytes < wanted) return false;
    const excess = this.#reserve.bytes - (isUrgent ? 2 * this.floorBytes : this.#targetBytes);
    if (excess >= (isUrgent ? 1 : wanted)) return this.#reserve.lend(Math.min(excess, wanted), shortage);
    return isUrgent && (await this.log?.release(wanted, this.floorBytes)) === true;
  }

  /** Resolves when the reserve no longer changes. */
  async close(): Promise<void> {
    this.#isOver = true;
    clearInterval(this.#timer);
    await this.#checking;
    await this.#reserve.settled();
  }

  get #compactionBytes(): number {
    return this.log?.compactionBytes() ?? 0;
  }

  /** The room outside the spare files, minus what the log's compaction needs. */
  get #otherBytes(): number {
    return this.asideBytes + (this.log?.roomBytes() ?? 0) - (this.#isLow ? this.#compactionBytes : 0);
  }

  /**
   * Whether the file system reports almost no free space. An idle node has no failing write to tell it that the disk is
   * full.
   */
  get #looksFull(): boolean {
    const { freeBytes, sizeBytes } = this.usage;
    return sizeBytes > 0 && freeBytes < this.floorBytes;
  }

  #check(): void {
    if (this.#checksToWait > 0) this.#checksToWait--;
    this.log?.compact(this.#isLow);
    this.#adjustSoon();
  }

  #adjustSoon(): void {
    if (this.#isOver) return;
    this.#checking ??= this.#adjust()
      .catch((cause: unknown) => {
        const error = storageError("reserve space in", this.#options.directory, cause);
        if (error instanceof DiskFullError) this.noteFull(error);
        else this.#options.onFailure(error);
      })
      .finally(() => {
        this.#checking = null;
      });
  }

  /** Brings the reserve to its size. @throws DiskFullError. */
  async #adjust(): Promise<void> {
    await this.usage.update();
    const reserve = this.#reserve;
    const wasLow = this.#isLow;
    const fileBytes = Math.max(
      this.#baseBytes / 4,
      Math.min(fileBytesMax, 2 ** Math.floor(Math.log2(this.#targetBytes / 16))),
    );
    // Recycled files can have any size. Join the small ones, which are useless as segments.
    while (!this.#isOver && (await reserve.join(fileBytes / 2)));
    // Files of an unsuitable size are replaced. A reserve of one large file would leave the log no second segment to
    // continue in.
    const isOdd = (bytes: number): boolean => bytes < fileBytes / 2 || bytes > 4 * fileBytes;
    const oddBytes = (): number => reserve.sum((bytes) => (isOdd(bytes) ? bytes : 0));
    const mayReplace = this.freeBytes > oddBytes() + this.#baseBytes;
    const headroomBytes = wasLow || this.#looksFull ? this.#baseBytes / 4 : 0;
    // Allocating competes with the log's writes. So on a disk with ample space, postpone half of the data-dependent
    // part until clients pause. Only a large deletion needs that half.
    const mayWait = this.#isGrowing && this.freeBytes === Number.POSITIVE_INFINITY;
    const laterBytes = mayWait ? (this.#targetBytes - this.#baseBytes) / 2 : 0;
    const wantedBytes = this.#targetBytes - laterBytes + headroomBytes + (mayReplace ? oddBytes() : 0);
    // If the current segment is a large recycled file, its unused tail may have the space that the reserve lacks.
    const tailBytes = wasLow ? (this.log?.roomBytes() ?? 0) - this.#baseBytes / 4 : 0;
    if (reserve.bytes < wantedBytes && reserve.bytes + tailBytes > wantedBytes + fileBytes)
      await this.log!.release(tailBytes, this.floorBytes);
    // Don't grow the reserve while the log waits for space, since the log would take each new file at once.
    while (reserve.bytes < wantedBytes && !this.#isOver && this.log?.isWaiting() !== true)
      await reserve.grow(fileBytes);
    const isWaiting = this.log?.isWaiting() === true || this.files?.isWaiting === true;
    if (this.#isOver || this.#isLow !== wasLow || isWaiting || this.#checksToWait > 0) return;
    const excess = reserve.bytes - this.#targetBytes;
    const wholeFiles = excess > 2 * fileBytes ? excess - (excess % fileBytes) : 0;
    const unwanted = oddBytes() > 0 ? Math.min(excess, oddBytes()) : wholeFiles;
    await reserve.release(headroomBytes > 0 ? excess : unwanted, isOdd);
    if (!wasLow) return;
    await this.usage.update();
    // The log may have taken a file for its next segment in the meantime.
    await reserve.settled();
    if (reserve.bytes < this.#targetBytes) return;
    this.#isLow = false;
    this.#options.onSpace(null);
  }
}
