import { readFileSync, rmSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { placeOf } from "../../src/course/lab/syllabus/lesson-links.ts";
import { lessons } from "../../src/course/lab/syllabus/lessons.ts";
import { type LessonAddress, parseAddress } from "../../src/studio/page/address.ts";
import { stepIdsOf } from "../../src/tools/lesson-engine/step-ids.ts";
import { quorate, scratchFolder } from "../e2e/cli/command.ts";
import { gradesOf } from "../exercises/grading.ts";
import { releasedFile } from "./release.ts";

const steps = readFileSync(releasedFile("0.3.0", "lesson-steps.txt"), "utf8").trim().split("\n");

/** A link with the part, scenario and bug of the step that it opens today. */
const stepAt = (link: string): string => {
  const address = parseAddress(link) as LessonAddress;
  const { id, step } = placeOf(address.id, address.step);
  const lesson = lessons.find((one) => one.id === id)!;
  const facts = lesson.runs.flatMap(({ scenario = lesson.scenario, bug = "-", ...run }) =>
    run.steps.map(({ part }) => `${part} ${scenario.id} ${bug}`),
  );
  return `${link} ${facts[stepIdsOf(lesson).indexOf(step!)]}`;
};

/** The game of placing linearization points includes a run that is not linearizable, which ABD can't produce. */
const withTodaysScenario = (line: string): string =>
  line.startsWith("#lesson/linearizability/9 ") ? line.replace("abd-one-writer", "majority-voting") : line;

it("the link to each step of 0.3.0 opens a step with the same part, scenario and bug", () => {
  expect(steps.map((line) => stepAt(line.split(" ")[0]!))).toEqual(steps.map(withTodaysScenario));
});

it("a lecturer's lesson for 0.3.0 still runs, with its game", () => {
  const folder = scratchFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const written = quorate(["studio", "--out", folder, "--lessons", releasedFile("0.3.0", "crash.lesson.ts")]);
  expect(written).toMatchObject({ status: 0, stdout: expect.stringContaining("#lesson/sender-crashes") });
});

it("a hand-in that passed in 0.3.0 still passes", () => {
  expect(gradesOf([releasedFile("0.3.0", "hand-in.ts")])).toMatchObject([{ result: "passed" }]);
});
