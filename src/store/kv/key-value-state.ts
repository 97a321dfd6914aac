import { hashPlain53, hashWord } from "../../model/index.ts";
import { highWord, keyBytes } from "../backend/sums.ts";
import {
  emptyTree,
  type TreeNode,
  treeDelete,
  treeDeleteRange,
  treeVisit,
  treeWrite,
  type Written,
} from "../backend/tree.ts";
import { clearHistory, copyHistory, type History, recordChange, recordLease, trimHistory } from "../history/history.ts";
import { attachKey, detachRange, type Leases, leaseOf, leaseTables } from "../leases/leases.ts";
import { queueOf, withoutQueued, withQueued } from "../leases/queue-index.ts";
import type { Bytes } from "./bytes.ts";
import type { KeyValue } from "./key-value-types.ts";

/** What a store has besides its keys, once every replica knows leases and watches. */
export interface Coordination {
  readonly leases: Leases;
  lastLease: number;
  /** The service's time, in whole milliseconds. */
  timeMs: number;
  /** The revision of the last manual compaction. */
  compacted: number;
  /** The revision of the store when the feature was enabled. */
  readonly enabledAt: number;
}

/** The state of a store. */
export interface KeyValueState {
  /** All keys; the sums over them are its hash and its size. */
  root: TreeNode;
  /** The index of the keys of locks and elections. */
  queues: TreeNode;
  /** The revision of the last write; an empty store has 1. */
  revision: number;
  /** Which nodes of the tree writes may change in place: those that were made in this edition. */
  edition: number;
  /**
   * Null on PBFT. Snapshots include it only with `coordination`, so replicas may differ in what they remember up to
   * `enabledAt`. Queries may use that part, commands must not.
   */
  history: History | null;
  /** Null until a client uses it. */
  coordination: Coordination | null;
}

/** A store without keys. */
export const emptyStore = (history: History | null = null): KeyValueState => ({
  root: emptyTree(),
  queues: emptyTree(),
  revision: 1,
  edition: 1,
  history,
  coordination: null,
});

/** A view that later writes leave as it is, and that leaves the state as it is when it is written itself. */
export const viewOf = (state: KeyValueState): KeyValueState => {
  const { root, queues, revision, history, coordination } = state;
  // Of two editions ahead one is for the view and one for the state: neither changes what both have.
  const edition = state.edition + 1;
  state.edition = edition + 1;
  return {
    root,
    queues,
    revision,
    edition,
    history: history && copyHistory(history),
    coordination: coordination && { ...coordination, leases: { ...coordination.leases } },
  };
};

/** The lease of a key; 0 if it has none. */
export const leaseOfKey = ({ coordination }: KeyValueState, key: Bytes): number =>
  coordination === null ? 0 : leaseOf(coordination.leases, key);

/** A current entry with its lease, if it has one. */
export const withLease = (state: KeyValueState, entry: KeyValue): KeyValue => {
  const lease = leaseOfKey(state, entry.key);
  return lease === 0 ? entry : { ...entry, lease };
};

/** Sets the lease of the key that was changed last. */
const setLeaseOfKey = ({ coordination, history }: KeyValueState, key: Bytes, lease: number): void => {
  const before = coordination === null ? 0 : attachKey(coordination.leases, key, lease);
  if (before !== 0) recordLease(history!, before);
};

/** A put at the next revision. */
export const put = (state: KeyValueState, key: Bytes, value: Bytes | Uint8Array, lease: number): void => {
  const written: Written = { key, value, modRevision: state.revision + 1, createRevision: null, version: null };
  state.root = treeWrite(state.root, written, state.edition, state.history);
  if (queueOf(key) !== null) state.queues = withQueued(state.queues, state.root, key, `${key}\0`);
  setLeaseOfKey(state, key, lease);
};

/** Replaces the tree by one without the keys of a range. Returns how many there were. */
const shrinkTo = (state: KeyValueState, root: TreeNode, from: Bytes, end: Bytes | null): number => {
  const { root: before, history, coordination } = state;
  const count = before.size - root.size;
  if (count === 0) return 0;
  state.root = root;
  state.queues = withoutQueued(state.queues, before, from, end);
  if (history === null) return count;
  const revision = state.revision + 1;
  if (count > history.changesMax || before.bytes - root.bytes - count * keyBytes > history.bytesMax) {
    // The history could not keep this revision, so its keys need not be visited.
    clearHistory(history, revision + 1);
    if (coordination !== null) detachRange(coordination.leases, from, end);
    return count;
  }
  treeVisit(before, from, end, (key, values, at) => {
    recordChange(history, key, -revision, values, at);
    setLeaseOfKey(state, key, 0);
    return true;
  });
  return count;
};

/** Deletes a key at the next revision. Returns how many there were. */
export const remove = (state: KeyValueState, key: Bytes): number =>
  shrinkTo(state, treeDelete(state.root, key), key, `${key}\0`);

/** Deletes the keys of a range at the next revision. Returns how many there were. */
export const removeRange = (state: KeyValueState, from: Bytes, end: Bytes | null): number =>
  shrinkTo(state, treeDeleteRange(state.root, from, end), from, end);

/** All writes of the next revision are done. */
export const endRevision = (state: KeyValueState): void => {
  state.revision++;
  if (state.history !== null) trimHistory(state.history);
};

/** The oldest revision whose changes every replica knows. Only for a store with `coordination`. */
export const oldestAgreed = ({ history, coordination }: KeyValueState): number =>
  Math.max(history!.oldest, coordination!.enabledAt + 1);

/** The oldest revision that a command may read. To read the one of `enabledAt`, only later changes are needed. */
export const oldestReadable = (state: KeyValueState): number => {
  const { enabledAt, compacted } = state.coordination!;
  const oldest = oldestAgreed(state);
  return oldest === enabledAt + 1 ? Math.max(enabledAt, compacted) : oldest;
};

/** The hash of a store: 53 bits, made of sums that every write keeps up to date. */
export const storeHash = (state: KeyValueState): number => {
  const { root, revision, coordination } = state;
  const ofKeys =
    (hashWord(root.hashHigh, revision) >>> 0) * 0x20_0000 + (hashWord(root.hashLow, highWord(revision)) >>> 11);
  if (coordination === null) return ofKeys;
  const { leases, lastLease, compacted } = coordination;
  return hashPlain53([
    ofKeys,
    lastLease,
    compacted,
    oldestAgreed(state),
    leaseTables.map((name) => leases[name].hashLow),
  ]);
};
