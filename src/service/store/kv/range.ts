import { isExhausted, type Meter, newMeter } from "../../replication/apply/work.ts";
import type { Cell } from "../backend/cell.ts";
import type { Disk } from "../backend/stream.ts";
import { keyBytes } from "../backend/sums.ts";
import { treeFind } from "../backend/tree-reads.ts";
import { keyValueOf, type ValueForm } from "../backend/value-files.ts";
import { isEtcd } from "../etcd/dialect.ts";
import type { EtcdKeyValue, EtcdRange, EtcdRangeResponse, LeaseId } from "../etcd/etcd-types.ts";
import { type Past, type Version, versionAt } from "../history/versions.ts";
import { shownLease } from "../leases/lease-id.ts";
import { queueCandidates } from "../leases/queue-index.ts";
import type { Bytes } from "./bytes.ts";
import { countKeys, type Visitor, visitKeys } from "./key-source.ts";
import { type KeyValueState, leaseOfKey } from "./key-value-state.ts";
import { emptyHeap, keyComparisonWork, popKey, pushKey, type Sorter, type SortHeap, sortKeys } from "./sort-heap.ts";
import { type Span, spanOf } from "./span.ts";

/*
 * Reads a range in parts of bounded work. In key order, a part scans the tree from where the previous part stopped. In
 * any other order, the scan feeds a bounded heap that keeps the first keys, and the parts then return those. If the
 * heap has overflowed, another pass over the range selects the next keys.
 */

const passesFilters = (request: EtcdRange, { createRevision, modRevision }: Cell): boolean => {
  const { modRevisionMin = 0, modRevisionMax = 0, createRevisionMin = 0, createRevisionMax = 0 } = request;
  return (
    modRevision >= modRevisionMin &&
    (modRevisionMax === 0 || modRevision <= modRevisionMax) &&
    createRevision >= createRevisionMin &&
    (createRevisionMax === 0 || createRevision <= createRevisionMax)
  );
};

const isFiltered = (request: EtcdRange): boolean =>
  Boolean(request.modRevisionMin || request.modRevisionMax || request.createRevisionMin || request.createRevisionMax);

/** The revision to read; 0 for the current one. */
const revisionOf = ({ revision = 0 }: EtcdRange): number => Math.max(0, revision);

const limitOf = ({ limit = 0 }: EtcdRange): number => (limit > 0 ? limit : Number.MAX_SAFE_INTEGER);

/** How many keys a sort looks at. */
const sortedMax = (request: EtcdRange): number =>
  request.isOrderImplied === true && !isFiltered(request) ? limitOf(request) + 1 : Number.MAX_SAFE_INTEGER;

const formOf = ({ keysOnly, asArrays }: EtcdRange): ValueForm =>
  keysOnly === true ? "none" : asArrays === true ? "array" : "text";

/** The progress of a range read. */
export interface RangeCursor {
  /** The keys that were not visited yet; null after the last. */
  span: Span | null;
  /** The visited keys that were not returned yet; null for a range in the order of the keys. */
  readonly heap: SortHeap | null;
  /** How many more entries the limit allows. */
  left: number;
  /** How many more keys this pass of a sort may look at. */
  unsorted: number;
}

/** The part that is being read. */
interface PartReader extends Sorter {
  readonly state: KeyValueState;
  readonly request: EtcdRange;
  readonly past: Past | null;
  readonly entriesMax: number;
  readonly entries: EtcdKeyValue[];
  more: boolean;
}

/** The work of looking at a key without returning it. */
export const visitWork = 32;

const isFull = ({ entries, entriesMax, meter }: PartReader): boolean =>
  entries.length >= entriesMax || isExhausted(meter);

/** The work of testing the revisions of a key. */
const scanWork = 4;

/** The work of finding a version in the history. */
export const pastWork = 128;

/** The version of a visited key at the requested revision, or null if that is the current one. */
const versionOf = ({ state, disk, past, meter }: PartReader, cell: Cell): Version | null => {
  if (past === null || cell.modRevision <= past.revision) return null;
  meter.spent += pastWork;
  return versionAt(state.history!, disk, cell.link, past.revision);
};

const leaseShown = ({ state, request }: PartReader, key: Bytes, past: Version | null): LeaseId => {
  // Show no lease for `keysOnly`, like etcd, which answers such a request from its index, and has no leases there.
  if (request.keysOnly === true && isEtcd(request) && request.sort?.by !== "value") return 0;
  return shownLease(past?.lease ?? leaseOfKey(state, key), isEtcd(request));
};

const addEntry = (reading: PartReader, key: Bytes, cell: Cell, past: Version | null): boolean => {
  const { request, meter, entries } = reading;
  const entry = keyValueOf(reading, key, past?.cell ?? cell, leaseShown(reading, key, past), formOf(request));
  meter.spent += keyBytes + key.length + entry.value.length;
  entries.push(entry);
  return true;
};

/** A fast path for one key at the current revision: a single search of the tree. */
const readSingleKey = (reading: PartReader): EtcdRangeResponse => {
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
  const { sort } = request;
  const left = limitOf(request);
  const unsorted = sortedMax(request);
  if (request.countOnly === true) return { span: null, heap: null, left, unsorted };
  if (sort === undefined || sort.by === "key") return { span: spanOf(request), heap: null, left, unsorted };
  const heap = emptyHeap(sort.by, sort.descending, Math.min(left, partsPerPass * entriesMax));
  const keys = isEtcd(request) ? null : queueCandidates(state.queues, request);
  const cells = keys?.map((key) => treeFind(state.root, key)) ?? [null];
  // Fall back to a scan if the queue index can't help, or names a missing key: a draft doesn't remove its deleted keys
  // from that index.
  if (cells.includes(null)) return { span: spanOf(request), heap, left, unsorted };
  for (const [at, key] of keys!.entries()) pushKey(heap, key, cells[at]!, reading);
  meter.spent += cells.length * keyBytes;
  return { span: null, heap, left, unsorted };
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
    if (heap === null) {
      cursor.left--;
      return addEntry(reading, key, cell, past);
    }
    pushKey(heap, key, past?.cell ?? cell, reading);
    return --cursor.unsorted > 0;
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
  cursor.unsorted = sortedMax(reading.request);
};

/**
 * Reads the next part, until it is full or the meter is exhausted, and advances the cursor in place. The first part has
 * `count`, and the last one has `more`. A part is empty if all its work went into filtering or sorting. `localWork` differs
 * between replicas, so it is not on the meter, and must not decide about a command.
 */
export const rangePart = (
  state: KeyValueState,
  disk: Disk,
  request: EtcdRange,
  from: RangeCursor | null,
  meter: Meter,
  entriesMax: number,
): { readonly response: EtcdRangeResponse; readonly next: RangeCursor | null; readonly localWork: number } => {
  const revision = revisionOf(request);
  const past = revision > 0 ? { revision, scanned: newMeter() } : null;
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
  if (!request.end && past === null && request.countOnly !== true)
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
export const range = (state: KeyValueState, disk: Disk, request: EtcdRange, meter: Meter): EtcdRangeResponse =>
  rangePart(state, disk, request, null, meter, Number.MAX_SAFE_INTEGER).response;

/** Whether the number of keys alone shows that a range would exhaust a meter. Takes logarithmic time. */
export const hasTooManyKeys = (state: KeyValueState, request: EtcdRange, { spent, max }: Meter): boolean => {
  const { end, countOnly, limit = 0 } = request;
  if (!end || countOnly || limit > 0 || revisionOf(request) > 0) return false;
  const work = isFiltered(request) ? visitWork : visitWork + keyBytes;
  return spent + countKeys(state, spanOf(request), null) * work > max;
};
