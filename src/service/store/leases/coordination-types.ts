import type { Bytes } from "../kv/bytes.ts";
import type {
  Keys,
  KeyValue,
  KeyValueAnswer,
  KeyValueOperation,
  KeyValueResult,
  RangeRequest,
} from "../kv/key-value-types.ts";

/** Commands on leases and on the history. When a lease ends, its keys are deleted. */
export type CoordinationCommand =
  | { readonly kind: "grant"; readonly ttlMs: number }
  | { readonly kind: "renew"; readonly lease: number }
  | { readonly kind: "revoke"; readonly lease: number }
  /** Discards the history before this revision. */
  | { readonly kind: "compact"; readonly revision: number };

/** Any command of the store. */
export type StoreCommand = KeyValueOperation | CoordinationCommand;

/** The answer to any command. */
export type StoreAnswer =
  | KeyValueAnswer
  | { readonly kind: "lease"; readonly lease: number; readonly ttlMs: number; readonly revision: number }
  | { readonly kind: "revoked"; readonly revision: number }
  | { readonly kind: "compacted"; readonly revision: number };

/** A change of one key. */
export interface StoreEvent {
  readonly revision: number;
  readonly key: Bytes;
  /** The entry after a put, or null for a deletion. */
  readonly entry: KeyValue | null;
  /** The entry before the change, if the request asked for it. */
  readonly previous?: KeyValue | null;
}

/** A long poll for the changes of some keys after a revision. If there are none yet, the replica holds the query. */
export interface ChangesRequest {
  readonly kind: "changes";
  readonly keys: Keys;
  readonly after: number;
  readonly previous?: boolean;
  readonly only?: "put" | "delete";
  /**
   * Where to continue within revision `after + 1`: the `skip` of the previous result, or 0. If absent, revisions are
   * never split.
   */
  readonly skip?: number;
}

/** Queries on leases and on the history. */
export type CoordinationQuery =
  ChangesRequest | { readonly kind: "lease"; readonly lease: number } | { readonly kind: "leases" };

/** Any query of the store. */
export type StoreQuery = RangeRequest | CoordinationQuery;

/** The result of any query. */
export type StoreResult =
  | KeyValueResult
  /** All changes up to the revision `until`, in their order. */
  | {
      readonly kind: "changes";
      readonly events: readonly StoreEvent[];
      readonly until: number;
      /** The store has later revisions, which were not read. Continue after `until`, even if there are no events. */
      readonly more?: true;
      /** The events of revision `until + 1` are incomplete. Continue with this `skip`, at any replica. */
      readonly skip?: number;
    }
  | { readonly kind: "lease"; readonly ttlMs: number; readonly remainingMs: number; readonly keys: readonly Bytes[] }
  | { readonly kind: "leases"; readonly leases: readonly number[] };

/**
 * How much history the store keeps. History is dropped once it exceeds any of the given bounds. With `"off"`, it stays
 * until a `compact` command, and counts against the quota.
 */
export type Retention = "off" | { readonly ms?: number; readonly revisions?: number; readonly bytes?: number };

/** Limits of leases and of the history. The same at every replica. */
export interface CoordinationLimits {
  readonly leasesMax: number;
  readonly ttlMsMin: number;
  readonly ttlMsMax: number;
  /**
   * Extra time added to every lease. The service time advances in steps, and a step right after a renewal would
   * otherwise shorten the lease.
   */
  readonly graceMs: number;
  /** Maximum changes in the history. */
  readonly changesMax: number;
  /** Maximum bytes in the history: the changed keys and the values that were replaced. */
  readonly historyBytesMax: number;
  /**
   * Maximum events in one result. For a request without `skip`, the events of one revision are never split, so they may
   * exceed it.
   */
  readonly eventsMax: number;
  /** By default ten minutes, and at most 1 GiB. The leader's value applies to all replicas. */
  readonly retention?: Retention;
}

/** The default limits of leases and of the history. */
export const coordinationLimits: CoordinationLimits = {
  leasesMax: 100_000,
  ttlMsMin: 500,
  ttlMsMax: 1_814_400_000,
  graceMs: 100,
  changesMax: 100_000,
  historyBytesMax: 33_554_432,
  eventsMax: 4_096,
};
