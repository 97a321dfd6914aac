/*
 * The tree of states in the lesson on FLP. A path is a string of "A" and "B": whose request reaches the acceptors next.
 * The colours of a state come from running Paxos on from there.
 */
import type { TraceEvent } from "../../../../model/index.ts";
import { allArrive, calls, fires, type Mark, type Sketch, together } from "../../../../tools/lesson-engine/index.ts";
import { makeMoves, type Progress, startOf } from "../../../../tools/lesson-engine/make-moves.ts";
import { type AnyScenario, prepare, type Snapshot } from "../../../../tools/simulator/index.ts";
import { flpScenario } from "./flp.scenario.ts";
import { chosenValues, paxosMessage } from "./paxos.picture.ts";
import { A, acceptorIds, B, withSeparateRoles } from "./separate-roles.setup.ts";

export const duelScenario: AnyScenario = withSeparateRoles(flpScenario, { notifiesAll: true });

const proposers = ["A", "B"];
const runs = new Map<string, Progress>();

/** A proposer that has no request on its way times out first. The replies arrive at once. */
const runOf = (path: string): Progress => {
  const run = (): Progress => {
    const wishes = together(calls(A, "propose", "cat"), calls(B, "propose", "dog"));
    if (path === "") return makeMoves(startOf(prepare(duelScenario, {}, {}), []), [wishes]);
    const before = runOf(path.slice(0, -1));
    const from = path.endsWith("A") ? A : B;
    const hasAsked = before.run.pending.some(({ step }) => step.step === "receive" && step.from === from);
    const timeout = hasAsked ? [] : [fires(from, "proposer.retry")];
    return makeMoves(before, [...timeout, allArrive({ from }), allArrive({ to: [A, B] })]);
  };
  return runs.getOrInsertComputed(path, run);
};

const chosenAt = (path: string): string | undefined => chosenValues(runOf(path).run.snapshot)[0];
const outcomeAlone = (path: string, proposer: string): string =>
  chosenAt(path) ?? outcomeAlone(path + proposer, proposer);

/**
 * The values that can still be decided. All acceptors get a request at once, so either a value is chosen, or no
 * acceptor has voted and each proposer can win by running alone.
 */
const outcomesOf = (path: string): readonly string[] => [...new Set(proposers.map((one) => outcomeAlone(path, one)))];

const requestsOf = ({ events }: Snapshot) =>
  events.filter(({ kind, node }) => kind === "deliver" && node === acceptorIds[0]);

const pathOf = (snapshot: Snapshot): string =>
  requestsOf(snapshot)
    .map(({ peer }) => (peer === 0 ? "A" : "B"))
    .join("");

export interface TreeOptions {
  /** The x of the start. */
  readonly rootX: number;
  /** The path of an earlier run. */
  readonly earlier?: string;
  /** The state from which the proof argues, with its names for two requests. */
  readonly proof?: { readonly path: string; isShown(snapshot: Snapshot): boolean; nameOf(request: TraceEvent): string };
}

const stepX = 50;
const stepY = 41;
const levelsMax = 5;

/** A value that a state can decide. A guess has no value if the student must work it out. */
interface ShownOutcome {
  readonly value?: string;
  readonly isGuess: boolean;
}

const stateMarks = (outcomes: readonly ShownOutcome[], x: number, y: number): readonly Mark[] =>
  outcomes.map(({ value, isGuess }, at) => {
    const text = `${value ?? ""}${isGuess ? "?" : ""}`;
    const width = 56 / outcomes.length;
    const box = { kind: "box", x: x + width * (at - (outcomes.length - 1) / 2), y, width, height: 19, text } as const;
    const tone = value === "cat" ? "blue" : "amber";
    if (isGuess) return { ...box, isDashed: true, tone: value === undefined ? "plain" : tone };
    return {
      ...box,
      radius: 4,
      tone,
      ...(outcomes.length === 1 && { fill: "solid" }),
    };
  });

/** The supposed run from the state at a point: the others decide without the process, which then gets both messages. */
const contradictionMarks = (fromX: number, y: number): readonly Mark[] => {
  const x = 308;
  const endY = y + 2 * stepY;
  const line = { kind: "line", isDashed: true, end: "arrow", tone: "bad" } as const;
  const label = { kind: "text", size: 10, tone: "bad" } as const;
  return [
    {
      ...line,
      points: [
        [fromX + 30, y],
        [x - 30, y],
      ],
    },
    { ...label, x: (fromX + x) / 2, y: y - 9, text: "others alone" },
    ...stateMarks([{ value: "cat", isGuess: true }], x, y),
    {
      ...line,
      points: [
        [x, y + 10],
        [x, endY - 11],
      ],
    },
    { ...label, x: x - 5, y: endY - 20, text: "m′, then m", anchor: "end" },
    ...stateMarks([{ value: "dog", isGuess: true }], x, endY),
  ];
};

/** The latest states of the run, the moves that it did not take, and those that it can take next. */
export const treeSketch = (snapshot: Snapshot, { rootX, earlier = "", proof }: TreeOptions): Omit<Sketch, "kind"> => {
  const now = pathOf(snapshot);
  const prefixes = (path: string): readonly string[] => [...path].map((_, at) => path.slice(0, at + 1));
  const isProving = proof !== undefined && now.startsWith(proof.path) && proof.isShown(snapshot);
  const top = isProving ? proof.path.length - 2 : Math.max(0, now.length + 1 - levelsMax);
  const forks = ["", ...prefixes(now)].filter((path) => path.length >= top && chosenAt(path) === undefined);
  const supposed = isProving ? [`${proof.path}BA`] : [];
  const children = forks.flatMap((path) =>
    isProving && path.length > proof.path.length ? [] : proposers.map((one) => path + one),
  );
  const paths = [...new Set([...children, ...prefixes(earlier), ...supposed])];
  const xOf = (path: string): number => rootX + stepX * (path.length - 2 * path.replaceAll("B", "").length);
  const yOf = (path: string): number => 16 + stepY * (path.length - top);
  const edges = paths.flatMap((path): readonly Mark[] => {
    const parent = path.slice(0, -1);
    const side = path.endsWith("A") ? -1 : 1;
    const isTaken = now.startsWith(path);
    const request = requestsOf(runOf(path).run.snapshot).at(-1)!;
    const { text, tone } = paxosMessage(request);
    const label = isProving && parent.startsWith(proof.path) ? proof.nameOf(request) : text;
    return [
      {
        kind: "line",
        points: [
          [xOf(parent), yOf(parent) + 9],
          [xOf(path), yOf(path) - 9],
        ],
        ...(isTaken ? { tone, width: 3 } : { tone: "lane" }),
      },
      {
        kind: "text",
        x: xOf(parent) + side * (stepX / 2 + 14),
        y: yOf(path) - stepY / 2 - 3,
        text: label,
        size: 10,
        anchor: side < 0 ? "end" : "start",
        tone,
        isBold: isTaken,
      },
    ];
  });
  // The next states stay hidden, because the student must work them out.
  const shownAt = (path: string): readonly ShownOutcome[] =>
    supposed.includes(path) && path !== now
      ? [{ value: "dog", isGuess: true }]
      : path.slice(0, -1) === now && path !== now && !isProving
        ? [{ isGuess: true }]
        : outcomesOf(path).map((value) => ({ value, isGuess: false }));
  return {
    title: "The states, and what each can still decide",
    words: `This state can decide ${outcomesOf(now).join(" or ")}.`,
    height: Math.max(...paths.map(yOf)) + 16,
    marks: [
      ...edges,
      ...(isProving && supposed.includes(now) ? contradictionMarks(xOf(proof.path), yOf(proof.path)) : []),
      ...[now.slice(0, top), ...paths].flatMap((path) => stateMarks(shownAt(path), xOf(path), yOf(path))),
      { kind: "box", x: xOf(now), y: yOf(now), width: 64, height: 26, radius: 8, fill: "none", tone: "good" },
    ],
  };
};
