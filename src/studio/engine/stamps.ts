import type { TraceEvent } from "../../model/index.ts";
import type { PositionOf } from "../../tools/trace/scene/positions.ts";
import type { Layout, Stamp } from "../../tools/trace/scene/scene.ts";
import type { LogicalClocks } from "./logical-clocks.ts";

const textOf = ({ id, wall, at }: TraceEvent, clocks: LogicalClocks, labels: Layout["labels"]): string => {
  if (labels === "physical") return `${(((wall ?? at) % 60_000) / 1_000).toFixed(3)} s`;
  const { lamport, vector } = clocks.clocksOf(id)!;
  return labels === "lamport" ? String(lamport) : `[${vector}]`;
};

/** One stamp for each dot, from left to right. If steps of a process share an instant, the last one has the stamp. */
export const stampsOf = (
  drawn: readonly TraceEvent[],
  clocks: LogicalClocks,
  labels: Layout["labels"],
  positionOf: PositionOf,
): readonly Stamp[] => {
  const stamped = new Set<number>();
  const byPlace = new Map<string, Stamp>();
  for (const event of drawn.toSorted((a, b) => a.id - b.id)) {
    const dot = clocks.dots.get(event.id);
    if (dot === undefined || stamped.has(dot)) continue;
    stamped.add(dot);
    const node = event.node!;
    const at = positionOf(event.id);
    byPlace.set(`${node} ${at}`, { event: event.id, node, at, text: textOf(event, clocks, labels) });
  }
  return [...byPlace.values()];
};
