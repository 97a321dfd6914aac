import { listAt } from "../list-at.ts";
import type { Key } from "../specifications/key-value.ts";
import type { Transaction } from "../transactions/transaction.ts";
import { withEvidence } from "./evidence.ts";
import type { TransactionPart } from "./transaction-history.ts";

type Transactions = readonly Transaction<TransactionPart>[];

/** The transactions that write each value of each key. */
const writersIn = (transactions: Transactions): ReadonlyMap<Key, ReadonlyMap<unknown, readonly number[]>> => {
  const writers = new Map<Key, Map<unknown, number[]>>();
  for (const [at, { operations }] of transactions.entries())
    for (const { kind, key, value } of operations) {
      if (kind === "read") continue;
      const ofKey = writers.getOrInsertComputed(key, () => new Map<unknown, number[]>());
      listAt(ofKey, value).push(at);
    }
  return writers;
};

/**
 * Stands in for a transaction that is not shown, but whose write is read. Without it, that read would be an anomaly of
 * its own. It has no time, session or reads, so nothing else follows from it.
 */
const asUnknownWriter = ({ operations, status }: Transactions[number], at: number): Transactions[number] => ({
  process: -1 - at,
  invokedAt: -1,
  status: status === "fail" ? "fail" : "info",
  operations: operations.filter(({ kind }) => kind !== "read"),
});

/**
 * The transactions of an anomaly, and those that imply it. `blamedIn` checks a part of the history, and returns the
 * transactions of the same anomaly there, as indices into that part.
 */
export const transactionsWithEvidence = (
  transactions: Transactions,
  blamed: readonly number[],
  blamedIn: (part: Transactions) => readonly number[] | undefined,
  expired: (() => boolean) | undefined,
): readonly number[] | undefined => {
  const writers = writersIn(transactions);
  const writersReadBy = (at: number): readonly number[] =>
    transactions[at]!.operations.flatMap(({ kind, key, value }) =>
      kind === "read" ? [value].flat().flatMap((one) => writers.get(key)?.get(one) ?? []) : [],
    );
  const isEnough = (shown: readonly number[]): boolean => {
    const isShown = new Set(shown);
    const all = [...new Set([...shown, ...shown.flatMap(writersReadBy)])].sort((a, b) => a - b);
    const part = all.map((at) => (isShown.has(at) ? transactions[at]! : asUnknownWriter(transactions[at]!, at)));
    return blamedIn(part)?.every((at) => blamed.includes(all[at]!)) ?? false;
  };
  const keys = new Set(blamed.flatMap((at) => transactions[at]!.operations.map(({ key }) => key)));
  const sharesKey = (at: number): boolean => transactions[at]!.operations.some(({ key }) => keys.has(key));
  const search = (candidates: () => readonly number[]) => withEvidence({ blamed, candidates, isEnough, expired });
  // Rarely, only a read of another key shows that one of these transactions has committed.
  return search(() => [...transactions.keys()].filter(sharesKey)) ?? search(() => [...transactions.keys()]);
};
