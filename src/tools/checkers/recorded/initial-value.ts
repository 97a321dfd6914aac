import { describe } from "../../../model/plain/plain.ts";
import { equalContent } from "../content-equality.ts";
import { isMap } from "../formats/record-fields.ts";
import { HistoryError } from "../history.ts";
import { InitialValueError } from "../models/history-model.ts";
import type { Key } from "../specifications/key-value.ts";
import type { Transaction } from "../transactions/transaction.ts";
import type { TransactionPart, TransactionWorkload } from "./transaction-history.ts";

/**
 * Replaces the result of a read that should show the key's initial value but does not. No transaction writes this text,
 * so the checker reports the read as an anomaly.
 */
const impossible = "nothing, though there is an initial value";

/**
 * The initial value of one key. If `initial` is a map, each key has its own entry, and keys without an entry start as
 * null.
 */
export const initialOfKey = (initial: unknown, key: Key): unknown =>
  (isMap(initial) ? (Object.hasOwn(initial, key) ? initial[key] : null) : initial) ?? null;

const mapParts = (
  transactions: readonly Transaction<TransactionPart>[],
  map: (part: TransactionPart) => TransactionPart,
): readonly Transaction<TransactionPart>[] =>
  transactions.map((transaction) => ({ ...transaction, operations: transaction.operations.map(map) }));

const registersFrom = (initial: unknown, part: TransactionPart): TransactionPart => {
  if (part.kind !== "read") {
    if (part.value !== initial) return part;
    throw new HistoryError(
      `the initial value ${JSON.stringify(initial)} is written to key ${part.key}: its writer is ambiguous`,
    );
  }
  if (part.value === undefined) return part;
  return { ...part, value: part.value === initial ? null : (part.value ?? impossible) };
};

const listsFrom = (initial: readonly unknown[], part: TransactionPart): TransactionPart => {
  if (part.kind !== "read" || part.value === undefined) return part;
  const list = (part.value ?? []) as readonly unknown[];
  const hasPrefix = equalContent(list.slice(0, initial.length), initial);
  return { ...part, value: hasPrefix ? list.slice(initial.length) : [impossible] };
};

/**
 * Rewrites transactions as if all keys had started empty, which the checkers assume. Throws `HistoryError` if a
 * transaction writes the initial value.
 */
export const withoutInitialValue = (
  transactions: readonly Transaction<TransactionPart>[],
  workload: TransactionWorkload,
  initial: unknown,
): readonly Transaction<TransactionPart>[] => {
  if (initial === undefined || initial === null) return transactions;
  for (const value of isMap(initial) ? Object.values(initial) : [initial]) {
    if (value === null || (workload === "rw-register" ? typeof value !== "object" : Array.isArray(value))) continue;
    const name = workload === "rw-register" ? "register" : "list";
    const expected =
      workload === "rw-register"
        ? 'text, a number, or one for each key such as {"x": 1}'
        : 'a list such as [1, 2], or one for each key such as {"x": [1]}';
    throw new InitialValueError(name, expected, value);
  }
  return mapParts(transactions, (part) => {
    const own = initialOfKey(initial, part.key);
    if (own === null) return part;
    return workload === "rw-register" ? registersFrom(own, part) : listsFrom(own as readonly unknown[], part);
  });
};

/** A note on the keys of an initial map that the history does not have. They may be misspelled. */
export const unusedInitialKeys = (initial: unknown, keys: Iterable<Key>): readonly string[] => {
  if (!isMap(initial)) return [];
  const used = new Set([...keys].map(String));
  const unused = Object.keys(initial).filter((key) => !used.has(key));
  return unused.length === 0 ? [] : [`no transaction uses these keys of the initial value: ${describe(unused)}`];
};
