import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import type { Grant, LockRequest } from "../../store/coordinator/coordinator-port.ts";
import { fenceOf } from "../../store/coordinator/locks.ts";
import type { Bytes, KeyValueOperation } from "../../store/index.ts";
import { check, signalOf } from "../argument-checks.ts";
import type { CallOptions } from "../client-options.ts";
import { type BytesLike, toBytes } from "../kv/entries.ts";
import { arrayOf } from "../kv/latin1-bytes.ts";
import { type PutOptions, putCallOptions, putOf } from "../kv/operations.ts";
import type { Perform } from "../kv/store-calls.ts";
import { LockLostError } from "../kv/store-errors.ts";
import { newTransaction, type Transaction } from "../kv/transaction.ts";
import type { CoordinatorHost } from "./coordinator-host.ts";
import { acquire } from "./holding.ts";
import { type LeaseOptions, leaseSettings } from "./lease.ts";

/** A lock that this client has acquired. */
export interface Lock extends AsyncDisposable {
  readonly name: string;
  /** The fencing token: greater than that of every earlier holder. Other systems should refuse lower ones. */
  readonly token: number;
  /** The key that stands for this holder. Its `createRevision` is the token. */
  readonly key: Uint8Array;
  /** The id of the lease that ends with the lock. */
  readonly lease: number;
  /** Aborted with a `LockLostError` when the lock is released, or may be lost. */
  readonly signal: AbortSignal;
  /**
   * Whether the lock is still held. This reads the clock, so it is false right after a long pause of the process, even
   * before `signal` is aborted.
   */
  readonly isHeld: boolean;
  /** A put that the store applies only while this lock is held. Returns the revision. @throws LockLostError. */
  put(key: BytesLike, value: BytesLike, options?: PutOptions & CallOptions): Promise<number>;
  /** A transaction that the store applies only while this lock is held. */
  transaction(): Transaction;
  /** Releases the lock, as disposing does. Never fails: if the cluster is unreachable, the lock expires. */
  release(): Promise<void>;
}

/** Options of a lock. */
export interface LockOptions extends LeaseOptions {
  /** Identifies this holder or waiter, for example by host and process. `quorate lock NAME --queue` shows it. */
  readonly value?: BytesLike;
}

const lockOptions: KnownOptions<LockOptions> = { ttlMs: true, signal: true, value: true };

const nameLengthMax = 1_024;

/** The prefix of the keys of a queue. Slashes are escaped, or the queue of "a" would include that of "a/b". */
export const queuePrefix = (folder: "_locks" | "_elections", name: string): Bytes => {
  check(
    typeof name === "string" && name !== "" && name.length <= nameLengthMax,
    "name",
    `text of 1 to ${nameLengthMax} characters`,
    name,
  );
  return toBytes(`${folder}/${name.replace(/[%/]/g, encodeURIComponent)}/`, "name");
};

/**
 * Makes every put of the holder's own key keep the lock's lease. Without a lease, the key would stay first in the queue
 * forever.
 *
 * @throws ArgumentError.
 */
const keepingLease = (operation: KeyValueOperation, grant: Grant): KeyValueOperation => {
  if (operation.kind === "transaction") {
    const keep = (inner: KeyValueOperation) => keepingLease(inner, grant);
    return { ...operation, success: operation.success.map(keep), failure: operation.failure.map(keep) };
  }
  if (operation.kind !== "put" || operation.key !== grant.key) return operation;
  const { lease = grant.lease } = operation;
  check(lease === grant.lease, "lease", "left out for the key of the lock itself", lease);
  return { ...operation, lease };
};

/**
 * Joins a queue and waits to become its head. Returns null if another client is the head and the request does not wait.
 */
export const headOfQueue = async (
  host: CoordinatorHost,
  name: string,
  lock: LockRequest,
  settings: ReturnType<typeof leaseSettings>,
): Promise<Lock | null> => {
  const holding = await acquire(host, {
    ...settings,
    lock,
    lostError: (why) => new LockLostError(name, why),
  });
  if (holding === null) return null;
  const { grant, isHeld, release } = holding;
  const fenced: Perform = async (request, signal) => {
    const { response, revision } = await host.store.perform(
      { kind: "transaction", compare: [fenceOf(grant)], success: [keepingLease(request, grant)], failure: [] },
      signal,
    );
    if (response.kind === "transaction" && response.succeeded)
      return { kind: "done", revision, response: response.responses[0]! };
    throw new LockLostError(name, `the store refused its token ${grant.token}, and changed nothing`);
  };
  return {
    name,
    token: grant.token,
    key: arrayOf(grant.key),
    lease: grant.lease,
    signal: holding.signal,
    get isHeld() {
      return isHeld();
    },
    async put(key, value, own) {
      const signal = signalOf("lock.put", own, putCallOptions);
      return (await fenced(putOf(key, value, own), signal)).revision;
    },
    transaction: () => newTransaction(fenced),
    release,
    [Symbol.asyncDispose]: release,
  };
};

/** Acquires a lock. */
export const takeLock = async (
  host: CoordinatorHost,
  name: string,
  waits: boolean,
  options: LockOptions,
): Promise<Lock | null> => {
  const prefix = queuePrefix("_locks", name);
  const settings = leaseSettings(waits ? "lock" : "tryLock", options, lockOptions);
  return await headOfQueue(host, name, { prefix, value: toBytes(options.value ?? "", "value"), waits }, settings);
};
