import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import { createRevisionAt, type LeafValues, modRevisionAt, versionAt } from "../backend/leaf-values.ts";
import type { Bytes } from "./bytes.ts";
import type { SortTarget } from "./key-value-types.ts";
import { compareValues, valueRankAt } from "./value-order.ts";

/** A key, and what it is sorted by. Its value stays in its leaf, which does not change while the range is read. */
interface Row {
  readonly key: Bytes;
  readonly rank: number;
  readonly values: LeafValues;
  readonly at: number;
}

/**
 * A heapsort in bounded memory, which can stop after any key and go on in a later step. Each pass over the range selects
 * the first keys that were not returned yet.
 */
export interface SortHeap {
  readonly by: Exclude<SortTarget, "key">;
  readonly descending: boolean;
  readonly rowsMax: number;
  /** A binary heap, with the last row at its root. */
  readonly rows: Row[];
  /** The rows that were taken from the heap, the last one first. */
  readonly sorted: Row[];
  lastReturned: Row | null;
  /** Whether this pass has left keys for the next one. */
  hasOverflowed: boolean;
}

/** A sort before its first pass. */
export const emptyHeap = (by: SortHeap["by"], descending: boolean, rowsMax: number): SortHeap => ({
  by,
  descending,
  rowsMax,
  rows: [],
  sorted: [],
  lastReturned: null,
  hasOverflowed: false,
});

const rankAt = { value: valueRankAt, create: createRevisionAt, mod: modRevisionAt, version: versionAt };

const comparisonWork = 2;

/** Long keys may share all but their last byte. Comparing bytes is far cheaper than returning them. */
export const keyComparisonWork = (key: Bytes): number => key.length >>> 5;

/** Keys of equal rank ascend in both directions. */
const precedes = ({ by, descending }: SortHeap, one: Row, other: Row, meter: Meter): boolean => {
  meter.spent += comparisonWork;
  const order = one.rank - other.rank || (by === "value" ? compareValues(one, other, meter) : 0);
  if (order !== 0) return descending ? order > 0 : order < 0;
  meter.spent += keyComparisonWork(one.key);
  return one.key < other.key;
};

const insert = (heap: SortHeap, row: Row, meter: Meter): void => {
  const { rows } = heap;
  let at = rows.length;
  for (; at > 0 && precedes(heap, rows[(at - 1) >> 1]!, row, meter); at = (at - 1) >> 1)
    rows[at] = rows[(at - 1) >> 1]!;
  rows[at] = row;
};

const replaceRoot = (heap: SortHeap, row: Row, meter: Meter): void => {
  const { rows } = heap;
  let at = 0;
  for (let child = 1; child < rows.length; child = 2 * at + 1) {
    if (child + 1 < rows.length && precedes(heap, rows[child]!, rows[child + 1]!, meter)) child++;
    if (!precedes(heap, row, rows[child]!, meter)) break;
    rows[at] = rows[child]!;
    at = child;
  }
  rows[at] = row;
};

/** Adds a key, if it belongs to this pass. */
export const pushKey = (heap: SortHeap, key: Bytes, values: LeafValues, at: number, meter: Meter): void => {
  const { rows, lastReturned } = heap;
  const row = { key, rank: rankAt[heap.by](values, at), values, at };
  if (lastReturned !== null && !precedes(heap, lastReturned, row, meter)) return;
  if (rows.length < heap.rowsMax) return insert(heap, row, meter);
  heap.hasOverflowed = true;
  if (precedes(heap, row, rows[0]!, meter)) replaceRoot(heap, row, meter);
};

/** Sorts the keys of this pass until the meter is exhausted. Returns whether all are sorted. */
export const sortKeys = (heap: SortHeap, meter: Meter): boolean => {
  const { rows, sorted } = heap;
  while (rows.length > 0 && !isExhausted(meter)) {
    sorted.push(rows[0]!);
    const last = rows.pop()!;
    if (rows.length > 0) replaceRoot(heap, last, meter);
  }
  return rows.length === 0;
};

/** Removes the first of the sorted keys. */
export const popKey = (heap: SortHeap): Bytes => {
  heap.lastReturned = heap.sorted.pop()!;
  return heap.lastReturned.key;
};
