import { expect, it } from "vitest";
import { feedbackNames } from "../../src/cli/commands/learn/exercise/feedback-names.ts";
import { gradeCases, gradesCsv, gradesJson } from "../../src/cli/commands/learn/exercise/grade-formats.ts";
import {
  cautionText,
  classText,
  closingText,
  fileText,
  testText,
} from "../../src/cli/commands/learn/exercise/grade-text.ts";
import type { Grading } from "../../src/cli/commands/learn/exercise/grading.ts";
import {
  doubtAbout,
  type Grade,
  importsText,
  scoreOf,
  scoreTests,
  stagesPassed,
} from "../../src/course/grading/grade.ts";
import { budgetResult } from "../../src/course/grading/judge-test.ts";
import { variableHint } from "../../src/course/grading/variable-hint.ts";
import { findExercise } from "../../src/course/lab/exercises/index.ts";
import type { Trace } from "../../src/model/index.ts";
import { shortJson } from "../support/short-json.ts";

const exercise = findExercise("raft")!;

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
  expect(grades.map(scoreOf)).toEqual([10, 15, 20, 36, 44, 62, 71, 83, 95, 100]);
});

it("counts no stage after one that failed", () => {
  const grades = [failing("concurrent"), failing("figure-8"), failing("exhaustive"), failing("budget"), failing()];
  expect(grades.map(stagesPassed)).toEqual([0, 1, 2, 3, 5]);
});

it("passes no stage without tests in a grade that was interrupted", () => {
  const small = { ...exercise, tests: exercise.tests.slice(0, 1) };
  const tests = scoreTests(small, small.tests, [{ test: "election", outcome: "unknown", summary: "interrupted" }]);
  expect(stagesPassed({ file: "a.ts", source: "a.ts", exercise: small, tests })).toBe(0);
});

it("passes a stage without tests if the earlier ones pass", () => {
  const small = { ...exercise, tests: exercise.tests.slice(0, 1) };
  const tests = scoreTests(small, small.tests, [{ test: "election", outcome: "holds", summary: "" }]);
  expect(stagesPassed({ file: "a.ts", source: "a.ts", exercise: small, tests })).toBe(5);
});

it("scores a single test without those that it needs", () => {
  const tests = exercise.tests.filter(({ name }) => name === "loss");
  expect(scoreOf({ tests: scoreTests(exercise, tests, [{ test: "loss", outcome: "holds", summary: "" }]) })).toBe(8);
});

it("begins the reason of a failed hand-in with its imports, and says if an undecided test may have cost points", () => {
  const results = [
    { test: "basic", outcome: "holds", summary: "" },
    { test: "concurrent", outcome: "holds", summary: "" },
    { test: "loss", outcome: "violated", summary: "it is wrong" },
    { test: "restarts", outcome: "unknown", summary: "interrupted" },
  ] as const;
  const imports = { files: ["a.ts", "b.ts"], supplied: ["course/links"] };
  const grade = { ...failing(), tests: scoreTests(exercise, exercise.tests, results), imports };
  const said = "It uses course/links, which the exercise supplies. It imports a.ts and b.ts.";
  expect(importsText(imports)).toBe(said);
  expect(gradesCsv([grade], 1, undefined)).toContain(
    `"${said} it is wrong. The score may be too low, because the test restarts is undecided: interrupted"`,
  );
});

it.each([
  ["was interrupted", { test: "concurrent", outcome: "unknown", summary: "interrupted" }],
  ["ran out of memory", undefined],
] as const)("doubts the score if the grader %s before a test that needs no failed one", (_, last) => {
  const results = [
    { test: "election", outcome: "holds", summary: "" },
    { test: "basic", outcome: "violated", summary: "it is wrong" },
    ...(last === undefined ? [] : [last]),
  ] as const;
  const grade = { ...failing(), tests: scoreTests(exercise, exercise.tests, results) };
  expect(gradesCsv([grade], 1, undefined)).toContain("too low, because grading ended before the test leader-fails");
});

it("doubts only a failed grade beside an unopened archive, and none that is stuck in the first test", () => {
  const imports = { files: [], supplied: [], unopened: ["final.7z"] };
  const stuck = scoreTests(exercise, exercise.tests, [{ test: "election", outcome: "violated", summary: "it loops" }]);
  const grades = [{ ...failing("loss"), imports }, { ...failing(), imports }, { tests: stuck }];
  expect(grades.map(doubtAbout)).toEqual([expect.stringContaining("an archive may have"), undefined, undefined]);
});

it("names the line and the file of a variable outside the state", () => {
  const files = new Map([
    ["main.ts", "const limit = 3;"],
    ["relay.ts", "\nconst seen = new Set<string>();"],
  ]);
  expect(variableHint(files)).toMatch(/^Line 2 of relay.ts declares a variable outside the state/);
  expect(variableHint(new Map([...files].slice(0, 1)))).toBe("");
});

it.each(["=1", "+1", "-1", "@a", " =1", "\ta"])("keeps the name %j from being a formula in a spreadsheet", (file) => {
  expect(gradesCsv([{ ...failing(), file }], 1, undefined)).toContain(`\r\n"'${file}",`);
});

it("appends the seed and the score to the columns of the CSV file", () => {
  expect(gradesCsv([failing("figure-8")], 7, undefined)).toMatch(
    /"reason","seed","score"\r\n.*"not run","","",7,83\r\n$/,
  );
});

const terminal = { width: 80, colour: false, ascii: false, paint: (text: string) => text };
const grading = { seed: 7, drawing: terminal } as unknown as Grading;

it("reports a class that passed, failed, was undecided and was refused, as text, CSV, JSON and JUnit", () => {
  const chosen = exercise.tests.filter(({ name }) => /^(basic|concurrent|loss|all-faults|budget)$/.test(name));
  const short = {
    ...exercise,
    tests: chosen.map((test, at) => ({ ...test, needs: at === 0 ? [] : [chosen[at - 1]!.name] })),
  };
  const gradeOf = (file: string, outcomes: readonly ("holds" | "violated" | "unknown")[]): Grade => {
    const results = outcomes.map((outcome, at) => ({
      test: chosen[at]!.name,
      outcome,
      summary: `summary ${at}`,
      ...(outcome === "holds" &&
        at < 4 && { runs: 10 + at, cases: [["Validity", 0] as const, ["Progress", at] as const] }),
      ...(outcome === "violated" && { property: `P${at}`, replay: `replay ${at}`, counterexample: `diagram ${at}` }),
    }));
    return { file, source: `${file}/raft.ts`, exercise: short, tests: scoreTests(short, short.tests, results) };
  };
  const failed = gradeOf("bob", ["holds", "violated", "holds", "violated", "unknown"]);
  const refusal = { outcome: "violated", summary: 'no "export"' } as const;
  const grades = [
    gradeOf("ann", ["holds", "holds", "holds", "holds", "holds"]),
    failed,
    gradeOf("cem", ["holds", "holds", "unknown"]),
    { file: "=dee", source: undefined, exercise: undefined, tests: [], refusal },
  ];
  const { handIns } = gradesJson([failed], 7, ["bob.html"]) as { handIns: { stages: object[]; tests: object[] }[] };
  const { stages, tests, ...handIn } = handIns[0]!;
  const lines = [
    ...failed.tests.map((_, at) => testText(failed.tests, at, terminal)),
    closingText(failed, grading, terminal),
    ...grades.map((grade) => fileText(grade, grading, terminal)),
    classText(grades, grading),
    cautionText(grades, grading, terminal),
    gradesCsv(grades, 7, exercise).replaceAll("\r", ""),
    ...[handIn, ...stages, ...tests, ...gradeCases(grades.slice(0, 2))].map(shortJson),
  ];
  return expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("grades.golden.txt");
});

it("allows exactly the budget, and counts no message of a process to itself", () => {
  const events = [1, 0, 1].map((peer, id) => ({ id, at: id, kind: "send", node: 0, peer }));
  const judge = (messagesMax: number) => budgetResult({ events } as unknown as Trace, messagesMax);
  expect(judge(2)).toEqual({ outcome: "holds", summary: "2 messages; the limit is 2" });
  expect(judge(1)).toMatchObject({ outcome: "violated", property: "budget", summary: "2 messages; the limit is 1" });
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
  [
    ["ann", "bob"].map((who) => `${"A long title ".repeat(5)}_${who}_attempt_2027_raft.ts`),
    ["ann_attempt_2027_raft", "bob_attempt_2027_raft"],
  ],
])("gives the feedback pages of %j distinct and harmless names", (files, stems) => {
  expect(feedbackNames(files)).toEqual(stems.map((stem) => `${stem}.html`));
});
