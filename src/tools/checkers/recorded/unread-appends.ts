import type { Key } from "../specifications/key-value.ts";
import type { Transaction } from "../transactions/transaction.ts";
import { initialOfKey } from "./initial-value.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";
import type { TransactionPart } from "./transaction-history.ts";

type Transactions = readonly Transaction<TransactionPart>[];

/**
 * The work limit for trying every order of the appends that were never read. Work is the number of orders times the
 * number of transactions.
 */
const workMax = 200_000;

interface List {
  /** The longest list read. */
  read: readonly unknown[];
  /** The values appended by committed transactions. */
  readonly appended: unknown[];
}

/** The reads and appends of each key. Returns `undefined` if an append of an indeterminate transaction was read. */
const listsOf = (transactions: Transactions, initial: unknown): ReadonlyMap<Key, List> | undefined => {
  const lists = new Map<Key, List>();
  const listOf = (key: Key): List =>
    lists.getOrInsertComputed(key, () => ({
      read: (initialOfKey(initial, key) ?? []) as readonly unknown[],
      appended: [],
    }));
  for (const { status, operations } of transactions) {
    if (status !== "ok") continue;
    for (const { kind, key, value } of operations) {
      const list = listOf(key);
      if (kind === "append") list.appended.push(value);
      else if (Array.isArray(value) && value.length > list.read.length) list.read = value;
    }
  }
  const seen = new Map([...lists].map(([key, { read }]) => [key, new Set(read)]));
  const isRead = ({ kind, key, value }: TransactionPart): boolean =>
    kind === "append" && seen.get(key)?.has(value) === true;
  // If a read shows an append of an indeterminate transaction, that transaction committed. `appended` lacks its
  // appends, so this method cannot decide the history.
  return transactions.some(({ status, operations }) => status === "info" && operations.some(isRead))
    ? undefined
    : lists;
};

const permutations = (values: readonly unknown[]): readonly (readonly unknown[])[] =>
  values.length < 2
    ? [values]
    : values.flatMap((value, at) => permutations(values.toSpliced(at, 1)).map((rest) => [value, ...rest]));

const factorial = (count: number): number => (count < 2 ? 1 : count * factorial(count - 1));

/** Every possible final state of the lists, as a set of reads. Empty if there are too many. */
const finalStates = (transactions: Transactions, initial: unknown): readonly (readonly TransactionPart[])[] => {
  const ambiguous = [...(listsOf(transactions, initial) ?? [])]
    .map(([key, { read, appended }]) => {
      const seen = new Set(read.slice(((initialOfKey(initial, key) ?? []) as readonly unknown[]).length));
      return { key, read, unread: appended.filter((value) => !seen.has(value)) };
    })
    .filter(({ unread }) => unread.length > 1);
  const count = ambiguous.reduce((product, { unread }) => product * factorial(unread.length), 1);
  if (ambiguous.length === 0 || count * transactions.length > workMax) return [];
  return ambiguous.reduce<readonly (readonly TransactionPart[])[]>(
    (before, { key, read, unread }) =>
      permutations(unread).flatMap((order) =>
        before.map((parts) => [...parts, { kind: "read", key, value: [...read, ...order] } as const]),
      ),
    [[]],
  );
};

/**
 * Decides a history whose last appends were never read, so that their order is unknown. It tries every order by adding
 * a synthetic final read. Returns `undefined` if there are too many orders, or one of them is undecided.
 */
export const tryLastAppends = (
  transactions: Transactions,
  initial: unknown,
  check: (transactions: Transactions) => RecordedVerdict,
): RecordedVerdict | undefined => {
  const processes = transactions.map(({ process }) => process);
  const returns = transactions.map(({ invokedAt, returnedAt = invokedAt }) => returnedAt);
  const process = processes.reduce((a, b) => Math.max(a, b), 0) + 1;
  const invokedAt = returns.reduce((a, b) => Math.max(a, b), 0) + 1;
  let violated: RecordedVerdict | undefined;
  for (const operations of finalStates(transactions, initial)) {
    const reader = { process, operations, invokedAt, returnedAt: invokedAt + 1, status: "ok" } as const;
    const verdict = check([...transactions, reader]);
    if (verdict.verdict === "unknown") return undefined;
    // Omit the witness, because it contains the synthetic transaction.
    if (verdict.verdict === "holds") return { verdict: "holds" };
    violated ??= verdict;
  }
  if (violated?.culprit === undefined) return undefined;
  const { sentence } = violated.culprit;
  return {
    ...violated,
    culprit: { ...violated.culprit, sentence: `whatever the order of the last appends: ${sentence}` },
  };
};
