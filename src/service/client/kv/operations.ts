import { type KnownOptions, warnOfUnknownOptions } from "../../../model/arguments/unknown-options.ts";
import type {
  KeyValueCompare,
  KeyValueOperation,
  KeyValueResponse,
  RangeRequest,
  RangeResponse,
  SortTarget,
} from "../../store/index.ts";
import { check, checkFlag, checkOptions, checkWholeNumber } from "../argument-checks.ts";
import type { CallOptions } from "../client-options.ts";
import { type BytesLike, type Entry, entryOf, type KeySelector, toBytes, toKeys, toValue } from "./entries.ts";

/** Options of a put. */
export interface PutOptions {
  /** The key is deleted when this lease ends. A put without it detaches the key from its lease. */
  readonly lease?: number | { readonly id: number };
}

/** What to read of a range. */
export interface ReadOptions {
  /** Reads the store as it was at this revision. */
  readonly revision?: number;
  readonly limit?: number;
  readonly keysOnly?: boolean;
  readonly countOnly?: boolean;
  /** By key if absent. Ties are in ascending order of keys. */
  readonly sortBy?: SortTarget;
  readonly descending?: boolean;
  /** Filters, all inclusive. */
  readonly modRevisionMin?: number;
  readonly modRevisionMax?: number;
  readonly createRevisionMin?: number;
  readonly createRevisionMax?: number;
}

const putOptions: KnownOptions<PutOptions> = { lease: true };
/** The options of a put outside a transaction. */
export const putCallOptions: KnownOptions<PutOptions & CallOptions> = { ...putOptions, signal: true };
/** The options of a range in a transaction. */
export const readOptions: KnownOptions<ReadOptions> = {
  revision: true,
  limit: true,
  keysOnly: true,
  countOnly: true,
  sortBy: true,
  descending: true,
  modRevisionMin: true,
  modRevisionMax: true,
  createRevisionMin: true,
  createRevisionMax: true,
};

/** Keys that were read. */
export interface RangeResult {
  readonly entries: Entry[];
  /** The number of keys in the range, regardless of limit and filters. */
  readonly count: number;
  /** Whether the limit left some out. */
  readonly more: boolean;
}

/** An operation of a transaction, made by `op`. */
export interface StoreOperation<Result = unknown> {
  readonly request: KeyValueOperation;
  /** Makes the typed result of the store's response. */
  readonly resultOf: (response: KeyValueResponse) => Result;
}

/** The operations of a branch that has these results. */
export type Branch<Results extends readonly unknown[]> = { readonly [K in keyof Results]: StoreOperation<Results[K]> };

/** Which branch of a transaction ran, and the result of each of its operations. */
export type BranchResults<Then, Else> =
  { readonly succeeded: true; readonly results: Then } | { readonly succeeded: false; readonly results: Else };

/** The id of a lease. @throws ArgumentError. */
export const leaseIdOf = (lease: NonNullable<PutOptions["lease"]>): number => {
  const id = typeof lease === "object" ? lease?.id : lease;
  check(Number.isSafeInteger(id) && id > 0, "lease", "a lease or its id", lease);
  return id;
};

/** A put as the store takes it. @throws ArgumentError. */
export const putOf = (
  key: BytesLike,
  value: BytesLike,
  options?: PutOptions,
): KeyValueOperation & { readonly kind: "put" } => {
  const put = { kind: "put", key: toBytes(key, "key"), value: toValue(value) } as const;
  // Refuse a lease that is passed in place of `{ lease }`. It has a `signal`, so it would be taken for options, and the
  // key would never expire.
  if (options !== undefined) check(!("ttlMs" in options), "options", "{ lease }, with a lease from lease()", options);
  return options?.lease === undefined ? put : { ...put, lease: leaseIdOf(options.lease) };
};

const sortTargets: readonly SortTarget[] = ["key", "value", "create", "mod", "version"];
const numberOptions = [
  "revision",
  "limit",
  "modRevisionMin",
  "modRevisionMax",
  "createRevisionMin",
  "createRevisionMax",
] as const;

/** A range as the store takes it. @throws ArgumentError. */
export const rangeOf = (keys: KeySelector, options: ReadOptions): RangeRequest => {
  checkOptions(options);
  const { keysOnly = false, countOnly = false, sortBy = "key", descending = false } = options;
  for (const [name, flag] of Object.entries({ keysOnly, countOnly, descending })) checkFlag(flag, name);
  check(sortTargets.includes(sortBy), "sortBy", `one of ${sortTargets.join(", ")}`, sortBy);
  const numbers: Partial<Record<(typeof numberOptions)[number], number>> = {};
  for (const name of numberOptions) {
    const { [name]: value = 0 } = options;
    checkWholeNumber(value, name);
    if (value > 0) numbers[name] = value;
  }
  return { ...toKeys(keys), ...numbers, keysOnly, countOnly, sort: { by: sortBy, descending }, asArrays: true };
};

/** A range as users get it. */
export const rangeResultOf = ({ entries, count, more }: RangeResponse): RangeResult => ({
  entries: entries.map(entryOf),
  count,
  more,
});

/**
 * The operations and conditions that `op` and `compare` have created. A transaction accepts no others, because requests
 * are sent without further validation.
 */
const made = { op: new WeakSet<object>(), compare: new WeakSet<object>() };

const madeBy = <T extends object>(maker: keyof typeof made, parts: readonly T[]): T[] => {
  check(Array.isArray(parts), "a part of a transaction", "an array", parts);
  for (const part of parts)
    check(made[maker].has(part), maker === "op" ? "an operation" : "a condition", `made by \`${maker}\``, part);
  return [...parts];
};

const operation = <Request extends KeyValueOperation, Result>(
  request: Request,
  resultOf: (response: Extract<KeyValueResponse, { kind: Request["kind"] }>) => Result,
): StoreOperation<Result> => {
  const one = Object.freeze({ request: Object.freeze(request), resultOf });
  made.op.add(one);
  return one as unknown as StoreOperation<Result>;
};

/** The operations of a transaction. */
export const op: {
  /** Sets a key. */
  put(key: BytesLike, value: BytesLike, options?: PutOptions): StoreOperation<undefined>;
  /** Reads a key. It sees the earlier writes of the transaction. */
  get(key: BytesLike): StoreOperation<Entry | null>;
  /** Reads keys. */
  range(keys: KeySelector, options?: ReadOptions): StoreOperation<RangeResult>;
  /** Deletes keys, and returns how many there were. */
  delete(keys: KeySelector): StoreOperation<number>;
  /** A nested transaction. Its conditions see the earlier writes of the outer one. */
  transaction<Then extends readonly unknown[] | [] = [], Else extends readonly unknown[] | [] = []>(parts: {
    readonly if?: readonly KeyValueCompare[];
    readonly andThen?: Branch<Then>;
    readonly orElse?: Branch<Else>;
  }): StoreOperation<BranchResults<Then, Else>>;
} = {
  put(key, value, options = {}) {
    checkOptions(options);
    warnOfUnknownOptions("op.put", options, putOptions);
    return operation(putOf(key, value, options), () => undefined);
  },
  get(key, options?: unknown) {
    warnOfUnknownOptions("op.get", options, {});
    return operation(
      { kind: "range", key: toBytes(key, "key"), asArrays: true },
      (response) => rangeResultOf(response).entries[0] ?? null,
    );
  },
  range(keys, options = {}) {
    warnOfUnknownOptions("op.range", options, readOptions);
    return operation({ kind: "range", ...rangeOf(keys, options) }, rangeResultOf);
  },
  delete(keys, options?: { readonly limit?: unknown }) {
    // A warning is not enough here: the transaction would delete more than its author wants.
    check(options?.limit === undefined, "limit", "left out in a transaction (deleteRange takes one)", options?.limit);
    warnOfUnknownOptions("op.delete", options, {});
    return operation({ kind: "delete", ...toKeys(keys) }, ({ deleted }) => deleted);
  },
  transaction(parts) {
    checkOptions(parts, "the transaction");
    for (const name of Object.keys(parts))
      check(["if", "andThen", "orElse"].includes(name), "a field of a transaction", "if, andThen or orElse", name);
    const andThen = madeBy<StoreOperation>("op", parts.andThen ?? []);
    const orElse = madeBy<StoreOperation>("op", parts.orElse ?? []);
    const success = andThen.map(({ request }) => request);
    const failure = orElse.map(({ request }) => request);
    return operation(
      { kind: "transaction", compare: madeBy("compare", parts.if ?? []), success, failure },
      ({ succeeded, responses }) => ({
        succeeded,
        results: (succeeded ? andThen : orElse).map(({ resultOf }, at) => resultOf(responses[at]!)) as never,
      }),
    );
  },
};

type Comparison<Value> = (keys: KeySelector, relation: KeyValueCompare["relation"], value: Value) => KeyValueCompare;

const comparison =
  (target: KeyValueCompare["target"]): Comparison<BytesLike | number> =>
  (keys, relation, value) => {
    check(["=", "!=", "<", ">"].includes(relation), "relation", '"=", "!=", "<" or ">"', relation);
    if (target !== "value") checkWholeNumber(value, "value");
    // `Math.abs` turns −0, which the store refuses, into 0.
    const wanted =
      target === "value"
        ? { target, value: toBytes(value as BytesLike, "value") }
        : { target, value: Math.abs(value as number) };
    const condition = Object.freeze({ ...toKeys(keys), relation, ...wanted });
    made.compare.add(condition);
    return condition;
  };

/** The conditions of a transaction. In a range, every key must meet the condition. The numbers of a missing key are 0. */
export const compare: {
  /** False for a missing key, even with "!=". */
  readonly value: Comparison<BytesLike>;
  readonly version: Comparison<number>;
  readonly createRevision: Comparison<number>;
  readonly modRevision: Comparison<number>;
  readonly lease: Comparison<number>;
  /** The version is above 0. */
  readonly exists: (keys: KeySelector) => KeyValueCompare;
  /** The version is 0. */
  readonly missing: (keys: KeySelector) => KeyValueCompare;
} = {
  value: comparison("value"),
  version: comparison("version"),
  createRevision: comparison("create"),
  modRevision: comparison("mod"),
  lease: comparison("lease"),
  exists: (keys) => compare.version(keys, ">", 0),
  missing: (keys) => compare.version(keys, "=", 0),
};
