import { expect, it } from "vitest";
import type { TestGrade } from "../../../../course/grading/grade.ts";
import type { ExerciseTest } from "../../../../course/textbook/exercise.setup.ts";
import { feedbackPage } from "./feedback-page.ts";

const failed = (name: string, property: string): TestGrade => ({
  test: { name, text: "", points: 1 } as ExerciseTest,
  result: { test: name, outcome: "violated", summary: property, property, diagram: `diagram of ${name}` },
  score: 0,
  blockedBy: [],
});

it("draws one counterexample for each violated property, and links the other tests to it", () => {
  const tests = [failed("loss", "AC1"), failed("restarts", "AC1"), failed("partitions", "AC5")];
  const grade = { file: "ann.ts", source: undefined, exercise: undefined, tests };
  const page = feedbackPage(grade, { exercise: undefined, seed: 1 });
  expect(page.match(/diagram of \w+/g)).toEqual(["diagram of loss", "diagram of partitions"]);
  expect(page).toMatch(
    /The test restarts failed[\s\S]*<a href="#loss">loss<\/a> has a counterexample[\s\S]*--test restarts/,
  );
});

it("has the score and the commands that repeat a test, without the teacher's folders, and needs no other file", () => {
  const tests = [failed("loss", "AC1")];
  const grade = { file: "class/ann", source: "class/ann/src/mine.ts", exercise: undefined, tests };
  const page = feedbackPage(grade, { exercise: "private/own.ts", seed: 4711 });
  expect(page).toContain("0 of 1 point");
  expect(page).toContain("npx quorate exercise check mine.ts --exercise own.ts --seed 4711 --test loss<");
  expect(page).toContain(`content="default-src 'none';`);
});
