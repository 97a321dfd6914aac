import { exercises } from "../../src/course/lab/exercises/index.ts";
import { casesOf } from "./cases.ts";
import { testCases } from "./grading.ts";

for (const exercise of exercises) testCases(exercise, await casesOf(exercise));
