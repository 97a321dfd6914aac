// Where etcd differs from this store, its behaviour is a variant of the request, chosen by `dialect`.
import type { Bytes } from "../kv/bytes.ts";
import type { Keys, KeyValue, KeyValueCompare, KeyValueRefusal, RangeRequest } from "../kv/key-value-types.ts";
import type { ChangesRequest } from "../leases/coordination-types.ts";

/** A signed 64-bit id: a number from 0 to 2^53 - 1, and otherwise its decimal text. 0 stands for no lease. */
export type LeaseId = number | string;

export interface EtcdKeyValue extends Omit<KeyValue, "lease"> {
  readonly lease?: LeaseId;
}

/** Revisions and versions may be compared with any safe integer. */
export type EtcdCompare =
  KeyValueCompare | (Keys & Pick<KeyValueCompare, "relation"> & { readonly target: "lease"; readonly value: LeaseId });

export interface EtcdPut {
  readonly kind: "put";
  readonly key: Bytes;
  readonly value: Bytes | Uint8Array;
  readonly previous?: boolean;
  readonly lease?: LeaseId;
  /** Keeps the key's current value, as `ignoreLease` keeps its current lease. The key must exist. */
  readonly ignoreValue?: boolean;
  readonly ignoreLease?: boolean;
}

/**
 * A range request whose numbers may be negative, as in etcd. With `keysOnly`, entries have no lease unless they are
 * sorted by value.
 */
export interface EtcdRange extends RangeRequest {
  /** The request named a field to sort by, but no order. etcd then sorts only the first `limit + 1` keys, unless it filters. */
  readonly isOrderImplied?: boolean;
}

/** All conditions, nested ones too, see the store as it was before the transaction. */
export interface EtcdTransaction {
  readonly kind: "transaction";
  readonly compare: readonly EtcdCompare[];
  readonly success: readonly EtcdOperation[];
  readonly failure: readonly EtcdOperation[];
}

export type EtcdOperation =
  | EtcdPut
  | ({ readonly kind: "delete"; readonly previous?: boolean } & Keys)
  | ({ readonly kind: "range" } & EtcdRange)
  | EtcdTransaction;

interface Dialect {
  readonly dialect: "etcd";
}

export type EtcdCommand = Dialect &
  (
    | EtcdOperation
    /** With `lease` 0 the store chooses the id. A short time to live is raised. */
    | { readonly kind: "grant"; readonly ttlMs: number; readonly lease: LeaseId }
    | { readonly kind: "renew"; readonly lease: LeaseId }
    | { readonly kind: "revoke"; readonly lease: LeaseId }
    | { readonly kind: "compact"; readonly revision: number }
  );

export type EtcdQuery = Dialect &
  (
    | EtcdRange
    /** A transaction without writes on any branch. */
    | EtcdTransaction
    /** `after` may lie in the future. With `"now"`, the first result is empty, and its `until` is the store's revision. */
    | (Omit<ChangesRequest, "after"> & { readonly after: number | "now" })
    | { readonly kind: "lease"; readonly lease: LeaseId; readonly withKeys: boolean }
    | { readonly kind: "leases" }
    /** The hash of the keys at a revision, or with 0, at the current one. It may come in parts: the last one counts. */
    | { readonly kind: "hash"; readonly revision: number }
  );

export interface EtcdRangeResponse {
  readonly kind: "range";
  readonly entries: readonly EtcdKeyValue[];
  readonly count: number;
  readonly more: boolean;
}

export type EtcdResponse =
  | { readonly kind: "put"; readonly previous?: EtcdKeyValue | null }
  | { readonly kind: "delete"; readonly deleted: number; readonly previous?: readonly EtcdKeyValue[] }
  | EtcdRangeResponse
  | { readonly kind: "transaction"; readonly succeeded: boolean; readonly responses: readonly EtcdResponse[] };

export type EtcdRefusal =
  | KeyValueRefusal
  | "key not found"
  | "value provided"
  | "lease provided"
  | "lease exists"
  | "ttl too large"
  /** An operation is inside more than `depthMax` transactions. */
  | "too deep"
  /** The log has no epoch yet. */
  | "not upgraded";

export interface EtcdRefused {
  readonly kind: "refused";
  readonly why: EtcdRefusal;
  readonly revision: number;
  /** With "compacted": the oldest revision from which a watch can start. */
  readonly oldest?: number;
}

export type EtcdAnswer =
  | { readonly kind: "done"; readonly revision: number; readonly response: EtcdResponse }
  | { readonly kind: "lease"; readonly lease: LeaseId; readonly ttlMs: number; readonly revision: number }
  | { readonly kind: "revoked" | "compacted"; readonly revision: number }
  | EtcdRefused;

export interface EtcdEvent {
  readonly revision: number;
  readonly key: Bytes;
  readonly entry: EtcdKeyValue | null;
  readonly previous?: EtcdKeyValue | null;
}

/**
 * The result of a query in the dialect. Each has the store's `revision`. A long range comes in parts, as for native
 * queries.
 */
export type EtcdResult = { readonly revision: number } & (
  | { readonly kind: "done"; readonly response: EtcdResponse }
  | {
      readonly kind: "changes";
      readonly events: readonly EtcdEvent[];
      readonly until: number;
      readonly more?: true;
      readonly skip?: number;
    }
  | { readonly kind: "lease"; readonly ttlMs: number; readonly remainingMs: number; readonly keys: readonly Bytes[] }
  | { readonly kind: "leases"; readonly leases: readonly LeaseId[] }
  /** `hash` has 32 bits, and is the same at all replicas. `compacted` is -1 before the first compaction. */
  | { readonly kind: "hash"; readonly hash: number; readonly hashedRevision: number; readonly compacted: number }
  | EtcdRefused
);
