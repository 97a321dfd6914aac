/** A key and its new value; null for a deletion. */
export interface RecordedChange {
  readonly key: string;
  readonly value: string | null;
}

/**
 * A client's observation of a watch, lease or lock. All times must come from one clock. Records may be in any order,
 * except that the batches of each watch must be in delivery order. Use a `bigint` only for a revision or token that is
 * not a safe integer.
 */
export type CoordinationRecord =
  /** An acknowledged write, with all changes of its revision. */
  | { readonly kind: "write"; readonly revision: number | bigint; readonly changes: readonly RecordedChange[] }
  /** The start of a watch, under a unique name. */
  | { readonly kind: "watch"; readonly watch: string; readonly prefix: string; readonly fromRevision: number | bigint }
  /** A batch of events delivered by a watch. It claims to be complete up to `revision`. */
  | {
      readonly kind: "events";
      readonly watch: string;
      readonly events: readonly (RecordedChange & { readonly revision: number | bigint })[];
      readonly revision: number | bigint;
    }
  /** An acknowledged grant or renewal. */
  | {
      readonly kind: "lease renewed";
      readonly lease: number | string;
      readonly ttlMs: number;
      readonly startMs: number;
      readonly endMs: number;
    }
  /** An attempt to revoke, whatever its outcome. */
  | { readonly kind: "lease revoked"; readonly lease: number | string; readonly startMs: number }
  /**
   * A linearizable read of a lease. `overdue` means that the lease was abandoned long ago and the cluster has
   * been healthy since, so it must have expired.
   */
  | {
      readonly kind: "lease seen";
      readonly lease: number | string;
      readonly alive: boolean;
      readonly startMs: number;
      readonly endMs: number;
      readonly overdue?: boolean;
    }
  /** An interval during which a client believed that it held a lock. */
  | {
      readonly kind: "lock held";
      readonly name: string;
      readonly token: number | bigint;
      readonly startMs: number;
      readonly endMs: number;
    }
  /** An acknowledged write under a lock. */
  | {
      readonly kind: "fenced write";
      readonly name: string;
      readonly token: number | bigint;
      readonly revision: number | bigint;
    };

/** The records of one kind. */
export type RecordOf<Kind> = Extract<CoordinationRecord, { readonly kind: Kind }>;

/** Groups the records of one kind by a key. */
export const recordsBy = <Kind extends CoordinationRecord["kind"], Key>(
  records: readonly CoordinationRecord[],
  kind: Kind,
  keyOf: (record: RecordOf<Kind>) => Key,
): Map<Key, RecordOf<Kind>[]> => {
  const groups = new Map<Key, RecordOf<Kind>[]>();
  for (const record of records.filter((one): one is RecordOf<Kind> => one.kind === kind)) {
    const key = keyOf(record);
    groups.getOrInsert(key, []).push(record);
  }
  return groups;
};

/** Compares revisions or tokens, which may exceed the range of exact numbers. */
export const ascending = (a: number | bigint, b: number | bigint): number => (a < b ? -1 : a > b ? 1 : 0);
