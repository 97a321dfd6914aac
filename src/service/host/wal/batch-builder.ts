import type { EncodeTarget, Write } from "../../../model/index.ts";
import type { Eviction } from "./eviction.ts";
import { putAppend, putCutBefore, putCutFrom, putDefine, putForget, putSet, putTrim } from "./frame-codec.ts";
import type { LiveIndex, LiveItem } from "./live-index.ts";
import { aligned, type BatchHeader, batchHeaderBytes, padded, sealBatch } from "./log-format.ts";

/** Larger batch buffers are not reused. */
const bufferBytesKeptMax = 8 * 1024 * 1024;

const freshBuffer = (): EncodeTarget => ({ bytes: new Uint8Array(64 * 1024), at: batchHeaderBytes });

/** A batch with its header and padding, ready to be written. */
export interface SealedBatch {
  readonly bytes: Uint8Array;
  /** The checksum that the next batch continues from. */
  readonly chain: number;
  /** The buffer that holds `bytes`. */
  readonly buffer: EncodeTarget;
}

/** Encodes writes into the next batch, and records in the live index which segment holds each of them. */
export class BatchBuilder {
  readonly #live: LiveIndex;
  readonly #eviction: Eviction;
  #buffer: EncodeTarget = freshBuffer();
  /** The buffer of the last batch, for reuse. */
  #spare: EncodeTarget | null = null;
  /** Number of paths and names defined in the current segment. */
  #defined: number;

  constructor(live: LiveIndex, eviction: Eviction, defined: number) {
    this.#live = live;
    this.#eviction = eviction;
    this.#defined = defined;
  }

  /** Size of the batch so far. */
  get bytes(): number {
    return this.#buffer.at;
  }

  put(write: Write): void {
    const live = this.#live;
    if (write.kind === "forget") {
      const any = live.anyAt(write.path);
      if (any === undefined) return;
      putForget(this.#buffer, this.define(any));
      live.forget(write.path);
      return;
    }
    const item = live.item(write.path, write.name);
    // The log starts at a higher index already.
    if (write.kind === "cut-before" && write.index <= item.cut) return;
    const slot = this.define(item);
    if (write.kind === "set") live.set(item, putSet(this.#buffer, slot, write.value));
    else if (write.kind === "append") {
      const last = item.runs.at(-1);
      // An empty log continues where it was truncated.
      const index = last === undefined ? item.cut : last.from + last.count;
      this.append(item, index, write.value);
    } else if (write.kind === "cut-from") {
      putCutFrom(this.#buffer, slot, write.index);
      live.cutFrom(item, write.index);
    } else {
      putCutBefore(this.#buffer, slot, write.index);
      live.cutBefore(item, write.index);
    }
  }

  /** Encodes the log entry at `index`. The item must be defined in the current segment. */
  append(item: LiveItem, index: number, value: unknown): void {
    const size = putAppend(this.#buffer, item.slot, index, value);
    this.#live.put(item, index, size);
    this.#eviction.add(item, index, value, this.#buffer, size);
  }

  /** Returns the slot that stands for an item in the current segment, and defines it there if necessary. */
  define(item: LiveItem): number {
    if (item.era === this.#live.era) return item.slot;
    putDefine(this.#buffer, item.path, item.name);
    this.#live.number(item, this.#defined++);
    return item.slot;
  }

  /** Encodes the index at which a log starts again, so that the segment with the earlier copy can be deleted. */
  repeatCut(item: LiveItem): void {
    putCutBefore(this.#buffer, this.define(item), item.cut);
    this.#live.cutBefore(item, item.cut);
  }

  /** Records that the segments before `sequence` are no longer needed. */
  trim(sequence: number): void {
    putTrim(this.#buffer, sequence);
  }

  /** Later writes are encoded for the segment `sequence`. Each segment defines its own slots. */
  startSegment(sequence: number): void {
    this.#live.segment = sequence;
    this.#live.era++;
    this.#defined = 0;
  }

  /** Completes the batch. Later writes go into the next one. */
  seal(header: Omit<BatchHeader, "bodyBytes" | "bodyChecksum" | "checksum">, seed: number): SealedBatch {
    const buffer = this.#buffer;
    const length = aligned(buffer.at);
    if (length > buffer.bytes.length) buffer.bytes = padded(buffer.bytes, length);
    buffer.bytes.fill(0, buffer.at, length);
    const chain = sealBatch(buffer.bytes.subarray(0, buffer.at), header, seed);
    buffer.at = batchHeaderBytes;
    this.#buffer = this.#spare ?? freshBuffer();
    this.#spare = null;
    return { bytes: buffer.bytes.subarray(0, length), chain, buffer };
  }

  /** Reuses the buffer of a batch that has been written. */
  recycle({ buffer }: SealedBatch): void {
    if (buffer.bytes.length <= bufferBytesKeptMax) this.#spare = buffer;
  }
}
