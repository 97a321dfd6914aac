import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import { coordinationLimits } from "../../store/index.ts";
import { check, signalOf } from "../argument-checks.ts";
import type { CallOptions } from "../client-options.ts";
import { arrayOf } from "../kv/latin1-bytes.ts";
import { leaseIdOf } from "../kv/operations.ts";
import type { StoreCalls } from "../kv/store-calls.ts";
import { LeaseLostError, replyOf } from "../kv/store-errors.ts";
import type { CoordinatorHost } from "./coordinator-host.ts";
import { acquire } from "./holding.ts";

/** Options of a lease, lock or election. */
export interface LeaseOptions {
  /**
   * The time to live: milliseconds from the last renewal until the lease expires. From 500 ms to 24 h, 10 s by default.
   */
  readonly ttlMs?: number;
  /** Cancels the wait: the call fails with the signal's reason. It has no effect after the call has returned. */
  readonly signal?: AbortSignal;
}

const leaseOptions: KnownOptions<LeaseOptions> = { ttlMs: true, signal: true };

/** A lease that renews itself. Keys that are put with it are deleted when it ends. */
export interface Lease extends AsyncDisposable {
  readonly id: number;
  readonly ttlMs: number;
  /** Aborted with a `LeaseLostError` when the lease ends, or may have expired. */
  readonly signal: AbortSignal;
  /**
   * Whether the lease is still held. This reads the clock, so it is false right after a long pause of the process, even
   * before `signal` is aborted.
   */
  readonly isHeld: boolean;
  /** Ends the lease, as disposing does. Never fails: if the cluster is unreachable, the lease expires. */
  revoke(): Promise<void>;
}

/** The state of a lease. */
export interface LeaseInfo {
  readonly ttlMs: number;
  /** The time until the lease expires, as of the last entry of the log. That entry is at most half a second old. */
  readonly remainingMs: number;
  readonly keys: Uint8Array[];
}

/** Leases by their ids, without automatic renewal. `renew` and `revoke` throw a `KeyValueError` if the lease has ended. */
export interface ManualLeases {
  /** Returns the id of a new lease. */
  grant(ttlMs: number, options?: CallOptions): Promise<number>;
  /** Restarts the lease, and returns its time to live. */
  renew(id: number, options?: CallOptions): Promise<number>;
  /** Ends the lease and deletes its keys, all at one revision. */
  revoke(id: number, options?: CallOptions): Promise<void>;
  /** Null if the lease has ended. */
  inspect(id: number, options?: CallOptions): Promise<LeaseInfo | null>;
  /** The ids of all leases, ascending. */
  list(options?: CallOptions): Promise<number[]>;
}

const checkTtl = (ttlMs: number): void => {
  const { ttlMsMin, ttlMsMax } = coordinationLimits;
  check(
    Number.isInteger(ttlMs) && ttlMs >= ttlMsMin && ttlMs <= ttlMsMax,
    "ttlMs",
    `a whole number of milliseconds from ${ttlMsMin} to ${ttlMsMax}`,
    ttlMs,
  );
};

/** Validates and completes the options. @throws ArgumentError. */
export const leaseSettings = (
  call: string,
  options: LeaseOptions,
  known: KnownOptions<LeaseOptions> = leaseOptions,
): { ttlMs: number; signal: AbortSignal | undefined } => {
  const signal = signalOf(call, options, known);
  const { ttlMs = 10_000 } = options;
  checkTtl(ttlMs);
  return { ttlMs, signal };
};

/** Takes a lease that renews itself. */
export const takeLease = async (host: CoordinatorHost, options: LeaseOptions): Promise<Lease> => {
  const settings = leaseSettings("lease", options);
  const { grant, signal, isHeld, release } = (await acquire(host, {
    ...settings,
    lock: null,
    lostError: (why) => new LeaseLostError(why),
  }))!;
  return {
    id: grant.lease,
    ttlMs: settings.ttlMs,
    signal,
    get isHeld() {
      return isHeld();
    },
    revoke: release,
    [Symbol.asyncDispose]: release,
  };
};

/** The calls on leases of a store. */
export const manualLeases = (store: StoreCalls): ManualLeases => ({
  async grant(ttlMs, options) {
    checkTtl(ttlMs);
    return replyOf("lease", await store.execute({ kind: "grant", ttlMs }, signalOf("leases.grant", options))).lease;
  },
  async renew(id, options) {
    return replyOf(
      "lease",
      await store.execute({ kind: "renew", lease: leaseIdOf(id) }, signalOf("leases.renew", options)),
    ).ttlMs;
  },
  async revoke(id, options) {
    replyOf(
      "revoked",
      await store.execute({ kind: "revoke", lease: leaseIdOf(id) }, signalOf("leases.revoke", options)),
    );
  },
  async inspect(id, options) {
    const result = await store.query(
      { kind: "lease", lease: leaseIdOf(id) },
      "linearizable",
      signalOf("leases.inspect", options),
    );
    if (result.kind === "refused" && result.why === "lease ended") return null;
    const { ttlMs, remainingMs, keys } = replyOf("lease", result);
    return { ttlMs, remainingMs, keys: keys.map(arrayOf) };
  },
  async list(options) {
    return [
      ...replyOf("leases", await store.query({ kind: "leases" }, "linearizable", signalOf("leases.list", options)))
        .leases,
    ];
  },
});
