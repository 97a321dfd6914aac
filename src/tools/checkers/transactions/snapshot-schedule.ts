import { anyRw, DependencyEdges, type DependencyGraph, dependency } from "./dependency-graph.ts";
import type { Committed } from "./order-edges.ts";
import { type StrongComponents, strongComponents } from "./strong-components.ts";

/** One of the two events of a transaction under snapshot isolation: taking its snapshot, or committing. */
export interface SnapshotMoment {
  readonly transaction: number;
  readonly moment: "snapshot" | "commit";
}

const { onward } = dependency;

/**
 * Builds a witness for snapshot isolation by sorting snapshots and commits topologically (Adya 1999, section 4.3). An
 * rw edge puts the source's snapshot before the target's commit. Every other dependency puts the source's commit before
 * the target's snapshot. Such an order exists if every cycle has two adjacent rw edges.
 *
 * @param writers For each key, the writers whose order is unknown. No two of them may be in the same strongly connected
 * component.
 */
export const snapshotSchedule = (
  graph: DependencyGraph,
  { component }: StrongComponents,
  committed: Committed,
  writers: readonly Int32Array[],
): readonly SnapshotMoment[] => {
  // Each vertex v becomes two: 2v for its snapshot and 2v + 1 for its commit. An `onward` edge only continues a
  // dependency through an auxiliary vertex, so it links snapshot to snapshot and commit to commit.
  const edges = new DependencyEdges(2 * graph.vertices);
  const follows = (first: number, second: number): void => edges.add(2 * first + 1, 2 * second, onward, -1);
  for (let vertex = 0; vertex < graph.vertices; vertex++) {
    if (vertex < committed.length) edges.add(2 * vertex, 2 * vertex + 1, onward, -1);
    for (let edge = graph.first[vertex]!; edge < graph.first[vertex + 1]!; edge++) {
      const to = graph.to[edge]!;
      if ((graph.label[edge]! & anyRw) !== 0) edges.add(2 * vertex, 2 * to + 1, onward, -1);
      else if (graph.label[edge] !== onward) follows(vertex, to);
      else {
        edges.add(2 * vertex, 2 * to, onward, -1);
        edges.add(2 * vertex + 1, 2 * to + 1, onward, -1);
      }
    }
  }
  for (const ofKey of writers) {
    const order = ofKey.slice().sort((a, b) => component[b]! - component[a]!);
    for (let at = 0; at + 1 < order.length; at++) follows(order[at]!, order[at + 1]!);
  }
  const moments = strongComponents(edges.graph(), onward).component;
  return [...moments.keys()]
    .filter((moment) => committed[moment >> 1] === 1)
    .sort((a, b) => moments[b]! - moments[a]!)
    .map((moment) => ({ transaction: moment >> 1, moment: moment % 2 === 0 ? "snapshot" : "commit" }));
};
