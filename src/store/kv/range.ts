import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import {
  createRevisionAt,
  keyValueAt,
  type LeafValues,
  lengthAt,
  modRevisionAt,
  type ValueForm,
} from "../backend/leaf-values.ts";
import { keyBytes } from "../backend/sums.ts";
import { treeFind } from "../backend/tree.ts";
import { queueCandidates } from "../leases/queue-index.ts";
import type { Bytes } from "./bytes.ts";
import { countKeys, type Past, pastOf, type Visitor, visitKeys } from "./key-source.ts";
import { type KeyValueState, leaseOfKey } from "./key-value-state.ts";
import type { KeyValue, RangeRequest, RangeResponse } from "./key-value-types.ts";
import { emptyHeap, keyComparisonWork, popKey, pushKey, type SortHeap, sortKeys } from "./sort-heap.ts";
import { type Span, spanOf } from "./span.ts";

/*
 * Reads a range in parts of bounded work. In key order, a part scans the tree from where the previous part stopped. In
 * any other order, the scan feeds a bounded heap that keeps the first keys, and the parts then return those. If the
 * heap has overflowed, another pass over the range selects the next keys.
 */

const passesFilters = (request: RangeRequest, values: LeafValues, at: number): boolean => {
  const modRevision = modRevisionAt(values, at);
  const createRevision = createRevisionAt(values, at);
  const { modRevisionMin = 0, modRevisionMax = 0, createRevisionMin = 0, createRevisionMax = 0 } = request;
  return (
    modRevision >= modRevisionMin &&
    (modRevisionMax === 0 || modRevision <= modRevisionMax) &&
    createRevision >= createRevisionMin &&
    (createRevisionMax === 0 || createRevision <= createRevisionMax)
  );
};

const formOf = ({ keysOnly, asArrays }: RangeRequest): ValueForm =>
  keysOnly === true ? "none" : asArrays === true ? "array" : "text";

/** The progress of a range read. */
export interface RangeCursor {
  readonly past: Past | null;
  /** The keys that were not visited yet; null after the last. */
  span: Span | null;
  /** The visited keys that were not returned yet; null for a range in the order of the keys. */
  readonly heap: SortHeap | null;
  /** How many more entries the limit allows. */
  left: number;
}

/** The part that is being read. */
interface PartReader {
  readonly state: KeyValueState;
  readonly request: RangeRequest;
  readonly meter: Meter;
  readonly entriesMax: number;
  readonly entries: KeyValue[];
  more: boolean;
}

/** The work of looking at a key without returning it. */
export const visitWork = 32;

const isFull = ({ entries, entriesMax, meter }: PartReader): boolean =>
  entries.length >= entriesMax || isExhausted(meter);

const addEntry = (
  { state, request, meter, entries }: PartReader,
  key: Bytes,
  values: LeafValues,
  at: number,
  lease = leaseOfKey(state, key),
): boolean => {
  const entry = keyValueAt(key, values, at, formOf(request));
  meter.spent += keyBytes + key.length + entry.value.length;
  return entries.push(lease === 0 ? entry : { ...entry, lease }) > 0;
};

/** A fast path for one key at the current revision: a single search of the tree. */
const readSingleKey = (reading: PartReader): RangeResponse => {
  const { state, request, entries } = reading;
  const place = treeFind(state.root, request.key);
  if (place === null) return { kind: "range", entries, count: 0, more: false };
  if (passesFilters(request, place.values, place.at)) addEntry(reading, request.key, place.values, place.at);
  return { kind: "range", entries, count: 1, more: false };
};

/** One pass of a sort selects the keys of at most this many parts. That bounds its memory. */
const partsPerPass = 1_024;

const firstCursor = ({ state, request, meter, entriesMax }: PartReader): RangeCursor => {
  const { sort, limit = 0 } = request;
  const past = pastOf(state, request, meter);
  const left = limit === 0 ? Number.MAX_SAFE_INTEGER : limit;
  if (request.countOnly === true) return { past, span: null, heap: null, left };
  if (sort === undefined || sort.by === "key") return { past, span: spanOf(request), heap: null, left };
  const heap = emptyHeap(sort.by, sort.descending, Math.min(left, partsPerPass * entriesMax));
  const candidates = queueCandidates(state.queues, request);
  for (const key of candidates ?? []) {
    const { values, at } = treeFind(state.root, key)!;
    pushKey(heap, key, values, at, meter);
    meter.spent += keyBytes;
  }
  return { past, span: candidates === null ? spanOf(request) : null, heap, left };
};

/** Visits keys until the part is full, and adds them to the part or to the heap. */
const scan = (reading: PartReader, cursor: RangeCursor, span: Span): void => {
  const { state, request, meter } = reading;
  const { heap, past } = cursor;
  const descending = heap === null && request.sort?.descending === true;
  cursor.span = null;
  visitKeys(state, span, past, descending, (key, values, at, pastLease) => {
    const isWanted = passesFilters(request, values, at);
    reading.more = isWanted && cursor.left === 0;
    if (reading.more) return false;
    if (isFull(reading)) {
      cursor.span = descending ? { from: span.from, end: `${key}\0` } : { from: key, end: span.end };
      return false;
    }
    meter.spent += visitWork + keyComparisonWork(key) + (pastLease === undefined ? 0 : lengthAt(values, at));
    if (!isWanted) return true;
    if (heap !== null) pushKey(heap, key, values, at, meter);
    else {
      cursor.left--;
      addEntry(reading, key, values, at, pastLease);
    }
    return true;
  });
};

/** Moves sorted keys into the part until it is full. After the last one, starts the next pass if one is needed. */
const takeSorted = (reading: PartReader, cursor: RangeCursor, heap: SortHeap): void => {
  const add: Visitor = (...entry) => addEntry(reading, ...entry);
  if (!sortKeys(heap, reading.meter)) return;
  for (; heap.sorted.length > 0 && cursor.left > 0 && !isFull(reading); cursor.left--)
    visitKeys(reading.state, spanOf({ key: popKey(heap) }), cursor.past, false, add);
  reading.more = cursor.left === 0 && (heap.sorted.length > 0 || heap.hasOverflowed);
  if (reading.more || heap.sorted.length > 0 || !heap.hasOverflowed) return;
  heap.hasOverflowed = false;
  cursor.span = spanOf(reading.request);
};

/**
 * Reads the next part, until it is full or the meter is exhausted, and advances the cursor in place. The first part has
 * `count`, and the last one has `more`. A part is empty if all its work went into filtering or sorting.
 */
export const rangePart = (
  state: KeyValueState,
  request: RangeRequest,
  from: RangeCursor | null,
  meter: Meter,
  entriesMax: number,
): { readonly response: RangeResponse; readonly next: RangeCursor | null } => {
  const reading: PartReader = { state, request, meter, entriesMax, entries: [], more: false };
  if (request.end === undefined && !request.revision && request.countOnly !== true)
    return { response: readSingleKey(reading), next: null };
  const cursor = from ?? firstCursor(reading);
  const { heap, past } = cursor;
  const count = from === null ? countKeys(state, request, past) : 0;
  if (cursor.span !== null) scan(reading, cursor, cursor.span);
  if (cursor.span === null && heap !== null) takeSorted(reading, cursor, heap);
  const { entries, more } = reading;
  const isDone = more || (cursor.span === null && (heap === null || heap.rows.length + heap.sorted.length === 0));
  return { response: { kind: "range", entries, count, more }, next: isDone ? null : cursor };
};

/** Reads a range in one piece. If the meter is exhausted afterwards, the response may be incomplete. */
export const range = (state: KeyValueState, request: RangeRequest, meter: Meter): RangeResponse =>
  rangePart(state, request, null, meter, Number.MAX_SAFE_INTEGER).response;

/** Whether the number of keys alone shows that a range would exhaust a meter. Takes logarithmic time. */
export const hasTooManyKeys = (state: KeyValueState, request: RangeRequest, { spent, max }: Meter): boolean => {
  const { end, countOnly, limit, revision, modRevisionMin, modRevisionMax, createRevisionMin, createRevisionMax } =
    request;
  if (!end || countOnly || limit || revision) return false;
  const isFiltered = modRevisionMin || modRevisionMax || createRevisionMin || createRevisionMax;
  return spent + countKeys(state, request, null) * (isFiltered ? visitWork : visitWork + keyBytes) > max;
};
