import { expect, it } from "vitest";
import { feedbackNames } from "../../src/cli/commands/learn/exercise/feedback-names.ts";
import { type Grade, scoreOf, scoreTests, stagesPassed } from "../../src/cli/commands/learn/exercise/grade.ts";
import { gradesCsv } from "../../src/cli/commands/learn/exercise/grade-formats.ts";
import { raftExercise as exercise } from "../../src/course/textbook/consensus/raft/exercise/exercise.ts";

const failing = (...names: readonly string[]): Grade => {
  const results = exercise.tests.map(
    ({ name }) => ({ test: name, outcome: names.includes(name) ? "violated" : "holds", summary: "" }) as const,
  );
  return { file: "a.ts", source: "a.ts", exercise, tests: scoreTests(exercise, exercise.tests, results) };
};

it("scores a failure of a simple test below the failure of all harder ones, however lucky their runs", () => {
  const hardest = ["figure-8", "re-election", "stale-refusal", "stable-leader", "exhaustive", "budget"];
  const grades = [
    failing("basic"),
    failing("concurrent"),
    failing("loss", "partitions", "restarts"),
    failing("restarts"),
    failing("all-faults", "four-servers", "five-servers"),
    failing("five-servers"),
    failing(...hardest),
    failing("figure-8"),
    failing("budget"),
    failing("processes"),
  ];
  expect(grades.map(scoreOf)).toEqual([0, 10, 20, 36, 44, 62, 71, 83, 95, 100]);
});

it("counts no stage after one that failed", () => {
  const grades = [failing("concurrent"), failing("figure-8"), failing("exhaustive"), failing("budget"), failing()];
  expect(grades.map(stagesPassed)).toEqual([0, 1, 2, 3, 5]);
});

it("appends the seed and the score to the columns of the CSV file", () => {
  expect(gradesCsv([failing("figure-8")], 7, undefined)).toMatch(
    /"reason","seed","score"\r\n.*"not run","","",7,83\r\n$/,
  );
});

it.each([
  [["class/ann.ts"], ["ann"]],
  [
    ["ann/raft.ts", "bob/raft.ts"],
    ["ann-raft", "bob-raft"],
  ],
  [
    ["Zoë.ts", "zoe\u0308.ts.txt", "zoë 2.ts"],
    ["Zoë", "zoë.2", "zoë-2"],
  ],
  [
    ["...ts", "a:b.ts", "NUL.ts", `${"x".repeat(250)}.ts`],
    ["hand-in", "a-b", "hand-in-NUL", "x".repeat(56)],
  ],
])("gives the feedback pages of %j distinct and harmless names", (files, stems) => {
  expect(feedbackNames(files)).toEqual(stems.map((stem) => `${stem}.html`));
});
