import { DiskFullError } from "../errors.ts";
import type { LogFile } from "../files/files.ts";
import type { NodeDiskSpace } from "../files/node-disk-space.ts";
import { storageError } from "../files/node-files.ts";
import { segmentHeaderBytes } from "./log-format.ts";
import type { OpenSegment, Segments } from "./segments.ts";

const reserveBytesMax = 4 * 1024 * 1024;

/** The bytes that are reserved at a time. */
export const reserveBytesFor = (segmentBytes: number): number => Math.min(reserveBytesMax, segmentBytes);

export interface SpaceReserverOptions {
  readonly segments: Segments;
  readonly segmentBytes: number;
  readonly space?: NodeDiskSpace | undefined;
  /** The bytes that the current segment has on disk. */
  readonly reserved: number;
  /** Reserving failed for another reason than a full disk. */
  readonly onFailure: (error: Error) => void;
}

/**
 * Preallocates space ahead of the end of the log, so that writing a batch does not change the metadata of its file. A
 * full disk is therefore noticed while writes still fit. From then on, the next segments are files of the reserve.
 */
export class SpaceReserver {
  readonly #options: SpaceReserverOptions;
  readonly #reserveBytes: number;
  /** The offset up to which the current segment is allocated. */
  #reserved: number;
  #reserving: Promise<void> | null = null;
  /** The file for the next segment. */
  #prepared: LogFile | null = null;
  /** The size of the next segment's file, until it becomes the current segment. */
  #nextBytes = 0;

  constructor(options: SpaceReserverOptions) {
    this.#options = options;
    this.#reserveBytes = reserveBytesFor(options.segmentBytes);
    this.#reserved = options.reserved;
  }

  /** The reservation in progress, if any. It writes zeros, so a batch in its range must wait for it. */
  get pending(): Promise<void> | null {
    return this.#reserving;
  }

  /** The offset up to which the current segment is allocated. */
  get reserved(): number {
    return this.#reserved;
  }

  /** Whether the log can begin another segment without new space. */
  get hasNextFile(): boolean {
    return this.#prepared !== null || this.#options.space?.hasSegment === true;
  }

  /** The preallocated bytes that the log can still write, if the current segment ends at this offset. */
  roomAfter(end: number): number {
    return Math.max(0, this.#reserved - end - (this.#options.space?.marginBytes ?? 0)) + this.#nextBytes;
  }

  /**
   * Whether the current segment should end at this offset. On a full disk, a segment is used until its allocated space
   * runs out.
   */
  isUsedUp(end: number): boolean {
    const { space, segmentBytes } = this.#options;
    if (space === undefined) return end >= segmentBytes;
    const isFilled = this.#reserved - end < space.marginBytes;
    if (space.isLow) return isFilled && this.hasNextFile;
    // Keep using the segment's allocated space unless a next file is ready. Right after a start, a full disk may not
    // have been noticed yet, and this segment may hold all that is left of the reserve.
    return end >= segmentBytes && (isFilled || this.hasNextFile);
  }

  /** Records that a batch extends the current segment to this offset. */
  extendTo(end: number): void {
    this.#reserved = Math.max(this.#reserved, end);
  }

  /** Hands over the file for the segment `sequence`, and prepares it now if necessary. */
  async takeFile(sequence: number): Promise<LogFile> {
    const { space, segments } = this.#options;
    if (this.#prepared === null && space?.isLow !== true) await this.#track(this.#prepare(sequence));
    const prepared = this.#prepared;
    this.#prepared = null;
    if (prepared !== null) return prepared;
    const file = (await segments.recycle(sequence)) ?? (await segments.prepare(sequence, 0));
    this.#nextBytes = await file.size();
    return file;
  }

  /** The file from `takeFile` is now the current segment. */
  rotated(): void {
    this.#reserved = this.#nextBytes;
    this.#nextBytes = 0;
  }

  /** Reserves space ahead of the end, and prepares the next segment when this one is nearly full. */
  reserveAhead(segment: OpenSegment, end: number): void {
    if (this.#reserved - end > this.#reserveBytes / 2 || this.#reserving !== null || this.#prepared !== null) return;
    const { segmentBytes, space } = this.#options;
    const stepBytes = this.#stepBytes;
    if (space?.isLow === true || this.#reserved - end > stepBytes / 2) return;
    const length = Math.min(stepBytes, segmentBytes - this.#reserved);
    this.#reserving = this.#track(
      length > 0 ? this.#extend(segment.file, length) : this.#prepare(segment.header.sequence + 1),
    );
  }

  /** Gives up some of the space after `keptEnd`. Resolves with false if there is none. */
  async release({ file }: OpenSegment, keptEnd: number, bytes: number): Promise<boolean> {
    const length = Math.max(this.#reserved - bytes, keptEnd);
    if (this.#reserving !== null || length >= this.#reserved) return false;
    this.#reserved = length;
    this.#reserving = this.#track(file.truncate(length));
    await this.#reserving;
    return true;
  }

  /** Closes the file that was prepared for the next segment. */
  async close(): Promise<void> {
    await this.#prepared?.close().catch(() => undefined);
  }

  /**
   * How much to preallocate at a time. When free space is short, the log takes only a part of it, since the files of
   * the state machine need some too.
   */
  get #stepBytes(): number {
    const { freeBytes = Number.POSITIVE_INFINITY, floorBytes = 1 } = this.#options.space ?? {};
    return Math.min(this.#reserveBytes, floorBytes * Math.max(1, Math.floor(freeBytes / 4 / floorBytes)));
  }

  async #extend(file: LogFile, length: number): Promise<void> {
    const from = this.#reserved;
    try {
      await file.reserve(from, length);
      this.extendTo(from + length);
    } catch (error) {
      // Even if the disk filled up, a part of the range may have been allocated.
      this.extendTo(await file.size());
      throw error;
    }
  }

  async #prepare(sequence: number): Promise<void> {
    const stepBytes = this.#stepBytes;
    this.#prepared = await this.#options.segments.prepare(sequence, stepBytes);
    this.#nextBytes = segmentHeaderBytes + stepBytes;
  }

  async #track(work: Promise<void>): Promise<void> {
    try {
      await work;
    } catch (cause) {
      const error = storageError("reserve space in", "the log", cause);
      if (error instanceof DiskFullError) this.#options.space?.noteFull(error);
      else this.#options.onFailure(error);
    }
    this.#reserving = null;
  }
}
