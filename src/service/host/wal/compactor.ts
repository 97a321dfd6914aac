import { assert, type DiskImage, entryAt, type LogImage } from "../../../model/index.ts";
import { LogCorruptError } from "../errors.ts";
import type { BatchBuilder } from "./batch-builder.ts";
import { type LiveIndex, runIn } from "./live-index.ts";
import type { Segments } from "./segments.ts";

/** Compaction rewrites at most this much live data in one batch, so that other writes do not wait long. */
const compactionBytesMax = 256 * 1024;
/** On a full disk, a batch should fit into the margin at the end of a spare file. */
const fullDiskBytesMax = 64 * 1024;

/** What a compaction may cost, and what it must gain. */
export interface CompactionTerms {
  /** Rewriting one live byte is worthwhile if it frees more than this many dead bytes. */
  readonly cost: number;
  readonly gainBytesMin: number;
  /**
   * The most live bytes that there is room to rewrite: `roomBytes` from a closed segment, `nextRoomBytes` from the
   * current segment.
   */
  readonly roomBytes: number;
  readonly nextRoomBytes: number;
}

/**
 * Reads an evicted entry back into memory, where it stays until its new copy is durable. Returns the damage if it
 * can't.
 */
const reload = (log: LogImage, index: number): LogCorruptError | null => {
  try {
    log.entries[index - log.first] = entryAt(log, index);
    return null;
  } catch (error) {
    if (error instanceof LogCorruptError) return error;
    throw error;
  }
};

export interface CompactorOptions {
  readonly segments: Segments;
  readonly segmentBytes: number;
  readonly live: LiveIndex;
  readonly image: DiskImage;
  readonly batch: BatchBuilder;
  /** Sizes of all segments but the current one, by sequence, oldest first. */
  readonly sizes: Map<number, number>;
  readonly firstNeeded: number;
  readonly onDamage: (segment: number, error: LogCorruptError) => void;
}

/**
 * Frees old segments, oldest first. The live data of a segment is rewritten to the tail of the log, a slice per batch.
 * When none is left, a batch records that the segment is no longer needed. The file is deleted only after that batch is
 * durable, so that recovery can tell a freed segment from a lost one.
 */
export class Compactor {
  /** The sequence number of the last damaged segment. All segments up to it are freed as soon as possible. */
  damaged = 0;
  /** The last step met a damaged entry that is not in memory. Its segment stays until a snapshot discards the entry. */
  isBlocked = false;
  readonly #options: CompactorOptions;
  readonly #sizes: Map<number, number>;
  #firstNeeded: number;
  #trimming = 0;
  /** The last segment of the plan. All segments up to it are freed, however much of them is live. */
  #planned = 0;

  constructor(options: CompactorOptions) {
    this.#options = options;
    this.#sizes = options.sizes;
    this.#firstNeeded = options.firstNeeded;
  }

  /** The oldest segment that recovery needs, according to what is durable. */
  get firstNeeded(): number {
    return this.#firstNeeded;
  }

  /** Segments before this one can be deleted once the batch that is being built is durable. */
  get trimming(): number {
    return this.#trimming;
  }

  /** Bytes and number of all segments but the current one. */
  get size(): { readonly bytes: number; readonly segments: number } {
    let bytes = 0;
    for (const size of this.#sizes.values()) bytes += size;
    return { bytes, segments: this.#sizes.size };
  }

  /**
   * The space that the plan still needs: the most live bytes in any planned segment, since each segment is freed before
   * the next is rewritten.
   */
  get neededBytes(): number {
    let bytes = 0;
    for (let sequence = this.#firstNeeded; sequence <= this.#planned; sequence++)
      bytes = Math.max(bytes, this.#options.live.bytesIn(sequence));
    return bytes;
  }

  /** Takes over a segment that is full. */
  add(sequence: number, bytes: number): void {
    this.#sizes.set(sequence, bytes);
  }

  /**
   * Plans to free the oldest segments, choosing their number for the highest net gain. Returns the last planned
   * segment, or 0.
   */
  plan(current: number, currentBytes: number, terms: CompactionTerms): number {
    let gain = 0;
    let best = terms.gainBytesMin;
    this.#planned = 0;
    for (const [sequence, bytes] of [...this.#sizes, [current, currentBytes] as const]) {
      const liveBytes = this.#options.live.bytesIn(sequence);
      if (liveBytes > (sequence === current ? terms.nextRoomBytes : terms.roomBytes)) break;
      gain += bytes - liveBytes - terms.cost * liveBytes;
      if (gain > best) {
        best = gain;
        this.#planned = sequence;
      }
    }
    return this.#planned;
  }

  /**
   * Does one step of freeing the oldest segment, and returns whether the batch has to be written. A segment without
   * live data is trimmed. Any other segment is compacted if it is planned or damaged, or if the segment or the whole
   * log is mostly dead.
   *
   * On a full disk, `roomBytes` is finite, and only planned or damaged segments are compacted. Their remaining live
   * data must fit into `roomBytes`, since the disk may have filled after the plan was made.
   */
  reclaim(currentSegmentBytes: number, roomBytes: number): boolean {
    const { live, batch, segmentBytes } = this.#options;
    this.isBlocked = false;
    const oldest = this.#sizes.keys().next().value;
    if (oldest === undefined || this.#trimming > oldest) return false;
    const bytes = this.size.bytes + currentSegmentBytes;
    // Compact a nearly dead segment, or its few live records would keep the whole file, which every start has to read.
    const isSparse = live.bytesIn(oldest) < segmentBytes / 32;
    const isDiskFull = roomBytes < Number.POSITIVE_INFINITY;
    const isWasteful = !isDiskFull && (isSparse || bytes > 2 * (live.bytes + segmentBytes));
    const isDue = isWasteful || (oldest <= Math.max(this.#planned, this.damaged) && live.bytesIn(oldest) <= roomBytes);
    const bytesMax = isDiskFull ? fullDiskBytesMax : compactionBytesMax;
    if (!(isDue && this.#compact(oldest, bytesMax)) && live.holder(oldest) !== undefined) return false;
    if (live.holder(oldest) === undefined) {
      this.#trimming = oldest + 1;
      batch.trim(this.#trimming);
    }
    return true;
  }

  /** Deletes the segments before `sequence`. */
  async removeBefore(sequence: number): Promise<void> {
    const { live, segments } = this.#options;
    this.#firstNeeded = sequence;
    for (const old of [...this.#sizes.keys()]) {
      if (old >= sequence) continue;
      this.#sizes.delete(old);
      live.drop(old);
      await segments.remove(old);
    }
  }

  /**
   * Rewrites some live data of a segment to the tail. Returns false if it meets a damaged entry.
   */
  #compact(segment: number, bytesMax: number): boolean {
    const { live, batch, image, onDamage } = this.#options;
    const start = batch.bytes;
    const isFull = (): boolean => batch.bytes - start >= bytesMax;
    for (let item = live.holder(segment); item !== undefined && !isFull(); item = live.holder(segment)) {
      const module = image.get(item.path);
      if (item.recordSegment === segment)
        batch.put({ kind: "set", path: item.path, name: item.name, value: module?.records.get(item.name) });
      const log = module?.logs.get(item.name);
      batch.define(item);
      if (item.cutSegment === segment) batch.repeatCut(item);
      for (let run = runIn(item, segment); run !== undefined && !isFull(); run = runIn(item, segment)) {
        const index = run.from;
        assert(log !== undefined && index >= log.first, `${item.path}.${item.name} has no entry ${index} to keep`);
        const damage = reload(log, index);
        if (damage !== null) {
          this.#planned = 0;
          this.isBlocked = true;
          onDamage(segment, damage);
          return false;
        }
        batch.append(item, index, log.entries[index - log.first]);
      }
    }
    return true;
  }
}
