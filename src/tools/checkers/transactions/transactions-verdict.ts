import { type Deadline, isOutOfMemory, isOutOfTime, memoryReason, timeReason } from "../deadline.ts";
import { processText } from "../process-text.ts";
import type { DependencyStep, PlainAnomalies, TransactionAnomaly } from "./anomaly.ts";
import {
  type AnomalyKind,
  anomaliesForbiddenBy,
  type ConsistencyModel,
  cycleKinds,
  cyclesForbiddenBy,
  modelsRuledOutBy,
  variantsOf,
} from "./consistency-models.ts";
import { type Cycle, type CycleStep, type FoundCycles, findCycles } from "./cycle-search.ts";
import { anyLabel, type DependencyEdges, type DependencyGraph, dependency } from "./dependency-graph.ts";
import { addRealTimeOrder, addSessionOrder, type Committed, inOrderOfCall } from "./order-edges.ts";
import type { SnapshotMoment } from "./snapshot-schedule.ts";
import { type StrongComponents, strongComponents } from "./strong-components.ts";
import { cyclicPart } from "./subgraph.ts";
import type { Transaction } from "./transaction.ts";

/** The fields common to all verdicts on transactions. */
export interface TransactionsFound {
  /**
   * One anomaly of each kind found, whether or not the model forbids it. For each kind of cycle, the shortest cycle
   * found is listed.
   */
  readonly anomalies: readonly TransactionAnomaly[];
  /**
   * The consistency models that these anomalies rule out. Cycles through session or real-time edges are searched for
   * only if the checked model respects that order.
   */
  readonly ruledOut: readonly ConsistencyModel[];
}

/** The verdict on a history of transactions; `holds` and `violated` are exact. */
export type TransactionsVerdict = TransactionsFound &
  (
    | {
        readonly verdict: "holds";
        /**
         * The indices of the committed transactions, in an order in which none depends on a later one. If the history
         * is serializable, this is a legal serial order.
         */
        readonly order?: readonly number[];
        /** An order of snapshots and commits, given if snapshot isolation holds but no serial order is known. */
        readonly schedule?: readonly SnapshotMoment[];
      }
    | {
        readonly verdict: "violated";
        /** The smallest anomaly that the model forbids. */
        readonly culprit: TransactionAnomaly;
      }
    | {
        readonly verdict: "unknown";
        readonly reason: string;
        /** Set if the check ran out of time or memory. */
        readonly isAtLimit?: true;
        /** Identifies two of the reasons, which Elle judges differently. */
        readonly finding?: { readonly kind: "dirty write" | "unknown order" };
      }
  );

/** What a workload (list-append or register) derives from a history, as input for the common cycle check. */
export interface Workload {
  readonly transactions: readonly Transaction<unknown>[];
  readonly committed: Committed;
  readonly edges: DependencyEdges;
  readonly anomalies: PlainAnomalies;
  readonly deadline: Deadline;
  /**
   * Looks for fractured reads. It examines only transactions that lie on a dependency cycle, because a fractured read
   * always creates one.
   */
  findOnCycles(isOnCycle: (transaction: number) => boolean): void;
  explain(step: CycleStep): string;
}

/** The results of a cycle check that found no forbidden anomaly. */
export interface CycleCheckResult {
  readonly graph: DependencyGraph;
  /**
   * The strongly connected components of `graph`, including any session and real-time edges that the model requires.
   */
  readonly components: StrongComponents;
  readonly mayHaveMissedGSingle: boolean;
  /** Whether the model allows every cycle that contains an rw edge. */
  readonly allowsRwCycles: boolean;
  /** Whether the model forbids every cycle. */
  readonly isSerializable: boolean;
}

/** The evidence for a verdict of `holds`. */
type Witness = Pick<Extract<TransactionsVerdict, { readonly verdict: "holds" }>, "order" | "schedule">;
type Doubt = Pick<Extract<TransactionsVerdict, { readonly verdict: "unknown" }>, "reason" | "finding">;

const { ww, wr, rw, process, realtime, onward, wwBySession, rwBySession, wwByTime, rwByTime } = dependency;
const nameOfLabel: { readonly [label: number]: DependencyStep["dependency"] } = {
  [ww]: "ww",
  [wr]: "wr",
  [rw]: "rw",
  [process]: "process",
  [realtime]: "realtime",
  [wwBySession]: "ww",
  [rwBySession]: "rw",
  [wwByTime]: "ww",
  [rwByTime]: "rw",
};

const sentenceOfStep = ({ transactions, explain }: Workload, step: CycleStep): string => {
  const { from, to, label } = step;
  if (label === process) return `${processText(transactions[from]!.process)} called T${to} after T${from}`;
  if (label === realtime) return `T${from} had returned when T${to} was called`;
  const base = nameOfLabel[label] === "ww" ? ww : nameOfLabel[label] === "rw" ? rw : label;
  const sentence = explain({ ...step, label: base });
  if (label === base) return sentence;
  return `${sentence}, according to ${(label & (wwByTime | rwByTime)) === 0 ? "session order" : "real-time order"}`;
};

const describeCycle = (workload: Workload, kind: AnomalyKind, cycle: Cycle): TransactionAnomaly => {
  const steps = cycle.map((step): DependencyStep => {
    const { from, to, label } = step;
    return { from, to, dependency: nameOfLabel[label]!, sentence: sentenceOfStep(workload, step) };
  });
  const order = [...cycle.map(({ from }) => from), cycle[0]!.from].map((at) => `T${at}`).join(" < ");
  const sentence = `${order}: ${steps.map((step) => step.sentence).join("; ")}`;
  return { kind, transactions: cycle.map(({ from }) => from), steps, sentence };
};

/**
 * Picks the forbidden anomaly with the fewest transactions. Among equals it prefers a cycle, which explains more, and
 * then the most severe kind.
 */
const culpritOf = (
  anomalies: readonly TransactionAnomaly[],
  model: ConsistencyModel,
): TransactionAnomaly | undefined => {
  const forbidden = [...anomaliesForbiddenBy(model)];
  const rank = ({ kind, transactions, steps }: TransactionAnomaly): number =>
    (2 * transactions.length + (steps === undefined ? 1 : 0)) * forbidden.length + forbidden.indexOf(kind);
  // An `own-write` anomaly is also an `internal` one. Prefer the name `internal`, which Elle reports.
  const isCandidate = (kind: AnomalyKind): boolean =>
    forbidden.includes(kind) && (kind !== "own-write" || !forbidden.includes("internal"));
  return anomalies.filter(({ kind }) => isCandidate(kind)).sort((a, b) => rank(a) - rank(b))[0];
};

/** The committed transactions, sorted topologically by strongly connected component. */
export const orderOf = ({ component }: StrongComponents, committed: Committed): readonly number[] => {
  const order = [...committed.keys()].filter((at) => committed[at] === 1);
  return order.sort((a, b) => component[b]! - component[a]! || a - b);
};

/** Adds the session and real-time edges that the model requires, and builds the graph. */
const graphOf = ({ transactions, committed, edges }: Workload, model: ConsistencyModel): DependencyGraph => {
  const variants = variantsOf(model);
  const order = inOrderOfCall(transactions);
  if (variants.includes("-process")) addSessionOrder(edges, transactions, committed, order);
  if (variants.includes("-realtime")) addRealTimeOrder(edges, transactions, committed, order);
  return edges.graph();
};

const isAcyclic = ({ size }: StrongComponents): boolean => size.every((count) => count === 1);

/** Runs a check, and turns an exceeded time or memory limit into the verdict `unknown`. */
export const withinLimits = (
  transactions: readonly Transaction<unknown>[],
  check: () => TransactionsVerdict,
): TransactionsVerdict => {
  try {
    return check();
  } catch (thrown) {
    const isTimedOut = isOutOfTime(thrown);
    if (!(isTimedOut || isOutOfMemory(thrown))) throw thrown;
    const reason = (isTimedOut ? timeReason : memoryReason)(`${transactions.length} transactions`);
    return { verdict: "unknown", anomalies: [], ruledOut: [], reason, isAtLimit: true };
  }
};

/**
 * Searches the dependency graph for anomalies that `model` forbids. If there are none, `conclude` decides the verdict:
 * it returns either a witness or the reason why the verdict is unknown.
 */
export const checkDependencies = (
  workload: Workload,
  model: ConsistencyModel,
  conclude: (found: CycleCheckResult) => Doubt | Witness,
): TransactionsVerdict => {
  const { deadline, transactions } = workload;
  deadline.check();
  const graph = graphOf(workload, model);
  deadline.check();
  const components = strongComponents(graph, anyLabel);
  const { cycles, mayHaveMissedGSingle, isTimedOut }: FoundCycles = isAcyclic(components)
    ? { cycles: new Map(), mayHaveMissedGSingle: false, isTimedOut: false }
    : findCycles(cyclicPart(graph, components), transactions, variantsOf(model), deadline);
  if (cycles.size > 0) workload.findOnCycles((at) => components.size[components.component[at]!]! > 1);
  const anomalies = [
    ...workload.anomalies.found.values(),
    ...[...cycles].map(([kind, cycle]) => describeCycle(workload, kind, cycle)),
  ];
  const found = { anomalies, ruledOut: modelsRuledOutBy(anomalies.map(({ kind }) => kind)) };
  const culprit = culpritOf(anomalies, model);
  if (culprit !== undefined) return { verdict: "violated", ...found, culprit };
  if (isTimedOut)
    return { verdict: "unknown", ...found, reason: timeReason(`${transactions.length} transactions`), isAtLimit: true };
  const forbidden = cyclesForbiddenBy(model).length;
  const conclusion = conclude({
    graph,
    components,
    mayHaveMissedGSingle,
    allowsRwCycles: forbidden <= 2,
    isSerializable: forbidden === cycleKinds.length,
  });
  return "reason" in conclusion
    ? { verdict: "unknown", ...found, ...conclusion }
    : { verdict: "holds", ...found, ...conclusion };
};

/**
 * Sorts the committed transactions topologically, ignoring rw edges. This is the witness for models that allow cycles
 * through rw edges.
 */
export const orderIgnoringRw = (graph: DependencyGraph, committed: Committed): readonly number[] =>
  orderOf(strongComponents(graph, ww | wr | process | realtime | onward), committed);
