import { anything, fieldsOf, kindsOf, listOf, optional, type Shape } from "../../../model/index.ts";
import { isUint8Array } from "../../../model/plain/realm.ts";
import { isEtcd } from "../etcd/dialect.ts";
import type { EtcdCommand, EtcdCompare, EtcdOperation, EtcdQuery, EtcdRange } from "../etcd/etcd-types.ts";
import type { CoordinationCommand, CoordinationQuery } from "../leases/coordination-types.ts";
import { isLeaseId } from "../leases/lease-id.ts";
import { isBytes } from "./bytes.ts";
import type { Keys, KeyValueCompare, KeyValueOperation, RangeRequest } from "./key-value-types.ts";

const flag: Shape = (value) => typeof value === "boolean";
const number: Shape = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const signed: Shape = Number.isSafeInteger;
const among =
  (...names: readonly string[]): Shape =>
  (value) =>
    names.includes(value as string);

const sort = fieldsOf<NonNullable<RangeRequest["sort"]>>({
  by: among("key", "value", "create", "mod", "version"),
  descending: flag,
});

const rangeFieldsWith = (number: Shape) => ({
  key: isBytes,
  end: optional(isBytes),
  revision: optional(number),
  limit: optional(number),
  countOnly: optional(flag),
  keysOnly: optional(flag),
  asArrays: optional(flag),
  sort: optional(sort),
  modRevisionMin: optional(number),
  modRevisionMax: optional(number),
  createRevisionMin: optional(number),
  createRevisionMax: optional(number),
});

const rangeFields = rangeFieldsWith(number);
const etcdRangeFields = { ...rangeFieldsWith(signed), isOrderImplied: optional(flag) };

/** A value is an array, which is the cheapest form, or a byte string. */
const isValue: Shape = (value) => isUint8Array(value) || isBytes(value);

const compareFields: Shape = fieldsOf<KeyValueCompare>({
  key: isBytes,
  end: optional(isBytes),
  relation: among("=", "!=", "<", ">"),
  target: among("value", "create", "mod", "version", "lease"),
  value: anything,
});

const compareWith =
  (revision: Shape, lease: Shape): Shape =>
  (value) => {
    if (!compareFields(value)) return false;
    const { target, value: wanted } = value as EtcdCompare;
    if (target === "value") return isBytes(wanted);
    return target === "lease" ? lease(wanted) : revision(wanted);
  };

/** An operation may be inside at most this many transactions. */
export const depthMax = 8;

const nothing: Shape = () => false;

const operationAround = (inner: Shape): Shape =>
  kindsOf<KeyValueOperation>({
    put: { key: isBytes, value: isValue, previous: optional(flag), lease: optional(number) },
    delete: { key: isBytes, end: optional(isBytes), previous: optional(flag) },
    range: rangeFields,
    transaction: { compare: listOf(compareWith(number, number)), success: listOf(inner), failure: listOf(inner) },
  });

const operationWithin = (depth: number): Shape => operationAround(depth === 0 ? nothing : operationWithin(depth - 1));

/** Only the outermost operation names the dialect. `isTooDeep` finds those that are nested too deeply. */
const etcdOperationAt = (depth: number): Shape => {
  const inner = listOf(depth === depthMax ? anything : etcdOperationAt(depth + 1));
  const outer = depth === 0 && { dialect: anything };
  const flags = { previous: optional(flag), ignoreValue: optional(flag), ignoreLease: optional(flag) };
  return kindsOf<EtcdOperation>({
    put: { ...outer, key: isBytes, value: isValue, lease: optional(isLeaseId), ...flags },
    delete: { ...outer, key: isBytes, end: optional(isBytes), previous: optional(flag) },
    range: { ...outer, ...etcdRangeFields },
    transaction: { ...outer, compare: listOf(compareWith(signed, isLeaseId)), success: inner, failure: inner },
  });
};

/** Whether a value is an operation of the dialect that is well-formed down to `depthMax`. */
export const isEtcdOperation: Shape = etcdOperationAt(0);

export const isTooDeep = (operation: EtcdOperation, depth = 0): boolean =>
  depth > depthMax ||
  (operation.kind === "transaction" &&
    (operation.success.some((each) => isTooDeep(each, depth + 1)) ||
      operation.failure.some((each) => isTooDeep(each, depth + 1))));

/** Whether a value is a well-formed operation. Clients may send anything. */
export const isKeyValueOperation: Shape = operationWithin(depthMax);

const fieldCount = (request: unknown): number => Object.keys(request as object).length - Number(isEtcd(request));

/** A fast check for the most common command: a put without options. */
export const isPlainPut: Shape = (value) => {
  const {
    kind,
    key,
    value: bytes,
  } = value as { readonly kind?: unknown; readonly key?: unknown; readonly value?: unknown };
  return kind === "put" && isBytes(key) && isValue(bytes) && fieldCount(value) === 3;
};

const hasRangeFields = fieldsOf<RangeRequest>(rangeFields);

/** A fast check for the most common query: that of `KeyValueClient.get`. */
const isPlainGet: Shape = (value) => {
  const { key, asArrays } = (value ?? {}) as { readonly key?: unknown; readonly asArrays?: unknown };
  return asArrays === true && isBytes(key) && fieldCount(value) === 2;
};

const hasEtcdRangeFields = fieldsOf<EtcdRange & { dialect: "etcd" }>({ ...etcdRangeFields, dialect: anything });

/** Whether a query of the dialect is a well-formed range request. */
export const isEtcdRange: Shape = (value) => isPlainGet(value) || hasEtcdRangeFields(value);

/** Whether a native query is a well-formed range request. */
export const isRangeRequest: Shape = (value) => isPlainGet(value) || hasRangeFields(value);

/** Whether a well-formed operation has a field that is refused as malformed until coordination is enabled. */
export const needsCoordination = (operation: EtcdOperation): boolean =>
  operation.kind === "transaction"
    ? operation.compare.some(({ target }) => target === "lease") ||
      operation.success.some(needsCoordination) ||
      operation.failure.some(needsCoordination)
    : "lease" in operation || "revision" in operation;

/** Whether a value is a well-formed command on leases or on the history. */
export const isCoordinationCommand = kindsOf<CoordinationCommand>({
  grant: { ttlMs: number },
  renew: { lease: number },
  revoke: { lease: number },
  compact: { revision: number },
}) as (value: unknown) => value is CoordinationCommand;

type EtcdCoordinationCommand = Extract<EtcdCommand, { readonly kind: CoordinationCommand["kind"] }>;

/** Like `isCoordinationCommand`, for etcd's dialect. A time to live in milliseconds may exceed the safe integers. */
export const isEtcdCoordinationCommand = kindsOf<EtcdCoordinationCommand>({
  grant: { dialect: anything, ttlMs: Number.isInteger, lease: isLeaseId },
  renew: { dialect: anything, lease: isLeaseId },
  revoke: { dialect: anything, lease: isLeaseId },
  compact: { dialect: anything, revision: signed },
}) as (value: unknown) => value is CoordinationCommand | EtcdCoordinationCommand;

const changesFields = {
  keys: fieldsOf<Keys>({ key: isBytes, end: optional(isBytes) }),
  after: number,
  previous: optional(flag),
  only: optional(among("put", "delete")),
  skip: optional(number),
};

/** Whether a value is a well-formed query on leases or on the history. */
export const isCoordinationQuery = kindsOf<CoordinationQuery>({
  changes: changesFields,
  lease: { lease: number },
  leases: {},
}) as (value: unknown) => value is CoordinationQuery;

/** Like `isCoordinationQuery`, for etcd's dialect. */
export const isEtcdCoordinationQuery: Shape = kindsOf<
  Extract<EtcdQuery, { readonly kind: CoordinationQuery["kind"] | "hash" }>
>({
  changes: { ...changesFields, dialect: anything, after: (after) => after === "now" || number(after) },
  lease: { dialect: anything, lease: isLeaseId, withKeys: flag },
  leases: { dialect: anything },
  hash: { dialect: anything, revision: number },
});
