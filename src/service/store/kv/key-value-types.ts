import type { AccessRefusal } from "../../replication/access-control.ts";
import type { Bytes } from "./bytes.ts";

/** A key with its value and its revisions. */
export interface KeyValue {
  readonly key: Bytes;
  /** An array if the request set `asArrays`. */
  readonly value: Bytes | Uint8Array;
  /** The revision of the put that created the key. A deletion resets it. */
  readonly createRevision: number;
  /** The revision of the last put. */
  readonly modRevision: number;
  /** The number of puts since the key was created, starting at 1. */
  readonly version: number;
  /** The key's lease, if it has one. The key is deleted when the lease ends. */
  readonly lease?: number;
}

/**
 * One key or a range of keys. If `end` is absent or empty, it is only `key`. Otherwise it is all keys from `key` up to
 * but excluding `end`. An `end` of one zero byte means no upper bound.
 */
export interface Keys {
  readonly key: Bytes;
  readonly end?: Bytes;
}

/** A field by which a range can be sorted. */
export type SortTarget = "key" | "value" | "create" | "mod" | "version";

/** A read of one key or a range. */
export interface RangeRequest extends Keys {
  /** Reads the store as it was at this revision. The default, 0, reads the current revision. */
  readonly revision?: number;
  /** Maximum keys in the answer. The default, 0, means no limit. */
  readonly limit?: number;
  readonly countOnly?: boolean;
  readonly keysOnly?: boolean;
  /** Returns values as arrays instead of byte strings, which saves two conversions if the caller needs arrays. */
  readonly asArrays?: boolean;
  /** The default is by key, ascending. */
  readonly sort?: { readonly by: SortTarget; readonly descending: boolean };
  /** This and the next three fields filter the entries by revision. They do not affect `count`. */
  readonly modRevisionMin?: number;
  readonly modRevisionMax?: number;
  readonly createRevisionMin?: number;
  readonly createRevisionMax?: number;
}

/** A condition of a transaction. For a range it must hold for every key. An absent key has revisions and version 0. */
export type KeyValueCompare = Keys & { readonly relation: "=" | "!=" | "<" | ">" } & (
    | { readonly target: "value"; readonly value: Bytes }
    | { readonly target: "create" | "mod" | "version" | "lease"; readonly value: number }
  );

/** An operation on the store. With `previous`, the response includes the entries that it replaced or deleted. */
export type KeyValueOperation =
  | {
      readonly kind: "put";
      readonly key: Bytes;
      readonly value: Bytes | Uint8Array;
      readonly previous?: boolean;
      /** Attaches the key to a lease, so that it is deleted when the lease ends. By default the key has no lease. */
      readonly lease?: number;
    }
  | ({ readonly kind: "delete"; readonly previous?: boolean } & Keys)
  | ({ readonly kind: "range" } & RangeRequest)
  | KeyValueTransaction;

/** Runs `success` if all conditions hold, and `failure` otherwise. The branch runs atomically, at one revision. */
export interface KeyValueTransaction {
  readonly kind: "transaction";
  readonly compare: readonly KeyValueCompare[];
  readonly success: readonly KeyValueOperation[];
  readonly failure: readonly KeyValueOperation[];
}

/** The response to an operation. */
export type KeyValueResponse =
  | { readonly kind: "put"; readonly previous?: KeyValue | null }
  | { readonly kind: "delete"; readonly deleted: number; readonly previous?: readonly KeyValue[] }
  | RangeResponse
  | { readonly kind: "transaction"; readonly succeeded: boolean; readonly responses: readonly KeyValueResponse[] };

/** The response to a range request. */
export interface RangeResponse {
  readonly kind: "range";
  readonly entries: readonly KeyValue[];
  /** The number of keys in the range, regardless of the limit and the revision filters. */
  readonly count: number;
  /** Whether the limit cut off further entries. */
  readonly more: boolean;
}

/** Why a command or query is refused. It changed nothing. */
export type KeyValueRefusal =
  | "malformed"
  | "empty key"
  | "key too large"
  | "value too large"
  | "too many operations"
  /** The command would read more than its work budget allows. */
  | "too large"
  /** A transaction writes a key twice in one branch. */
  | "duplicate key"
  /** The lease has expired, or was revoked. */
  | "lease ended"
  | "too many leases"
  /** The revision is no longer in the history. */
  | "compacted"
  | "future revision"
  /** The store is full. Deletions still work, and so do writes that do not grow it. */
  | "no space"
  | AccessRefusal;

/** A command or query was refused. */
export interface KeyValueRefused {
  readonly kind: "refused";
  readonly why: KeyValueRefusal;
  readonly revision: number;
  /** With "compacted": the oldest revision that is still available. */
  readonly oldest?: number;
}

/** The answer to a command. */
export type KeyValueAnswer =
  { readonly kind: "done"; readonly revision: number; readonly response: KeyValueResponse } | KeyValueRefused;

/** The answer to a query. */
export type KeyValueResult =
  { readonly kind: "done"; readonly revision: number; readonly response: RangeResponse } | KeyValueRefused;

/** Size limits of a store. All but `storeBytesMax` must be the same at every replica. */
export interface KeyValueLimits {
  readonly keyBytesMax: number;
  readonly valueBytesMax: number;
  /** Maximum operations in each branch of a transaction, and maximum conditions. */
  readonly operationsMax: number;
  /**
   * The quota: bytes of all keys and values, plus an overhead for each key. It may differ between replicas, because a
   * write is checked against the quota of the leader that logged it. An entry that records no quota is
   * checked against the local one.
   */
  readonly storeBytesMax: number;
  /** Maximum keys in one part of a long answer. */
  readonly partEntriesMax: number;
}

/** The defaults. They follow etcd, except that etcd limits keys only through the size of a request. */
export const keyValueLimits: KeyValueLimits = {
  keyBytesMax: 65_536,
  valueBytesMax: 1_572_864,
  operationsMax: 128,
  storeBytesMax: 2_147_483_648,
  partEntriesMax: 1_000,
};
