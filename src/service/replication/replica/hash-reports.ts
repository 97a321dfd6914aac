import type { NodeId } from "../../../model/index.ts";

/*
 * Replicas detect divergence by hashing their states at the same log indexes and sending the hashes to each other. A
 * replica keeps its recent hashes for peers that lag. It keeps a report from a peer that is ahead until it has itself
 * reached the report's index.
 */

/** The hash of a replica's state right after a log index. */
export interface HashReport {
  readonly index: number;
  readonly hash: number;
}

/** The hashes that a replica keeps for comparison. */
export interface HashReports {
  /** This replica's recent hashes by index, ascending. */
  readonly own: Map<number, number>;
  /** Reports of peers for indexes that this replica has not reached. */
  readonly ahead: { readonly peer: NodeId; readonly index: number; readonly hash: number }[];
  /** The first index at which a peer's hash differed. */
  divergedAt: number | null;
  /** The index of the last comparison. Absent before the first one. */
  comparedAt?: number;
}

/** Two different hashes for one index. */
export interface Difference {
  readonly peer: NodeId;
  readonly index: number;
  readonly own: number;
  readonly peers: number;
}

/** The number of its own hashes that a replica keeps. Reports of a peer that lags further behind are not compared. */
const ownMax = 64;
const aheadMax = 256;

const earliest = 8;

/**
 * Whether states are hashed after this index: at each multiple of `every`, and before that at powers of two, so that a
 * nondeterministic state machine is detected early.
 */
export const isHashedAt = (index: number, every: number): boolean =>
  index % every === 0 || (index >= earliest && index < every && (index & (index - 1)) === 0);

/** The initial state, without hashes. */
export const noReports = (): HashReports => ({ own: new Map(), ahead: [], divergedAt: null });

const compare = (reports: HashReports, peer: NodeId, index: number, peers: number): Difference | null => {
  const own = reports.own.get(index);
  if (own === undefined) return null;
  reports.comparedAt = index;
  if (own === peers) return null;
  reports.divergedAt = Math.min(reports.divergedAt ?? index, index);
  return { peer, index, own, peers };
};

/** Records this replica's hash at an index, and compares it with the reports that arrived earlier. */
export const ownHash = (reports: HashReports, index: number, hash: number): Difference[] => {
  reports.own.set(index, hash);
  if (reports.own.size > ownMax) reports.own.delete(reports.own.keys().next().value!);
  const due = reports.ahead.filter((report) => report.index <= index);
  if (due.length === 0) return [];
  reports.ahead.splice(0, reports.ahead.length, ...reports.ahead.filter((report) => report.index > index));
  return due
    .map((report) => compare(reports, report.peer, report.index, report.hash))
    .filter((found) => found !== null);
};

/** Compares a peer's report, or keeps it until this replica has reached its index. */
export const peerHash = (
  reports: HashReports,
  peer: NodeId,
  { index, hash }: HashReport,
  applied: number,
): Difference | null => {
  if (index <= applied) return compare(reports, peer, index, hash);
  reports.ahead.push({ peer, index, hash });
  // Drop the oldest report. Later hashes will still reveal a divergence.
  if (reports.ahead.length > aheadMax) reports.ahead.shift();
  return null;
};
