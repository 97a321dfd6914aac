// Converts etcd's requests to the store's requests.
import { bytesOf } from "../../../../client/kv/latin1-bytes.ts";
import type {
  EtcdCompare,
  EtcdOperation,
  EtcdPut,
  EtcdRange,
  EtcdTransaction,
} from "../../../../store/etcd/etcd-types.ts";
import { depthMax } from "../../../../store/kv/command-shape.ts";
import type { Keys } from "../../../../store/kv/key-value-types.ts";
import { countOf, idOf } from "../schema/integers.ts";
import type { Decoded } from "../schema/message-types.ts";
import { etcdStatus, ownStatus, statusOfRefusal, tooDeep } from "../statuses.ts";

/** Fields are added only where they are set, which keeps log entries short and the store on its fast paths. */
type Draft<T> = { -readonly [Field in keyof T]: T[Field] };

/** In the order of etcd's enumeration `SortTarget`: a request gives the index. */
const sortTargets = ["key", "version", "create", "mod", "value"] as const;
/** In the order of etcd's enumeration `CompareResult`. */
const relations = ["=", ">", "<", "!="] as const;
// Values of etcd's enumeration `SortOrder`.
const unordered = 0;
const descending = 2;

const invalidSort = etcdStatus("invalidArgument", "invalid sort option");
const invalidCompare = ownStatus("invalidArgument", "a condition has an unknown target or result");

export const keysOf = ({
  key,
  range_end,
}: {
  readonly key: Uint8Array;
  readonly range_end: Uint8Array;
}): Draft<Keys> => (range_end.length === 0 ? { key: bytesOf(key) } : { key: bytesOf(key), end: bytesOf(range_end) });

const addFilters = (range: Draft<EtcdRange>, request: Decoded<"RangeRequest">): void => {
  const modMin = countOf(request.min_mod_revision);
  const modMax = countOf(request.max_mod_revision);
  const createMin = countOf(request.min_create_revision);
  const createMax = countOf(request.max_create_revision);
  if (modMin !== 0) range.modRevisionMin = modMin;
  if (createMin !== 0) range.createRevisionMin = createMin;
  if (modMax !== 0) range.modRevisionMax = modMax;
  if (createMax !== 0) range.createRevisionMax = createMax;
};

export const rangeOf = (request: Decoded<"RangeRequest">): Draft<EtcdRange> => {
  const { sort_order: order, sort_target: target } = request;
  const by = sortTargets[target];
  if (by === undefined || order < 0 || order > descending)
    throw request.key.length === 0 ? statusOfRefusal({ why: "empty key" }) : invalidSort;
  const range: Draft<EtcdRange> = keysOf(request);
  const revision = countOf(request.revision);
  const limit = countOf(request.limit);
  range.asArrays = true;
  if (revision !== 0) range.revision = revision;
  if (limit > 0) range.limit = limit;
  if (request.count_only) range.countOnly = true;
  if (request.keys_only) range.keysOnly = true;
  if (by !== "key" || order === descending) range.sort = { by, descending: order === descending };
  if (by !== "key" && order === unordered) range.isOrderImplied = true;
  addFilters(range, request);
  return range;
};

export const putOf = (request: Decoded<"PutRequest">): EtcdPut => {
  const { buffer, byteOffset, length } = request.value;
  // Use a plain `Uint8Array`, since a Buffer is not plain data.
  const value = new Uint8Array(buffer, byteOffset, length);
  const put: Draft<EtcdPut> = { kind: "put", key: bytesOf(request.key), value };
  if (!request.lease.isZero()) put.lease = idOf(request.lease);
  if (request.prev_kv) put.previous = true;
  if (request.ignore_value) put.ignoreValue = true;
  if (request.ignore_lease) put.ignoreLease = true;
  return put;
};

export const deleteOf = (request: Decoded<"DeleteRangeRequest">): EtcdOperation =>
  request.prev_kv ? { kind: "delete", ...keysOf(request), previous: true } : { kind: "delete", ...keysOf(request) };

/** In the order of etcd's enumeration `CompareTarget`: each target's name in the store, and the field with its operand. */
const compareTargets = [
  ["version", "version"],
  ["create", "create_revision"],
  ["mod", "mod_revision"],
  ["value", "value"],
  ["lease", "lease"],
] as const;

const compareOf = (compare: Decoded<"Compare">): EtcdCompare => {
  const relation = relations[compare.result];
  const entry = compareTargets[compare.target];
  if (relation === undefined || entry === undefined) throw invalidCompare;
  const [target, field] = entry;
  // An operand that belongs to a different target counts as absent.
  const isSet = compare.target_union === field;
  let value: number | string;
  if (field === "value") value = isSet ? bytesOf(compare.value) : "";
  else value = isSet ? (field === "lease" ? idOf : countOf)(compare[field]) : 0;
  const condition: Draft<Keys> = { key: bytesOf(compare.key), relation, target, value } as EtcdCompare;
  if (compare.range_end.length > 0) condition.end = bytesOf(compare.range_end);
  return condition as EtcdCompare;
};

const operationOf = (operation: Decoded<"RequestOp">, depth: number): EtcdOperation => {
  if (operation.request === "request_put") return putOf(operation.request_put!);
  if (operation.request === "request_range") return { kind: "range", ...rangeOf(operation.request_range!) };
  if (operation.request === "request_delete_range") return deleteOf(operation.request_delete_range!);
  if (operation.request === "request_txn") return transactionOf(operation.request_txn!, depth + 1);
  throw statusOfRefusal({ why: "key not found" });
};

export const transactionOf = ({ compare, success, failure }: Decoded<"TxnRequest">, depth = 1): EtcdTransaction => {
  if (depth > depthMax) throw tooDeep;
  return {
    kind: "transaction",
    compare: compare.map(compareOf),
    success: success.map((operation) => operationOf(operation, depth)),
    failure: failure.map((operation) => operationOf(operation, depth)),
  };
};
