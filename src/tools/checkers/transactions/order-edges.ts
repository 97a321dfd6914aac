import { firstWhere } from "../consistency/first-where.ts";
import { HistoryError } from "../history.ts";
import { type DependencyEdges, dependency } from "./dependency-graph.ts";
import type { Transaction } from "./transaction.ts";

/** For each transaction, 1 if it is known or inferred to have committed. */
export type Committed = Uint8Array;

const noKey = -1;

/**
 * Transaction indices sorted by invocation time. Throws `HistoryError` if a transaction completes before its
 * invocation.
 */
export const inOrderOfCall = (transactions: readonly Transaction<unknown>[]): Int32Array => {
  const order = new Int32Array(transactions.length);
  let isSorted = true;
  for (let at = 0; at < transactions.length; at++) {
    const { process, invokedAt, returnedAt } = transactions[at]!;
    order[at] = at;
    if (at > 0 && !(transactions[at - 1]!.invokedAt <= invokedAt)) isSorted = false;
    if (Number.isNaN(invokedAt) || (returnedAt !== undefined && !(returnedAt >= invokedAt))) {
      throw new HistoryError(
        `a transaction of process ${process} is called at ${invokedAt} and returns at ${returnedAt}`,
      );
    }
  }
  if (isSorted) return order;
  return order.sort((a, b) => transactions[a]!.invokedAt - transactions[b]!.invokedAt || a - b);
};

/**
 * Only a completed transaction gets ordering edges to later transactions. An indeterminate transaction may take effect
 * at any later time.
 */
const isCompleted = ({ status, returnedAt }: Transaction<unknown>): boolean =>
  status === "ok" && returnedAt !== undefined;

/**
 * Adds session-order edges. Each session gets a chain of auxiliary vertices, so that a transaction reaches every later
 * one of its session in a single step. Throws `HistoryError` if two transactions of one process overlap.
 *
 * @param order Transaction indices sorted by invocation time.
 */
export const addSessionOrder = (
  edges: DependencyEdges,
  transactions: readonly Transaction<unknown>[],
  committed: Committed,
  order: Int32Array,
): void => {
  const { process: label, onward } = dependency;
  const past = new Map<number, number>();
  const lastReturn = new Map<number, number>();
  for (const at of order) {
    const transaction = transactions[at]!;
    if (committed[at] === 0) continue;
    const { process, invokedAt } = transaction;
    if (invokedAt < (lastReturn.get(process) ?? invokedAt)) {
      throw new HistoryError(
        `process ${process} has two overlapping transactions at ${invokedAt}, so its session order is undefined`,
      );
    }
    const before = past.get(process);
    if (before !== undefined) edges.add(before, at, onward, noKey);
    if (!isCompleted(transaction)) continue;
    const auxiliary = edges.addAuxiliaryVertex();
    if (before !== undefined) edges.add(before, auxiliary, onward, noKey);
    edges.add(at, auxiliary, label, noKey);
    past.set(process, auxiliary);
    lastReturn.set(process, transaction.returnedAt as number);
  }
};

/**
 * Adds real-time edges: A precedes B if A completed before B was invoked. A chain of auxiliary vertices represents the
 * timeline, which keeps the number of edges linear.
 *
 * @param order Transaction indices sorted by invocation time.
 */
export const addRealTimeOrder = (
  edges: DependencyEdges,
  transactions: readonly Transaction<unknown>[],
  committed: Committed,
  order: Int32Array,
): void => {
  const { realtime, onward } = dependency;
  const count = order.length;
  const calls = new Float64Array(count);
  for (let place = 0; place < count; place++) calls[place] = transactions[order[place]!]!.invokedAt;
  /** For each transaction, the position in `order` of the first transaction that was invoked after it returned. */
  const next = new Int32Array(count).fill(count);
  const isNeeded = new Uint8Array(count);
  for (let at = 0; at < count; at++) {
    if (committed[at] === 0 || !isCompleted(transactions[at]!)) continue;
    next[at] = firstAfter(calls, transactions[at]!.returnedAt as number);
    if (next[at]! < count) isNeeded[next[at]!] = 1;
  }
  const auxiliaries = new Int32Array(count);
  let auxiliary = -1;
  for (let place = 0; place < count; place++) {
    if (isNeeded[place] === 1) {
      const before = auxiliary;
      auxiliary = edges.addAuxiliaryVertex();
      if (before >= 0) edges.add(before, auxiliary, onward, noKey);
    }
    auxiliaries[place] = auxiliary;
    if (auxiliary >= 0 && committed[order[place]!] === 1) edges.add(auxiliary, order[place]!, onward, noKey);
  }
  for (let at = 0; at < count; at++) if (next[at]! < count) edges.add(at, auxiliaries[next[at]!]!, realtime, noKey);
};

/** The index of the first invocation later than `time`. */
const firstAfter = (calls: Float64Array, time: number): number => firstWhere(calls, (call) => call > time);
