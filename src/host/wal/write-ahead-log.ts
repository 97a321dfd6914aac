import {
  assert,
  type DiskImage,
  type EncodeTarget,
  entryAt,
  type Frame,
  PlainDataError,
  type Storage,
  type Write,
} from "../../model/index.ts";
import { isRangeError } from "../../model/plain/realm.ts";
import { DiskFullError, LogCorruptError } from "../errors.ts";
import type { LogFile } from "../files/files.ts";
import { storageError } from "../files/node-files.ts";
import { Eviction } from "./eviction.ts";
import { putAppend, putCutBefore, putCutFrom, putDefine, putForget, putSet, putTrim } from "./frame-codec.ts";
import { FullDiskWait } from "./full-disk-wait.ts";
import { type LiveIndex, type LiveItem, runIn } from "./live-index.ts";
import { aligned, batchHeaderBytes, padded, sealBatch, seedOf } from "./log-format.ts";
import type { WriteAheadLogOptions } from "./log-options.ts";
import { Replay } from "./replay.ts";
import { type OpenSegment, Segments } from "./segments.ts";

/** Space reserved ahead of the end, so that writing a batch does not change the metadata of its file. */
const reserveBytesMax = 4 * 1024 * 1024;
/** Delay before reserving space is retried. */
const retryMs = 1_000;
/** Larger batch buffers are not reused. */
const bufferBytesKeptMax = 8 * 1024 * 1024;
/** Compaction rewrites at most this much live data in one batch, so that other writes do not wait long. */
const compactionBytesMax = 256 * 1024;
/** After this time without a write, an empty batch marks all earlier ones as synced. */
const idleMarkMs = 100;

const freshBuffer = (): EncodeTarget => ({ bytes: new Uint8Array(64 * 1024), at: batchHeaderBytes });

/** @throws LogCorruptError if an entry of a log is missing although all batches are intact. */
const imageOf = (replay: Replay, { path, end }: OpenSegment): DiskImage => {
  try {
    return replay.image();
  } catch (cause) {
    if (!(isRangeError(cause) || cause instanceof PlainDataError)) throw cause;
    throw new LogCorruptError(path, end, `the log up to here has gaps (${cause.message})`);
  }
};

/**
 * The disk of one node. `write` encodes frames into a buffer. `flush` writes the buffer as one batch, with one write
 * and one sync, off the event loop. Only one batch is written at a time, so frames that arrive during a sync share the
 * next one. Compaction: live records of the oldest segment are rewritten to the tail, then the segment is deleted.
 */
export class WriteAheadLog implements Storage {
  /** The state that the log adds up to. The caller keeps it up to date when it writes frames. */
  readonly image: DiskImage;
  readonly #options: WriteAheadLogOptions;
  readonly #segments: Segments;
  readonly #sizes: Map<number, number>;
  readonly #live: LiveIndex;
  readonly #eviction: Eviction;
  #segment: OpenSegment;
  #seed: number;
  #end: number;
  #chain: number;
  #reserved: number;
  #reserving: Promise<void> | null = null;
  #firstNeeded: number;
  #buffer: EncodeTarget = freshBuffer();
  /** The buffer of the last batch, for reuse. */
  #spare: EncodeTarget | null = null;
  #waiting = 0;
  #position = 0;
  /** The next batch starts a new segment. */
  #rotating = false;
  #writing: Promise<void> | null = null;
  #writingSince = 0;
  #idle: NodeJS.Timeout | null = null;
  #marked = true;
  #over = false;
  #failure: Error | null = null;
  #prepared: Promise<LogFile> | null = null;
  /** Set while there is no space to reserve: the timer for the next attempt. */
  #spaceLow: NodeJS.Timeout | null = null;
  #isLow = false;
  readonly #fullDisk = new FullDiskWait((error) => this.#reportSpaceLow(error));
  #removing: Promise<void> | null = null;
  /** Segments before this one are deleted once the batch that records this is durable. */
  #trimming = 0;
  /** Number of paths and names defined in the current segment. */
  #defined: number;
  readonly #reserveBytes: number;
  #frames = 0;
  #syncs = 0;
  #syncMsMax = 0;

  private constructor(
    options: WriteAheadLogOptions,
    segments: Segments,
    sizes: Map<number, number>,
    segment: OpenSegment,
    replay: Replay,
    image: DiskImage,
  ) {
    this.#options = options;
    this.#segments = segments;
    this.#sizes = sizes;
    this.#segment = segment;
    this.#seed = seedOf(segment.header.salt);
    this.#end = segment.end;
    this.#chain = segment.chain;
    this.#reserveBytes = Math.min(reserveBytesMax, options.segmentBytes);
    this.#reserved = Math.max(segment.end, sizes.get(segment.header.sequence) ?? 0);
    sizes.delete(segment.header.sequence);
    this.#live = replay.live;
    this.#defined = replay.defined;
    this.#firstNeeded = replay.firstNeeded;
    this.image = image;
    this.#eviction = new Eviction(image, options.files, options.residentBytesMax);
    if (segment.end >= options.segmentBytes) this.#rotateSoon();
  }

  /** Opens the log of a directory, or creates one. @throws LogCorruptError, DiskFullError, StorageFailedError. */
  static async open(options: WriteAheadLogOptions): Promise<WriteAheadLog> {
    const { directory, files } = options;
    await files.makeDirectory(directory);
    const segments = new Segments(files, directory);
    const replay = new Replay();
    const { last, sizes, torn } = await segments.readAll(replay);
    if (last !== null && torn > 0) {
      sizes.set(last.header.sequence, last.end);
      options.onTornTail?.(last.path, torn);
    }
    const first = { sequence: 1, base: 0, firstNeeded: 1, chain: 0, previousEnd: 0 };
    const reserve = Math.min(reserveBytesMax, options.segmentBytes);
    const segment = last ?? (await segments.begin(first, await segments.prepare(1, reserve)));
    if (last === null) {
      replay.segment(1);
      sizes.set(1, segment.end + reserve);
    }
    const log = new WriteAheadLog(options, segments, sizes, segment, replay, imageOf(replay, segment));
    await log.#removeBefore(replay.firstNeeded);
    return log;
  }

  /** Number of frames and syncs, and the longest sync in milliseconds. */
  get counts(): { readonly frames: number; readonly syncs: number; readonly syncMsMax: number } {
    return { frames: this.#frames, syncs: this.#syncs, syncMsMax: this.#syncMsMax };
  }

  /** Resets the longest sync. */
  resetMaxima(): void {
    this.#syncMsMax = 0;
  }

  /** Bytes of all segments, bytes of live data in them, and the number of segments. */
  get size(): { readonly bytes: number; readonly live: number; readonly segments: number } {
    let bytes = 0;
    for (const size of this.#sizes.values()) bytes += size;
    return { bytes: bytes + this.#end, live: this.#live.bytes, segments: this.#sizes.size + 1 };
  }

  /** Age of the pending write in milliseconds; 0 if there is none. */
  get pendingMs(): number {
    return this.#writing === null ? 0 : performance.now() - this.#writingSince;
  }

  /** Buffers all writes of one step. They are durable once `onDurable` reports `position` or a later one. */
  write(frame: Frame, position: number): void {
    if (this.#over) return;
    for (const write of frame) this.#put(write);
    this.#waiting++;
    this.#frames++;
    this.#position = position;
  }

  /** Writes the buffer as a batch. If another batch is pending, the buffer is written after it. */
  flush(): void {
    if (this.#over || this.#writing !== null || this.#waiting === 0) return;
    this.#begin();
  }

  /** Writes a frame outside of any step. Resolves when it is durable. @throws the error with which the log failed. */
  async writeDurably(frame: Frame): Promise<void> {
    for (const write of frame) this.#put(write);
    this.#waiting++;
    await this.drained();
    if (this.#failure !== null) throw this.#failure;
  }

  /** Whether writes wait for space on a full disk. Off at first: then such a write fails, and the log with it. */
  waitForSpace(isOn: boolean): void {
    this.#fullDisk.set(isOn);
  }

  /** Writes the buffer, marks everything as synced, and closes the files. */
  async close(): Promise<void> {
    if (!this.#over) {
      await this.drained();
      if (!this.#marked) this.#mark();
      await this.#writing;
    }
    await this.abandon();
  }

  /** Closes the files after the pending write, like a crash. */
  async abandon(): Promise<void> {
    if (this.#idle !== null) clearTimeout(this.#idle);
    if (this.#spaceLow !== null) clearTimeout(this.#spaceLow);
    this.#over = true;
    this.#fullDisk.set(false);
    await this.#writing;
    await this.#reserving;
    // The next process to open the directory must not see files disappear.
    await this.#removing?.catch(() => undefined);
    const files = [this.#segment.file, await this.#prepared?.catch(() => null)];
    for (const file of files) await file?.close().catch(() => undefined);
  }

  /** Writes the buffer. Resolves when it is durable, or the log has failed. */
  async drained(): Promise<void> {
    while (!this.#over && (this.#waiting > 0 || this.#writing !== null)) {
      this.flush();
      await this.#writing;
    }
  }

  #put(write: Write): void {
    const live = this.#live;
    if (write.kind === "forget") {
      const any = live.anyAt(write.path);
      if (any === undefined) return;
      putForget(this.#buffer, this.#slot(any));
      live.forget(write.path);
      return;
    }
    const item = live.item(write.path, write.name);
    // The log starts at a higher index already.
    if (write.kind === "cut-before" && write.index <= item.cut) return;
    const slot = this.#slot(item);
    if (write.kind === "set") live.set(item, putSet(this.#buffer, slot, write.value));
    else if (write.kind === "append") {
      const last = item.runs.at(-1);
      // An empty log continues where it was truncated.
      const index = last === undefined ? item.cut : last.from + last.count;
      this.#append(item, index, write.value);
    } else if (write.kind === "cut-from") {
      putCutFrom(this.#buffer, slot, write.index);
      live.cutFrom(item, write.index);
    } else {
      putCutBefore(this.#buffer, slot, write.index);
      live.cutBefore(item, write.index);
    }
  }

  #append(item: LiveItem, index: number, value: unknown): void {
    const size = putAppend(this.#buffer, item.slot, index, value);
    this.#live.put(item, index, size);
    this.#eviction.add(item, index, value, this.#buffer, size);
  }

  #slot(item: LiveItem): number {
    if (item.era === this.#live.era) return item.slot;
    putDefine(this.#buffer, item.path, item.name);
    this.#live.number(item, this.#defined++);
    return item.slot;
  }

  #begin(): void {
    this.#writing = this.#writeBatch().catch((cause: unknown) => {
      this.#writing = null;
      this.#fail(cause);
    });
  }

  async #writeBatch(): Promise<void> {
    this.#writingSince = performance.now();
    await this.#fullDisk.write(this.#segment.path, async () => {
      if (this.#rotating) await this.#rotate();
      // More frames may arrive in the meantime. They go into this batch too, and may have needs of their own.
      for (let due = this.#options.before?.(); due; due = this.#options.before?.()) await due;
    });
    const { target, bytes, start, position, trim } = this.#seal();
    const entries = this.#eviction.seal();
    if (this.#end > this.#reserved) {
      // Wait until the zeros for this range are written, since they would overwrite the batch.
      await this.#reserving;
      this.#reserved = Math.max(this.#reserved, this.#end);
    }
    await this.#fullDisk.write(this.#segment.path, () => this.#segment.file.writeDurably(bytes, start));
    this.#syncs++;
    this.#syncMsMax = Math.max(this.#syncMsMax, performance.now() - this.#writingSince);
    this.#writing = null;
    if (target.bytes.length <= bufferBytesKeptMax) this.#spare = target;
    if (this.#over) return;
    this.#eviction.durable(entries, this.#segment, start);
    this.#options.onDurable(position);
    if (trim > this.#firstNeeded) {
      this.#removing = this.#removeBefore(trim);
      await this.#removing;
    }
    this.#reserveAhead();
    this.#reclaim();
    this.#markWhenIdle();
  }

  /** Seals the buffer as a batch. Later frames go into the next one. */
  #seal(): { target: EncodeTarget; bytes: Uint8Array; start: number; position: number; trim: number } {
    const target = this.#buffer;
    const start = this.#end;
    const length = aligned(target.at);
    if (length > target.bytes.length) target.bytes = padded(target.bytes, length);
    target.bytes.fill(0, target.at, length);
    const { base } = this.#segment.header;
    this.#chain = sealBatch(
      target.bytes.subarray(0, target.at),
      // Only one batch is written at a time, so everything before this one is synced.
      { frames: this.#waiting, chain: this.#chain, position: base + start, synced: base + start },
      this.#seed,
    );
    const sealed = {
      target,
      bytes: target.bytes.subarray(0, length),
      start,
      position: this.#position,
      trim: this.#trimming,
    };
    target.at = batchHeaderBytes;
    this.#marked = this.#waiting === 0;
    this.#waiting = 0;
    this.#buffer = this.#spare ?? freshBuffer();
    this.#spare = null;
    this.#end = start + length;
    if (this.#end >= this.#options.segmentBytes) this.#rotateSoon();
    return sealed;
  }

  /** From now on, frames are encoded for the next segment, with its numbering. */
  #rotateSoon(): void {
    this.#rotating = true;
    this.#live.segment = this.#segment.header.sequence + 1;
    this.#live.era++;
    this.#defined = 0;
  }

  async #rotate(): Promise<void> {
    await this.#reserving;
    const old = this.#segment;
    const { sequence, base } = old.header;
    const header = {
      sequence: sequence + 1,
      base: base + this.#end,
      firstNeeded: this.#firstNeeded,
      chain: this.#chain,
      previousEnd: this.#end,
    };
    const prepared = this.#prepared ?? this.#segments.prepare(sequence + 1, this.#reserveBytes);
    this.#prepared = null;
    this.#segment = await this.#segments.begin(header, await prepared);
    await old.file.close();
    this.#sizes.set(sequence, this.#end);
    this.#seed = seedOf(this.#segment.header.salt);
    this.#end = this.#segment.end;
    this.#reserved = this.#end + this.#reserveBytes;
    this.#rotating = false;
  }

  /** Reserves space ahead of the end, and prepares the next segment when this one is nearly full. */
  #reserveAhead(): void {
    if (this.#reserving !== null || this.#spaceLow !== null) return;
    // The next batch prepares its segment itself. But while space is low, writes are refused, so none may come.
    if (this.#rotating && (!this.#isLow || this.#writing !== null)) return;
    // A batch may have waited for space although nothing is left to reserve, as on a copy-on-write file system.
    if (this.#reserved - this.#end > this.#reserveBytes / 2 || this.#prepared !== null) return this.#reportSpaceBack();
    const { segmentBytes } = this.#options;
    if (this.#reserved < segmentBytes) {
      const from = this.#reserved;
      const length = Math.min(this.#reserveBytes, segmentBytes - from);
      this.#reserving = this.#ahead(
        this.#segment.file.reserve(from, length).then(() => {
          this.#reserved = Math.max(this.#reserved, from + length);
        }),
      );
    } else {
      const prepared = this.#segments.prepare(this.#segment.header.sequence + 1, this.#reserveBytes);
      this.#prepared = prepared;
      this.#reserving = this.#ahead(prepared.then(() => undefined));
    }
  }

  /** A full disk is noticed here first, while writes still fit into the reserved space. */
  #ahead(work: Promise<void>): Promise<void> {
    return work.then(
      () => {
        this.#reserving = null;
        this.#reportSpaceBack();
      },
      (error: Error) => {
        this.#reserving = null;
        this.#prepared = null;
        if (!(error instanceof DiskFullError)) return this.#fail(error);
        // Retry after a delay, since each attempt uses up some of the remaining space. Don't rely on the next write to
        // retry: there may be none.
        this.#spaceLow = setTimeout(() => this.#retryReserve(), retryMs).unref();
        this.#reportSpaceLow(error);
      },
    );
  }

  #reportSpaceLow(error: DiskFullError): void {
    if (this.#isLow) return;
    this.#isLow = true;
    this.#options.onSpaceLow?.(error);
  }

  #reportSpaceBack(): void {
    if (!this.#isLow) return;
    this.#isLow = false;
    this.#options.onSpaceBack?.();
  }

  #retryReserve(): void {
    this.#spaceLow = null;
    if (!this.#over) this.#reserveAhead();
  }

  #fail(cause: unknown): void {
    if (this.#over) return;
    this.#over = true;
    this.#failure = storageError("write to", this.#segment.path, cause);
    this.#options.onFailure(this.#failure);
  }

  /** Deletes the oldest segment if it has no live data. Compacts it if it or the whole log is mostly dead. */
  #reclaim(): void {
    const oldest = this.#sizes.keys().next().value;
    if (oldest === undefined || this.#trimming > oldest) return;
    const { bytes, live } = this.size;
    const { segmentBytes } = this.#options;
    // A few records would keep a whole segment, which each start reads.
    const isSparse = this.#live.bytesIn(oldest) < segmentBytes / 32;
    if (isSparse || bytes > 2 * (live + segmentBytes)) this.#compact(oldest);
    else if (this.#live.holder(oldest) !== undefined) return;
    if (this.#live.holder(oldest) === undefined) {
      this.#trimming = oldest + 1;
      putTrim(this.#buffer, this.#trimming);
    }
    this.#waiting++;
    this.flush();
  }

  /** Rewrites some live data of a segment to the tail. */
  #compact(segment: number): void {
    const start = this.#buffer.at;
    const isFull = (): boolean => this.#buffer.at - start >= compactionBytesMax;
    for (let item = this.#live.holder(segment); item !== undefined && !isFull(); item = this.#live.holder(segment)) {
      const module = this.image.get(item.path);
      if (item.recordSegment === segment)
        this.#put({ kind: "set", path: item.path, name: item.name, value: module?.records.get(item.name) });
      const log = module?.logs.get(item.name);
      const slot = this.#slot(item);
      if (item.cutSegment === segment) {
        putCutBefore(this.#buffer, slot, item.cut);
        this.#live.cutBefore(item, item.cut);
      }
      for (let run = runIn(item, segment); run !== undefined && !isFull(); run = runIn(item, segment)) {
        const index = run.from;
        assert(log !== undefined && index >= log.first, `${item.path}.${item.name} has no entry ${index} to keep`);
        // Back in memory until the new copy is durable.
        log.entries[index - log.first] = entryAt(log, index);
        this.#append(item, index, log.entries[index - log.first]);
      }
    }
  }

  async #removeBefore(sequence: number): Promise<void> {
    this.#firstNeeded = sequence;
    for (const old of [...this.#sizes.keys()]) {
      if (old >= sequence) continue;
      this.#sizes.delete(old);
      this.#live.drop(old);
      await this.#segments.remove(old);
    }
  }

  /**
   * After a pause, writes an empty batch that marks everything before it as synced. From then on, damage there is
   * distinguishable from a torn write.
   */
  #markWhenIdle(): void {
    if (this.#marked || this.#waiting > 0) return;
    if (this.#idle === null) this.#idle = setTimeout(() => this.#mark(), idleMarkMs).unref();
    else this.#idle.refresh();
  }

  #mark(): void {
    if (!this.#over && !this.#marked && this.#writing === null && this.#waiting === 0) this.#begin();
  }
}
