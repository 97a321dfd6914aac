import { setTimeout as sleep } from "node:timers/promises";
import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import { onAbort } from "../../host/abort-actions.ts";
import type { Bytes } from "../../store/index.ts";
import { signalOf } from "../argument-checks.ts";
import { type BytesLike, toBytes, toValue } from "../kv/entries.ts";
import { CompactedError, KeyValueError, LeaseLostError, replyOf } from "../kv/store-errors.ts";
import { ClientClosedError, CommandError } from "../service-errors.ts";
import type { CoordinatorHost } from "./coordinator-host.ts";
import { type Lease, type LeaseOptions, leaseSettings, takeLease } from "./lease.ts";
import { isOutage } from "./outages.ts";
import { userCallback } from "./user-callback.ts";
import { startWatch } from "./watch.ts";

/** Options of a registration. */
export interface RegistrationOptions extends LeaseOptions {
  /** Called whenever `isRegistered` changes, from the return of `register` until the release. */
  readonly onChange?: (isRegistered: boolean) => void;
}

const registrationOptions: KnownOptions<RegistrationOptions> = { ttlMs: true, onChange: true, signal: true };

/** A key that exists while this client runs. If its lease is lost or the key is deleted, the client puts it again. */
export interface Registration extends AsyncDisposable {
  /** False from the loss of the lease or key until the key is put again. */
  readonly isRegistered: boolean;
  /**
   * Aborted once the registration ends for good: it was released, its client was closed, or it failed. After a failure,
   * the signal's reason is the cause.
   */
  readonly signal: AbortSignal;
  /** Ends the registration and deletes the key. Never fails: if the cluster is unreachable, the lease expires. */
  release(): Promise<void>;
}

/** The pause between attempts, since some attempts fail at once. */
const retryMs = 200;

/** Whether another attempt may succeed without any change to the program. */
const isTransient = (error: unknown): boolean =>
  isOutage(error) || error instanceof LeaseLostError || (error instanceof KeyValueError && error.why === "lease ended");

const isFull = (error: unknown): boolean =>
  (error instanceof CommandError && error.why === "disk full") ||
  (error instanceof KeyValueError && (error.why === "no space" || error.why === "too many leases"));

class LeasedKey implements Registration {
  readonly #host: CoordinatorHost;
  readonly #put: { readonly kind: "put"; readonly key: Bytes; readonly value: Bytes | Uint8Array };
  readonly #ttlMs: number;
  readonly #onChange: (isRegistered: boolean) => void;
  readonly #ended = new AbortController();
  #lease: Lease | null = null;
  #isPut = false;
  #running: Promise<void> = Promise.resolve();

  constructor(host: CoordinatorHost, key: BytesLike, value: BytesLike, ttlMs: number, options: RegistrationOptions) {
    this.#host = host;
    this.#put = { kind: "put", key: toBytes(key, "key"), value: toValue(value) };
    this.#ttlMs = ttlMs;
    this.#onChange = userCallback(options.onChange, "onChange");
  }

  get isRegistered(): boolean {
    return this.#isPut && !this.signal.aborted && this.#lease!.isHeld;
  }

  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  async release(): Promise<void> {
    this.#ended.abort(new LeaseLostError("the registration was released"));
    await Promise.all([this.#lease?.revoke(), this.#running]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  /** Puts the key, and then keeps it in the background. */
  async start(signal: AbortSignal | undefined): Promise<void> {
    const forget = signal && onAbort(signal, () => this.#ended.abort(signal.reason));
    try {
      await this.#host.ready(this.signal);
      const revision = await this.#register(isTransient);
      this.#running = this.#keep(revision).catch((error) => this.#fail(error));
    } catch (error) {
      await this.#fail(error);
      throw this.signal.reason;
    } finally {
      forget?.();
    }
  }

  async #fail(error: unknown): Promise<void> {
    const isLost = this.#isPut && !this.signal.aborted && !this.#host.isClosed;
    this.#ended.abort(error);
    if (isLost) this.#onChange(false);
    await this.#lease?.revoke();
  }

  /**
   * Puts the key, and returns the revision of the put. It retries until the signal is aborted, the client is closed, or
   * an error is permanent.
   */
  async #register(isRetried: (error: unknown) => boolean): Promise<number> {
    const { signal } = this;
    for (;;) {
      signal.throwIfAborted();
      if (this.#host.isClosed) throw new ClientClosedError("no");
      try {
        if (this.#lease?.isHeld !== true) this.#lease = await takeLease(this.#host, { ttlMs: this.#ttlMs, signal });
        const answer = await this.#host.store.execute({ ...this.#put, lease: this.#lease.id }, signal);
        if (answer?.kind === "refused" && answer.why === "lease ended") await this.#lease.revoke();
        const { revision } = replyOf("done", answer);
        this.#isPut = true;
        return revision;
      } catch (error) {
        if (!isRetried(error)) throw error;
      }
      await sleep(retryMs, undefined, { signal });
    }
  }

  /**
   * Resolves when the key may be gone. It watches the key, because the watch reports a revoked lease, as a deletion,
   * before the next renewal would fail.
   */
  async #waitForLoss(revision: number): Promise<void> {
    const options = { fromRevision: revision + 1, only: "delete", signal: this.#lease!.signal } as const;
    try {
      for await (const _deletion of startWatch(this.#host, { key: this.#put.key }, options)) return;
    } catch (error) {
      if (!(error instanceof CompactedError)) throw error;
    }
  }

  async #keep(firstRevision: number): Promise<void> {
    for (let revision = firstRevision; ; this.#onChange(true)) {
      await this.#waitForLoss(revision);
      this.#isPut = false;
      if (this.#host.isClosed) throw new ClientClosedError("no");
      this.signal.throwIfAborted();
      this.#onChange(false);
      // Retry even if the store is full: only the first attempt has a caller that could handle that error.
      revision = await this.#register((error) => isTransient(error) || isFull(error));
    }
  }
}

/** Registers a key. @throws CommandError, KeyValueError, UnsupportedError, ArgumentError, or the reason of the signal. */
export const register = async (
  host: CoordinatorHost,
  key: BytesLike,
  value: BytesLike,
  options: RegistrationOptions,
): Promise<Registration> => {
  const signal = signalOf("register", options, registrationOptions);
  const { ttlMs } = leaseSettings("register", options.ttlMs === undefined ? {} : { ttlMs: options.ttlMs });
  const registration = new LeasedKey(host, key, value, ttlMs, options);
  await registration.start(signal);
  return registration;
};
