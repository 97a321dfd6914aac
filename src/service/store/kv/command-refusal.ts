import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import { isEtcd } from "../etcd/dialect.ts";
import type { EtcdOperation, EtcdRefusal, EtcdTransaction } from "../etcd/etcd-types.ts";
import type { Bytes } from "./bytes.ts";
import { isEtcdOperation, isKeyValueOperation, isTooDeep, needsCoordination } from "./command-shape.ts";
import type { KeyValueState } from "./key-value-state.ts";
import type { Keys, KeyValueLimits } from "./key-value-types.ts";
import { liesIn, spanOf } from "./span.ts";

/** Why these keys are refused, or null. */
export const keysRefusal = ({ key, end = "" }: Keys, { keyBytesMax }: KeyValueLimits): EtcdRefusal | null => {
  if (key === "") return "empty key";
  return key.length > keyBytesMax || end.length > keyBytesMax ? "key too large" : null;
};

/** Why a well-formed put, deletion or range is refused, or null. */
export const operationRefusal = (
  operation: Exclude<EtcdOperation, EtcdTransaction>,
  limits: KeyValueLimits,
): EtcdRefusal | null => {
  const refusal = keysRefusal(operation, limits);
  if (refusal !== null || operation.kind !== "put") return refusal;
  if (operation.ignoreValue === true && operation.value.length > 0) return "value provided";
  if (operation.ignoreLease === true && operation.lease) return "lease provided";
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
const writesOf = (operations: readonly EtcdOperation[], isDialect: boolean): Writes | null => {
  // etcd overlooks deletions without an upper bound, so its clients can replace all keys in one transaction.
  const deletes = operations.flatMap((operation) =>
    operation.kind === "delete" && !(isDialect && operation.end === "\0") ? [spanOf(operation)] : [],
  );
  const writes: Writes = { puts: new Set(), deletes };
  for (const operation of operations) {
    if (operation.kind !== "transaction") continue;
    const success = writesOf(operation.success, isDialect);
    const failure = writesOf(operation.failure, isDialect);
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

const duplicateRefusal = (operation: EtcdOperation, isDialect: boolean): EtcdRefusal | null =>
  operation.kind === "transaction" &&
  (writesOf(operation.success, isDialect) === null || writesOf(operation.failure, isDialect) === null)
    ? "duplicate key"
    : null;

/**
 * Checks an operation and those nested in it. In etcd's dialect, each enclosing transaction reduces the number of
 * operations that a nested one may have, and the caller checks for duplicate keys afterwards.
 */
const nestedRefusal = (
  operation: EtcdOperation,
  limits: KeyValueLimits,
  operationsMax: number,
  isDialect: boolean,
): EtcdRefusal | null => {
  if (operation.kind !== "transaction") return operationRefusal(operation, limits);
  const { compare, success, failure } = operation;
  const longest = Math.max(compare.length, success.length, failure.length);
  if (longest > operationsMax) return "too many operations";
  for (const keys of compare) {
    const refusal = keysRefusal(keys, limits);
    if (refusal !== null) return refusal;
  }
  for (const each of [...success, ...failure]) {
    const refusal = nestedRefusal(each, limits, isDialect ? operationsMax - longest : operationsMax, isDialect);
    if (refusal !== null) return refusal;
  }
  return isDialect ? null : duplicateRefusal(operation, false);
};

/** Flattens an operation and those nested in it, on both branches. */
export const operationsIn = (operation: EtcdOperation, all: EtcdOperation[] = []): EtcdOperation[] => {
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
const nestingWork = (command: EtcdOperation): number => {
  const all = operationsIn(command);
  if (all.length <= freeOperations) return 0;
  const count = (kind: EtcdOperation["kind"]): number => all.filter((each) => each.kind === kind).length;
  return all.length * operationWork + count("put") * count("delete") * pairWork;
};

/** Why a command is refused regardless of the stored keys, or null. */
export const commandRefusal = (
  { coordination }: KeyValueState,
  command: EtcdOperation,
  limits: KeyValueLimits,
  meter: Meter,
): EtcdRefusal | null => {
  const isDialect = isEtcd(command);
  // Until the coordination feature is enabled, its fields are malformed. Stored logs must replay in the same way.
  const isWellFormed = isDialect
    ? isEtcdOperation(command)
    : isKeyValueOperation(command) && !(coordination === null && needsCoordination(command));
  if (!isWellFormed) return "malformed";
  if (isDialect && isTooDeep(command)) return "too deep";
  meter.spent += nestingWork(command);
  if (isExhausted(meter)) return "too large";
  const refusal = nestedRefusal(command, limits, limits.operationsMax, isDialect);
  return refusal ?? (isDialect ? duplicateRefusal(command, true) : null);
};
