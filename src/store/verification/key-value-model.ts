import { type Specification, specificationOf } from "../../check/index.ts";
import { describeMachineCall, type MachineInput } from "../../replication/verification/linearizable-service.ts";
import type {
  Keys,
  KeyValue,
  KeyValueAnswer,
  KeyValueCompare,
  KeyValueLimits,
  KeyValueOperation,
  KeyValueRefusal,
  KeyValueResponse,
  KeyValueResult,
  KeyValueTransaction,
  RangeRequest,
  RangeResponse,
} from "../kv/key-value-types.ts";

/** The keys in ascending order, and the revision of the last write. */
export interface ModelStore {
  readonly revision: number;
  readonly entries: readonly KeyValue[];
}

/** The overhead of a key in the size of a store. */
const bytesPerKey = 128;

const contains = ({ key, end = "" }: Keys, other: string): boolean => {
  if (end === "") return other === key;
  return other >= key && (end === "\0" || other < end);
};

const textOf = (value: string | Uint8Array): string =>
  typeof value === "string" ? value : Array.from(value, (byte) => String.fromCharCode(byte)).join("");

const sizeOf = (entries: readonly KeyValue[]): number =>
  entries.reduce((sum, { key, value }) => sum + key.length + value.length + bytesPerKey, 0);

const sortField = {
  key: "key",
  value: "value",
  create: "createRevision",
  mod: "modRevision",
  version: "version",
} as const;

const isWithin = (revision: number, min = 0, max = 0): boolean => revision >= min && (max === 0 || revision <= max);

const shown = (entry: KeyValue, { keysOnly, asArrays }: RangeRequest): KeyValue => {
  if (keysOnly === true) return { ...entry, value: "" };
  if (asArrays !== true) return entry;
  return { ...entry, value: Uint8Array.from(textOf(entry.value), (letter) => letter.charCodeAt(0)) };
};

const read = ({ entries }: ModelStore, request: RangeRequest): RangeResponse => {
  const matching = entries.filter(({ key }) => contains(request, key));
  const count = matching.length;
  if (request.countOnly === true) return { kind: "range", entries: [], count, more: false };
  const { limit = 0, sort, modRevisionMin, modRevisionMax, createRevisionMin, createRevisionMax } = request;
  const wanted = matching.filter(
    ({ modRevision, createRevision }) =>
      isWithin(modRevision, modRevisionMin, modRevisionMax) &&
      isWithin(createRevision, createRevisionMin, createRevisionMax),
  );
  if (sort !== undefined) {
    const field = sortField[sort.by];
    const order = (a: KeyValue, b: KeyValue): number => (a[field] < b[field] ? -1 : a[field] > b[field] ? 1 : 0);
    wanted.sort((a, b) => (sort.descending ? order(b, a) : order(a, b)));
  }
  const taken = limit === 0 ? wanted : wanted.slice(0, limit);
  return {
    kind: "range",
    entries: taken.map((entry) => shown(entry, request)),
    count,
    more: taken.length < wanted.length,
  };
};

const compares = ({ relation, target, value }: KeyValueCompare, entry: KeyValue | undefined): boolean => {
  // A missing key has no value, but its revisions and its version are 0.
  if (target === "value" && entry === undefined) return false;
  const actual = target === "lease" ? 0 : (entry?.[sortField[target]] ?? 0);
  return { "=": actual === value, "!=": actual !== value, "<": actual < value, ">": actual > value }[relation];
};

const isFulfilled = ({ entries }: ModelStore, compare: KeyValueCompare): boolean => {
  const matching = entries.filter(({ key }) => contains(compare, key));
  return matching.length === 0 ? compares(compare, undefined) : matching.every((entry) => compares(compare, entry));
};

type Step = readonly [ModelStore, KeyValueResponse];

const putInto = (store: ModelStore, operation: KeyValueOperation & { kind: "put" }, revision: number): Step => {
  const { key, value } = operation;
  const before = store.entries.find((entry) => entry.key === key);
  const after: KeyValue = {
    key,
    value: textOf(value),
    createRevision: before?.createRevision ?? revision,
    modRevision: revision,
    version: (before?.version ?? 0) + 1,
  };
  const entries = [...store.entries.filter((entry) => entry !== before), after];
  entries.sort((a, b) => (a.key < b.key ? -1 : 1));
  return [
    { revision, entries },
    operation.previous === true ? { kind: "put", previous: before ?? null } : { kind: "put" },
  ];
};

const deleteFrom = (store: ModelStore, operation: KeyValueOperation & { kind: "delete" }, revision: number): Step => {
  const previous = store.entries.filter(({ key }) => contains(operation, key));
  const deleted = previous.length;
  const entries = store.entries.filter(({ key }) => !contains(operation, key));
  return [
    deleted === 0 ? store : { revision, entries },
    operation.previous === true ? { kind: "delete", deleted, previous } : { kind: "delete", deleted },
  ];
};

/** Every write of a command gets the same revision. */
const perform = (store: ModelStore, operation: KeyValueOperation, revision: number): Step => {
  if (operation.kind === "range") return [store, read(store, operation)];
  if (operation.kind === "put") return putInto(store, operation, revision);
  if (operation.kind === "delete") return deleteFrom(store, operation, revision);
  const succeeded = operation.compare.every((compare) => isFulfilled(store, compare));
  const responses: KeyValueResponse[] = [];
  let after = store;
  for (const each of succeeded ? operation.success : operation.failure) {
    const [next, response] = perform(after, each, revision);
    after = next;
    responses.push(response);
  }
  return [after, { kind: "transaction", succeeded, responses }];
};

interface Writes {
  readonly puts: readonly string[];
  readonly deletes: readonly Keys[];
}

/**
 * The writes of a branch, or null if it may write a key twice. As in etcd, there is one exception: a nested transaction
 * may delete a key that an earlier nested transaction put.
 */
const writesOf = (branch: readonly KeyValueOperation[]): Writes | null => {
  const deletes: Keys[] = branch.filter((operation) => operation.kind === "delete");
  const puts: string[] = [];
  const isFree = (key: string): boolean => !puts.includes(key) && !deletes.some((keys) => contains(keys, key));
  for (const { success, failure } of branch.filter((operation) => operation.kind === "transaction")) {
    const [either, or] = [writesOf(success), writesOf(failure)];
    if (either === null || or === null || ![...either.puts, ...or.puts].every(isFree)) return null;
    puts.push(...either.puts, ...or.puts);
    deletes.push(...either.deletes, ...or.deletes);
  }
  for (const { key } of branch.filter((operation) => operation.kind === "put")) {
    if (!isFree(key)) return null;
    puts.push(key);
  }
  return { puts, deletes };
};

type Limits = Omit<KeyValueLimits, "partEntriesMax">;

const keysRefusal = ({ key, end = "" }: Keys, { keyBytesMax }: Limits): KeyValueRefusal | null => {
  if (key === "") return "empty key";
  return Math.max(key.length, end.length) > keyBytesMax ? "key too large" : null;
};

const refusalOf = (operation: KeyValueOperation, limits: Limits): KeyValueRefusal | null => {
  if (operation.kind === "transaction") return transactionRefusal(operation, limits);
  const isTooLarge = operation.kind === "put" && operation.value.length > limits.valueBytesMax;
  return keysRefusal(operation, limits) ?? (isTooLarge ? "value too large" : null);
};

const transactionRefusal = (
  { compare, success, failure }: KeyValueTransaction,
  limits: Limits,
): KeyValueRefusal | null => {
  if (Math.max(compare.length, success.length, failure.length) > limits.operationsMax) return "too many operations";
  const refusals = [
    ...compare.map((keys) => keysRefusal(keys, limits)),
    ...[...success, ...failure].map((operation) => refusalOf(operation, limits)),
  ];
  const isDuplicate = writesOf(success) === null || writesOf(failure) === null;
  return refusals.find((why) => why !== null) ?? (isDuplicate ? "duplicate key" : null);
};

/** Performs a command. It has no effect if it is refused. */
export const executeOnModel = (
  store: ModelStore,
  command: KeyValueOperation,
  limits: Limits,
): { readonly state: ModelStore; readonly output: KeyValueAnswer } => {
  const { revision } = store;
  const why = refusalOf(command, limits);
  if (why !== null) return { state: store, output: { kind: "refused", why, revision } };
  const [state, response] = perform(store, command, revision + 1);
  const size = sizeOf(state.entries);
  if (size > limits.storeBytesMax && size > sizeOf(store.entries))
    return { state: store, output: { kind: "refused", why: "no space", revision } };
  return { state, output: { kind: "done", revision: state.revision, response } };
};

/** Answers a query. */
export const queryModel = (store: ModelStore, request: RangeRequest, limits: Limits): KeyValueResult => {
  const { revision } = store;
  const why = keysRefusal(request, limits);
  return why === null ? { kind: "done", revision, response: read(store, request) } : { kind: "refused", why, revision };
};

/** A store without keys. */
export const emptyModel: ModelStore = { revision: 1, entries: [] };

/**
 * A reference model of the key-value store, on a sorted list. It shares no code with the store, so histories that are
 * checked against it also reveal bugs in the store's commands. Commands must be well-formed.
 */
export const keyValueModel = (
  limits: Limits,
): Specification<ModelStore, MachineInput<KeyValueOperation, RangeRequest>, KeyValueAnswer | KeyValueResult> =>
  specificationOf<ModelStore, MachineInput<KeyValueOperation, RangeRequest>, KeyValueAnswer | KeyValueResult>({
    name: "key-value store",
    init: () => emptyModel,
    apply: (state, input) =>
      input.kind === "query"
        ? { state, output: queryModel(state, input.query, limits) }
        : executeOnModel(state, input.command, limits),
    readOnly: (input) => input.kind === "query",
    describe: describeMachineCall,
  });
