import { hashPlain53, hashWord } from "../../../model/index.ts";
import { type Access, accessHash } from "../auth/access-state.ts";
import type { TreeLimits } from "../backend/layout.ts";
import { highWord } from "../backend/sums.ts";
import { emptyTree, type TreeNode } from "../backend/tree-node.ts";
import { copyValueFiles, noValueFiles, type ValueFiles } from "../backend/value-files.ts";
import type { LeaseId } from "../etcd/etcd-types.ts";
import { type History, viewOfHistory } from "../history/history.ts";
import { isUnbounded } from "../history/retention.ts";
import { type Leases, leaseOf, leaseTables } from "../leases/leases.ts";
import type { Bytes } from "./bytes.ts";
import type { Span } from "./span.ts";

/** The state of leases and compaction, which exists once the coordination feature is enabled. */
export interface Coordination {
  readonly leases: Leases;
  lastLease: number;
  /** The service time, in whole milliseconds. */
  timeMs: number;
  /** The revision of the last manual compaction. */
  compacted: number;
  /** Set after a compaction at revision 0. etcd accepts one such compaction, which discards nothing. */
  isCompactedAtZero?: true;
  /** The state was copied from etcd, and its restore has yet to take effect. That restore keeps the leases. */
  isImported?: true;
  /** The revision of the store when the feature was enabled. */
  readonly enabledAt: number;
  /** Users and roles. Absent until their first change. */
  access?: Access;
  /** Password hashes may record their cost. Until the log enables that, such a hash is refused as malformed. */
  hasHashCosts?: true;
}

/** A write that a command has decided on. */
export type Write =
  | { readonly kind: "put"; readonly key: Bytes; readonly value: Bytes | Uint8Array; readonly lease: number }
  | { readonly kind: "delete range"; readonly span: Span }
  /** What is left of a `delete range` that has begun. */
  | { readonly kind: "delete keys"; readonly span: Span; readonly isRecorded: boolean }
  | { readonly kind: "delete leased"; readonly lease: number }
  | { readonly kind: "end revision" }
  /** Ends all leases unless they are imported, and continues at this revision without history. */
  | { readonly kind: "restart"; readonly revision: number };

/** The progress of cleaning, which differs between replicas. */
export interface Cleaning {
  /** The files whose current values are being moved, and the next key to look at. */
  moving: { readonly files: readonly number[]; readonly from: Bytes } | null;
  /** The next tombstone to look at, while old ones are being removed. */
  pruning: Bytes | null;
  /** The revision at which the last pass over the tombstones ended. */
  prunedAt: number;
  /** The oldest revision of the history when the last pass over the tombstones began. */
  prunedBelow: number;
}

/** The state of a store. */
export interface KeyValueState {
  /** The index of all keys. Its nodes keep the sums from which hash and size are computed. */
  root: TreeNode;
  /** The bytes of all keys. */
  keysLength: number;
  /** The index of the keys of locks and elections. */
  queues: TreeNode;
  /** The revision of the last write; an empty store has 1. */
  revision: number;
  /** The generation for copy-on-write. Writes change nodes of this edition in place, and copy older ones. */
  edition: number;
  /** Absent if they are the defaults. */
  readonly treeLimits?: TreeLimits;
  values: ValueFiles;
  /**
   * The changes, or null if the store runs on PBFT. Portable snapshots include them only once `coordination` is enabled,
   * so replicas may disagree about the changes up to `enabledAt`. Queries may read those, but commands must not.
   */
  history: History | null;
  /** Null until the coordination feature is enabled. */
  coordination: Coordination | null;
  /** The writes that the last command has left to do, in reverse order. Nothing reads the store until they are done. */
  unfinished: Write[];
  cleaning: Cleaning;
  /**
   * While the history is restored from a snapshot: the links of each key that the restored changes have touched so far.
   */
  relinking: TreeNode;
}

/** A store without keys. */
export const emptyStore = (history: History | null = null): KeyValueState => ({
  root: emptyTree(),
  keysLength: 0,
  queues: emptyTree(),
  revision: 1,
  edition: 1,
  values: noValueFiles(),
  history,
  coordination: null,
  unfinished: [],
  cleaning: { moving: null, pruning: null, prunedAt: 0, prunedBelow: 0 },
  relinking: emptyTree(),
});

/** A copy of the keys and leases in a later edition. Writes to it leave the store and its files as they are. */
export const draftOf = (state: KeyValueState): KeyValueState => {
  const { edition, values, coordination } = state;
  return {
    ...state,
    values: { ...values, drafted: [] },
    edition: edition + 1,
    history: null,
    coordination: coordination && { ...coordination, leases: { ...coordination.leases } },
  };
};

/** A copy for reading, which later writes don't affect. */
export const viewOf = (state: KeyValueState): KeyValueState => {
  const { values, history, cleaning } = state;
  const view = draftOf(state);
  state.edition = view.edition + 1;
  return {
    ...view,
    values: copyValueFiles(values),
    history: history && viewOfHistory(history),
    unfinished: [],
    cleaning: { ...cleaning },
  };
};

/** The lease of a key; 0 if it has none. */
export const leaseOfKey = ({ coordination }: KeyValueState, key: Bytes): LeaseId =>
  coordination === null ? 0 : leaseOf(coordination.leases, key);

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

/**
 * The oldest revision whose values are kept. Events show the values that they replaced, so this is normally the
 * revision before the oldest change. After a manual compaction it is the compacted revision itself, as in etcd.
 * Otherwise compacting at a deletion could not free the deleted values.
 */
export const oldestNeeded = ({ history, coordination, revision }: KeyValueState): number => {
  if (history === null) return revision;
  const { oldest, policy } = history;
  return policy !== null && coordination!.compacted === oldest && oldest > 0 ? oldest : oldest - 1;
};

/** Whether the history counts against the quota. */
export const chargesHistory = ({ history }: KeyValueState): boolean => history !== null && isUnbounded(history);

/** The bytes that count against the quota. */
export const chargedBytes = (state: KeyValueState): number =>
  state.root.bytes + (chargesHistory(state) ? state.history!.weight : 0);

/** The memory that a row of a tree takes beside its key, with the free room in its leaf. */
export const indexBytesPerKey = 78;

/** An estimate of the memory of keys and leases. Replicas must agree on it, so it leaves out the tombstones. */
export const indexBytes = ({ root, queues, keysLength, coordination }: KeyValueState): number => {
  const copies = root.size + queues.size + 2 * (coordination?.leases.ofKey.size ?? 0);
  return Math.floor(copies * (indexBytesPerKey + keysLength / Math.max(1, root.size)));
};

/** Whether the leader has no memory for further keys. */
export const isIndexFull = (state: KeyValueState): boolean => {
  const bytesMax = state.history?.policy?.indexBytesMax;
  return bytesMax !== undefined && indexBytes(state) >= bytesMax;
};

/** A 53-bit hash of the store, in constant time, from sums that every write updates. */
export const storeHash = (state: KeyValueState): number => {
  const { root, revision, coordination } = state;
  const ofKeys =
    (hashWord(root.hashHigh, revision) >>> 0) * 0x20_0000 + (hashWord(root.hashLow, highWord(revision)) >>> 11);
  if (coordination === null) return ofKeys;
  const { leases, lastLease, compacted, isCompactedAtZero, access, hasHashCosts } = coordination;
  return hashPlain53([
    ofKeys,
    lastLease,
    isCompactedAtZero === true ? -1 - compacted : compacted,
    oldestAgreed(state),
    leaseTables.map((name) => leases[name].hashLow),
    ...(access === undefined ? [] : [accessHash(access)]),
    ...(hasHashCosts === true ? [hasHashCosts] : []),
  ]);
};
