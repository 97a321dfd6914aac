import { popHeap, pushHeap, replaceFirst } from "../../../model/plain/heap.ts";
import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import type { Cell } from "../backend/cell.ts";
import type { ValueSource } from "../backend/value-files.ts";
import type { Bytes } from "./bytes.ts";
import type { SortTarget } from "./key-value-types.ts";
import { compareValues, readWork, valueRank } from "./value-order.ts";

/** A key and its sort rank. */
interface Row {
  readonly key: Bytes;
  readonly rank: number;
  /** The key's cell, if the rows are sorted by value. Otherwise null. */
  readonly value: Cell | null;
}

/** What a sort reads values from, and counts its work with. */
export interface Sorter extends ValueSource {
  readonly meter: Meter;
}

/**
 * An incremental heapsort in bounded memory. Each pass over the range selects the first `rowsMax` keys after the last
 * one returned. The sort can pause after any key and continue in a later step.
 */
export interface SortHeap {
  readonly by: Exclude<SortTarget, "key">;
  readonly descending: boolean;
  readonly rowsMax: number;
  /** A binary max-heap: its root is the row that sorts last. */
  readonly rows: Row[];
  /** The rows taken from the heap, in reverse order. */
  readonly sorted: Row[];
  lastReturned: Row | null;
  /** Whether this pass has left keys for the next one. */
  hasOverflowed: boolean;
}

export const emptyHeap = (by: SortHeap["by"], descending: boolean, rowsMax: number): SortHeap => ({
  by,
  descending,
  rowsMax,
  rows: [],
  sorted: [],
  lastReturned: null,
  hasOverflowed: false,
});

const rankField = { create: "createRevision", mod: "modRevision", version: "version" } as const;

const rowOf = ({ by }: SortHeap, key: Bytes, cell: Cell, sorter: Sorter): Row => {
  if (by !== "value") return { key, rank: cell[rankField[by]], value: null };
  sorter.meter.spent += readWork;
  return { key, rank: valueRank(sorter, cell), value: cell };
};

const comparisonWork = 2;

/**
 * The work charged for comparing a key: one unit per 32 bytes. A comparison may have to read the whole key, but that is
 * far cheaper than returning it to a client.
 */
export const keyComparisonWork = (key: Bytes): number => key.length >>> 5;

/** Whether one row sorts before the other. Ties are broken by ascending key, even in a descending sort. */
const precedes = ({ by, descending }: SortHeap, one: Row, other: Row, sorter: Sorter): boolean => {
  sorter.meter.spent += comparisonWork;
  const order =
    one.rank - other.rank || (by === "value" ? compareValues(sorter, one.value!, other.value!, sorter.meter) : 0);
  if (order !== 0) return descending ? order > 0 : order < 0;
  sorter.meter.spent += keyComparisonWork(one.key);
  return one.key < other.key;
};

/** The order of the heap, whose root sorts last. */
const lastFirst =
  (heap: SortHeap, sorter: Sorter) =>
  (one: Row, other: Row): boolean =>
    precedes(heap, other, one, sorter);

/**
 * Offers a key to the heap. The key is skipped if an earlier pass has already returned it. If the heap is full, the key
 * that sorts last is dropped and left for the next pass.
 */
export const pushKey = (heap: SortHeap, key: Bytes, cell: Cell, sorter: Sorter): void => {
  const { rows, lastReturned } = heap;
  const row = rowOf(heap, key, cell, sorter);
  if (lastReturned !== null && !precedes(heap, lastReturned, row, sorter)) return;
  if (rows.length < heap.rowsMax) return pushHeap(rows, row, lastFirst(heap, sorter));
  heap.hasOverflowed = true;
  if (precedes(heap, row, rows[0]!, sorter)) replaceFirst(rows, row, lastFirst(heap, sorter));
};

/** Sorts the keys of this pass until the meter is exhausted. Returns whether all are sorted. */
export const sortKeys = (heap: SortHeap, sorter: Sorter): boolean => {
  const { rows, sorted } = heap;
  const order = lastFirst(heap, sorter);
  while (rows.length > 0 && !isExhausted(sorter.meter)) sorted.push(popHeap(rows, order));
  return rows.length === 0;
};

/** Removes the first of the sorted keys. */
export const popKey = (heap: SortHeap): Bytes => {
  heap.lastReturned = heap.sorted.pop()!;
  return heap.lastReturned.key;
};
