import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import { emptyComputation, happened, type StampedEvent } from "../../../../tools/checkers/properties/happens-before.ts";
import { processName } from "./conversation.setup.ts";

export type CausalEvent = StampedEvent<unknown>;

/** The events with their causal past, as the checker computes it. */
export const computationOf = (events: readonly TraceEvent[]): readonly CausalEvent[] => {
  const computation = emptyComputation<unknown>();
  for (const { kind, id, node = 0, name = "", data, at } of events) {
    if (kind !== "answer") continue;
    const place = { event: id, node, incarnation: 0, at, monotonic: at, wall: at, path: "" };
    happened(computation, { ...place, kind: "indication", name, args: data as readonly unknown[] });
  }
  return computation.events;
};

/** The name of the next event of a process: B2 is the second event of B. */
export const nextNameOf = (node: NodeId, earlier: readonly { readonly node: NodeId }[]): string =>
  `${processName(node)}${earlier.filter((one) => one.node === node).length + 1}`;

/** The name of each event. */
export const namesOf = (events: readonly { readonly node: NodeId }[]): readonly string[] => {
  const counts: number[] = [];
  return events.map(({ node }) => {
    counts[node] = (counts[node] ?? 0) + 1;
    return `${processName(node)}${counts[node]}`;
  });
};
