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
import { withAbsentAs } from "./absent-values.ts";
import { unusedInitialKeys, withoutInitialValue } from "./initial-value.ts";
import { TransactionKeys, unobservedNote } from "./observed-keys.ts";
import { findEarlyRead } from "./plain-causes.ts";
import {
  type ReadingVerdict,
  type RecordedVerdict,
  reportOperation,
  type ToldCulprit,
  type ToldMoment,
  type ToldOperation,
} from "./recorded-verdict.ts";
import { searchTransactions } from "./search-transactions.ts";
import { supportedVerdict } from "./supported-verdict.ts";
import { transactionsWithEvidence } from "./transaction-evidence.ts";
import { describeTransaction, type TransactionWorkload, transactionHistory } from "./transaction-history.ts";
import { tryLastAppends } from "./unread-appends.ts";

const checkWorkload = (
  transactions: ReturnType<typeof transactionHistory>,
  workload: TransactionWorkload,
  options: TransactionOptions,
): TransactionsVerdict =>
  workload === "list-append"
    ? checkListAppend(transactions as readonly ListAppendTransaction[], options)
    : checkRegisters(transactions as readonly RegisterTransaction[], options);

/** If the culprit has a read of a value that was written only later, explains the culprit by that read. */
const withPlainCause = (
  result: TransactionsVerdict,
  transactions: ReturnType<typeof transactionHistory>,
): TransactionsVerdict => {
  if (result.verdict !== "violated") return result;
  const involved = result.culprit.transactions;
  const early = findEarlyRead(transactions, involved);
  if (early === undefined || !early.transactions.every((one) => involved.includes(one))) return result;
  const culprit = { ...result.culprit, sentence: early.sentence };
  return { ...result, culprit, anomalies: result.anomalies.map((one) => (one === result.culprit ? culprit : one)) };
};

const culpritOf = (
  { kind, transactions, steps, sentence }: TransactionAnomaly,
  report: (transaction: number) => ToldOperation,
): ToldCulprit => {
  const involved = [...new Set(transactions)].sort((a, b) => a - b);
  const dependencies = steps?.map(({ from, to, dependency, sentence: why }) => ({
    from: involved.indexOf(from),
    to: involved.indexOf(to),
    dependency,
    sentence: why,
  }));
  return {
    sentence,
    anomaly: kind,
    operations: involved.map(report),
    ...(dependencies === undefined ? {} : { steps: dependencies }),
  };
};

const reportSchedule = (
  schedule: readonly SnapshotMoment[],
  report: (transaction: number) => ToldOperation,
): readonly ToldMoment[] => schedule.map(({ transaction, moment }) => ({ moment, operation: report(transaction) }));

/** Options of `checkRecordedTransactions`. */
export interface RecordedTransactionsCheck extends Omit<TransactionOptions, "consistency">, VersionAssumptions {
  /** The initial value of every key, or a map from keys to their values. By default keys start empty. */
  readonly initial?: unknown;
}

const reportTransaction = (history: RecordedHistory, at: number, what: string): ToldOperation => ({
  ...reportOperation(history, history.operations[at]!, `T${at}: ${what}`),
  name: `T${at}`,
});

/** The index of a reported transaction. */
const numberOf = ({ name = "" }: ToldOperation): number => Number(name.slice(1));

/** Checks one database, and adds to an anomaly the transactions that imply it. */
const checkDatabase = (
  history: RecordedHistory,
  workload: TransactionWorkload,
  consistency: ConsistencyModel,
  check: RecordedTransactionsCheck,
  transactions: ReturnType<typeof transactionHistory>,
): ReadingVerdict => {
  const report = (at: number): ToldOperation => reportTransaction(history, at, describeTransaction(transactions[at]!));
  const verdict = decide(transactions, workload, consistency, check, report);
  const { culprit } = verdict;
  if (culprit?.anomaly === undefined) return verdict;
  const recordedIn = ({ operations }: ToldCulprit, { length }: typeof transactions): readonly number[] =>
    operations.map(numberOf).filter((at) => at < length);
  const blamedIn = (part: typeof transactions): readonly number[] | undefined => {
    const found = decide(part, workload, consistency, check, report).culprit;
    return found !== undefined && found.anomaly === culprit.anomaly ? recordedIn(found, part) : undefined;
  };
  const blamed = recordedIn(culprit, transactions);
  const shown = transactionsWithEvidence(transactions, blamed, blamedIn, check.expired);
  if (shown === undefined)
    return {
      ...verdict,
      culprit: { ...culprit, sentence: `${culprit.sentence} (this rests on transactions that are not shown)` },
    };
  const operations = [...shown.map(report), ...culprit.operations.slice(blamed.length)];
  const placeOf = (at: number): number => operations.findIndex(({ name }) => name === culprit.operations[at]!.name);
  const steps = culprit.steps?.map((step) => ({ ...step, from: placeOf(step.from), to: placeOf(step.to) }));
  return { ...verdict, culprit: { ...culprit, operations, ...(steps && { steps }) } };
};

const decide = (
  transactions: ReturnType<typeof transactionHistory>,
  workload: TransactionWorkload,
  consistency: ConsistencyModel,
  check: RecordedTransactionsCheck,
  report: (at: number) => ToldOperation,
): ReadingVerdict => {
  const verdict = checkByDependencies(transactions, workload, consistency, check, report);
  if (verdict.verdict !== "unknown" || check.expired?.() === true) return verdict;
  if (workload === "list-append") {
    const last = transactions.length;
    // The checker appends a final read that no client made. Label it so that the report does not attribute it to a
    // client.
    const reportAny = (at: number): ToldOperation =>
      at < last ? report(at) : { ...report(last - 1), name: `T${at}`, text: `T${at}: the final state of the lists` };
    const checkWithFinalRead = (all: typeof transactions): ReadingVerdict =>
      checkByDependencies(all, workload, consistency, check, reportAny);
    return tryLastAppends(transactions, check.initial, checkWithFinalRead) ?? verdict;
  }
  const { expired, bytesMax, initial } = check;
  const limits = { ...(expired && { expired }), ...(bytesMax === undefined ? {} : { bytesMax }), initial };
  const searched = searchTransactions(transactions, consistency, limits, report);
  return searched === undefined || searched.verdict === "unknown" ? verdict : searched;
};

/** Runs the dependency-graph checker and converts its verdict to the reported form. */
const checkByDependencies = (
  transactions: ReturnType<typeof transactionHistory>,
  workload: TransactionWorkload,
  consistency: ConsistencyModel,
  { initial, ...limits }: RecordedTransactionsCheck,
  report: (at: number) => ToldOperation,
): ReadingVerdict => {
  try {
    const fromEmpty = withoutInitialValue(transactions, workload, initial);
    const result = withPlainCause(checkWorkload(fromEmpty, workload, { ...limits, consistency }), fromEmpty);
    const anomalies = result.anomalies.map(({ kind, sentence }) => ({ kind, sentence }));
    if (result.verdict === "unknown")
      return {
        verdict: "unknown",
        reason: result.reason,
        isAtLimit: result.isAtLimit,
        ...(result.finding && { finding: result.finding }),
        anomalies,
      };
    if (result.verdict === "violated") {
      return { verdict: "violated", culprit: culpritOf(result.culprit, report), anomalies };
    }
    return {
      verdict: "holds",
      ...(result.order === undefined ? {} : { witness: result.order.map(report) }),
      ...(result.schedule === undefined ? {} : { schedule: reportSchedule(result.schedule, report) }),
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

const worstOf = (verdicts: readonly ReadingVerdict[]): ReadingVerdict =>
  verdicts.find(({ verdict }) => verdict === "violated") ??
  verdicts.find(({ verdict }) => verdict === "unknown") ??
  (verdicts.length === 1 ? verdicts[0]! : { verdict: "holds" });

/**
 * Checks a recorded history of transactions against a consistency model. Transactions are reported as T0, T1 … in
 * invocation order. The verdict is unknown if no committed transaction reads. Throws `HistoryFormatError` if an
 * operation is not a transaction of the workload.
 */
export const checkRecordedTransactions = (
  history: RecordedHistory,
  workload: TransactionWorkload,
  consistency: ConsistencyModel,
  check: RecordedTransactionsCheck = {},
): RecordedVerdict => {
  const known = withAbsentAs(history, check.initial);
  const keys = new TransactionKeys();
  const run = (one: RecordedHistory): ReadingVerdict =>
    worstOf(
      [...databasesOf(one === known ? one : withAbsentAs(one, check.initial))].map(([key, part]) => {
        const transactions = transactionHistory(part, workload);
        if (one === known) keys.add(part.operations, transactions);
        const verdict = checkDatabase(part, workload, consistency, check, transactions);
        if (key === undefined || verdict.reason === undefined) return verdict;
        return { ...verdict, reason: `key ${String(key)}: ${verdict.reason}` };
      }),
    );
  const verdict = supportedVerdict(known, {
    run,
    expired: check.expired,
    roles: () => ({
      isObserved: keys.read.size > 0,
      isUpdate: ({ invokeOffset }) => keys.writers.has(invokeOffset),
      readsOnlyNull: ({ invokeOffset }) => keys.readsOnlyNull.get(invokeOffset),
    }),
  });
  const notes = [
    ...unusedInitialKeys(check.initial, keys.all),
    ...(verdict.verdict === "holds" ? unobservedNote(keys.all.size, keys.read.size) : []),
    ...(verdict.notes ?? []),
  ];
  return notes.length === 0 ? verdict : { ...verdict, notes };
};

/** All transactions of a history in their reported form. */
export const tellRecordedTransactions = (
  history: RecordedHistory,
  workload: TransactionWorkload,
): readonly ToldOperation[] =>
  transactionHistory(history, workload).map((transaction, at) =>
    reportTransaction(history, at, describeTransaction(transaction)),
  );
