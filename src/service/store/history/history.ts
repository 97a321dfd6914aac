import { integerBytes } from "../backend/cell.ts";
import { noStream, type Stream, viewOfStream } from "../backend/stream.ts";
import { keyBytes } from "../backend/sums.ts";
import { emptyTree, type TreeNode } from "../backend/tree-node.ts";
import type { Bytes } from "../kv/bytes.ts";
import type { CoordinationLimits } from "../leases/coordination-types.ts";

/**
 * The counts of a segment, on which all replicas agree. A segment is a run of consecutive changes, and the unit of
 * automatic compaction.
 */
export interface SegmentCounts {
  changes: number;
  /** The bytes of the changed keys and of the values that were replaced. */
  bytes: number;
  /** What the segment counts against a byte limit: about `bytes`, plus an overhead for each change. */
  weight: number;
  /** The approximate memory of the segment's tombstones. */
  memory: number;
  /** The service times of its first and last change. 0 without a policy. */
  firstMs: number;
  lastMs: number;
}

/** Consecutive changes in one file of the change log. */
export interface Segment extends SegmentCounts {
  /** The locations of its first change, and behind its last. */
  start: number;
  end: number;
  first: number;
  /** The revision of its last change, and the place of that change within the revision. */
  last: number;
  lastPlace: number;
  /** Prefixes of the segment's lowest and highest key. */
  lowest: Bytes;
  highest: Bytes;
}

/** How much history is kept. A bound of 0 means no bound. Without any bound, the history counts against the quota. */
export interface Policy {
  readonly ms: number;
  readonly revisions: number;
  readonly bytes: number;
  /** Whether at least `changesMax` changes or `bytesMax` bytes of history are kept, even beyond the bounds. */
  readonly keepsMinimum: boolean;
  /** The store refuses new keys while its index takes more memory. */
  readonly indexBytesMax?: number;
}

/** The changes of a store since its last compaction. */
export interface History {
  /** All changes of this revision and of later ones are known. */
  oldest: number;
  /** The closed segments. The array is replaced instead of changed, so that views can share it. */
  closed: readonly Readonly<Segment>[];
  open: Segment;
  /** Sums over all segments. */
  changes: number;
  bytes: number;
  weight: number;
  memory: number;
  /** The weight so far of the revision that is being written. */
  revisionWeight: number;
  readonly changesMax: number;
  readonly bytesMax: number;
  /** Null before the first epoch. The history is then trimmed by `changesMax` and `bytesMax` alone. */
  policy: Policy | null;
  readonly log: Stream;
  /** The files of the change log, oldest first. */
  files: readonly number[];
  /** A cell for each deletion. See `versions.ts`. */
  tombstones: TreeNode;
  /** Tombstones of this revision may be missing, although its events are still in the history. */
  prunedThrough?: number;
}

const emptySegment = (): Segment => ({
  changes: 0,
  bytes: 0,
  weight: 0,
  memory: 0,
  firstMs: 0,
  lastMs: 0,
  start: 0,
  end: 0,
  first: 0,
  last: 0,
  lastPlace: 0,
  lowest: "",
  highest: "",
});

/** A history without changes. */
export const emptyHistory = ({ changesMax, historyBytesMax }: CoordinationLimits): History => ({
  oldest: 0,
  closed: [],
  open: emptySegment(),
  changes: 0,
  bytes: 0,
  weight: 0,
  memory: 0,
  revisionWeight: 0,
  changesMax,
  bytesMax: historyBytesMax,
  policy: null,
  log: noStream(),
  files: [],
  tombstones: emptyTree(),
});

export const viewOfHistory = (history: History): History => ({
  ...history,
  open: { ...history.open },
  log: viewOfStream(history.log),
});

/** The segment with this index, where the open one is the last. */
export const segmentAt = ({ closed, open }: History, index: number): Readonly<Segment> => closed[index] ?? open;

/** Later changes go into a new segment. */
export const closeSegment = (history: History): void => {
  if (history.open.changes === 0) return;
  history.closed = [...history.closed, history.open];
  history.open = emptySegment();
};

export const addCounts = (
  history: History,
  { changes, bytes, weight, memory }: Readonly<SegmentCounts>,
  sign: 1 | -1,
): void => {
  history.changes += sign * changes;
  history.bytes += sign * bytes;
  history.weight += sign * weight;
  history.memory += sign * memory;
};

/** The bounds of a segment without a policy. Stored logs must replay to the same segments. */
const bytesMaxWithoutPolicy = 65_536;
const segmentsMin = 100;
/** The limits of a segment under a policy. They are low because a snapshot reads a segment in one step. */
const segmentBytesMax = 1_048_576;
const segmentChangesMax = 1_000;
/** Each bound of a policy spans at least this many segments, so that history expires in small steps. */
const segmentsPerBound = 16;

const isFull = ({ open, policy, changesMax }: History, bytes: number, timeMs: number): boolean => {
  if (open.changes * segmentsMin >= changesMax) return true;
  if (policy === null) return open.bytes + bytes > bytesMaxWithoutPolicy;
  if (policy.ms > 0 && (timeMs - open.firstMs) * segmentsPerBound > policy.ms) return true;
  return (
    open.bytes + bytes > segmentBytesMax ||
    open.changes >= segmentChangesMax ||
    (policy.bytes > 0 && open.weight * segmentsPerBound > policy.bytes)
  );
};

/**
 * One revision counts for at most this share of the policy's byte bound. So a single write can't push out history that
 * a watch still needs.
 */
const revisionShareMax = 1 / 4;

const shareOf = (amount: number, bound: number | undefined, ofRevision: number): number =>
  bound ? Math.min(amount, Math.ceil(bound * revisionShareMax) - ofRevision) : amount;

/** The length of the suffix that follows the key in a tombstone's row. */
export const tombstoneSuffixBytes: number = 2 + integerBytes;

export const tombstoneBytes = (key: Bytes): number => 90 + key.length;

/** The memory of the tombstones, including those that are older than the history and not yet removed. */
export const tombstonesBytes = ({ tombstones: { bytes, size } }: History): number =>
  bytes + size * (tombstoneBytes("") - keyBytes - tombstoneSuffixBytes);

/** Counts a change that is about to be logged, and starts a new segment for it if needed. */
export const countChange = (history: History, bytes: number, memory: number, timeMs: number): void => {
  const { policy } = history;
  if (isFull(history, bytes, timeMs)) closeSegment(history);
  const weight = shareOf(bytes + keyBytes, policy?.bytes, history.revisionWeight);
  const { open } = history;
  if (policy !== null) open.lastMs = timeMs;
  if (open.changes === 0) open.firstMs = open.lastMs;
  open.changes++;
  open.bytes += bytes;
  open.weight += weight;
  history.changes++;
  history.bytes += bytes;
  history.weight += weight;
  history.revisionWeight += weight;
  open.memory += memory;
  history.memory += memory;
};

/**
 * Whether deleting `count` keys, with `bytes` of keys and values, clears the whole history. Without a policy, a
 * deletion that exceeds the history's limits does that.
 */
export const overflows = (history: History | null, count: number, bytes: number): boolean =>
  history?.policy === null && (count > history.changesMax || bytes > history.bytesMax);

/** Forgets all changes. */
export const clearHistory = (history: History, oldest: number): void => {
  Object.assign(history, { oldest, closed: [], open: emptySegment(), changes: 0, bytes: 0, weight: 0, memory: 0 });
};

/**
 * The index of the first segment with a change at or after this place of a revision. If there is none, the index of the
 * open segment.
 */
export const segmentFor = ({ closed }: History, revision: number, place: number): number => {
  let low = 0;
  let high = closed.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const { last, lastPlace } = closed[middle]!;
    if (last < revision || (last === revision && lastPlace < place)) low = middle + 1;
    else high = middle;
  }
  return low;
};

/**
 * An upper bound on the number of changes after a revision. Replicas that agree on those changes compute the same
 * bound.
 */
export const changesSince = (history: History, after: number): number => {
  const later = history.closed.slice(segmentFor(history, after + 1, 0));
  return later.reduce((sum, { changes }) => sum + changes, history.open.last > after ? history.open.changes : 0);
};

/**
 * The revision at which the recent history begins. *Recent* is the newest part of the history, up to a quarter of the
 * amount that is certain to be kept. If the history is shorter than that, returns its oldest revision.
 */
export const recentRevision = (history: History): number => {
  const { oldest, changesMax, bytesMax, policy, open } = history;
  let changes = 0;
  let bytes = 0;
  let weight = 0;
  const bounds = policy?.keepsMinimum === false ? policy : { ms: 0, revisions: 0, bytes: 0 };
  const least = Math.max(oldest, bounds.revisions > 0 ? roundedDown(open.last, Math.ceil(bounds.revisions / 4)) : 0);
  for (let index = history.closed.length; index >= 0; index--) {
    const segment = segmentAt(history, index);
    changes += segment.changes;
    bytes += segment.bytes;
    weight += segment.weight;
    const isOld = bounds.ms > 0 && 4 * (open.lastMs - segment.firstMs) > bounds.ms;
    if (isOld || 4 * changes > changesMax || 4 * bytes > bytesMax || (bounds.bytes > 0 && 4 * weight > bounds.bytes))
      return Math.max(least, segment.first);
  }
  return least;
};

const roundedDown = (revision: number, step: number): number => revision - (revision % step);
