import { treeFind } from "../backend/tree-reads.ts";
import type { EtcdOperation, EtcdPut } from "../etcd/etcd-types.ts";
import { operationsIn } from "../kv/command-refusal.ts";
import { chargesHistory, type KeyValueState, leaseOfKey } from "../kv/key-value-state.ts";
import { leaseNumberOf } from "./lease-id.ts";
import { queueOf } from "./queue-index.ts";

/*
 * Special rules for the keys that form the queues of locks and elections. They apply only from the first epoch on
 * (see `CommandContext.isMetered`), because earlier entries must replay to the same state.
 */

/**
 * The number of a key's lease after a put. A queue key keeps its lease if the put names none, or it would block the
 * queue forever.
 */
export const leaseAfter = (state: KeyValueState, { key, lease = 0 }: EtcdPut): number => {
  // Check that the key exists, because a draft still has the leases of the keys that it has deleted.
  const keepsLease = lease === 0 && queueOf(key) !== null && treeFind(state.root, key) !== null;
  return leaseNumberOf(keepsLease ? leaseOfKey(state, key) : lease);
};

/** Even if the store is over its quota, it accepts up to this many keys of lock holders and waiters. */
const reservedKeysMax = 10_000;
/** Maximum bytes of key and value for a lock's key that is accepted over the quota. */
const reservedKeyBytesMax = 4_096;

/** How far the history may exceed the quota for writes of such keys, if the history counts against the quota. */
export const reservedHistoryBytesMax = 16_777_216;

/** Whether a command may exceed the quota because it only joins a queue: a job that frees space may need a lock. */
export const fitsReserve = (state: KeyValueState, command: EtcdOperation, quotaBytes: number): boolean => {
  if (chargesHistory(state) && state.history!.weight > quotaBytes + reservedHistoryBytesMax) return false;
  const puts = operationsIn(command).filter((each) => each.kind === "put");
  const joinsQueue = (put: EtcdPut): boolean =>
    queueOf(put.key) !== null &&
    leaseAfter(state, put) !== 0 &&
    put.key.length + put.value.length <= reservedKeyBytesMax;
  return state.queues.size + puts.length <= reservedKeysMax && puts.every(joinsQueue);
};
