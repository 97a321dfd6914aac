import type { TraceEvent } from "../../../model/index.ts";
import type { Cell, Snapshot, StateView, Tone } from "../../../tools/simulator/index.ts";

/** A general's decision. */
export const decisionCell = (attacks: boolean): Cell & { readonly tone: Tone } =>
  attacks ? { text: "attacks", tone: "purple" } : { text: "stays", tone: "amber" };

/** All that each general knows, and his decision. */
export const generalsViews = ({ names, events }: Snapshot): readonly StateView[] => {
  const row = (name: string, kind: TraceEvent["kind"], cellOf: (own: readonly TraceEvent[]) => Cell) => ({
    name,
    cells: names.map((_, node) => cellOf(events.filter((one) => one.kind === kind && one.node === node))),
  });
  const count = (own: readonly TraceEvent[]): Cell => ({ text: `${own.length}` });
  return [
    {
      kind: "table",
      title: "What each general knows",
      columns: names,
      rows: [
        row("messengers sent", "send", count),
        row("received", "deliver", count),
        row("decision", "answer", ([one]) => (one === undefined ? { text: "–" } : decisionCell(one.name === "attack"))),
      ],
    },
  ];
};
