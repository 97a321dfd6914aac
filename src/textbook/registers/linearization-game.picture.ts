import { checkLinearizability, specifications } from "../../check/index.ts";
import type { Game } from "../../lesson/index.ts";
import type { Cell, Snapshot, StateView } from "../../simulate/index.ts";
import { intervalsView, operationCell, operationsOf, type Points, type RegisterOperation } from "./register.views.ts";

/** The people at the three processes. */
export const people: readonly string[] = ["Alice", "Bob", "Carol"];

const inOrder = (points: Points): readonly RegisterOperation[] =>
  [...points].toSorted(([, one], [, other]) => one - other).map(([one]) => one);

/** An operation with the person who called it: "Bob reads park". */
const namedCell = (one: RegisterOperation, snapshot: Snapshot): Cell => {
  const cell = operationCell(one, snapshot);
  return { ...cell, text: `${people[one.node]} ${cell.text.replace(/^\w+/, "$&s")}` };
};

/** The operations in the order of their points. The `wrong` ones are red. */
const orderView = (snapshot: Snapshot, points: Points, wrong: readonly RegisterOperation[] = []): StateView => ({
  kind: "sequence",
  title: "In the order of the dots",
  items: inOrder(points).map((one) => ({
    ...namedCell(one, snapshot),
    ...(wrong.includes(one) && { tone: "bad" as const }),
  })),
});

/** The reads that do not return the latest write before their points, each with the value of that write. */
const wrongReads = (points: Points, initial: string) =>
  inOrder(points).flatMap((read, at, all) => {
    const latest =
      all
        .slice(0, at)
        .flatMap(({ input }) => (input.kind === "write" ? [input.value] : []))
        .at(-1) ?? initial;
    return read.input.kind === "read" && read.output !== latest ? { read, latest } : [];
  });

const inset = 0.15;
const places: { readonly [text: string]: (from: number, to: number) => number } = {
  "Near its start": (from) => from + inset,
  "In the middle": (from, to) => (from + to) / 2,
  "Near its end": (_from, to) => to - inset,
};

/** The first write of the run only sets the initial value. The student places the other operations, process by process. */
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

/**
 * A game in which the student chooses a linearization point for each operation. The checker then has only that one
 * order to test.
 */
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
    const points = pointsOf(puzzleOf(snapshot), chosen);
    const reasons = wrongReads(points, initial).map(
      ({ read, latest }) => `${namedCell(read, snapshot).text}, but the value at that dot is ${latest}.`,
    );
    const history = [...points].map(([one, at]) => ({
      ...one,
      invokedAt: at,
      returnedAt: at,
    }));
    return checkLinearizability(history, specifications.register<string | null>(initial)).verdict === "holds"
      ? { outcome: "holds", sentence: "Your points fit: each read returns the latest write before it." }
      : { outcome: "violated", sentence: `Your points do not fit. ${reasons.join(" ")}` };
  },
  views: (snapshot, chosen) => {
    const operations = puzzleOf(snapshot);
    const points = pointsOf(operations, chosen);
    const wrong = points.size < operations.length ? [] : wrongReads(points, initial).map(({ read }) => read);
    return [
      intervalsView({ ...snapshot, names: people }, operations, points, wrong),
      orderView(snapshot, points, wrong),
    ];
  },
  goal: "holds",
  won: "Bob returned last, and with the older value. That is linearizable, because his read overlaps both other operations.",
  lost: "The red read does not fit its dot. Which value is stored at that moment? Try other places for the dots.",
  solution: ["In the middle", "Near its start", "Near its end"],
});
