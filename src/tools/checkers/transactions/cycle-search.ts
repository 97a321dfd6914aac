import { type Deadline, isOutOfTime } from "../deadline.ts";
import type { AnomalyKind, CycleKind, CycleVariant } from "./consistency-models.ts";
import { anyRw, type DependencyGraph, dependency } from "./dependency-graph.ts";
import { ShortestPaths } from "./shortest-path.ts";
import { type StrongComponents, strongComponents } from "./strong-components.ts";
import { type Subgraph, withoutAdjacentRw } from "./subgraph.ts";
import type { Transaction } from "./transaction.ts";

/*
 * Finds a short cycle of each of Adya's classes. For each class, the search computes the strongly connected components
 * over the edge types allowed in that class. Inside a component, it takes each edge of the type that defines the class
 * (ww for G0, wr for G1c, rw otherwise), and completes a cycle with a shortest path back. G-nonadjacent cycles are
 * searched in a copy of the graph in which no path has two rw edges in a row (`withoutAdjacentRw`).
 */

const { ww, wr, rw, process, realtime, onward, wwBySession, rwBySession, wwByTime, rwByTime } = dependency;
const byTime = realtime | wwByTime | rwByTime;
const bySession = process | wwBySession | rwBySession;
const inferred = wwBySession | rwBySession | wwByTime | rwByTime;

/** One edge of a cycle: `to` depends on `from`. */
export interface CycleStep {
  readonly from: number;
  readonly to: number;
  /** One of the bits of `dependency`. */
  readonly label: number;
  /** The index of the key that causes the dependency; -1 for session and real-time edges. */
  readonly key: number;
}

/** A cycle of transactions; each step ends where the next one begins. */
export type Cycle = readonly CycleStep[];

/** The shortest cycle found of each kind. */
export interface FoundCycles {
  readonly cycles: ReadonlyMap<AnomalyKind, Cycle>;
  /** True if the search for G-single hit its work limit without finding one. */
  readonly mayHaveMissedGSingle: boolean;
  /** True if the time limit ended the search early. */
  readonly isTimedOut: boolean;
}

const isRw = ({ label }: CycleStep): boolean => (label & anyRw) !== 0;

const hasAdjacentRw = (cycle: Cycle): boolean =>
  cycle.some((step, at) => isRw(step) && isRw(cycle[(at + 1) % cycle.length]!));

const has = (cycle: Cycle, labels: number): boolean => cycle.some(({ label }) => (label & labels) !== 0);

/**
 * Classifies a cycle. Some edges rest on the assumption that a key's versions follow session order or real-time order.
 * If that assumption is wrong, this cycle may not exist, but then some G-single cycle exists instead. A cycle with such
 * an edge therefore proves no more than G-single, and is never reported as the more severe G0 or G1c.
 */
const cycleKindOf = (cycle: Cycle): CycleKind => {
  const reads = cycle.filter(isRw).length;
  if (reads <= 1 && has(cycle, inferred)) return "G-single";
  if (reads === 0) return cycle.some(({ label }) => label === wr) ? "G1c" : "G0";
  if (reads === 1) return "G-single";
  return hasAdjacentRw(cycle) ? "G2-item" : "G-nonadjacent";
};

const variantOf = (cycle: Cycle): CycleVariant => {
  if (has(cycle, byTime)) return "-realtime";
  return has(cycle, bySession) ? "-process" : "";
};

/**
 * Shortens a cycle that visits a transaction more than once, until each appears only once. The input has no two rw
 * edges in a row, and neither does the result.
 */
const toSimpleCycle = (walk: Cycle): Cycle => {
  for (let at = 0; at < walk.length; at++) {
    const again = walk.findIndex(({ from }, other) => other > at && from === walk[at]!.from);
    if (again < 0) continue;
    const inner = walk.slice(at, again);
    // The repeated transaction splits the walk into two loops. At most one of them has two adjacent rw edges, so keep a
    // loop that has none.
    return toSimpleCycle(hasAdjacentRw(inner) ? [...walk.slice(again), ...walk.slice(0, at)] : inner);
  }
  return walk;
};

/**
 * Bit masks of edge labels for one cycle variant. `writes` selects the ww edges and `reads` the rw edges. `orders`
 * selects the session-order or real-time edges.
 */
interface VariantLabels {
  readonly writes: number;
  readonly reads: number;
  readonly orders: number;
}

const labelsOf: { readonly [Variant in CycleVariant]: VariantLabels } = {
  "": { writes: ww, reads: rw, orders: onward },
  "-process": { writes: ww | wwBySession, reads: rw | rwBySession, orders: onward | process },
  "-realtime": { writes: ww | wwBySession | wwByTime, reads: anyRw, orders: onward | process | realtime },
};

const weightOf = (cycle: Cycle): number =>
  cycle.length + cycle.filter(({ label }) => (label & inferred) !== 0).length / (cycle.length + 1);

/** After visiting this many edges for one cycle class, the search settles for the shortest cycle so far. */
const workMax = 4_000_000;

class CycleSearch {
  readonly #part: Subgraph;
  readonly #transactions: number;
  readonly #isIndeterminate: (transaction: number) => boolean;
  readonly #deadline: Deadline;
  readonly #paths: ShortestPaths;
  #doubled: ShortestPaths | undefined;
  readonly cycles = new Map<AnomalyKind, Cycle>();
  mayHaveMissedGSingle = false;

  constructor(part: Subgraph, transactions: readonly Transaction<unknown>[], deadline: Deadline) {
    this.#part = part;
    this.#transactions = transactions.length;
    this.#isIndeterminate = (transaction) => transactions[transaction]!.status === "info";
    this.#deadline = deadline;
    this.#paths = new ShortestPaths(part.graph);
  }

  searchVariant(variant: CycleVariant): void {
    const { graph } = this.#part;
    const { writes, reads, orders } = labelsOf[variant];
    const observed = writes | wr | orders;
    this.#closeEdges(graph, this.#paths, strongComponents(graph, writes | orders), writes, writes | orders);
    this.#closeEdges(graph, this.#paths, strongComponents(graph, observed), wr, observed);
    const all = strongComponents(graph, observed | reads);
    const isComplete = this.#closeEdges(graph, this.#paths, all, reads, observed);
    if (!isComplete && !this.#hasGSingle()) this.mayHaveMissedGSingle = true;
    this.#searchNonadjacent(reads, observed | reads);
    this.#closeEdges(graph, this.#paths, all, reads, observed | reads);
  }

  #hasGSingle(): boolean {
    return [...this.cycles.keys()].some((kind) => kind.startsWith("G-single"));
  }

  /** Searches for cycles without adjacent rw edges, which snapshot isolation forbids. */
  #searchNonadjacent(reads: number, labels: number): void {
    this.#doubled ??= new ShortestPaths(withoutAdjacentRw(this.#part.graph));
    const { graph } = this.#doubled;
    this.#closeEdges(graph, this.#doubled, strongComponents(graph, labels), reads, labels);
  }

  /**
   * Looks for cycles. Each starts with an edge from the mask `closed`, followed by a shortest path back over edges from
   * the mask `labels`. Returns false if the work limit stopped the search. If `labels` includes `closed`, a cycle is
   * sure to be found, so the limit applies only after the first one.
   */
  #closeEdges(
    graph: DependencyGraph,
    paths: ShortestPaths,
    { component }: StrongComponents,
    closed: number,
    labels: number,
  ): boolean {
    const start = paths.work;
    let shortest = Number.POSITIVE_INFINITY;
    for (let from = 0; from < graph.vertices; from++) {
      for (let edge = graph.first[from]!; edge < graph.first[from + 1]!; edge++) {
        const to = graph.to[edge]!;
        if ((graph.label[edge]! & closed) === 0 || component[from] !== component[to]) continue;
        if (paths.work - start > workMax && (shortest < Number.POSITIVE_INFINITY || (labels & closed) === 0)) {
          return false;
        }
        this.#deadline.check();
        const path = paths.find(to, from, labels, shortest - 2);
        if (path === undefined) continue;
        const cycle = this.#toCycle(graph, from, [edge, ...path]);
        shortest = Math.min(shortest, cycle.length);
        this.#keep(cycle);
      }
    }
    return true;
  }

  /**
   * Keeps the shortest cycle of each kind. Among equally short ones, it prefers the cycle with fewer edges that rely on
   * an inferred version order.
   */
  #keep(cycle: Cycle): void {
    const found = cycleKindOf(cycle);
    // If a G0 cycle contains an indeterminate transaction, that transaction may have aborted, and the real anomaly
    // would then be an aborted read. Report G1c, which covers both cases: exactly the same models forbid G1c and
    // aborted reads.
    const isObserved = found === "G0" && cycle.some(({ from }) => this.#isIndeterminate(from));
    const kind: AnomalyKind = `${isObserved ? "G1c" : found}${variantOf(cycle)}`;
    const best = this.cycles.get(kind);
    if (best === undefined || weightOf(cycle) < weightOf(best)) this.cycles.set(kind, cycle);
  }

  /**
   * Converts a cycle of graph edges to steps between transactions. Auxiliary vertices, which are not transactions, are
   * skipped.
   */
  #toCycle(graph: DependencyGraph, start: number, edges: readonly number[]): Cycle {
    const isDoubled = graph !== this.#part.graph;
    const nameOf = (vertex: number): number => this.#part.original[isDoubled ? vertex >> 1 : vertex]!;
    const steps: CycleStep[] = [];
    let from = nameOf(start);
    // A step takes its label from the edge that leaves a transaction, and ends at the next transaction.
    let leaving = edges[0]!;
    for (const edge of edges) {
      if (graph.label[edge] !== onward) leaving = edge;
      const to = nameOf(graph.to[edge]!);
      if (to >= this.#transactions) continue;
      steps.push({ from, to, label: graph.label[leaving]!, key: graph.key[leaving]! });
      from = to;
    }
    return isDoubled ? toSimpleCycle(steps) : steps;
  }
}

/** Finds cycles of the given variants. `part` is the subgraph of vertices that lie on some cycle. */
export const findCycles = (
  part: Subgraph,
  transactions: readonly Transaction<unknown>[],
  variants: readonly CycleVariant[],
  deadline: Deadline,
): FoundCycles => {
  const search = new CycleSearch(part, transactions, deadline);
  let isTimedOut = false;
  try {
    if (part.graph.vertices > 0) for (const variant of variants) search.searchVariant(variant);
  } catch (thrown) {
    if (!isOutOfTime(thrown)) throw thrown;
    isTimedOut = true;
  }
  return { cycles: search.cycles, mayHaveMissedGSingle: search.mayHaveMissedGSingle, isTimedOut };
};
