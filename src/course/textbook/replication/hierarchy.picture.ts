/* The hierarchy of broadcasts, with a mark at each kind that allows the run. Each command of the run must be unique. */
import type { TraceEvent } from "../../../model/index.ts";
import type { Mark, Sketch } from "../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";
import type { AccountCommand } from "./account.setup.ts";
import { appliedAt } from "./bank.views.ts";

const places = {
  "FIFO-total order": [170, 14],
  causal: [80, 54],
  FIFO: [80, 94],
  "total order": [260, 74],
  reliable: [170, 134],
  "best effort": [170, 174],
} as const;

type Kind = keyof typeof places;

const steps: readonly (readonly [stronger: Kind, weaker: Kind])[] = [
  ["FIFO-total order", "causal"],
  ["FIFO-total order", "total order"],
  ["causal", "FIFO"],
  ["FIFO", "reliable"],
  ["total order", "reliable"],
  ["reliable", "best effort"],
];

const nameOf = ({ data }: TraceEvent): string => (data as [AccountCommand])[0].kind;

const brokenIn = (snapshot: Snapshot): readonly Kind[] => {
  const calls = snapshot.events.filter(({ kind }) => kind === "call");
  const applied = snapshot.names.map((_, node) => appliedAt(snapshot, node));
  const overtakes = (one: TraceEvent, other: TraceEvent): boolean =>
    applied.some((list) => list.map(nameOf).find((name) => [one, other].map(nameOf).includes(name)) === nameOf(one));
  const swapped = calls.flatMap((later, at) =>
    calls.slice(0, at).flatMap((earlier) => (overtakes(later, earlier) ? { earlier, later } : [])),
  );
  const fifo = swapped.some(({ earlier, later }) => earlier.node === later.node);
  const causal = swapped.some(({ earlier, later }) =>
    applied[later.node!]!.some((one) => nameOf(one) === nameOf(earlier) && one.id < later.id),
  );
  const total = swapped.some(({ earlier, later }) => overtakes(earlier, later));
  const isBroken = { FIFO: fifo, causal: fifo || causal, "total order": total, "FIFO-total order": fifo || total };
  return Object.entries(isBroken).flatMap(([kind, is]) => (is ? (kind as Kind) : []));
};

export const hierarchySketch = (snapshot: Snapshot): Omit<Sketch, "kind"> => {
  const broken = brokenIn(snapshot);
  const arrows = steps.map(([stronger, weaker]): Mark => {
    const [x, y] = places[stronger];
    const [toX, toY] = places[weaker];
    const inset = 0.3 * (toX - x);
    return {
      kind: "line",
      points: [
        [x + inset, y + 12],
        [toX - inset, toY - 15],
      ],
      end: "arrow",
    };
  });
  const boxes = Object.entries(places).map(([kind, [x, y]]): Mark => {
    const isBroken = broken.includes(kind as Kind);
    const look = isBroken
      ? ({ text: `✘ ${kind}`, tone: "amber", isDashed: true } as const)
      : ({ text: `✔ ${kind}`, tone: "good" } as const);
    return { kind: "box", x, y, width: 132, height: 23, ...look };
  });
  return {
    title: "Which broadcasts allow this run?",
    words: `From strong to weak: FIFO-total order, causal, FIFO, reliable, best effort. Total order lies between FIFO-total order and reliable. This run is ruled out by ${broken.join(", ") || "none"}.`,
    height: 188,
    marks: [...arrows, ...boxes],
  };
};
