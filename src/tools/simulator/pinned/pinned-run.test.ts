import { describe, expect, it } from "vitest";
import { freshSeeds } from "../../../../test/support/scale.ts";
import { calls, talking } from "../../../../test/support/talk.ts";
import type { Edit, SystemModel, Trace } from "../../../model/index.ts";
import { property } from "../../checkers/index.ts";
import { runOnce } from "../engine/run.ts";
import { searchedSource } from "../harsh/harsh-source.ts";
import { fateEdit } from "../network/message-fate.ts";
import { prepare } from "../scenario/prepare.ts";
import { pinRun } from "./pin-run.ts";
import { editsOf, type PinnedStep } from "./pinned-schedule.ts";

const model: SystemModel = { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" };

const neverMet = property({
  id: "NEVER",
  kind: "liveness",
  text: "It is always pending.",
  init: () => null,
  pending: () => "nothing has happened",
});

const scripts = [
  calls(0, ["tell", 1, "a"], ["tell", 1, "b"]),
  { node: 1, calls: [{ request: "wait", args: [100], afterMs: 5 }] },
  calls(1, ["write", 1], ["write", 2]),
];
const dials = { delayMsMin: 1, delayMsMax: 1, syncMsMin: 1 };
const prepared = prepare(talking(model, scripts, { f: 1, dials }, [neverMet]));

type Row = readonly [atMs: number, kind: PinnedStep["kind"], node: number, id: number];

const runOf = (edits: readonly Edit[]) => runOnce(prepared, { kind: "seed", seed: 1, edits }, { trace: true });

const scheduled = (...rows: readonly Row[]): readonly Edit[] =>
  editsOf({ windowUs: 1e6, steps: rows.map(([atMs, kind, node, id]) => ({ kind, node, id, atUs: atMs * 1_000 })) });

const answersOf = (edits: readonly Edit[]): readonly string[] =>
  runOf(edits)
    .trace!.events.filter(({ kind }) => kind === "answer")
    .map(({ at, name, data }) => `${Math.round(at)} ${name} ${(data as unknown[]).at(-1)}`);

const tellsBoth: readonly Row[] = [
  [10, "call", 0, 0],
  [20, "call", 0, 0],
];

describe("a pinned run", () => {
  it("delivers only the messages of its steps, at their times", () => {
    expect(answersOf(scheduled(...tellsBoth, [70, "deliver", 1, 2]))).toEqual(["70 heard b"]);
  });

  it("delivers no message before it was sent, and none more than twice", () => {
    const deliveries = [5, 30, 40, 50].map((atMs): Row => [atMs, "deliver", 1, 0]);
    expect(answersOf(scheduled(deliveries[0]!, ...tellsBoth, ...deliveries.slice(1)))).toEqual([
      "30 heard a",
      "40 heard a",
    ]);
  });

  it("makes no call and fires no timer early, but may do both late", () => {
    expect(answersOf(scheduled([1, "call", 1, 1], [2, "timer", 1, 0]))).toEqual(["105 waited 100"]);
    expect(answersOf(scheduled([50, "call", 1, 1], [300, "timer", 1, 0]))).toEqual(["300 waited 250"]);
  });

  it("syncs at once, unless its steps say when and how much", () => {
    const writes: readonly Row[] = [
      [10, "call", 1, 2],
      [20, "call", 1, 2],
    ];
    expect(answersOf(scheduled(...writes))).toEqual(["11 wrote 1", "21 wrote 2"]);
    const delayed = scheduled([0, "delay sync", 1, 0], ...writes, [40, "sync", 1, 1], [60, "sync", 1, 0]);
    expect(answersOf(delayed)).toEqual(["40 wrote 1", "60 wrote 2"]);
  });

  it("lets an edit of a message's fate override its steps", () => {
    const early = fateEdit({ from: 0, to: 1, order: 0 }, 2, { kind: "arrives", afterUs: 3_000 });
    expect(answersOf([...scheduled(...tellsBoth, [70, "deliver", 1, 0]), early])).toEqual(["13 heard a"]);
  });

  it("does not judge liveness", () => {
    expect(runOf([]).violations).toHaveLength(1);
    expect(runOf(scheduled(...tellsBoth))).toMatchObject({ judged: false, violations: [] });
  });

  it("keeps the encoding that replay strings contain", () => {
    const step = (which: number, count: number, value: number): Edit => ({ name: "step", which, count, value });
    const steps = [step(18, 2, 10_000), step(19, 0, 20_000), step(20, 0, 30_000)];
    expect(answersOf([{ name: "pinned", which: 0, count: 0, value: 1e6 }, ...steps])).toEqual([
      "11 wrote 1",
      "30 restarted 1",
    ]);
  });

  it("refuses a step of a process that does not exist", () => {
    expect(() => runOf(scheduled([1, "crash", 2, 0]))).toThrow(/more processes than the scenario has/);
  });
});

it("pinning a harsh run writes down each of its deliveries, timeouts and calls", () => {
  const inputsOf = ({ events }: Trace) =>
    events.filter(({ kind }) => ["deliver", "timer", "call"].includes(kind)).map(({ kind, node }) => [kind, node]);
  const safe = prepare(talking(model, scripts, { f: 1 }));
  for (const seed of freshSeeds(40)) {
    const trace = runOnce(safe, searchedSource(seed), { trace: true }).trace!;
    const { steps } = pinRun(safe, searchedSource(seed), trace, {});
    expect(steps.filter(({ like }) => like !== undefined).map(({ kind, node }) => [kind, node])).toEqual(
      inputsOf(trace),
    );
  }
});
