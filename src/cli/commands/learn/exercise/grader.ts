// The process that grades one hand-in. It prints a line of JSON for each test. A thread would not be enough: some
// allocations that fail end the whole process.

import { exerciseOf } from "../../../../course/hand-ins/load-hand-in.ts";
import type { Grading } from "./grading.ts";
import { chosenTests, runTests } from "./run-tests.ts";

const grading = JSON.parse(process.argv[2]!) as Grading;
const exercise = (await exerciseOf(grading.file, grading.exercise))!;
for await (const result of runTests(grading, exercise, chosenTests(exercise, grading.test)))
  await new Promise((resolve) => process.stdout.write(`${JSON.stringify(result)}\n`, resolve));
// Exit explicitly: locating an infinite loop leaves a timer behind, which would keep the process alive.
process.exit();
