import { anything, fieldsOf, kindsOf, listOf, optional, type Shape } from "../../model/index.ts";
import { isUint8Array } from "../../model/plain/realm.ts";
import type { CoordinationCommand, CoordinationQuery } from "../leases/coordination-types.ts";
import { isBytes } from "./bytes.ts";
import type { Keys, KeyValueCompare, KeyValueOperation, RangeRequest } from "./key-value-types.ts";

const flag: Shape = (value) => typeof value === "boolean";
const number: Shape = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const among =
  (...names: readonly string[]): Shape =>
  (value) =>
    names.includes(value as string);

const sort = fieldsOf<NonNullable<RangeRequest["sort"]>>({
  by: among("key", "value", "create", "mod", "version"),
  descending: flag,
});

const rangeFields = {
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
};

/** A value is an array, which is the cheapest form, or a byte string. */
const isValue: Shape = (value) => isUint8Array(value) || isBytes(value);

const compareFields: Shape = fieldsOf<KeyValueCompare>({
  key: isBytes,
  end: optional(isBytes),
  relation: among("=", "!=", "<", ">"),
  target: among("value", "create", "mod", "version", "lease"),
  value: anything,
});

const compare: Shape = (value) => {
  if (!compareFields(value)) return false;
  const { target, value: wanted } = value as KeyValueCompare;
  return target === "value" ? isBytes(wanted) : number(wanted);
};

/** Maximum nesting depth of transactions. */
export const depthMax = 8;

const nothing: Shape = () => false;

const operationAround = (inner: Shape): Shape =>
  kindsOf<KeyValueOperation>({
    put: { key: isBytes, value: isValue, previous: optional(flag), lease: optional(number) },
    delete: { key: isBytes, end: optional(isBytes), previous: optional(flag) },
    range: rangeFields,
    transaction: { compare: listOf(compare), success: listOf(inner), failure: listOf(inner) },
  });

const operationWithin = (depth: number): Shape => operationAround(depth === 0 ? nothing : operationWithin(depth - 1));

/** Whether a value is a well-formed operation. Clients may send anything. */
export const isKeyValueOperation: Shape = operationWithin(depthMax);

/** A fast check for the most common command: a put without options. */
export const isPlainPut: Shape = (value) => {
  const {
    kind,
    key,
    value: bytes,
  } = value as { readonly kind?: unknown; readonly key?: unknown; readonly value?: unknown };
  return kind === "put" && isBytes(key) && isValue(bytes) && Object.keys(value as object).length === 3;
};

const hasRangeFields = fieldsOf<RangeRequest>(rangeFields);

/** A fast check for the most common query: that of `KeyValueClient.get`. */
const isPlainGet: Shape = (value) => {
  const { key, asArrays } = (value ?? {}) as { readonly key?: unknown; readonly asArrays?: unknown };
  return asArrays === true && isBytes(key) && Object.keys(value as object).length === 2;
};

/** Whether a value is a well-formed range request. */
export const isRangeRequest: Shape = (value) => isPlainGet(value) || hasRangeFields(value);

/** Whether a well-formed operation has a field that release 0.1.0 refuses as malformed. */
export const needsCoordination = (operation: KeyValueOperation): boolean =>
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

/** Whether a value is a well-formed query on leases or on the history. */
export const isCoordinationQuery = kindsOf<CoordinationQuery>({
  changes: {
    keys: fieldsOf<Keys>({ key: isBytes, end: optional(isBytes) }),
    after: number,
    previous: optional(flag),
    only: optional(among("put", "delete")),
    skip: optional(number),
  },
  lease: { lease: number },
  leases: {},
}) as (value: unknown) => value is CoordinationQuery;
