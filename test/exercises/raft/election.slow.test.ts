import { rmSync } from "node:fs";
import { afterAll, expect, it } from "vitest";
import { runScoredTests } from "../../../src/cli/commands/learn/exercise/run-tests.ts";
import { scoreOf, scoreTests } from "../../../src/course/grading/grade.ts";
import { findExercise } from "../../../src/course/lab/exercises/index.ts";
import { scratchFolder } from "../../e2e/cli/command.ts";
import { variedFiles, writeFiles } from "../cases.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

it("a Raft with an election, but without a log, earns 10 points", async () => {
  const replaces = [['if (s.role !== "leader") return;', "return;"]] as const;
  const file = writeFiles(folder, variedFiles("raft", { of: "figure-2.ts", replaces }));
  const results = [];
  // All other tests need basic.
  for (const test of ["election", "basic", "leader-fails"]) results.push(...(await runScoredTests(file, { test })));
  const raft = findExercise("raft")!;
  expect(scoreOf({ tests: scoreTests(raft, raft.tests, results) })).toBe(10);
});
