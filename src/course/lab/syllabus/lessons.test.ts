import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { blockAt } from "../../../tools/lesson-engine/code-block.ts";
import { layOutScenes } from "../../../tools/lesson-engine/draw/lay-out-scene.ts";
import { overlapOf } from "../../../tools/lesson-engine/draw/place-labels.ts";
import {
  arrives,
  arrivesAgain,
  type Lesson,
  type LessonStep,
  loses,
  type PerformedLesson,
  performGame,
  performLesson,
  type RulesOfBug,
} from "../../../tools/lesson-engine/index.ts";
import { bugsOf } from "../catalog/bugs.ts";
import { entryOf } from "./glossary.ts";
import { textOf } from "./lesson-text.ts";
import { lessons } from "./lessons.ts";
import { termsIn } from "./term-matching.ts";
import { rawTextsIn } from "./test-support/raw-texts.ts";
import { framesText } from "./test-support/shown-text.ts";

const rulesOf: RulesOfBug = (scenario, bug) => bugsOf(scenario).find(({ name }) => name === bug)!.rules;
const performed = new Map<Lesson, PerformedLesson>();
const perform = (lesson: Lesson) => {
  performed.set(lesson, performed.get(lesson) ?? performLesson(lesson, rulesOf));
  return performed.get(lesson)!;
};

/** Each frame of a lesson with its scene, and with the scene of the previous step of its run. */
const scenesOf = (lesson: Lesson, room: { width: number; height: number }) =>
  [...lesson.runs.keys()].flatMap((run) => {
    const frames = perform(lesson).frames.filter((frame) => frame.run === run);
    const scenes = layOutScenes(
      frames.map(({ figure }) => figure),
      room,
    );
    return frames.map((frame, at) => ({ ...frame, scene: scenes[at]!, before: scenes[at - 1] }));
  });

describe.each(lessons)("the lesson $id", (lesson) => {
  it("goes through the four parts in order, asks a question, and has a verdict on the break and on the fix", () => {
    const { frames } = perform(lesson);
    const parts = frames.map(({ part }) => part).filter((part, at, all) => part !== all[at - 1]);
    expect(parts.join(" ")).toMatch(/^watch( break why fix)+( play)?$/);
    const questions = frames.flatMap(({ question }) => question ?? []);
    expect(questions).not.toEqual([]);
    expect(frames.findLast(({ part }) => part === "why")?.verdict?.outcome).toMatch(/violated|pending/);
    expect(frames.findLast(({ part }) => part === "fix")?.verdict?.outcome).toBe("holds");
    for (const { title, handler, play } of frames) expect(handler ?? play, title).toBeDefined();
    expect(lesson.problem.match(/[.?](?: |$)/g)).toHaveLength(2);
  });

  it("shows the stored events, views, answers and verdicts", () =>
    expect(framesText(perform(lesson).frames)).toMatchFileSnapshot(
      `../../../../test/course/golden/lessons/${lesson.id}.steps.golden.txt`,
    ));

  it("names events in every caption, and shows at most 13 arrows in a step", () => {
    for (const { title, caption, figure, play } of perform(lesson).frames) {
      if (play === undefined) expect(caption.length, title).toBeGreaterThan(1);
      expect(figure.arrows.filter(({ isCurrent }) => isCurrent).length, title).toBeLessThanOrEqual(13);
    }
  });

  it.each([
    { width: 364, height: 304 },
    { width: 840, height: 500 },
  ])("has no label that hides another or leaves a picture of $width pixels", (room) => {
    for (const { title, scene, play } of scenesOf(lesson, room)) {
      const boxes = [...scene.labels.values()].map(({ box }) => box);
      if (play === undefined) expect(boxes, title).not.toEqual([]);
      for (const [at, box] of boxes.entries()) {
        expect(box.x >= 0 && box.x + box.width <= room.width, title).toBe(true);
        for (const other of boxes.slice(at + 1)) expect(overlapOf(box, other) / box.width, title).toBeLessThan(2);
      }
    }
  });

  it("shows no long fraction and no missing value, even while a step plays", () => {
    const shown = perform(lesson).frames.map(({ figure, views, motion, ring }) => [figure, views, motion, ring]);
    expect(rawTextsIn(shown)).toEqual([]);
  });

  it("leaves each arrow that has arrived where it is", () => {
    for (const { title, scene, before } of scenesOf(lesson, { width: 840, height: 500 }))
      for (const { id } of before?.figure.arrows.filter(({ fate }) => fate === "delivered") ?? []) {
        const [now, then] = [scene.segments.get(id)!, before!.segments.get(id)!];
        expect([now.x1, now.y1], title).toEqual([then.x1, then.y1]);
        // An arrow ends at the rim of a dot, and a later step may put one there.
        expect(Math.hypot(now.x2 - then.x2, now.y2 - then.y2), title).toBeLessThan(7);
      }
  });

  it("uses each of its terms, and the glossary defines them", () => {
    const { problem, rule, steps } = textOf(lesson);
    const texts = [problem, rule, ...steps.map(({ caption }) => caption)];
    const { terms = [] } = lesson;
    expect(terms.filter((term) => entryOf(term) === undefined)).toEqual([]);
    expect(terms.filter((term) => texts.every((text) => !termsIn(text, terms).includes(term)))).toEqual([]);
  });

  it("finds each of its handlers in the real code", () => {
    for (const { file, anchor } of Object.values(lesson.handlers!))
      expect(blockAt(readFileSync(file, "utf8").split("\n"), anchor), anchor).toBeDefined();
  });
});

it.each([
  ["rpc", /late retry can undo/],
  ["byzantine-generals", /Signatures .* only if delays have a known bound/],
  ["links", /neither end crashes/],
  ["quorums", /if versions grow/],
  ["leader-election", /majority before it answers a read/],
  ["paxos", /on disk/],
  ["raft-election", /across restarts/],
])("the rule of %s names the condition without which the lab refutes it", (id, condition) => {
  expect(lessons.find((lesson) => lesson.id === id)!.rule).toMatch(condition);
});

const games = lessons.flatMap((lesson) =>
  lesson.runs
    .flatMap(({ steps }) => steps)
    .flatMap(({ game }, index) => (game ? { id: lesson.id, lesson, index, game } : [])),
);

describe.each(games)("the game in step $index of $id", ({ lesson, index, game }) => {
  const play = (chosen: readonly string[]) => performGame(lesson, rulesOf, index, chosen).play!;

  it("is won by its solution", () => {
    expect(play(game.solution)).toMatchObject({ kind: "over", isWon: true });
  });

  it("ends whatever the student chooses, and can be lost", () => {
    const outcomes = (chosen: readonly string[]): boolean[] => {
      const state = play(chosen);
      return state.kind === "over" ? [state.isWon] : state.options.flatMap((option) => outcomes([...chosen, option]));
    };
    expect(outcomes([])).toContain(false);
  });
});

const paxosLesson = lessons.find(({ id }) => id === "paxos")!;
const firstStep = paxosLesson.runs[1]!.steps[0]!;
const start = firstStep.moves.slice(0, 2);
const prepare = (ballot: number) => arrives("proposer A", "acceptor 3", { kind: "prepare", ballot });
const withFirstStep = (change: Partial<LessonStep>): Lesson => ({
  ...paxosLesson,
  runs: [{ steps: [{ ...firstStep, ...change }] }],
});

it("draws each copy of a duplicated message, and a message that is not lost as on its way", () => {
  const { arrows } = perform(withFirstStep({ moves: [...start, prepare(1), arrivesAgain("proposer A", "acceptor 3")] }))
    .frames[0]!.figure;
  expect(arrows.filter(({ text }) => text === "prepare(1)").map(({ to, fate }) => [to, fate])).toEqual([
    [3, "delivered"],
    [3, "delivered"],
    [1, "in transit"],
    [2, "in transit"],
  ]);
});

it("a lesson fails if a handler throws, also in a run with a bug", () => {
  const mayPromise = () => {
    throw new Error("broken");
  };
  const lesson = {
    ...paxosLesson,
    runs: [{ bug: "throws", steps: [{ ...firstStep, moves: [...start, prepare(1)] }] }],
  };
  expect(() => performLesson(lesson, () => ({ mayPromise }))).toThrow(/the run fails.*broken/);
});

describe("a lesson fails with a sentence", () => {
  it.each([
    [{ timer: "retry" }, 'timer "retry" never runs. These do: proposer.retry'],
    [{ clients: ["A"] }, 'the client "A"'],
  ])("if its ring is %j", (ring, sentence) => {
    expect(() => perform({ ...withFirstStep({}), ring })).toThrow(sentence);
  });

  it.each<[string, Partial<LessonStep>, string]>([
    ["its caption names an event that the run lacks", { caption: "[prepare(4)]" }, "this step has no such event"],
    ["its caption calls a delivered message lost", { caption: "[lost prepare(1)]" }, "this step has no such event"],
    [
      "a message arrives that was not sent",
      { moves: [arrives("proposer A", "acceptor 2")] },
      "no message from proposer A to acceptor 2 is on its way",
    ],
    [
      "its caption takes an event of this step for an earlier one",
      { caption: "[^wants cat]" },
      "earlier steps have no",
    ],
    [
      "a message lacks a named field",
      { moves: [...start, prepare(99)] },
      "from proposer A to acceptor 3 is on its way",
    ],
    [
      "a lost message arrives",
      { moves: [...start, loses("proposer A", "acceptor 3"), prepare(1)] },
      "from proposer A to acceptor 3 is on its way",
    ],
    [
      "it loses a message that was not sent",
      { moves: [loses("proposer A", "acceptor 3")] },
      "no message from proposer A to acceptor 3 is on its way",
    ],
    ["it names a handler that did not run", { handler: "accept" }, 'no handler "accept" ran'],
    ["it claims a violation that the checker does not find", { verdict: "violated" }, "C4 is not violated here"],
    ["it claims a property that was never checked", { verdict: "holds" }, "C4 was never checked"],
  ])("if %s", (_what, change, sentence) => {
    expect(() => perform(withFirstStep(change))).toThrow(sentence);
    expect(() => perform(withFirstStep(change))).toThrow(`lesson paxos, step "${firstStep.title}": `);
  });
});
