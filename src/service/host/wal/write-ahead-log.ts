import type { DiskImage, Frame, Storage } from "../../../model/index.ts";
import type { LogCorruptError } from "../errors.ts";
import type { LogSpace } from "../files/node-disk-space.ts";
import { storageError } from "../files/node-files.ts";
import type { SegmentExtent } from "../repair/verify-parts.ts";
import { BatchBuilder, type SealedBatch } from "./batch-builder.ts";
import { Compactor } from "./compactor.ts";
import { Eviction } from "./eviction.ts";
import { FullDiskWait } from "./full-disk-wait.ts";
import type { LiveIndex } from "./live-index.ts";
import { loadLog } from "./load-log.ts";
import { batchHeaderBytes, seedOf } from "./log-format.ts";
import type { WriteAheadLogOptions } from "./log-options.ts";
import type { Replay } from "./replay.ts";
import { type OpenSegment, Segments } from "./segments.ts";
import { reserveBytesFor, SpaceReserver } from "./space-reserver.ts";

/** After this time without a write, an empty batch marks all earlier ones as synced. */
const idleMarkMs = 100;
/**
 * A log that began a new segment within this time counts as busy. A busy log frees its old segments soon enough without
 * a planned compaction.
 */
const busyMs = 20_000;

/**
 * The disk of one node. `write` encodes frames into a buffer. `flush` writes the buffer as one batch, with one write
 * and one sync, off the event loop. Only one batch is written at a time, so frames that arrive during a sync share the
 * next one. After each batch, the log reserves space for later ones and compacts old segments.
 */
export class WriteAheadLog implements Storage {
  /** The state that the log adds up to. The caller keeps it up to date when it writes frames. */
  readonly image: DiskImage;
  readonly #options: WriteAheadLogOptions;
  readonly #segments: Segments;
  readonly #live: LiveIndex;
  readonly #eviction: Eviction;
  readonly #batch: BatchBuilder;
  readonly #space: SpaceReserver;
  readonly #compactor: Compactor;
  readonly #fullDisk = new FullDiskWait(async (error, shortage) => {
    const { space } = this.#options;
    space?.noteFull(error);
    return (await space?.lendToLog(shortage)) === true;
  });
  #segment: OpenSegment;
  #seed: number;
  #end: number;
  #chain: number;
  /** Number of frames in the batch that is being built. */
  #waiting = 0;
  /** The position of the last frame from `write`. */
  #position = 0;
  /** The next batch starts a new segment. */
  #rotating = false;
  #rotatedAt = performance.now();
  /** The last segment that compaction plans to free. If it is the current segment, the next batch ends it. */
  #lastPlanned = 0;
  /** The bytes of all batches, without what compaction has rewritten. */
  #loggedBytes: number;
  /** The part of the pending batch that lies beyond the preallocated space. On a full disk, the reserve must supply it. */
  #missingBytes = 0;
  #writing: Promise<void> | null = null;
  #writingSince = 0;
  #idle: NodeJS.Timeout | null = null;
  /** Whether the last batch was empty, which marks all earlier ones as synced. */
  #marked = true;
  #over = false;
  #failure: Error | null = null;
  #removing: Promise<void> | null = null;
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
    this.#segment = segment;
    this.#seed = seedOf(segment.header.salt);
    this.#end = segment.end;
    this.#chain = segment.chain;
    this.#live = replay.live;
    this.image = image;
    this.#eviction = new Eviction(image, options.files, options.residentBytesMax);
    this.#batch = new BatchBuilder(replay.live, this.#eviction, replay.defined);
    this.#space = new SpaceReserver({
      ...options,
      segments,
      reserved: Math.max(segment.end, sizes.get(segment.header.sequence) ?? 0),
      onFailure: (error) => this.#fail(error),
    });
    sizes.delete(segment.header.sequence);
    const { live, firstNeeded } = replay;
    const { segmentBytes } = options;
    this.#compactor = new Compactor({
      segments,
      segmentBytes,
      live,
      image,
      batch: this.#batch,
      sizes,
      firstNeeded,
      onDamage: (sequence, error) => this.#noteDamage(sequence, error),
    });
    this.#loggedBytes = this.size.bytes;
    if (options.space !== undefined) options.space.log = this.#asOwnerOfSpace();
    if (this.#space.isUsedUp(segment.end)) this.#rotateSoon();
  }

  /** Opens the log of a directory, or creates one. @throws LogCorruptError, DiskFullError, StorageFailedError. */
  static async open(options: WriteAheadLogOptions): Promise<WriteAheadLog> {
    const { directory, files } = options;
    await files.makeDirectory(directory);
    const segments = new Segments(files, directory, options.space);
    const { replay, image, sizes, last, tail } = await loadLog(segments);
    await options.onRead?.(tail, image);
    await segments.removeUnfinished();
    const sequence = options.firstSequence ?? 1;
    const first = { sequence, base: 0, firstNeeded: sequence, chain: 0, previousEnd: 0 };
    const segment = await (last
      ? segments.reopen(last)
      : segments.beginFirst(first, reserveBytesFor(options.segmentBytes)));
    if (tail !== null && tail.torn > 0) options.onTornTail?.(tail.path, tail.torn);
    if (last === null) {
      replay.segment(sequence);
      replay.trim(sequence);
    }
    sizes.set(segment.header.sequence, await segment.file.size());
    const log = new WriteAheadLog(options, segments, sizes, segment, replay, image);
    // The last process may have been killed between a sync and its note. The next batch must begin at a noted position.
    await log.#fullDisk.write({ path: segment.path, length: 0, bytes: 0 }, async () => log.#noteSynced());
    await log.#compactor.removeBefore(replay.firstNeeded);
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
    const { bytes, segments } = this.#compactor.size;
    return { bytes: bytes + this.#end, live: this.#live.bytes, segments: segments + 1 };
  }

  /** The synced part of each segment, except for the segments that are being replaced because of damage. */
  get extents(): readonly SegmentExtent[] {
    return [...this.#segments.ends]
      .filter(([sequence]) => sequence > this.#compactor.damaged)
      .map(([sequence, end]) => ({ sequence, end, path: this.#segments.path(sequence) }));
  }

  /**
   * Frees the segments up to a damaged one, by rewriting their live data. That data is still in memory, except for old,
   * large entries. If one of those is damaged, the log asks for a snapshot, through `DiskSpace.needsSnapshot`.
   */
  async rewrite(sequence: number, damage: LogCorruptError): Promise<void> {
    await this.#options.files.makeDirectory(this.#options.directory);
    this.#noteDamage(sequence, damage);
    // The first batch ends the current segment, and the second one begins the next.
    await this.writeDurably([]);
    await this.writeDurably([]);
  }

  /** Age of the pending write in milliseconds; 0 if there is none. */
  get pendingMs(): number {
    return this.#writing === null ? 0 : performance.now() - this.#writingSince;
  }

  /** Buffers all writes of one step. They are durable once `onDurable` reports `position` or a later one. */
  write(frame: Frame, position: number): void {
    if (this.#over) return;
    this.#options.onFrame?.(frame);
    for (const write of frame) this.#batch.put(write);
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
    this.#options.onFrame?.(frame);
    for (const write of frame) this.#batch.put(write);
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
    this.#over = true;
    this.#fullDisk.set(false);
    await this.#writing;
    await this.#space.pending;
    // The next process to open the directory must not see files disappear.
    await this.#removing?.catch(() => undefined);
    await this.#segment.file.close().catch(() => undefined);
    await this.#space.close();
  }

  /** Writes the buffer. Resolves when it is durable, or the log has failed. */
  async drained(): Promise<void> {
    while (!this.#over && (this.#waiting > 0 || this.#writing !== null)) {
      this.flush();
      await this.#writing;
    }
  }

  #begin(): void {
    this.#writing = this.#writeBatch().catch((cause: unknown) => {
      this.#writing = null;
      this.#fail(cause);
    });
  }

  async #writeBatch(): Promise<void> {
    this.#writingSince = performance.now();
    await this.#fullDisk.write({ path: this.#segment.path, length: 0, bytes: 0 }, async () => {
      if (this.#rotating) await this.#rotate();
      // More frames may arrive during the wait. They go into this batch too, so ask `before` again until nothing is
      // due.
      for (let due = this.#options.before?.(); due; due = this.#options.before?.()) await due;
    });
    const start = this.#end;
    const position = this.#position;
    const trim = this.#compactor.trimming;
    const batch = this.#seal();
    const entries = this.#eviction.seal();
    this.#missingBytes = Math.max(0, this.#end - this.#space.reserved);
    if (this.#missingBytes > 0) {
      // Wait until the zeros for this range are written, since they would overwrite the batch.
      await this.#space.pending;
      this.#space.extendTo(this.#end);
    }
    const shortage = { path: this.#segment.path, length: this.#end, bytes: this.#missingBytes };
    await this.#fullDisk.write(shortage, async () => {
      await this.#segment.file.writeDurably(batch.bytes, start);
      this.#noteSynced();
    });
    this.#missingBytes = 0;
    this.#syncs++;
    const syncMs = performance.now() - this.#writingSince;
    this.#syncMsMax = Math.max(this.#syncMsMax, syncMs);
    this.#writing = null;
    this.#batch.recycle(batch);
    if (this.#over) return;
    this.#eviction.durable(entries, this.#segment, start);
    this.#options.onDurable(position, syncMs);
    if (trim > this.#compactor.firstNeeded) {
      this.#removing = this.#removeBefore(trim);
      await this.#removing;
    }
    if (this.#over) return;
    // If a rotation is due, the next batch prepares its segment itself.
    if (!this.#rotating) this.#space.reserveAhead(this.#segment, this.#end);
    this.#reclaim();
    this.#markWhenIdle();
  }

  #noteDamage(sequence: number, error: LogCorruptError): void {
    if (sequence <= this.#compactor.damaged || !this.#segments.ends.has(sequence)) return;
    this.#compactor.damaged = sequence;
    this.#options.onDamage?.(error);
  }

  async #removeBefore(sequence: number): Promise<void> {
    const compactor = this.#compactor;
    await compactor.removeBefore(sequence);
    if (compactor.damaged === 0 || compactor.damaged >= sequence) return;
    compactor.damaged = 0;
    this.#options.onDamage?.(null);
  }

  /** Writes a batch if that helps to free a segment. */
  #reclaim(): void {
    const before = this.#batch.bytes;
    const { space } = this.#options;
    // Rewritten data is slightly larger than planned, so a compaction may use half of a spare file's margin to finish.
    const roomBytes =
      space?.isLow === true
        ? space.reserveBytes + this.#compactor.neededBytes + space.marginBytes / 2
        : Number.POSITIVE_INFINITY;
    const hasWork = this.#compactor.reclaim(this.#end, roomBytes);
    this.#loggedBytes -= this.#batch.bytes - before;
    if (!hasWork && this.#lastPlanned < this.#segment.header.sequence) return;
    this.#waiting++;
    this.flush();
  }

  /** Frees the dead part of the log, including that of the current segment, which a quiet log would keep for days. */
  #compact(isUrgent: boolean): void {
    const space = this.#options.space!;
    if (this.#over) return;
    // The damaged segments go first. They may have waited for space, and a quiet log has no batch that would try again.
    if (this.#compactor.damaged > 0) return this.#writing === null ? this.#reclaim() : undefined;
    if (!isUrgent && performance.now() - this.#rotatedAt < busyMs) return;
    const { isLow, freeBytes, spareBytes, floorBytes } = space;
    const nextRoomBytes = isLow && !this.#space.hasNextFile ? -1 : freeBytes + spareBytes;
    this.#lastPlanned = this.#compactor.plan(this.#segment.header.sequence, this.#end, {
      cost: isLow ? 1 / 4 : 1,
      gainBytesMin: isUrgent ? floorBytes : 8 * floorBytes,
      roomBytes: freeBytes + spareBytes + this.#space.roomAfter(this.#end),
      nextRoomBytes,
    });
    if (this.#lastPlanned > 0 && this.#writing === null) this.#reclaim();
  }

  #asOwnerOfSpace(): LogSpace {
    return {
      roomBytes: () =>
        this.#space.roomAfter(this.#rotating ? Number.POSITIVE_INFINITY : this.#end) -
        this.#missingBytes -
        this.#batch.bytes,
      compactionBytes: () => this.#compactor.neededBytes,
      loggedBytes: () => this.#loggedBytes,
      needsSnapshot: () => this.#compactor.isBlocked,
      isWaiting: () => this.#fullDisk.isWaiting,
      compact: (isUrgent) => this.#compact(isUrgent),
      hasNextFile: () => this.#space.hasNextFile,
      release: async (bytes, keptBytes) =>
        !this.#over &&
        !this.#rotating &&
        // Keep room for one more batch header, or the next start would think that the file was truncated.
        this.#space.release(this.#segment, this.#end + this.#batch.bytes + batchHeaderBytes + keptBytes, bytes),
    };
  }

  /** Seals the buffer as a batch. Later frames go into the next one. */
  #seal(): SealedBatch {
    const position = this.#segment.header.base + this.#end;
    // Only one batch is written at a time, so everything before this one is synced.
    const header = { frames: this.#waiting, chain: this.#chain, position, synced: position };
    const batch = this.#batch.seal(header, this.#seed);
    this.#chain = batch.chain;
    this.#marked = this.#waiting === 0;
    this.#waiting = 0;
    this.#end += batch.bytes.length;
    this.#loggedBytes += batch.bytes.length;
    const isLast = Math.max(this.#compactor.damaged, this.#lastPlanned) === this.#segment.header.sequence;
    if (isLast || this.#space.isUsedUp(this.#end)) this.#rotateSoon();
    return batch;
  }

  /** From now on, frames are encoded for the next segment, with its numbering. */
  #rotateSoon(): void {
    this.#rotating = true;
    this.#batch.startSegment(this.#segment.header.sequence + 1);
  }

  async #rotate(): Promise<void> {
    await this.#space.pending;
    const old = this.#segment;
    const { sequence, base } = old.header;
    const header = {
      sequence: sequence + 1,
      base: base + this.#end,
      firstNeeded: this.#compactor.firstNeeded,
      chain: this.#chain,
      previousEnd: this.#end,
    };
    this.#segment = await this.#segments.begin(header, await this.#space.takeFile(sequence + 1));
    await old.file.close();
    this.#compactor.add(sequence, this.#space.reserved);
    this.#seed = seedOf(this.#segment.header.salt);
    this.#end = this.#segment.end;
    this.#space.rotated();
    this.#rotatedAt = performance.now();
    this.#rotating = false;
    this.#noteSynced();
  }

  #noteSynced(): void {
    const { sequence } = this.#segment.header;
    this.#segments.ends.set(sequence, this.#end);
    this.#options.onSynced?.({ sequence, end: this.#end, fileBytes: this.#space.reserved });
  }

  #fail(cause: unknown): void {
    if (this.#over) return;
    this.#over = true;
    this.#failure = storageError("write to", this.#segment.path, cause);
    this.#options.onFailure(this.#failure);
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
