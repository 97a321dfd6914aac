import type { Bytes } from "./bytes.ts";
import type { SortTarget } from "./key-value-types.ts";
import { createRevisionAt, type LeafValues, modRevisionAt, valueAt, versionAt } from "./leaf-values.ts";

/** A key, and what it is sorted by. */
interface Row {
  readonly key: Bytes;
  readonly rank: Bytes | number;
}

/** Keys that are being sorted: a binary heap, so that the sort can stop after any key and go on in a later step. */
export interface SortHeap {
  readonly by: Exclude<SortTarget, "key">;
  readonly descending: boolean;
  readonly rows: Row[];
  /** The memory that the rows take, about. */
  bytes: number;
}

const rankAt = { value: valueAt, create: createRevisionAt, mod: modRevisionAt, version: versionAt };

const rowBytes = 64;
const bytesOfRow = ({ rank }: Row): number => rowBytes + (typeof rank === "string" ? rank.length : 0);

/** Keys of equal rank ascend in both directions. */
const precedes = ({ descending }: SortHeap, one: Row, other: Row): boolean => {
  if (one.rank === other.rank) return one.key < other.key;
  return descending ? one.rank > other.rank : one.rank < other.rank;
};

/** Adds a key. */
export const pushKey = (heap: SortHeap, key: Bytes, values: LeafValues, index: number): void => {
  const { rows } = heap;
  const row = { key, rank: rankAt[heap.by](values, index) };
  let at = rows.length;
  for (; at > 0 && precedes(heap, row, rows[(at - 1) >> 1]!); at = (at - 1) >> 1) rows[at] = rows[(at - 1) >> 1]!;
  rows[at] = row;
  heap.bytes += bytesOfRow(row);
};

const popRow = (heap: SortHeap): Row => {
  const { rows } = heap;
  const first = rows[0]!;
  const last = rows.pop()!;
  let at = 0;
  for (let child = 1; child < rows.length; child = 2 * at + 1) {
    if (child + 1 < rows.length && precedes(heap, rows[child + 1]!, rows[child]!)) child++;
    if (!precedes(heap, rows[child]!, last)) break;
    rows[at] = rows[child]!;
    at = child;
  }
  if (rows.length > 0) rows[at] = last;
  heap.bytes -= bytesOfRow(first);
  return first;
};

/** Removes the first key of a heap that is not empty. */
export const popKey = (heap: SortHeap): Bytes => popRow(heap).key;

/** Trimming to more keys would take too long for one step. */
const trimmedMax = 16_384;

/** Drops keys that are not among the first `count`, once that halves the heap. */
export const trimHeap = (heap: SortHeap, count: number): void => {
  const { rows, bytes } = heap;
  if (count > trimmedMax || rows.length < 2 * count) return;
  // A sorted array is a heap.
  const first = Array.from({ length: count }, () => popRow(heap));
  heap.bytes = bytes - heap.bytes;
  rows.length = 0;
  for (const row of first) rows.push(row);
};
