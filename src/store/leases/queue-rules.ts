import { operationsIn } from "../kv/command-refusal.ts";
import { type KeyValueState, leaseOfKey } from "../kv/key-value-state.ts";
import type { KeyValueOperation } from "../kv/key-value-types.ts";
import { queueOf } from "./queue-index.ts";

/* How the keys of locks and elections differ from others. These rules hold for metered commands only. */

type Put = KeyValueOperation & { readonly kind: "put" };

/** The lease of a key after a put. A key in a queue keeps its own: without one it would block the queue forever. */
export const leaseAfter = (state: KeyValueState, { key, lease = 0 }: Put): number =>
  lease === 0 && queueOf(key) !== null ? leaseOfKey(state, key) : lease;

/** Holders and waiters that a full store takes. */
const reservedKeysMax = 10_000;
/** Bytes of the key and value of each. */
const reservedKeyBytesMax = 4_096;

/** Whether a command may exceed the quota because it only joins a queue: a job that frees space may need a lock. */
export const fitsReserve = (state: KeyValueState, command: KeyValueOperation): boolean => {
  const puts = operationsIn(command).filter((each) => each.kind === "put");
  const joinsQueue = (put: Put): boolean =>
    queueOf(put.key) !== null &&
    leaseAfter(state, put) !== 0 &&
    put.key.length + put.value.length <= reservedKeyBytesMax;
  return state.queues.size + puts.length <= reservedKeysMax && puts.every(joinsQueue);
};
