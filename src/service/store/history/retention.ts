// Decides how much history is kept. Everything here is replicated: it depends only on the log.
import type { Retention } from "../leases/coordination-types.ts";
import { addCounts, closeSegment, type History, type Policy, type Segment } from "./history.ts";

const defaultOnFiles: Policy = { ms: 600_000, revisions: 0, bytes: 1_073_741_824, keepsMinimum: true };
const defaultInMemory: Policy = { ms: 10_000, revisions: 0, bytes: 67_108_864, keepsMinimum: true };

export const policyOf = (retention: Retention | undefined, hasFiles: boolean): Policy => {
  if (retention === undefined) return hasFiles ? defaultOnFiles : defaultInMemory;
  const { ms = 0, revisions = 0, bytes = 0 } = retention === "off" ? {} : retention;
  return { ms, revisions, bytes, keepsMinimum: false };
};

/** Whether only `compact` commands shorten the history. */
export const isUnbounded = ({ policy }: History): boolean =>
  policy !== null && policy.ms + policy.revisions + policy.bytes === 0;

/**
 * Sets `sum` to 0 in the segments that end by this revision, so that they stop counting against the limit on that sum.
 */
export const dischargeUpTo = (history: History, revision: number, sum: "weight" | "memory"): void => {
  const discharged = (segment: Readonly<Segment>): Segment => {
    if (segment.last > revision || segment[sum] === 0) return segment;
    history[sum] -= segment[sum];
    return { ...segment, [sum]: 0 };
  };
  history.closed = history.closed.map(discharged);
  history.open = discharged(history.open);
};

/** Drops closed segments, oldest first, while `isDue` holds. */
const dropWhile = (history: History, isDue: (segment: Readonly<Segment>) => boolean): void => {
  const { closed } = history;
  let count = 0;
  for (; count < closed.length && isDue(closed[count]!); count++) {
    addCounts(history, closed[count]!, -1);
    history.oldest = Math.max(history.oldest, closed[count]!.last + 1);
  }
  if (count > 0) history.closed = closed.slice(count);
};

/** Forgets the revisions before this one. */
export const compactHistory = (history: History, revision: number): void => {
  history.oldest = Math.max(history.oldest, revision);
  dropWhile(history, ({ last }) => last < revision);
};

/** The facts about the store that automatic compaction depends on. */
interface Present {
  readonly revision: number;
  readonly timeMs: number;
  readonly indexBytes: number;
}

/**
 * The index and the tombstones together may take this many times `indexBytesMax`. A tombstone is up to a sixth larger
 * than its key's row in the index, so the history of a deletion of all keys still fits. That history is dropped only as
 * new keys need the memory.
 */
const memoryShareMax = 5 / 4;

const lacksMemory = ({ policy, memory }: History, indexBytes: number): boolean => {
  const bytesMax = policy?.indexBytesMax ?? Number.POSITIVE_INFINITY;
  return memory + Math.min(indexBytes, bytesMax) > memoryShareMax * bytesMax;
};

const isDue = (history: History, segment: Readonly<Segment>, { revision, timeMs, indexBytes }: Present): boolean => {
  const { policy, changes, bytes, changesMax, bytesMax } = history;
  if (policy === null) return changes > changesMax || bytes > bytesMax;
  if (segment.last < history.oldest) return true;
  if (policy.keepsMinimum && changes - segment.changes < changesMax && bytes - segment.bytes < bytesMax) return false;
  if (policy.ms > 0 && timeMs - segment.lastMs > policy.ms) return true;
  if (segment.last >= revision || isUnbounded(history)) return false;
  return (policy.bytes > 0 && history.weight > policy.bytes) || lacksMemory(history, indexBytes);
};

/** Automatic compaction. */
export const trimHistory = (history: History, present: Present): void => {
  const { revision, timeMs } = present;
  const { policy, open } = history;
  // The first change has revision 2.
  if (policy?.revisions && revision - policy.revisions >= 2)
    history.oldest = Math.max(history.oldest, revision - policy.revisions + 1);
  // The last changes of an idle store expire too.
  if (policy?.ms && timeMs - open.lastMs > policy.ms) closeSegment(history);
  dropWhile(history, (segment) => isDue(history, segment, present));
};
