import { setTimeout as sleep } from "node:timers/promises";
import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import type { Consistency } from "../../replication/index.ts";
import type { KeyValueAnswer, KeyValueOperation, KeyValueResult, RangeRequest } from "../../store/index.ts";
import { joinParts } from "../../store/kv/join-parts.ts";
import { prefixKeys } from "../../store/kv/prefix-keys.ts";
import {
  check,
  checkConsistency,
  checkFlag,
  checkRevision,
  checkWholeNumber,
  drainMsOf,
  signalOf,
} from "../argument-checks.ts";
import type { CallOptions, CloseOptions, ConnectOptions } from "../client-options.ts";
import { checkConnectOptions } from "../connect-options.ts";
import { checkedCalls } from "../connection/checked-calls.ts";
import { ServiceConnection } from "../connection/service-connection.ts";
import { type CacheOptions, type KeyValueCache, openCache } from "../coordination/cache.ts";
import { CoordinatorHost } from "../coordination/coordinator-host.ts";
import { campaign, type Leader, type Leadership, observeLeader, readLeader } from "../coordination/election.ts";
import { type Lease, type LeaseOptions, type ManualLeases, manualLeases, takeLease } from "../coordination/lease.ts";
import { type Lock, type LockOptions, takeLock } from "../coordination/lock.ts";
import { type Registration, type RegistrationOptions, register } from "../coordination/registration.ts";
import { startWatch, type Watch, type WatchOptions } from "../coordination/watch.ts";
import { deleteFirst } from "./delete-first.ts";
import { type BytesLike, type Entry, entryOf, type KeySelector, toBytes, toKeys, toValue } from "./entries.ts";
import {
  op,
  type PutOptions,
  putCallOptions,
  putOf,
  type RangeResult,
  type ReadOptions,
  rangeOf,
  rangeResultOf,
  readOptions,
} from "./operations.ts";
import { type RawCalls, StoreCalls } from "./store-calls.ts";
import { replyOf } from "./store-errors.ts";
import { newTransaction, type Transaction } from "./transaction.ts";

/** Options for reading a range. */
export interface RangeOptions extends CallOptions {
  readonly limit?: number;
  readonly keysOnly?: boolean;
  readonly consistency?: Consistency;
}

const listOptions: KnownOptions<RangeOptions> = { limit: true, keysOnly: true, consistency: true, signal: true };
const rangeOptions: KnownOptions<ReadOptions & RangeOptions> = { ...readOptions, ...listOptions };
const deleteOptions: KnownOptions<NonNullable<Parameters<KeyValueClient["deleteRange"]>[1]>> = {
  limit: true,
  signal: true,
};

/**
 * A closing client revokes its leases. If no revocation completes for this long, it gives up and leaves the remaining
 * leases to expire.
 */
const revokeMs = 1_000;

/**
 * A client of the replicated key-value store. Each write is applied at most once; reads are linearizable by default. A
 * call with an invalid argument fails before anything is sent.
 */
export class KeyValueClient implements AsyncDisposable {
  /**
   * The underlying connection, for commands and queries of any form, the status of the replicas, and membership
   * changes.
   */
  readonly connection: ServiceConnection<KeyValueOperation, KeyValueAnswer, RangeRequest, KeyValueResult>;

  /** Leases that the caller renews, or leaves to expire. */
  readonly leases: ManualLeases;

  readonly #calls: RawCalls;
  readonly #store: StoreCalls;
  readonly #coordinator: CoordinatorHost;

  private constructor(connection: KeyValueClient["connection"]) {
    if (!(connection instanceof ServiceConnection))
      throw new TypeError(
        'new KeyValueClient is private: write await KeyValueClient.open({ cluster: "cluster.json" })',
      );
    this.connection = connection;
    this.#calls = checkedCalls.get(connection)!;
    this.#store = new StoreCalls(this.#calls);
    this.#coordinator = new CoordinatorHost(this.#store);
    this.leases = manualLeases(this.#store);
  }

  /** @throws ConfigurationError, CertificateError. */
  static async open(options: ConnectOptions): Promise<KeyValueClient> {
    checkConnectOptions("KeyValueClient.open", options);
    const join = joinParts as (parts: readonly KeyValueResult[]) => KeyValueResult;
    return new KeyValueClient(await ServiceConnection.open({ ...options, join }));
  }

  /**
   * Sets a key. Returns the new revision of the store.
   *
   * @throws CommandError, KeyValueError, ArgumentError.
   */
  async put(key: BytesLike, value: BytesLike, options?: PutOptions & CallOptions): Promise<number> {
    const signal = signalOf("put", options, putCallOptions);
    const command = putOf(key, value, options);
    const calls = command.lease === undefined ? this.#calls : this.#store;
    return replyOf("done", await calls.execute(command, signal)).revision;
  }

  /**
   * Returns the entry of a key; null if there is none.
   *
   * @throws QueryError, KeyValueError, ArgumentError.
   */
  async get(key: BytesLike, consistency: Consistency = "linearizable", options?: CallOptions): Promise<Entry | null> {
    const range = { key: toBytes(key, "key"), asArrays: true };
    checkConsistency(consistency);
    const { entries } = replyOf("done", await this.#calls.query(range, consistency, signalOf("get", options))).response;
    return entries.length === 0 ? null : entryOf(entries[0]!);
  }

  /**
   * Lists all keys with a prefix, in ascending order. An empty prefix matches every key.
   *
   * @throws QueryError, KeyValueError, ArgumentError.
   */
  async list(prefix: BytesLike, options: RangeOptions = {}): Promise<Entry[]> {
    const signal = signalOf("list", options, listOptions);
    const { limit = 0, keysOnly = false, consistency = "linearizable" } = options;
    checkConsistency(consistency);
    checkWholeNumber(limit, "limit");
    checkFlag(keysOnly, "keysOnly");
    const range = { ...prefixKeys(toBytes(prefix, "prefix")), limit, keysOnly, asArrays: true };
    return replyOf("done", await this.#calls.query(range, consistency, signal)).response.entries.map(entryOf);
  }

  /**
   * Deletes a key. Returns whether it existed.
   *
   * @throws CommandError, KeyValueError, ArgumentError.
   */
  async delete(key: BytesLike, options?: CallOptions): Promise<boolean> {
    const command = { kind: "delete", key: toBytes(key, "key") } as const;
    const { response } = replyOf("done", await this.#calls.execute(command, signalOf("delete", options)));
    return response.kind === "delete" && response.deleted > 0;
  }

  /**
   * Sets a key if its value is `expected`, or if it does not exist and `expected` is null. Returns whether it was set.
   *
   * @throws CommandError, KeyValueError, ArgumentError.
   */
  async compareAndSet(
    key: BytesLike,
    expected: BytesLike | null,
    value: BytesLike,
    options?: CallOptions,
  ): Promise<boolean> {
    const bytes = toBytes(key, "key");
    const is = { key: bytes, relation: "=" } as const;
    const transaction: KeyValueOperation = {
      kind: "transaction",
      compare: [
        expected === null
          ? { ...is, target: "version", value: 0 }
          : { ...is, target: "value", value: toBytes(expected, "expected") },
      ],
      success: [{ kind: "put", key: bytes, value: toValue(value) }],
      failure: [],
    };
    const { response } = replyOf("done", await this.#calls.execute(transaction, signalOf("compareAndSet", options)));
    return response.kind === "transaction" && response.succeeded;
  }

  /**
   * Reads keys, now or at an old revision. `revision` is the revision that was read: watch from the one after it.
   *
   * @throws QueryError, KeyValueError, CompactedError, UnsupportedError, ArgumentError.
   */
  async range(
    keys: KeySelector,
    options: ReadOptions & RangeOptions = {},
  ): Promise<RangeResult & { readonly revision: number }> {
    const signal = signalOf("range", options, rangeOptions);
    const { consistency = "linearizable" } = options;
    checkConsistency(consistency);
    const request = rangeOf(keys, options);
    const calls = request.revision === undefined ? this.#calls : this.#store;
    const { response, revision } = replyOf("done", await calls.query(request, consistency, signal));
    return { ...rangeResultOf(response), revision: request.revision ?? revision };
  }

  /**
   * Deletes keys, all at one revision. With `limit`, it deletes at most that many, the first in key order.
   *
   * @throws CommandError, KeyValueError, ArgumentError.
   */
  async deleteRange(
    keys: KeySelector,
    options?: CallOptions & { readonly limit?: number },
  ): Promise<{ readonly deleted: number; readonly revision: number }> {
    const signal = signalOf("deleteRange", options, deleteOptions);
    const limit = options?.limit;
    if (limit !== undefined) {
      // Refuse a limit of 0. For reads it means "no limit", but a limit that was computed as 0 must not delete
      // everything.
      check(Number.isSafeInteger(limit) && limit >= 1, "limit", "a whole number of at least 1", limit);
      return deleteFirst(this.#calls, toKeys(keys), limit, signal);
    }
    const { request, resultOf } = op.delete(keys);
    const { response, revision } = await this.#store.perform(request, signal);
    return { deleted: resultOf(response), revision };
  }

  /** Starts to build a transaction: `transaction().if(…).andThen(…).orElse(…).commit()`. */
  transaction(): Transaction {
    return newTransaction((request, signal) => this.#store.perform(request, signal));
  }

  /**
   * Forgets the revisions before this one. The store also does that by itself when its history is full.
   *
   * @throws CommandError, KeyValueError, CompactedError, UnsupportedError, ArgumentError.
   */
  async compact(revision: number, options?: CallOptions): Promise<void> {
    checkRevision(revision, "revision");
    replyOf("compacted", await this.#store.execute({ kind: "compact", revision }, signalOf("compact", options)));
  }

  /**
   * Watches keys: every change, once and in order. The watch resumes by itself after failures.
   *
   * @throws ArgumentError.
   */
  watch(keys: KeySelector, options: WatchOptions = {}): Watch {
    return startWatch(this.#coordinator, toKeys(keys), options);
  }

  /**
   * Loads the keys with a prefix, and keeps this copy current until it is closed. It waits through an outage.
   *
   * @throws KeyValueError, UnsupportedError, ArgumentError, or the reason of the signal.
   */
  cache(prefix: BytesLike, options: CacheOptions = {}): Promise<KeyValueCache> {
    return openCache(this.#coordinator, prefix, options);
  }

  /**
   * Puts a key with a lease, and puts it again whenever it is lost, until it is released. It waits through an outage.
   *
   * @throws CommandError, KeyValueError, UnsupportedError, ArgumentError, or the reason of the signal.
   */
  register(key: BytesLike, value: BytesLike, options: RegistrationOptions = {}): Promise<Registration> {
    return register(this.#coordinator, key, value, options);
  }

  /**
   * Takes a lease that renews itself until it is disposed.
   *
   * @throws CommandError, QueryError, KeyValueError, LeaseLostError, UnsupportedError, ArgumentError.
   */
  lease(options: LeaseOptions = {}): Promise<Lease> {
    return takeLease(this.#coordinator, options);
  }

  /**
   * Waits for a lock, also through an outage. Clients get it in the order in which they asked. It is not reentrant.
   *
   * @throws CommandError, QueryError, KeyValueError, UnsupportedError, ArgumentError, or the reason of the signal.
   */
  async lock(name: string, options: LockOptions = {}): Promise<Lock> {
    return (await takeLock(this.#coordinator, name, true, options))!;
  }

  /** Same as `lock`, but returns null if the lock is taken. */
  tryLock(name: string, options: LockOptions = {}): Promise<Lock | null> {
    return takeLock(this.#coordinator, name, false, options);
  }

  /** Waits until this client is the leader of an election. Others see `value`, such as its address. Fails as `lock` does. */
  elect(name: string, value: BytesLike, options: LeaseOptions = {}): Promise<Leadership> {
    return campaign(this.#coordinator, name, value, options);
  }

  /**
   * The leader of an election; null if there is none.
   *
   * @throws QueryError, UnsupportedError, ArgumentError.
   */
  async leader(name: string, options?: CallOptions): Promise<Leader | null> {
    return (await readLeader(this.#store, name, signalOf("leader", options))).leader;
  }

  /** The leader of an election, now and whenever it or its value changes. A slow reader gets only the latest. */
  observe(name: string, options: CallOptions = {}): AsyncIterable<Leader | null> {
    return observeLeader(this.#coordinator, name, options);
  }

  /** Ends all watches, releases all leases and locks, and closes the underlying connection. */
  async close(options?: CloseOptions): Promise<void> {
    const drainMs = drainMsOf(options);
    const coordinator = this.#coordinator;
    coordinator.releaseAll();
    if (coordinator.pendingCalls === 0) return this.connection.close({ drainMs });
    const untilMs = performance.now() + drainMs;
    const drained = this.connection.close({ drainMs: Number.POSITIVE_INFINITY });
    let before: number;
    do {
      before = coordinator.pendingCalls;
      await Promise.race([drained, sleep(revokeMs, undefined, { ref: false })]);
    } while (coordinator.pendingCalls > 0 && coordinator.pendingCalls < before);
    await this.connection.close({ drainMs: Math.max(0, untilMs - performance.now()) });
  }

  /** Same as `close`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
