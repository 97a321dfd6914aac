import type { NodeId } from "../../../model/index.ts";
import type { BarsView, Cell, Snapshot, StateView } from "../../../tools/simulator/index.ts";

/** The time that is left of a process's current round. */
const timerBar = (node: NodeId, { timers, nowMs }: Snapshot): Omit<BarsView["rows"][number], "name"> => {
  const timer = timers.find((one) => one.node === node);
  if (timer === undefined) return { text: "not running", share: 0 };
  const lengthMs = timer.dueAtMs - timer.setAtMs;
  const leftMs = Math.max(0, timer.dueAtMs - nowMs);
  return { text: `${Math.round(leftMs)} of ${Math.round(lengthMs)} ms left`, tone: "amber", share: leftMs / lengthMs };
};

/** What one process's detector says about another. A false suspicion is allowed, but a false final report is not. */
export const opinionOf = (node: NodeId, other: NodeId, { events, isUp }: Snapshot): Cell => {
  const last = events.findLast(
    (one) =>
      one.node === node && (one.kind === "recover" || (one.kind === "answer" && (one.data as [NodeId])[0] === other)),
  );
  if (last?.name !== "crash" && last?.name !== "suspect") return { text: "alive", tone: "teal" };
  if (last.name === "suspect") return { text: "suspected", tone: "purple" };
  return { text: "crashed", tone: isUp(other) ? "bad" : "purple" };
};

/** The timers and the opinions of detectors that work in rounds. */
export const detectorViews = (snapshot: Snapshot): readonly StateView[] => {
  const { names, isUp } = snapshot;
  const cellsOf = (node: NodeId): readonly Cell[] =>
    names.map((_, other) => (isUp(node) ? opinionOf(node, other, snapshot) : { text: "–" }));
  return [
    { kind: "bars", title: "Timers", rows: names.map((name, node) => ({ name, ...timerBar(node, snapshot) })) },
    {
      kind: "table",
      title: "What each detector says",
      columns: names,
      rows: names.map((name, node) => ({ name: `${name} says`, cells: cellsOf(node) })),
    },
  ];
};
