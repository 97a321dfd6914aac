import {
  createRevisionAt,
  type LeafValues,
  lengthAt,
  modRevisionAt,
  valueBytesAt,
  versionAt,
} from "../backend/leaf-values.ts";
import { type Bytes, copyOfBytes } from "../kv/bytes.ts";
import type { KeyValue } from "../kv/key-value-types.ts";
import type { CoordinationLimits } from "../leases/coordination-types.ts";

/*
 * The history is an undo log: each change keeps what it replaced. So a value is stored once, in the tree or here, and a
 * put of a new key copies nothing. Changes are packed into segments, because an object for each would outlive the young
 * generation of the heap. Bench row: "put" of `npm run bench -- service`.
 */

/** Consecutive changes. Only the last segment of a history is ever modified. */
export interface Segment {
  readonly keys: Bytes[];
  /** `slotWidth` numbers for each change. */
  readonly slots: number[];
  /** The replaced values, one after the other. */
  values: Uint8Array;
  used: number;
  /** Of keys and values. */
  bytes: number;
}

/** The latest changes of a store, in their order. */
export interface History {
  /** All changes of this revision and of later ones are known. */
  oldest: number;
  /** At least one. */
  segments: Segment[];
  changes: number;
  bytes: number;
  readonly changesMax: number;
  readonly bytesMax: number;
}

/** A slot begins with the revision of the change, negated for a deletion. The other fields describe what it replaced. */
const slotWidth = 6;
const valueEndField = 1;
const createField = 2;
const modField = 3;
/** 0 if the key did not exist. */
const versionField = 4;
const leaseField = 5;

/** A segment is the unit of automatic compaction, and one slice of a snapshot. */
const segmentBytesMax = 65_536;
const segmentsMin = 100;

const newSegment = (room: number): Segment => ({
  keys: [],
  slots: [],
  values: new Uint8Array(room),
  used: 0,
  bytes: 0,
});

/** A history without changes. */
export const emptyHistory = ({ changesMax, historyBytesMax }: CoordinationLimits): History => ({
  oldest: 0,
  segments: [newSegment(0)],
  changes: 0,
  bytes: 0,
  changesMax,
  bytesMax: historyBytesMax,
});

/** A copy that shares nothing. */
export const copySegment = ({ keys, slots, values, used, bytes }: Segment): Segment => ({
  keys: keys.slice(),
  slots: slots.slice(),
  values: new Uint8Array(values.subarray(0, used)),
  used,
  bytes,
});

/** A copy that can change independently. */
export const copyHistory = (history: History): History => ({
  ...history,
  segments: history.segments.with(-1, copySegment(history.segments.at(-1)!)),
});

/** Later changes go into this segment. It replaces an empty one. */
export const appendSegment = (history: History, segment: Segment = newSegment(0)): Segment => {
  if (history.segments.at(-1)!.keys.length === 0) history.segments.pop();
  history.segments.push(segment);
  history.changes += segment.keys.length;
  history.bytes += segment.bytes;
  return segment;
};

/** Forgets all changes. */
export const clearHistory = (history: History, oldest: number): void => {
  history.oldest = oldest;
  history.segments = [newSegment(0)];
  history.changes = 0;
  history.bytes = 0;
};

const grow = (segment: Segment, needed: number): void => {
  const values = new Uint8Array(Math.max(needed, Math.min(2 * needed, segmentBytesMax)));
  values.set(segment.values);
  segment.values = values;
};

/** Records a change before it is made. `revision` is negated for a deletion; `values` is null for a new key. */
export const recordChange = (
  history: History,
  key: Bytes,
  revision: number,
  values: LeafValues | null,
  at: number,
): void => {
  const length = values === null ? 0 : lengthAt(values, at);
  const bytes = key.length + length;
  let segment = history.segments[history.segments.length - 1]!;
  if (segment.bytes + bytes > segmentBytesMax || segment.keys.length * segmentsMin >= history.changesMax)
    segment = appendSegment(history, newSegment(Math.min(segment.used, segmentBytesMax)));
  const end = segment.used + length;
  segment.keys.push(key);
  if (values === null) segment.slots.push(revision, end, 0, 0, 0, 0);
  else {
    if (end > segment.values.length) grow(segment, end);
    segment.values.set(valueBytesAt(values, at), segment.used);
    segment.slots.push(
      revision,
      end,
      createRevisionAt(values, at),
      modRevisionAt(values, at),
      versionAt(values, at),
      0,
    );
  }
  segment.used = end;
  segment.bytes += bytes;
  history.bytes += bytes;
  history.changes++;
};

/** Adds to the last change the lease that its key had before. */
export const recordLease = ({ segments }: History, lease: number): void => {
  const { slots } = segments.at(-1)!;
  slots[slots.length - slotWidth + leaseField] = lease;
};

/** The revision of a change. */
export const revisionAt = ({ slots }: Segment, at: number): number => Math.abs(slots[at * slotWidth]!);

/** Whether a change is a deletion. */
export const isDeletionAt = ({ slots }: Segment, at: number): boolean => slots[at * slotWidth]! < 0;

/** Whether the key of a change existed before it. */
export const existedAt = ({ slots }: Segment, at: number): boolean => slots[at * slotWidth + versionField]! > 0;

/** What a change replaced; null if it created its key. */
export const replacedAt = (segment: Segment, at: number): KeyValue | null => {
  if (!existedAt(segment, at)) return null;
  const { keys, slots, values } = segment;
  const slot = at * slotWidth;
  const from = at === 0 ? 0 : slots[slot - slotWidth + valueEndField]!;
  const entry = {
    key: keys[at]!,
    value: copyOfBytes(values.subarray(from, slots[slot + valueEndField])),
    createRevision: slots[slot + createField]!,
    modRevision: slots[slot + modField]!,
    version: slots[slot + versionField]!,
  };
  const lease = slots[slot + leaseField]!;
  return lease === 0 ? entry : { ...entry, lease };
};

const lastRevisionOf = (segment: Segment): number => revisionAt(segment, segment.keys.length - 1);

const dropSegment = (history: History): void => {
  const dropped = history.segments.shift()!;
  history.changes -= dropped.keys.length;
  history.bytes -= dropped.bytes;
  history.oldest = Math.max(history.oldest, lastRevisionOf(dropped) + 1);
};

/** Automatic compaction: forgets the oldest changes until the history is within its limits. */
export const trimHistory = (history: History): void => {
  while ((history.changes > history.changesMax || history.bytes > history.bytesMax) && history.segments.length > 1)
    dropSegment(history);
};

/** Forgets the revisions before this one. */
export const compactHistory = (history: History, revision: number): void => {
  history.oldest = Math.max(history.oldest, revision);
  while (history.segments.length > 1 && lastRevisionOf(history.segments[0]!) < revision) dropSegment(history);
};

/** The revision from which on the changes take up a quarter of the limits; the oldest one if they take up less. */
export const recentRevision = ({ segments, oldest, changesMax, bytesMax }: History): number => {
  let [changes, bytes] = [0, 0];
  for (let at = segments.length - 1; at >= 0; at--) {
    changes += segments[at]!.keys.length;
    bytes += segments[at]!.bytes;
    if (4 * changes > changesMax || 4 * bytes > bytesMax) return Math.max(oldest, revisionAt(segments[at]!, 0));
  }
  return oldest;
};

/** Calls `visit` for the changes after a revision, in their order, until it returns false. */
export const visitChanges = (
  { segments }: History,
  after: number,
  visit: (key: Bytes, segment: Segment, at: number) => boolean,
): void => {
  // Most readers are close to the end.
  let first = segments.length - 1;
  while (first > 0 && lastRevisionOf(segments[first - 1]!) > after) first--;
  let at = segments[first]!.keys.length;
  while (at > 0 && revisionAt(segments[first]!, at - 1) > after) at--;
  for (const segment of segments.slice(first)) {
    for (; at < segment.keys.length; at++) if (!visit(segment.keys[at]!, segment, at)) return;
    at = 0;
  }
};

/** The work of passing one change. */
const changeWork = 4;

/** The work of `visitChanges` up to the end. */
export const scanWork = ({ segments }: History, after: number): number => {
  let changes = 0;
  for (let at = segments.length - 1; at >= 0; at--) {
    const segment = segments[at]!;
    if (segment.keys.length > 0 && lastRevisionOf(segment) <= after) break;
    changes += segment.keys.length;
  }
  return changes * changeWork;
};
