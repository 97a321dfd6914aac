import type { Bytes } from "./bytes.ts";
import { isKeyValueOperation, isPlainPut, needsCoordination } from "./command-shape.ts";
import { visitKeys } from "./key-source.ts";
import {
  endRevision,
  type KeyValueState,
  oldestReadable,
  put,
  remove,
  removeRange,
  viewOf,
} from "./key-value-state.ts";
import type {
  Keys,
  KeyValue,
  KeyValueAnswer,
  KeyValueCompare,
  KeyValueLimits,
  KeyValueOperation,
  KeyValueRefusal,
  KeyValueRefused,
  KeyValueResponse,
  KeyValueTransaction,
} from "./key-value-types.ts";
import { createRevisionAt, lengthAt, modRevisionAt, valueAt, versionAt } from "./leaf-values.ts";
import { ttlOf } from "./leases.ts";
import { range } from "./range.ts";
import { refusal as refusalFor, revisionRefusal } from "./refusal.ts";
import { liesIn, spanOf } from "./span.ts";
import { keyBytes } from "./sums.ts";
import { type Place, treeFind } from "./tree.ts";

/** Why these keys are refused, or null. */
export const keysRefusal = ({ key, end = "" }: Keys, { keyBytesMax }: KeyValueLimits): KeyValueRefusal | null => {
  if (key === "") return "empty key";
  return key.length > keyBytesMax || end.length > keyBytesMax ? "key too large" : null;
};

const operationRefusal = (operation: KeyValueOperation, limits: KeyValueLimits): KeyValueRefusal | null => {
  if (operation.kind === "transaction") return transactionRefusal(operation, limits);
  const refusal = keysRefusal(operation, limits);
  if (refusal !== null || operation.kind !== "put") return refusal;
  return operation.value.length > limits.valueBytesMax ? "value too large" : null;
};

/** What a branch may write: keys that it puts, and spans that it deletes. */
interface Writes {
  readonly puts: Set<Bytes>;
  readonly deletes: ReturnType<typeof spanOf>[];
}

/** Adds what a nested transaction puts; false where something else of the same branch writes the same key. */
const addNested = (writes: Writes, success: Writes, failure: Writes): boolean => {
  const isDeleted = (key: Bytes): boolean => writes.deletes.some((span) => liesIn(key, span));
  for (const key of success.puts) if (writes.puts.has(key) || isDeleted(key)) return false;
  // Only one of the two is done, so both may put the same key.
  for (const key of failure.puts) if (writes.puts.has(key) || isDeleted(key)) return false;
  for (const key of [...success.puts, ...failure.puts]) writes.puts.add(key);
  writes.deletes.push(...success.deletes, ...failure.deletes);
  return true;
};

/** What a branch may write, or null where it may write a key twice. */
const writesOf = (operations: readonly KeyValueOperation[]): Writes | null => {
  const deletes = operations.flatMap((operation) => (operation.kind === "delete" ? [spanOf(operation)] : []));
  const writes: Writes = { puts: new Set(), deletes };
  for (const operation of operations) {
    if (operation.kind !== "transaction") continue;
    const [success, failure] = [writesOf(operation.success), writesOf(operation.failure)];
    if (success === null || failure === null || !addNested(writes, success, failure)) return null;
  }
  for (const operation of operations) {
    if (operation.kind !== "put") continue;
    const { key } = operation;
    if (writes.puts.has(key) || writes.deletes.some((span) => liesIn(key, span))) return null;
    writes.puts.add(key);
  }
  return writes;
};

const transactionRefusal = (transaction: KeyValueTransaction, limits: KeyValueLimits): KeyValueRefusal | null => {
  const { compare, success, failure } = transaction;
  for (const list of [compare, success, failure]) if (list.length > limits.operationsMax) return "too many operations";
  for (const keys of compare) {
    const refusal = keysRefusal(keys, limits);
    if (refusal !== null) return refusal;
  }
  for (const operation of [...success, ...failure]) {
    const refusal = operationRefusal(operation, limits);
    if (refusal !== null) return refusal;
  }
  return writesOf(success) === null || writesOf(failure) === null ? "duplicate key" : null;
};

/** A key that exists. */
type Found = Place & { readonly lease: number };

const fulfils = (compare: KeyValueCompare, found: Found | null): boolean => {
  const { relation, value } = compare;
  // An absent key has no value to compare, not even to differ from.
  if (compare.target === "value" && found === null) return false;
  const is = found === null ? 0 : actual(compare.target, found);
  if (relation === "=") return is === value;
  if (relation === "!=") return is !== value;
  return relation === "<" ? is < value : is > value;
};

const actual = (target: KeyValueCompare["target"], { values, at, lease }: Found): Bytes | number => {
  if (target === "lease") return lease;
  if (target === "value") return valueAt(values, at);
  if (target === "create") return createRevisionAt(values, at);
  return target === "mod" ? modRevisionAt(values, at) : versionAt(values, at);
};

const holds = (state: KeyValueState, compare: KeyValueCompare): boolean => {
  let found = false;
  let all = true;
  visitKeys(state, compare, null, (_key, values, at, lease) => {
    found = true;
    all = fulfils(compare, { values, at, lease });
    return all;
  });
  return found ? all : fulfils(compare, null);
};

/** What is there under keys. */
const entriesUnder = (state: KeyValueState, keys: Keys): readonly KeyValue[] => range(state, keys).entries;

/** Takes keys out; returns how many there were. */
const removeAll = (state: KeyValueState, keys: Keys): number => {
  if (keys.end === undefined || keys.end === "") return remove(state, keys.key);
  const { from, end } = spanOf(keys);
  return end === null || from < end ? removeRange(state, from, end) : 0;
};

type Put = KeyValueOperation & { readonly kind: "put" };

const putDone: KeyValueResponse = { kind: "put" };

const performPut = (state: KeyValueState, command: Put): KeyValueResponse => {
  const { key, value, lease = 0 } = command;
  const previous = command.previous === true ? (entriesUnder(state, { key })[0] ?? null) : undefined;
  put(state, key, value, lease);
  return previous === undefined ? putDone : { kind: "put", previous };
};

const performDelete = (
  state: KeyValueState,
  operation: KeyValueOperation & { readonly kind: "delete" },
): KeyValueResponse => {
  if (operation.previous !== true) return { kind: "delete", deleted: removeAll(state, operation) };
  const previous = entriesUnder(state, operation);
  return { kind: "delete", deleted: removeAll(state, operation), previous };
};

const hasEndedLease = ({ coordination }: KeyValueState, { lease = 0 }: Put): boolean =>
  lease !== 0 && ttlOf(coordination!.leases, lease) === 0;

/** Why a put by itself is refused, or null: nothing is written before that is known. */
const putRefusal = (
  state: KeyValueState,
  command: Put,
  limits: KeyValueLimits,
  storeBytesMax: number,
): KeyValueRefusal | null => {
  const refusal = isPlainPut(command) ? operationRefusal(command, limits) : commandRefusal(state, command, limits);
  if (refusal !== null) return refusal;
  if (hasEndedLease(state, command)) return "lease ended";
  const { key, value } = command;
  // Only a store that is nearly full looks at what the put replaces.
  if (state.root.bytes + key.length + value.length + keyBytes <= storeBytesMax) return null;
  const before = treeFind(state.root, key);
  const grows =
    before === null ? key.length + value.length + keyBytes : value.length - lengthAt(before.values, before.at);
  return grows > 0 && state.root.bytes + grows > storeBytesMax ? "no space" : null;
};

/** Does an operation at the next revision. Later operations of the same command see what it writes. */
const perform = (state: KeyValueState, operation: KeyValueOperation): KeyValueResponse | KeyValueRefused => {
  if (operation.kind === "range") {
    const { revision = 0 } = operation;
    return (revision === 0 ? null : revisionRefusal(state, revision, oldestReadable(state))) ?? range(state, operation);
  }
  if (operation.kind === "put")
    return hasEndedLease(state, operation) ? refusalFor(state, "lease ended") : performPut(state, operation);
  if (operation.kind === "delete") return performDelete(state, operation);
  const succeeded = operation.compare.every((compare) => holds(state, compare));
  const responses: KeyValueResponse[] = [];
  for (const each of succeeded ? operation.success : operation.failure) {
    const response = perform(state, each);
    if (response.kind === "refused") return response;
    responses.push(response);
  }
  return { kind: "transaction", succeeded, responses };
};

const hasWritten = (response: KeyValueResponse): boolean => {
  if (response.kind === "delete") return response.deleted > 0;
  if (response.kind === "transaction") return response.responses.some(hasWritten);
  return response.kind === "put";
};

/** Why a command is refused whatever is in the store, or null. */
const commandRefusal = (
  { coordination }: KeyValueState,
  command: KeyValueOperation,
  limits: KeyValueLimits,
): KeyValueRefusal | null => {
  // Until every replica knows the new fields, all refuse them alike.
  if (!isKeyValueOperation(command) || (coordination === null && needsCoordination(command))) return "malformed";
  return operationRefusal(command, limits);
};

/** Whether `perform` may refuse an operation, on any of its branches. */
const mayBeRefused = (state: KeyValueState, operation: KeyValueOperation): boolean => {
  if (operation.kind === "put") return hasEndedLease(state, operation);
  if (operation.kind !== "transaction") return "revision" in operation;
  return [...operation.success, ...operation.failure].some((each) => mayBeRefused(state, each));
};

/** How much larger a command makes a store at most. */
const growthMax = (operation: KeyValueOperation): number => {
  if (operation.kind === "put") return operation.key.length + operation.value.length + keyBytes;
  if (operation.kind !== "transaction") return 0;
  const sum = (branch: readonly KeyValueOperation[]): number =>
    branch.reduce((bytes, each) => bytes + growthMax(each), 0);
  return Math.max(sum(operation.success), sum(operation.failure));
};

/** A put by itself: whether it is refused is known before anything is written, and the tree is written in place. */
export const applyPut = (
  state: KeyValueState,
  command: Put,
  limits: KeyValueLimits,
  storeBytesMax: number,
): KeyValueAnswer => {
  const why = putRefusal(state, command, limits, storeBytesMax);
  if (why !== null) return refusalFor(state, why);
  const response = performPut(state, command);
  endRevision(state);
  return { kind: "done", revision: state.revision, response };
};

/**
 * Does a command, wholly or not at all. A command that writes makes a new revision, one for all that it writes; one that
 * deletes nothing, or only reads, makes none. One that may be refused halfway is done on a view.
 */
export const applyOperation = (
  state: KeyValueState,
  command: KeyValueOperation,
  limits: KeyValueLimits,
  storeBytesMax: number,
): KeyValueAnswer => {
  const why = commandRefusal(state, command, limits);
  if (why !== null) return refusalFor(state, why);
  const { edition } = state;
  const { bytes } = state.root;
  const isSafe = bytes + growthMax(command) <= storeBytesMax && !mayBeRefused(state, command);
  const draft = isSafe ? state : viewOf(state);
  const response = perform(draft, command);
  if (response.kind === "refused" || draft.root.bytes > Math.max(storeBytesMax, bytes)) {
    state.edition = edition;
    return response.kind === "refused" ? response : refusalFor(state, "no space");
  }
  state.root = draft.root;
  state.history = draft.history;
  state.coordination = draft.coordination;
  if (hasWritten(response)) endRevision(state);
  return { kind: "done", revision: state.revision, response };
};
