// Runs inside Vitest: selects the tests, and reports what each one covers or finds.
import "../../../test/support/fast-check-seed.ts";
import { readFileSync } from "node:fs";
import { afterEach, beforeEach, type RunnerTestCase, type TestError } from "vitest";
import { cpuSeconds } from "../../cpu-seconds.ts";
import { finish, job, send } from "./channel.ts";
import { isAboutGoal, isLeftOut, lineIn } from "./no-finds.ts";
import { takeCoverage } from "./probe.ts";

const keyOf = ({ file, fullTestName }: RunnerTestCase): string => `${file.name.replace(/js$/, "ts")}: ${fullTestName}`;

/** The line of the test file in which it failed. */
const failedLine = ({ file }: RunnerTestCase, { stack = "" }: TestError): string =>
  readFileSync(file.filepath, "utf8").split("\n")[lineIn(stack, file.name) - 1] ?? "";

/** What a file executes outside its tests counts for all of them. */
const shared = new Map<string, readonly number[]>();
let startedAt = 0;

beforeEach(({ task, skip }) => {
  const { name } = task.file;
  shared.set(name, [...(shared.get(name) ?? []), ...takeCoverage().infected]);
  if (isLeftOut(name, task.fullTestName) || (job.kind === "tests" && !job.keys.includes(keyOf(task)))) skip();
  startedAt = cpuSeconds();
});

afterEach(({ task }) => {
  if (task.result?.state === "skip") return;
  const [error] = task.result?.errors ?? [];
  const key = keyOf(task);
  if (error !== undefined) {
    const text = `${key}: ${error.message.split("\n")[0]}`;
    if (job.kind !== "tests") send({ kind: "original fails", text });
    else if (error.name === "AssertionError" && isAboutGoal(failedLine(task, error))) send({ kind: "ignored", text });
    else finish({ kind: "found", text, threw: error.name !== "AssertionError" });
  } else if (job.kind === "profile tests") {
    const infected = [...new Set([...shared.get(task.file.name)!, ...takeCoverage().infected])];
    send({ kind: "test", file: task.file.name, key, seconds: cpuSeconds() - startedAt, infected });
  }
});
