import { checkLinearizability, specifications } from "../../check/index.ts";
import type { Game } from "../../lesson/index.ts";
import type { Snapshot, StateView } from "../../simulate/index.ts";
import { intervalsView, operationCell, operationsOf, type Points, type RegisterOperation } from "./register.views.ts";

/** The people at the three processes. */
export const people: readonly string[] = ["Alice", "Bob", "Carol"];

/** The operations in the order of their points. */
export const orderView = (snapshot: Snapshot, points: Points): StateView => ({
  kind: "sequence",
  title: "In the order of the dots",
  items: [...points].toSorted(([, one], [, other]) => one - other).map(([one]) => operationCell(one, snapshot)),
});

const inset = 0.15;
const places: { readonly [text: string]: (from: number, to: number) => number } = {
  "Near its start": (from) => from + inset,
  "In the middle": (from, to) => (from + to) / 2,
  "Near its end": (_from, to) => to - inset,
};

/** The first write of the run only sets the score. The student places the other operations, process by process. */
const puzzleOf = (snapshot: Snapshot): readonly RegisterOperation[] =>
  operationsOf(snapshot)
    .slice(1)
    .toSorted((one, other) => one.node - other.node);

const pointsOf = (operations: readonly RegisterOperation[], chosen: readonly string[]): Points =>
  new Map(
    chosen.map((text, at) => {
      const one = operations[at]!;
      return [one, places[text]!(one.invokedAt, one.returnedAt!)];
    }),
  );

/** The student shrinks each operation to a point, which leaves the checker only one order to try. */
export const linearizationGame = (initial: string): Game => ({
  turn: (snapshot, chosen) => {
    const next = puzzleOf(snapshot)[chosen.length];
    if (next === undefined) return null;
    return {
      text: `When does ${people[next.node]}'s “${operationCell(next, snapshot).text}” take effect?`,
      options: Object.keys(places).map((text) => ({ text, moves: [] })),
    };
  },
  judge: (snapshot, chosen) => {
    const history = [...pointsOf(puzzleOf(snapshot), chosen)].map(([one, at]) => ({
      ...one,
      invokedAt: at,
      returnedAt: at,
    }));
    return checkLinearizability(history, specifications.register<string | null>(initial)).verdict === "holds"
      ? { outcome: "holds", sentence: "The checker accepts your points: each read returns the latest write before it." }
      : { outcome: "violated", sentence: "The checker rejects your points: a read does not return the latest write." };
  },
  views: (snapshot, chosen) => {
    const operations = puzzleOf(snapshot);
    const points = pointsOf(operations, chosen);
    return [intervalsView({ ...snapshot, names: people }, operations, points), orderView(snapshot, points)];
  },
  goal: "holds",
  won: "Bob returned last, and with the older score. That is linearizable, because his read overlaps both other operations.",
  lost: "The read of the old score needs its dot before the write's, and the read of the new score after it. Look where all three bars overlap.",
  solution: ["In the middle", "Near its start", "Near its end"],
});
