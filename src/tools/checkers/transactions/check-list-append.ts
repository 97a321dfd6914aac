import { Deadline } from "../deadline.ts";
import { PlainAnomalies } from "./anomaly.ts";
import { type ConsistencyModel, forbidsAbortedReads } from "./consistency-models.ts";
import type { CycleStep } from "./cycle-search.ts";
import { arenaFor, DependencyEdges } from "./dependency-graph.ts";
import { ListAppendDependencies, type Unobserved } from "./list-append-dependencies.ts";
import { ListAppendIndex } from "./list-append-index.ts";
import { snapshotSchedule } from "./snapshot-schedule.ts";
import type { ListAppendTransaction } from "./transaction.ts";
import {
  type CycleCheckResult,
  checkDependencies,
  orderIgnoringRw,
  orderOf,
  type TransactionsVerdict,
  withinLimits,
} from "./transactions-verdict.ts";

/** Options of a transaction check. */
export interface TransactionOptions {
  /** The consistency model to check. Default: `strict-serializable`. */
  readonly consistency?: ConsistencyModel;
  /** Polled regularly. Return true to stop the check with the verdict `unknown`. */
  readonly expired?: () => boolean;
  /** The memory limit for the dependency graph, in bytes. Above it the verdict is unknown. Default: 1 GiB. */
  readonly bytesMax?: number;
}

/** The default memory limit for the dependency graph: 1 GiB, or about 40 million edges. */
export const transactionBytesMaxDefault: number = 1 << 30;

/**
 * Finds a key with two unread appends whose transactions lie in the same strongly connected component. The order of
 * those appends is unknown, and could decide whether there is an anomaly.
 */
const unordered = (unobserved: readonly Unobserved[], { components }: CycleCheckResult): Unobserved | undefined =>
  unobserved.find(({ writers }) => {
    const seen = new Set<number>();
    for (const writer of writers) {
      const component = components.component[writer]!;
      if (seen.has(component)) return true;
      seen.add(component);
    }
    return false;
  });

/**
 * Checks list-append transactions against a consistency model, as Elle does (Adya 1999; Kingsbury and Alvaro 2020). The
 * longest read of each key reveals its version order. That order yields the ww, wr and rw dependencies, whose graph is
 * searched for forbidden cycles. Appends that were never read come last in an unknown order, which matters only for
 * models between read committed and serializable. If an element is appended twice to a key, that key gives no
 * dependencies, and the verdict cannot be `holds`.
 *
 * An indeterminate transaction counts as committed if one of its appends was read, except under read uncommitted. The
 * results of its own reads are ignored.
 *
 * Throws `HistoryError` if a transaction completes before its invocation, or if the model needs session order and two
 * transactions of one process overlap.
 */
export const checkListAppend = (
  transactions: readonly ListAppendTransaction[],
  { consistency = "strict-serializable", expired, bytesMax = transactionBytesMaxDefault }: TransactionOptions = {},
): TransactionsVerdict =>
  withinLimits(transactions, () => check(transactions, consistency, new Deadline(expired, bytesMax)));

const check = (
  transactions: readonly ListAppendTransaction[],
  consistency: ConsistencyModel,
  deadline: Deadline,
): TransactionsVerdict => {
  const anomalies = new PlainAnomalies();
  const index = new ListAppendIndex(transactions, anomalies, forbidsAbortedReads(consistency));
  deadline.check();
  const { committed } = index;
  const edges = new DependencyEdges(transactions.length, deadline, arenaFor(transactions.length));
  const dependencies = new ListAppendDependencies(index, edges, anomalies);
  const workload = {
    transactions,
    committed,
    edges,
    anomalies,
    deadline,
    findOnCycles: (isOnCycle: (transaction: number) => boolean) => dependencies.findFracturedReads(isOnCycle),
    explain: (step: CycleStep) => dependencies.explain(step),
  };
  return checkDependencies(workload, consistency, (found) => {
    if (index.ambiguity !== undefined) return { reason: index.ambiguity };
    // Every model except read uncommitted has already rejected this anomaly. Read uncommitted forbids write cycles
    // (G0), which cannot be ruled out without knowing the order of the appends.
    const conflict = anomalies.found.get("incompatible-order");
    if (conflict !== undefined) return { reason: `dirty writes cannot be ruled out, because ${conflict.sentence}` };
    const { graph, components, allowsRwCycles } = found;
    if (components.size.every((count) => count === 1)) return { order: orderOf(components, committed) };
    if (allowsRwCycles) return { order: orderIgnoringRw(graph, committed) };
    const undecided = unordered(dependencies.unobserved, found);
    if (undecided !== undefined) {
      const names = [...undecided.writers]
        .slice(0, 3)
        .map((writer) => `T${writer}`)
        .join(", ");
      const reason = `the last appends to key ${index.keys[undecided.key]!.name} (${names}) were never read: the verdict depends on their unknown order`;
      return { reason };
    }
    if (consistency !== "consistent-view") {
      const writers = dependencies.unobserved.map((ofKey) => ofKey.writers);
      return { schedule: snapshotSchedule(graph, components, committed, writers) };
    }
    return found.mayHaveMissedGSingle ? { reason: "the search for a cycle with one rw dependency took too long" } : {};
  });
};
