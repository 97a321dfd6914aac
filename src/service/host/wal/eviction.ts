/*
 * Evicts old entries of a log from memory. Otherwise a replica would hold its data three times: as its state, as its
 * last snapshot, and as the log since then. An evicted entry is read on the event loop when a module asks for it, as
 * Raft does for a follower that is far behind. The row "memory of a replica" of `npm run bench` shows the effect.
 */
import { crc32 } from "node:zlib";
import { type DiskImage, decodeWithin, type EncodeTarget, EvictedEntry, type LogImage } from "../../../model/index.ts";
import { damageIn, LogCorruptError } from "../errors.ts";
import type { Files } from "../files/files.ts";
import { lengthBytes } from "./frame-codec.ts";
import type { LiveItem } from "./live-index.ts";
import type { OpenSegment } from "./segments.ts";

/**
 * Smaller entries are not evicted: a reference would take about as much memory, and reading many of them would take
 * long.
 */
const evictedBytesMin = 1_024;

/** An entry in a batch. `offset` counts from the start of the batch. */
export interface BatchEntry {
  readonly item: LiveItem;
  readonly index: number;
  readonly value: unknown;
  readonly offset: number;
  readonly length: number;
  readonly checksum: number;
}

/** A durable entry that is still in memory. */
interface Resident {
  readonly entry: BatchEntry;
  readonly segment: number;
  readonly evicted: EvictedEntry;
}

type Read = NonNullable<Files["readNow"]>;

const entryOnDisk = (read: Read, path: string, offset: number, length: number, checksum: number): EvictedEntry =>
  new EvictedEntry(() => {
    let bytes: Uint8Array;
    try {
      bytes = read(path, offset, length);
    } catch (error) {
      throw damageIn(error, path, offset) ?? error;
    }
    if (crc32(bytes) !== checksum) throw new LogCorruptError(path, offset, "an entry was damaged after it was synced");
    return decodeWithin(bytes, 0, length);
  });

/** Replaces large durable entries of an image by references to the disk, except for the latest of each log. */
export class Eviction {
  readonly #image: DiskImage;
  readonly #read: Read | undefined;
  readonly #bytesMax: number;
  readonly #resident = new WeakMap<LiveItem, { readonly queue: Resident[]; bytes: number }>();
  #buffered: BatchEntry[] = [];

  /** Without `bytesMax`, or with files that can't be read synchronously, everything stays in memory. */
  constructor(image: DiskImage, files: Files, bytesMax: number | undefined) {
    this.#image = image;
    this.#read = bytesMax === undefined ? undefined : files.readNow?.bind(files);
    this.#bytesMax = bytesMax ?? 0;
  }

  /**
   * Notes an entry that was just encoded. It occupies the last `size` bytes of the buffer, including its length prefix.
   */
  add(item: LiveItem, index: number, value: unknown, { bytes, at }: EncodeTarget, size: number): void {
    if (this.#read === undefined || size < evictedBytesMin) return;
    const length = size - lengthBytes;
    const offset = at - length;
    this.#buffered.push({ item, index, value, offset, length, checksum: crc32(bytes.subarray(offset, at)) });
  }

  /** The buffer becomes a batch. Returns its entries, for `durable`. */
  seal(): readonly BatchEntry[] {
    return this.#buffered.splice(0);
  }

  /** A batch is durable at `start` of a segment. */
  durable(entries: readonly BatchEntry[], { path, header }: OpenSegment, start: number): void {
    for (const entry of entries) {
      const { item, offset, length, checksum } = entry;
      const resident = this.#resident.get(item) ?? { queue: [], bytes: 0 };
      this.#resident.set(item, resident);
      const evicted = entryOnDisk(this.#read!, path, start + offset, length, checksum);
      resident.queue.push({ entry, segment: header.sequence, evicted });
      resident.bytes += length;
      while (resident.bytes > this.#bytesMax && resident.queue.length > 1) {
        const oldest = resident.queue.shift()!;
        resident.bytes -= oldest.entry.length;
        this.#evict(oldest);
      }
    }
  }

  #evict({ entry: { item, index, value }, segment, evicted }: Resident): void {
    const log: LogImage | undefined = this.#image.get(item.path)?.logs.get(item.name);
    if (log === undefined || index < log.first || log.entries[index - log.first] !== value) return;
    // Evict only if the entry is still live in this segment. If compaction has moved it, this copy will be deleted with
    // the segment.
    if (item.runs.some((run) => run.segment === segment && run.from <= index && index < run.from + run.count))
      log.entries[index - log.first] = evicted;
  }
}
