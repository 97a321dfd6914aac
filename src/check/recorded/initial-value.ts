import { equalContent } from "../content-equality.ts";
import { HistoryError } from "../history.ts";
import { InitialValueError } from "../models/history-model.ts";
import type { Transaction } from "../transactions/transaction.ts";
import type { TransactionPart, TransactionWorkload } from "./transaction-history.ts";

/**
 * Replaces the result of a read that should show the key's initial value but does not. No transaction writes this text,
 * so the checker reports the read as an anomaly.
 */
const impossible = "nothing, though there is an initial value";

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
  if (workload === "rw-register") {
    if (typeof initial === "object") throw new InitialValueError("register", "text or a number", initial);
    return mapParts(transactions, (part) => registersFrom(initial, part));
  }
  if (!Array.isArray(initial)) throw new InitialValueError("list", "a list such as [1, 2]", initial);
  return mapParts(transactions, (part) => listsFrom(initial, part));
};
