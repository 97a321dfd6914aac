import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { blockAt } from "../../lesson/code-block.ts";
import { drawFigure } from "../../lesson/draw/draw-figure.ts";
import { printPalette } from "../../lesson/draw/palette.ts";
import { overlapOf } from "../../lesson/draw/place-labels.ts";
import type { Box, Shape } from "../../lesson/draw/shapes.ts";
import { arrives, type Lesson, type LessonStep, lessonParts, performLesson } from "../../lesson/index.ts";
import { paxosLesson } from "../../textbook/consensus/paxos.lesson.ts";
import { bugsOf } from "../catalog/bugs.ts";
import { lessons } from "./lessons.ts";

const perform = (lesson: Lesson) =>
  performLesson(lesson, (bug) => bugsOf(lesson.scenario).find(({ name }) => name === bug)!.rules);

const labelBoxes = (shapes: readonly Shape[]) =>
  shapes
    .filter(({ attributes }) => attributes["class"] === "label")
    .map(({ children }) => (children[0] as Shape).attributes as unknown as Box);

describe.each(lessons)("the lesson $id", (lesson) => {
  it("goes through the four parts in order, asks a question, and ends with a run that holds", () => {
    const { frames } = perform(lesson);
    expect([...new Set(frames.map(({ part }) => part))]).toEqual(lessonParts);
    const questions = frames.flatMap(({ question }) => question ?? []);
    expect(questions).not.toEqual([]);
    for (const { options } of questions) expect(options.filter(({ isRight }) => isRight)).toHaveLength(1);
    expect(frames.findLast(({ part }) => part === "why")?.verdict?.outcome).toBe("violated");
    expect(frames.at(-1)?.verdict?.outcome).toBe("holds");
    expect(lesson.problem.match(/[.?](?: |$)/g)).toHaveLength(2);
  });

  it("names events in every caption, and shows at most 13 arrows in a step", () => {
    for (const { title, caption, figure } of perform(lesson).frames) {
      expect(caption.length, title).toBeGreaterThan(1);
      expect(figure.arrows.filter(({ isCurrent }) => isCurrent).length, title).toBeLessThanOrEqual(13);
    }
  });

  it.each([
    { width: 364, height: 250 },
    { width: 840, height: 500 },
  ])("has no label that hides another or leaves a picture of $width pixels", (room) => {
    for (const { title, figure } of perform(lesson).frames) {
      const boxes = labelBoxes(drawFigure(figure, room, printPalette).shapes);
      expect(boxes, title).not.toEqual([]);
      for (const [at, box] of boxes.entries()) {
        expect(box.x >= 0 && box.x + box.width <= room.width, title).toBe(true);
        for (const other of boxes.slice(at + 1)) expect(overlapOf(box, other) / box.width, title).toBeLessThan(2);
      }
    }
  });

  it("marks a block of the real code in every step", () => {
    for (const { title, handler } of perform(lesson).frames) {
      const block = blockAt(readFileSync(handler!.file, "utf8").split("\n"), handler!.anchor);
      expect(block && block.last - block.first, title).toBeGreaterThan(1);
    }
  });
});

describe("a lesson fails with a sentence", () => {
  const withFirstStep = (change: Partial<LessonStep>): Lesson => ({
    ...paxosLesson,
    runs: [{ steps: [{ ...paxosLesson.runs[0]!.steps[0]!, ...change }] }],
  });

  it.each<[string, Partial<LessonStep>, string]>([
    ["its caption names an event that the run lacks", { caption: "[prepare(4)]" }, "the run has no such event"],
    ["its caption calls a delivered message lost", { caption: "[lost prepare(3)]" }, "the run has no such event"],
    ["a message arrives that was not sent", { moves: [arrives("p0", "p1")] }, "no such message or timer is pending"],
    ["it claims a violation that the checker does not find", { verdict: "violated" }, "C4 is not violated here"],
    ["it claims a property that was never checked", { verdict: "holds" }, "C4 was never checked"],
  ])("if %s", (_what, change, sentence) => {
    expect(() => perform(withFirstStep(change))).toThrow(sentence);
    expect(() => perform(withFirstStep(change))).toThrow('lesson paxos, step "Phase 1: ask for promises": ');
  });
});
