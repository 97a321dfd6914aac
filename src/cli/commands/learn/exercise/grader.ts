// The process that grades one hand-in. It prints a line of JSON with its imports, if it has any, and one for each
// test. A thread would not be enough: some allocations that fail end the whole process.

import type { Imports } from "../../../../course/grading/grade.ts";
import { partsOf } from "../../../../course/hand-ins/compile-hand-in.ts";
import { exerciseOf } from "../../../../course/hand-ins/load-hand-in.ts";
import type { Grading } from "./grading.ts";
import { chosenTests, runTests } from "./run-tests.ts";

const report = (value: object) => new Promise((resolve) => process.stdout.write(`${JSON.stringify(value)}\n`, resolve));

const grading = JSON.parse(process.argv[2]!) as Grading;
const exercise = (await exerciseOf(grading.file, grading.exercise))!;
// Only the bundler knows which files a hand-in imports. The grade lists them even if its worker never gets to load it.
const parts = await partsOf(grading.file, exercise);
const imports: Imports = { files: [...parts.files.keys()].slice(1), supplied: parts.supplied };
if (imports.files.length + imports.supplied.length > 0) await report(imports);
for await (const result of runTests(grading, parts, exercise, chosenTests(exercise, grading.test)))
  await report(result);
// Exit explicitly: locating an infinite loop leaves a timer behind, which would keep the process alive.
process.exit();
