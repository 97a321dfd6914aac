import { KeyNames } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import { HistoryError } from "../history.ts";
import { historiesByKey, keyingOf } from "../models/keying.ts";
import type { TransactionAnomaly } from "../transactions/anomaly.ts";
import { checkListAppend, type TransactionOptions } from "../transactions/check-list-append.ts";
import { checkRegisters } from "../transactions/check-registers.ts";
import type { ConsistencyModel } from "../transactions/consistency-models.ts";
import type { SnapshotMoment } from "../transactions/snapshot-schedule.ts";
import type { ListAppendTransaction, RegisterTransaction } from "../transactions/transaction.ts";
import type { TransactionsVerdict } from "../transactions/transactions-verdict.ts";
import type { VersionAssumptions } from "../transactions/version-order.ts";
import { fromInitial } from "./initial-transactions.ts";
import { tryLastAppends } from "./last-appends.ts";
import { nothingAnswered, withMissingCalls, withNames } from "./named-verdict.ts";
import {
  type RecordedVerdict,
  type ToldCulprit,
  type ToldMoment,
  type ToldOperation,
  toldOperation,
} from "./recorded-verdict.ts";
import { searchTransactions } from "./search-transactions.ts";
import { describeTransaction, type TransactionWorkload, transactionHistory } from "./transaction-history.ts";

const checked = (
  transactions: ReturnType<typeof transactionHistory>,
  workload: TransactionWorkload,
  options: TransactionOptions,
): TransactionsVerdict =>
  workload === "list-append"
    ? checkListAppend(transactions as readonly ListAppendTransaction[], options)
    : checkRegisters(transactions as readonly RegisterTransaction[], options);

const culpritOf = (
  { kind, transactions, steps, sentence }: TransactionAnomaly,
  told: (transaction: number) => ToldOperation,
): ToldCulprit => {
  const few = [...new Set(transactions)].sort((a, b) => a - b);
  const dependencies = steps?.map(({ from, to, dependency, sentence: why }) => ({
    from: few.indexOf(from),
    to: few.indexOf(to),
    dependency,
    sentence: why,
  }));
  return {
    sentence,
    anomaly: kind,
    operations: few.map(told),
    ...(dependencies === undefined ? {} : { steps: dependencies }),
  };
};

const toldSchedule = (
  schedule: readonly SnapshotMoment[],
  told: (transaction: number) => ToldOperation,
): readonly ToldMoment[] => schedule.map(({ transaction, moment }) => ({ moment, operation: told(transaction) }));

/** Options of `checkRecordedTransactions`. */
export interface RecordedTransactionsCheck extends Omit<TransactionOptions, "consistency">, VersionAssumptions {
  /** The initial value of every key. By default keys start empty. */
  readonly initial?: unknown;
}

const checkDatabase = (
  history: RecordedHistory,
  workload: TransactionWorkload,
  consistency: ConsistencyModel,
  check: RecordedTransactionsCheck,
): RecordedVerdict => {
  const transactions = transactionHistory(history, workload);
  const told = (at: number): ToldOperation =>
    toldOperation(history, history.operations[at]!, `T${at}: ${describeTransaction(transactions[at]!)}`);
  const verdict = inferred(transactions, workload, consistency, check, told);
  if (verdict.verdict !== "unknown" || check.expired?.() === true) return verdict;
  if (workload === "list-append") {
    const last = transactions.length;
    // The final read is synthetic, so label it as such.
    const toldAll = (at: number): ToldOperation =>
      at < last ? told(at) : { ...told(last - 1), text: `T${at}: the final state of the lists` };
    const judge = (all: typeof transactions): RecordedVerdict => inferred(all, workload, consistency, check, toldAll);
    return tryLastAppends(transactions, check.initial, judge) ?? verdict;
  }
  const { expired, bytesMax, initial } = check;
  const limits = { ...(expired && { expired }), ...(bytesMax === undefined ? {} : { bytesMax }), initial };
  const searched = searchTransactions(transactions, consistency, limits, told);
  return searched === undefined || searched.verdict === "unknown" ? verdict : searched;
};

/** Runs the dependency-graph checker and converts its verdict to the reported form. */
const inferred = (
  transactions: ReturnType<typeof transactionHistory>,
  workload: TransactionWorkload,
  consistency: ConsistencyModel,
  { initial, ...limits }: RecordedTransactionsCheck,
  told: (at: number) => ToldOperation,
): RecordedVerdict => {
  try {
    const result = checked(fromInitial(transactions, workload, initial), workload, { ...limits, consistency });
    const anomalies = result.anomalies.map(({ kind, sentence }) => ({ kind, sentence }));
    if (result.verdict === "unknown") return { verdict: "unknown", reason: result.reason, anomalies };
    if (result.verdict === "violated") {
      return { verdict: "violated", culprit: culpritOf(result.culprit, told), anomalies };
    }
    return {
      verdict: "holds",
      ...(result.order === undefined ? {} : { witness: result.order.map(told) }),
      ...(result.schedule === undefined ? {} : { schedule: toldSchedule(result.schedule, told) }),
      anomalies,
    };
  } catch (thrown) {
    // If two transactions of one process overlap, session order is undefined.
    if (thrown instanceof HistoryError) return { verdict: "unknown", reason: thrown.message };
    throw thrown;
  }
};

/**
 * If whole transactions have keys, as in Jepsen's `independent` tests, splits the history into one database per key.
 */
const databasesOf = (history: RecordedHistory): ReadonlyMap<unknown, RecordedHistory> => {
  const keying = keyingOf(history);
  const isOfTransactions = history.operations.every(({ name = "txn" }) => name === "txn");
  if (keying === "none" || !isOfTransactions) return new Map([[undefined, history]]);
  const names = new KeyNames();
  return historiesByKey(history, keying, (key) => names.of(key));
};

/**
 * Checks a recorded history of transactions against a consistency model. Transactions are reported as T0, T1 … in call
 * order. Throws `HistoryFormatError` if an operation is not a transaction of the workload.
 */
export const checkRecordedTransactions = (
  history: RecordedHistory,
  workload: TransactionWorkload,
  consistency: ConsistencyModel,
  check: RecordedTransactionsCheck = {},
): RecordedVerdict => {
  const verdicts = [...databasesOf(history)].map(([key, part]): RecordedVerdict => {
    const verdict = withMissingCalls(part, (known) => checkDatabase(known, workload, consistency, check));
    if (key === undefined || verdict.reason === undefined) return verdict;
    return { ...verdict, reason: `key ${String(key)}: ${verdict.reason}` };
  });
  const worst =
    verdicts.find(({ verdict }) => verdict === "violated") ??
    verdicts.find(({ verdict }) => verdict === "unknown") ??
    (verdicts.length === 1 ? verdicts[0]! : { verdict: "holds" as const });
  return withNames(history, nothingAnswered(history) ?? worst);
};

/** All transactions of a history in their reported form. */
export const tellRecordedTransactions = (
  history: RecordedHistory,
  workload: TransactionWorkload,
): readonly ToldOperation[] =>
  transactionHistory(history, workload).map((transaction, at) =>
    toldOperation(history, history.operations[at]!, `T${at}: ${describeTransaction(transaction)}`),
  );
