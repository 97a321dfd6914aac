import { isExhausted, type Meter, newMeter } from "../../replication/apply/work.ts";
import type { Cell } from "../backend/cell.ts";
import type { Disk } from "../backend/stream.ts";
import { keyBytes } from "../backend/sums.ts";
import { treeFind } from "../backend/tree-reads.ts";
import { keyValueOf, type ValueForm } from "../backend/value-files.ts";
import { type Past, type Version, versionAt } from "../history/versions.ts";
import { queueCandidates } from "../leases/queue-index.ts";
import type { Bytes } from "./bytes.ts";
import { countKeys, type Visitor, visitKeys } from "./key-source.ts";
import { type KeyValueState, leaseOfKey } from "./key-value-state.ts";
import type { KeyValue, RangeRequest, RangeResponse } from "./key-value-types.ts";
import { emptyHeap, keyComparisonWork, popKey, pushKey, type Sorter, type SortHeap, sortKeys } from "./sort-heap.ts";
import { type Span, spanOf } from "./span.ts";

/*
 * Reads a range in parts of bounded work. In key order, a part scans the tree from where the previous part stopped. In
 * any other order, the scan feeds a bounded heap that keeps the first keys, and the parts then return those. If the
 * heap has overflowed, another pass over the range selects the next keys.
 */

const passesFilters = (request: RangeRequest, { createRevision, modRevision }: Cell): boolean => {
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
  /** The keys that were not visited yet; null after the last. */
  span: Span | null;
  /** The visited keys that were not returned yet; null for a range in the order of the keys. */
  readonly heap: SortHeap | null;
  /** How many more entries the limit allows. */
  left: number;
}

/** The part that is being read. */
interface PartReader extends Sorter {
  readonly state: KeyValueState;
  readonly request: RangeRequest;
  readonly past: Past | null;
  readonly entriesMax: number;
  readonly entries: KeyValue[];
  more: boolean;
}

/** The work of looking at a key without returning it. */
export const visitWork = 32;

const isFull = ({ entries, entriesMax, meter }: PartReader): boolean =>
  entries.length >= entriesMax || isExhausted(meter);

/** The work of testing the revisions of a key. */
const scanWork = 4;

/** The work of finding a version in the history. */
const pastWork = 128;

/** The version of a visited key at the requested revision, or null if that is the current one. */
const versionOf = ({ state, disk, request, meter }: PartReader, cell: Cell): Version | null => {
  const { revision = 0 } = request;
  if (revision === 0 || cell.modRevision <= revision) return null;
  meter.spent += pastWork;
  return versionAt(state.history!, disk, cell.link, revision);
};

const addEntry = (reading: PartReader, key: Bytes, cell: Cell, past: Version | null): boolean => {
  const { state, request, meter, entries } = reading;
  const entry = keyValueOf(reading, key, past?.cell ?? cell, past?.lease ?? leaseOfKey(state, key), formOf(request));
  meter.spent += keyBytes + key.length + entry.value.length;
  return entries.push(entry) > 0;
};

/** A fast path for one key at the current revision: a single search of the tree. */
const readSingleKey = (reading: PartReader): RangeResponse => {
  const { state, request, entries } = reading;
  const cell = treeFind(state.root, request.key);
  if (cell === null) return { kind: "range", entries, count: 0, more: false };
  if (passesFilters(request, cell)) addEntry(reading, request.key, cell, null);
  return { kind: "range", entries, count: 1, more: false };
};

/** One pass of a sort selects the keys of at most this many parts. That bounds its memory. */
const partsPerPass = 1_024;

const firstCursor = (reading: PartReader): RangeCursor => {
  const { state, request, meter, entriesMax } = reading;
  const { sort, limit = 0 } = request;
  const left = limit === 0 ? Number.MAX_SAFE_INTEGER : limit;
  if (request.countOnly === true) return { span: null, heap: null, left };
  if (sort === undefined || sort.by === "key") return { span: spanOf(request), heap: null, left };
  const heap = emptyHeap(sort.by, sort.descending, Math.min(left, partsPerPass * entriesMax));
  const keys = queueCandidates(state.queues, request);
  const cells = keys?.map((key) => treeFind(state.root, key)) ?? [null];
  // The index of a draft still has the keys that the draft has deleted.
  if (cells.includes(null)) return { span: spanOf(request), heap, left };
  for (const [at, key] of keys!.entries()) pushKey(heap, key, cells[at]!, reading);
  meter.spent += cells.length * keyBytes;
  return { span: null, heap, left };
};

/** Visits keys until the part is full, and adds them to the part or to the heap. */
const scan = (reading: PartReader, cursor: RangeCursor, span: Span): void => {
  const { state, request, meter } = reading;
  const { heap } = cursor;
  const descending = heap === null && request.sort?.descending === true;
  cursor.span = null;
  visitKeys(state, span, reading.past, descending, (key, cell) => {
    const past = versionOf(reading, cell);
    const isWanted = passesFilters(request, past?.cell ?? cell);
    reading.more = isWanted && cursor.left === 0;
    if (reading.more) return false;
    if (isFull(reading)) {
      cursor.span = descending ? { from: span.from, end: `${key}\0` } : { from: key, end: span.end };
      return false;
    }
    meter.spent += visitWork + keyComparisonWork(key);
    if (!isWanted) return true;
    if (heap !== null) pushKey(heap, key, past?.cell ?? cell, reading);
    else {
      cursor.left--;
      addEntry(reading, key, cell, past);
    }
    return true;
  });
};

/** Moves sorted keys into the part until it is full. After the last one, starts the next pass if one is needed. */
const takeSorted = (reading: PartReader, cursor: RangeCursor, heap: SortHeap): void => {
  const add: Visitor = (key, cell) => addEntry(reading, key, cell, versionOf(reading, cell));
  if (!sortKeys(heap, reading)) return;
  for (; heap.sorted.length > 0 && cursor.left > 0 && !isFull(reading); cursor.left--)
    visitKeys(reading.state, spanOf({ key: popKey(heap) }), reading.past, false, add);
  reading.more = cursor.left === 0 && (heap.sorted.length > 0 || heap.hasOverflowed);
  if (reading.more || heap.sorted.length > 0 || !heap.hasOverflowed) return;
  heap.hasOverflowed = false;
  cursor.span = spanOf(reading.request);
};

/**
 * Reads the next part, until it is full or the meter is exhausted, and advances the cursor in place. The first part has
 * `count`, and the last one has `more`. A part is empty if all its work went into filtering or sorting. `localWork` differs
 * between replicas, so it is not on the meter, and must not decide about a command.
 */
export const rangePart = (
  state: KeyValueState,
  disk: Disk,
  request: RangeRequest,
  from: RangeCursor | null,
  meter: Meter,
  entriesMax: number,
): { readonly response: RangeResponse; readonly next: RangeCursor | null; readonly localWork: number } => {
  const past = request.revision ? { revision: request.revision, scanned: newMeter() } : null;
  const reading: PartReader = {
    state,
    values: state.values,
    disk,
    request,
    past,
    meter,
    entriesMax,
    entries: [],
    more: false,
  };
  if (request.end === undefined && !request.revision && request.countOnly !== true)
    return { response: readSingleKey(reading), next: null, localWork: 0 };
  const cursor = from ?? firstCursor(reading);
  const { heap } = cursor;
  const count = from === null ? countKeys(state, spanOf(request), reading.past) : 0;
  if (cursor.span !== null) scan(reading, cursor, cursor.span);
  if (cursor.span === null && heap !== null) takeSorted(reading, cursor, heap);
  const { entries, more } = reading;
  const isDone = more || (cursor.span === null && (heap === null || heap.rows.length + heap.sorted.length === 0));
  return {
    response: { kind: "range", entries, count, more },
    next: isDone ? null : cursor,
    localWork: (past?.scanned.spent ?? 0) * scanWork,
  };
};

/** Reads a range in one piece. If the meter is exhausted afterwards, the response may be incomplete. */
export const range = (state: KeyValueState, disk: Disk, request: RangeRequest, meter: Meter): RangeResponse =>
  rangePart(state, disk, request, null, meter, Number.MAX_SAFE_INTEGER).response;

/** Whether the number of keys alone shows that a range would exhaust a meter. Takes logarithmic time. */
export const hasTooManyKeys = (state: KeyValueState, request: RangeRequest, { spent, max }: Meter): boolean => {
  const { end, countOnly, limit, revision, modRevisionMin, modRevisionMax, createRevisionMin, createRevisionMax } =
    request;
  if (!end || countOnly || limit || revision) return false;
  const isFiltered = modRevisionMin || modRevisionMax || createRevisionMin || createRevisionMax;
  return spent + countKeys(state, spanOf(request), null) * (isFiltered ? visitWork : visitWork + keyBytes) > max;
};
