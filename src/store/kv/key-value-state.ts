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

/** The state of leases and compaction, which exists once the coordination feature is enabled. */
export interface Coordination {
  readonly leases: Leases;
  lastLease: number;
  /** The service time, in whole milliseconds. */
  timeMs: number;
  /** The revision of the last manual compaction. */
  compacted: number;
  /** The revision of the store when the feature was enabled. */
  readonly enabledAt: number;
}

/** The state of a store. */
export interface KeyValueState {
  /** The tree of all keys. Its nodes keep the sums from which hash and size are computed. */
  root: TreeNode;
  /** The index of the keys of locks and elections. */
  queues: TreeNode;
  /** The revision of the last write; an empty store has 1. */
  revision: number;
  /** The generation for copy-on-write. Writes change nodes of this edition in place, and copy older ones. */
  edition: number;
  /**
   * The recent changes, or null if the store runs on PBFT. Snapshots include them only once `coordination` is enabled,
   * so replicas may disagree about the changes up to `enabledAt`. Queries may read those, but commands must not.
   */
  history: History | null;
  /** Null until the coordination feature is enabled. */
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

/** A copy-on-write copy of the state. Writes to either one do not affect the other. */
export const viewOf = (state: KeyValueState): KeyValueState => {
  const { root, queues, revision, history, coordination } = state;
  // Both get a new edition, so neither changes a shared node in place.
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

/** Adds to a current entry its lease, if it has one. */
export const withLease = (state: KeyValueState, entry: KeyValue): KeyValue => {
  const lease = leaseOfKey(state, entry.key);
  return lease === 0 ? entry : { ...entry, lease };
};

/** Sets the lease of the key that was just changed, and records its previous lease in the history. */
const setLeaseOfKey = ({ coordination, history }: KeyValueState, key: Bytes, lease: number): void => {
  const before = coordination === null ? 0 : attachKey(coordination.leases, key, lease);
  if (before !== 0) recordLease(history!, before);
};

/** Writes a key at the next revision. */
export const put = (state: KeyValueState, key: Bytes, value: Bytes | Uint8Array, lease: number): void => {
  const written: Written = { key, value, modRevision: state.revision + 1, createRevision: null, version: null };
  state.root = treeWrite(state.root, written, state.edition, state.history);
  if (queueOf(key) !== null) state.queues = withQueued(state.queues, state.root, key, `${key}\0`);
  setLeaseOfKey(state, key, lease);
};

/**
 * Replaces the tree by `root`, which lacks the keys of a range, and updates queues, history and leases. Returns the
 * number of deleted keys.
 */
const shrinkTo = (state: KeyValueState, root: TreeNode, from: Bytes, end: Bytes | null): number => {
  const { root: before, history, coordination } = state;
  const count = before.size - root.size;
  if (count === 0) return 0;
  state.root = root;
  state.queues = withoutQueued(state.queues, before, from, end);
  if (history === null) return count;
  const revision = state.revision + 1;
  if (count > history.changesMax || before.bytes - root.bytes - count * keyBytes > history.bytesMax) {
    // This deletion would overflow the history, so clear the history without visiting each key.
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

/** Deletes a key at the next revision. Returns the number of deleted keys. */
export const remove = (state: KeyValueState, key: Bytes): number =>
  shrinkTo(state, treeDelete(state.root, key), key, `${key}\0`);

/** Deletes a range at the next revision. Returns the number of deleted keys. */
export const removeRange = (state: KeyValueState, from: Bytes, end: Bytes | null): number =>
  shrinkTo(state, treeDeleteRange(state.root, from, end), from, end);

/** Advances the revision, after all writes of a command. */
export const endRevision = (state: KeyValueState): void => {
  state.revision++;
  if (state.history !== null) trimHistory(state.history);
};

/** The oldest revision whose changes every replica knows. Only for a store with `coordination`. */
export const oldestAgreed = ({ history, coordination }: KeyValueState): number =>
  Math.max(history!.oldest, coordination!.enabledAt + 1);

/**
 * The oldest revision that a command may read. It can be as old as `enabledAt`, because reconstructing a revision needs
 * only the changes made after it.
 */
export const oldestReadable = (state: KeyValueState): number => {
  const { enabledAt, compacted } = state.coordination!;
  const oldest = oldestAgreed(state);
  return oldest === enabledAt + 1 ? Math.max(enabledAt, compacted) : oldest;
};

/** A 53-bit hash of the store, in constant time, from sums that every write updates. */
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
