import { describe, expect, it } from "vitest";
import {
  allArrive,
  arrives,
  at,
  calls,
  crashes,
  cutsOff,
  decides,
  drains,
  fires,
  heals,
  injects,
  type Lesson,
  type LessonStep,
  loses,
  type Move,
  starts,
  summary,
  together,
} from "../../../tools/lesson-engine/index.ts";
import { bestEffortScenario } from "../../textbook/broadcast/reliable/best-effort.scenario.ts";
import { perfectDetectorScenario } from "../../textbook/detectors/perfect-detector.scenario.ts";
import { findScenario } from "../index.ts";
import { showLesson } from "./show-lesson.ts";

const broadcast = calls("p0", "broadcast", "hi");
const lessonOf = (moves: readonly Move[], model: Lesson["model"], step: Partial<LessonStep> = {}): Lesson => ({
  id: "test",
  number: 1,
  title: "",
  problem: "",
  rule: "",
  scenario: bestEffortScenario,
  model: model!,
  parameters: { asReliable: true },
  property: { id: "RB4", name: "Agreement" },
  picture: { time: (ms) => `${ms}` },
  runs: [{ steps: [{ part: "watch", title: "", caption: "", moves, ...step }] }],
});
const frameOf = (...args: Parameters<typeof lessonOf>) => showLesson(lessonOf(...args), () => "").frames[0]!;
const fates = (...args: Parameters<typeof lessonOf>) =>
  frameOf(...args)
    .figure.arrows.map(({ to, fate }) => `${to} ${fate}`)
    .sort();
const reliable = { network: "reliable" } as const;

describe("the system model decides which moves are possible", () => {
  it("a reliable network loses a message only with its sender or receiver", () => {
    expect(() => frameOf([broadcast, loses("p0", "p1")], reliable)).toThrow("the network does not lose this message");
    expect(fates([broadcast, crashes("p0"), loses("p0", "p1")], reliable)).toEqual(["1 lost", "2 in transit"]);
    expect(fates([broadcast, crashes("p1"), loses("p0", "p1")], reliable)).toEqual(["1 lost", "2 in transit"]);
  });

  it("a partition drops messages on a fair-loss network, and delays them on a reliable one", () => {
    const moves = [cutsOff("p2"), broadcast, heals(), allArrive({ from: "p0" })];
    expect(fates(moves, {}).filter((fate) => fate.startsWith("2"))).toEqual(["2 lost"]);
    expect(fates(moves, reliable)).toEqual(["1 delivered", "2 delivered"]);
    expect(frameOf(moves, reliable).figure.cuts).toEqual([{ afterLane: 1, fromRow: 0, toRow: 2 }]);
  });

  it("a process restarts only in the crash-recovery model, and its lane is down in between", () => {
    const moves = [crashes("p1"), starts("p1")];
    expect(() => frameOf(moves, {})).toThrow("the system model does not allow");
    expect(frameOf(moves, { nodes: "crash-recovery" }).figure.bands).toMatchObject([
      { lane: 1, isDown: true, fromRow: 0, toRow: 1 },
    ]);
  });

  it("a message cannot be late in the synchronous model", () => {
    const moves = [broadcast, at(5_000, arrives("p0", "p1"))];
    expect(() => frameOf(moves, { ...reliable, timing: "synchronous" })).toThrow("the synchronous model forbids");
    expect(() => frameOf(moves, { ...reliable, timing: "eventually-synchronous" })).toThrow("model forbids");
    expect(frameOf(moves, reliable).figure.times.map(({ text }) => text)).toEqual(["1", "5000"]);
  });

  it("an eventually synchronous network need not be timely until its last partition has healed", () => {
    const model = { ...reliable, timing: "eventually-synchronous" } as const;
    const healed = [cutsOff("p2"), broadcast, arrives("p0", "p1"), at(5_000, heals())];
    expect(fates([...healed, arrives("p0", "p2")], model)).toEqual(["1 delivered", "2 delivered"]);
    expect(() => frameOf([...healed, at(6_000, arrives("p0", "p2"))], model)).toThrow("has not arrived at 5010 ms");
    expect(() => frameOf(healed, { ...reliable, timing: "synchronous" })).toThrow("the synchronous model forbids");
  });

  it("a timer cannot be late in the synchronous model", () => {
    const lesson = {
      ...lessonOf([at(5_000, fires("p0", "timeout"))], {}),
      scenario: perfectDetectorScenario,
      parameters: {},
    };
    expect(() => showLesson(lesson, () => "")).toThrow(/timer timeout of p0 was due at \d+ ms/);
  });

  it("a time, a decision or a fault that would have no effect is refused", () => {
    expect(() => together(at(500, broadcast))).toThrow("`at` goes around `together`");
    expect(() => frameOf([broadcast, decides({ name: "nope", which: 0, count: 0, value: 1 })], {})).toThrow(
      'draws no decision "nope"',
    );
    expect(() => frameOf([injects({ kind: "clock-step", node: 9, byMs: 1 })], {})).toThrow("no process with the id 9");
  });

  it("a fault or a decision must name what exists, and a gap must fit its scale", () => {
    expect(() => frameOf([injects({ kind: "partition", form: "full", left: [0], right: [9] })], {})).toThrow(
      "the id 9",
    );
    expect(() => frameOf([broadcast, decides({ name: "loss", which: 99, count: 0, value: 1 })], {})).toThrow(
      "which 99",
    );
    const lesson = { ...lessonOf([broadcast, at(9_000, arrives("p0", "p1"))], reliable), picture: { msPerRow: 5 } };
    expect(() => showLesson(lesson, () => "")).toThrow("more than 50 rows");
  });

  it("time does not go back", () => {
    expect(() => frameOf([at(9, broadcast), at(3, broadcast)], {})).toThrow("write at least 10");
  });

  it("an unknown timer or process gets the list of those that exist", () => {
    expect(() => frameOf([broadcast, fires("p0", "nope")], {})).toThrow(
      /no running timer "nope". Its timers are: links/,
    );
    expect(() => frameOf([crashes("p9")], {})).toThrow('no process "p9", only p0, p1, p2');
  });
});

describe("a liveness property", () => {
  const half = [broadcast, arrives("p0", "p1"), crashes("p0")];
  const expecting = (verdict: LessonStep["verdict"], moves: readonly Move[]) => () =>
    frameOf(moves, reliable, { verdict: verdict! });

  it("is pending, and not violated, while a message is on its way", () => {
    expect(expecting("pending", half)().verdict?.outcome).toBe("pending");
    expect(expecting("violated", half)).toThrow("RB4 is pending here");
    expect(expecting("holds", half)).toThrow("RB4 is pending here");
  });

  it("is violated once nothing can happen", () => {
    expect(expecting("violated", [...half, loses("p0", "p2")])().verdict?.outcome).toBe("violated");
  });

  it.each([0, 3])(
    "does not hold merely because the process that it waits for has crashed, after %i moves",
    (moment) => {
      const moves = [broadcast, arrives("p0", "p0"), arrives("p0", "p1")].toSpliced(moment, 0, crashes("p2"));
      expect(expecting("holds", moves)).toThrow("only because of a crash");
      expect(frameOf(moves, { ...reliable, nodes: "crash-recovery" }, { verdict: "pending" }).verdict?.outcome).toBe(
        "pending",
      );
    },
  );

  it("does not hold because a process has crashed while it waited for its own request", () => {
    const served = [calls("p1", "acquire"), summary("p1 enters", drains()), crashes("p1")];
    const waits = [...served, calls("p2", "acquire"), summary("p2 asks", drains())];
    const verdictOf = (moves: readonly Move[], verdict: "holds" | "violated") => () =>
      showLesson(
        {
          ...lessonOf(moves, reliable, { verdict }),
          scenario: findScenario("mutex/central")!,
          parameters: {},
          property: { id: "ME2", name: "Liveness" },
        },
        () => "",
      );
    expect(verdictOf([...waits, crashes("p2")], "holds")).toThrow("only because of a crash");
  });

  it("holds once it is met", () => {
    expect(expecting("holds", [broadcast, summary("the rest", drains())])().verdict?.outcome).toBe("holds");
  });
});
