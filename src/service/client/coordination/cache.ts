import { setImmediate as nextIteration } from "node:timers/promises";
import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import { onAbort } from "../../host/abort-actions.ts";
import type { Bytes, Keys } from "../../store/index.ts";
import { prefixKeys } from "../../store/kv/prefix-keys.ts";
import { signalOf } from "../argument-checks.ts";
import type { CallOptions } from "../client-options.ts";
import { type BytesLike, type Entry, entryOf, toBytes } from "../kv/entries.ts";
import { arrayOf, bytesOf } from "../kv/latin1-bytes.ts";
import { CompactedError, replyOf } from "../kv/store-errors.ts";
import { ClientClosedError } from "../service-errors.ts";
import type { CoordinatorHost } from "./coordinator-host.ts";
import { retryDuringOutages } from "./outages.ts";
import { userCallback } from "./user-callback.ts";
import { startWatch, type WatchBatch } from "./watch.ts";

/** Options of a cache. */
export interface CacheOptions {
  /** Called after the cache has changed, with the keys that were put or deleted. Not called for the first load. */
  readonly onChange?: (keys: readonly Uint8Array[]) => void;
  /** Called whenever `isConnected` changes. */
  readonly onConnectionChange?: (isConnected: boolean) => void;
  /** Cancels the wait for the first load. It has no effect after the call has returned. */
  readonly signal?: AbortSignal;
}

const cacheOptions: KnownOptions<CacheOptions> = { onChange: true, onConnectionChange: true, signal: true };

/** A local copy of the keys with a prefix, which keeps itself current. It always shows one revision of the store. */
export interface KeyValueCache extends AsyncDisposable {
  /** The revision that the cache shows. */
  readonly revision: number;
  /** The number of keys. */
  readonly size: number;
  /** While this is false, the cache keeps its content, which may be stale. */
  readonly isConnected: boolean;
  /**
   * Aborted once the cache stops updating for good: it was closed, its client was closed, or it failed. After a
   * failure, the signal's reason is the cause.
   */
  readonly signal: AbortSignal;
  /** The entry of a key, which includes the prefix; null if there is none. Don't modify it. */
  get(key: BytesLike): Entry | null;
  /** All entries, in key order. */
  list(): Entry[];
  /** Waits, also through an outage, until the cache has every write that was acknowledged before this call. */
  sync(options?: CallOptions): Promise<void>;
  /** Stops updating the cache. */
  close(): void;
}

const isSame = (one: Entry, other: Entry | undefined): boolean =>
  one.modRevision === other?.modRevision && Buffer.compare(one.value, other.value) === 0;

class WatchedCache implements KeyValueCache {
  readonly #host: CoordinatorHost;
  readonly #keys: Keys;
  readonly #closed = new AbortController();
  readonly #onChange: (keys: readonly Uint8Array[]) => void;
  readonly #onConnectionChange: (isConnected: boolean) => void;
  /** Pending calls, which check their condition whenever the revision or the connection changes. */
  readonly #waiters = new Set<() => void>();
  #entries = new Map<Bytes, Entry>();
  #revision = 0;
  /** False until the caller has received the cache. No callbacks are called before that. */
  #isStarted = false;
  #isConnected = false;

  constructor(host: CoordinatorHost, keys: Keys, { onChange, onConnectionChange }: CacheOptions) {
    this.#host = host;
    this.#keys = keys;
    this.#onChange = userCallback(onChange, "onChange");
    this.#onConnectionChange = userCallback(onConnectionChange, "onConnectionChange");
  }

  get revision(): number {
    return this.#revision;
  }

  get size(): number {
    return this.#entries.size;
  }

  get isConnected(): boolean {
    return this.#isConnected && !this.signal.aborted;
  }

  get signal(): AbortSignal {
    return this.#closed.signal;
  }

  get(key: BytesLike): Entry | null {
    return this.#entries.get(toBytes(key, "key")) ?? null;
  }

  list(): Entry[] {
    return [...this.#entries.keys()].sort().map((key) => this.#entries.get(key)!);
  }

  async sync(options?: CallOptions): Promise<void> {
    await this.#untilAborted(signalOf("sync", options), async (signal) => {
      const read = () => this.#host.store.raw.query({ key: this.#keys.key, countOnly: true }, "linearizable", signal);
      const { revision } = replyOf("done", await retryDuringOutages(read));
      if (this.#revision < revision) this.#host.askProgress();
      await this.#waitFor(() => this.#revision >= revision, signal);
    });
  }

  close(): void {
    this.#closed.abort(new Error("the cache was closed: open another one with kv.cache()"));
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.close();
    return Promise.resolve();
  }

  /** Loads the keys. Resolves once the cache follows their changes in the background. */
  start(own: AbortSignal | undefined): Promise<void> {
    return this.#untilAborted(own, async (signal) => {
      await this.#host.ready(signal);
      await this.#load(signal);
      this.#run().then(
        () => this.#closed.abort(new ClientClosedError("no")),
        (error) => this.#closed.abort(error),
      );
      await this.#waitFor(() => this.#isConnected, signal);
      // Let pending events be applied first: they must not reach a callback before the caller has received the cache.
      await nextIteration();
      this.#isStarted = true;
    });
  }

  /** Runs a call, which fails with the reason of the caller's signal or of the cache's. */
  async #untilAborted(own: AbortSignal | undefined, call: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const ended = new AbortController();
    const forget = [own, this.signal].map((signal) => signal && onAbort(signal, () => ended.abort(signal.reason)));
    try {
      await call(ended.signal);
    } catch (error) {
      throw ended.signal.aborted ? ended.signal.reason : error;
    } finally {
      for (const one of forget) one?.();
    }
  }

  #waitFor(isMet: () => boolean, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const check = (): void => {
        if (signal.aborted) reject(signal.reason);
        else if (isMet()) resolve();
        else return;
        this.#waiters.delete(check);
      };
      this.#waiters.add(check);
      onAbort(signal, check);
      check();
    });
  }

  async #load(signal: AbortSignal | undefined): Promise<void> {
    const read = () => this.#host.store.raw.query({ ...this.#keys, asArrays: true }, "linearizable", signal);
    const { response, revision } = replyOf("done", await retryDuringOutages(read));
    const before = this.#entries;
    this.#entries = new Map(response.entries.map((entry) => [entry.key, entryOf(entry)]));
    const changed: Uint8Array[] = [];
    if (this.#isStarted) {
      for (const [key, entry] of this.#entries) if (!isSame(entry, before.get(key))) changed.push(entry.key);
      for (const key of before.keys()) if (!this.#entries.has(key)) changed.push(arrayOf(key));
    }
    this.#advance(revision, changed);
  }

  /**
   * Follows the changes until the cache or its client is closed. If changes were lost to a compaction, it reloads the
   * keys.
   */
  async #run(): Promise<void> {
    const { signal } = this;
    const onConnectionChange = (isConnected: boolean): void => this.#setConnected(isConnected);
    for (;;) {
      try {
        const options = { fromRevision: this.#revision + 1, signal, onConnectionChange };
        for await (const batch of startWatch(this.#host, this.#keys, options).batches()) this.#apply(batch);
        return;
      } catch (error) {
        if (!(error instanceof CompactedError)) throw error;
      }
      this.#setConnected(false);
      await this.#load(signal);
    }
  }

  #apply({ events, revision }: WatchBatch): void {
    const changed = new Map<Bytes, Uint8Array>();
    for (const { key, entry } of events) {
      const bytes = bytesOf(key);
      if (entry === null) this.#entries.delete(bytes);
      // The value may be a view, which would keep a whole network buffer in memory.
      else this.#entries.set(bytes, { ...entry, value: new Uint8Array(entry.value) });
      changed.set(bytes, key);
    }
    this.#advance(revision, [...changed.values()]);
  }

  #advance(revision: number, changed: readonly Uint8Array[]): void {
    this.#revision = revision;
    for (const check of this.#waiters) check();
    if (this.#isStarted && changed.length > 0) this.#onChange(changed);
  }

  #setConnected(isConnected: boolean): void {
    if (isConnected === this.#isConnected) return;
    this.#isConnected = isConnected;
    for (const check of this.#waiters) check();
    if (this.#isStarted) this.#onConnectionChange(isConnected);
  }
}

/** Loads a cache. @throws KeyValueError, UnsupportedError, ArgumentError, or the reason of the signal. */
export const openCache = async (
  host: CoordinatorHost,
  prefix: BytesLike,
  options: CacheOptions,
): Promise<KeyValueCache> => {
  const signal = signalOf("cache", options, cacheOptions);
  const cache = new WatchedCache(host, prefixKeys(toBytes(prefix, "prefix")), options);
  await cache.start(signal).catch((error) => {
    cache.close();
    throw error;
  });
  return cache;
};
