import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import type { Bytes } from "./bytes.ts";
import { isKeyValueOperation, needsCoordination } from "./command-shape.ts";
import type { KeyValueState } from "./key-value-state.ts";
import type {
  Keys,
  KeyValueLimits,
  KeyValueOperation,
  KeyValueRefusal,
  KeyValueTransaction,
} from "./key-value-types.ts";
import { liesIn, spanOf } from "./span.ts";

/** Why these keys are refused, or null. */
export const keysRefusal = ({ key, end = "" }: Keys, { keyBytesMax }: KeyValueLimits): KeyValueRefusal | null => {
  if (key === "") return "empty key";
  return key.length > keyBytesMax || end.length > keyBytesMax ? "key too large" : null;
};

/** Which limit a well-formed operation exceeds, or null. */
export const operationRefusal = (operation: KeyValueOperation, limits: KeyValueLimits): KeyValueRefusal | null => {
  if (operation.kind === "transaction") return transactionRefusal(operation, limits);
  const refusal = keysRefusal(operation, limits);
  if (refusal !== null || operation.kind !== "put") return refusal;
  return operation.value.length > limits.valueBytesMax ? "value too large" : null;
};

/** The keys that a branch may put, and the spans that it may delete. */
interface Writes {
  readonly puts: Set<Bytes>;
  readonly deletes: ReturnType<typeof spanOf>[];
}

/** Adds the writes of a nested transaction. Returns false if it puts a key that the enclosing branch already writes. */
const addNested = (writes: Writes, success: Writes, failure: Writes): boolean => {
  const isDeleted = (key: Bytes): boolean => writes.deletes.some((span) => liesIn(key, span));
  for (const key of success.puts) if (writes.puts.has(key) || isDeleted(key)) return false;
  // Only one of the two branches runs, so both may put the same key.
  for (const key of failure.puts) if (writes.puts.has(key) || isDeleted(key)) return false;
  for (const key of [...success.puts, ...failure.puts]) writes.puts.add(key);
  writes.deletes.push(...success.deletes, ...failure.deletes);
  return true;
};

/** The writes of a branch, or null if it may write a key twice. */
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

/** Flattens an operation and those nested in it, on both branches. */
export const operationsIn = (operation: KeyValueOperation, all: KeyValueOperation[] = []): KeyValueOperation[] => {
  all.push(operation);
  if (operation.kind !== "transaction") return all;
  for (const each of operation.success) operationsIn(each, all);
  for (const each of operation.failure) operationsIn(each, all);
  return all;
};

const freeOperations = 512;
const operationWork = 512;
const pairWork = 4;

/**
 * The cost of validating a large transaction. Nesting allows very many operations, and `writesOf` compares each put
 * with each deletion.
 */
const nestingWork = (command: KeyValueOperation): number => {
  const all = operationsIn(command);
  if (all.length <= freeOperations) return 0;
  const count = (kind: KeyValueOperation["kind"]): number => all.filter((each) => each.kind === kind).length;
  return all.length * operationWork + count("put") * count("delete") * pairWork;
};

/** Why a command is refused regardless of the stored keys, or null. */
export const commandRefusal = (
  { coordination }: KeyValueState,
  command: KeyValueOperation,
  limits: KeyValueLimits,
  meter: Meter,
): KeyValueRefusal | null => {
  // Until the coordination feature is enabled, reject its fields as older releases do, so that all replicas agree.
  if (!isKeyValueOperation(command) || (coordination === null && needsCoordination(command))) return "malformed";
  meter.spent += nestingWork(command);
  return isExhausted(meter) ? "too large" : operationRefusal(command, limits);
};
