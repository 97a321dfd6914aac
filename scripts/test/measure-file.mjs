// A setup file: Vitest runs it before each test file. It records the file's CPU time, including its imports and the
// processes that it starts. For `npm run test:sources`, it also records the functions that the tests call.
import { afterAll, beforeAll } from "vitest";
import { cpuSecondsWithChildren } from "./cpu-time.mjs";

const startSeconds = cpuSecondsWithChildren();
let endRecord;

// What runs while modules load is not part of a test.
beforeAll(async () => {
  if (process.env.QUORATE_RECORD_CALLS === "1")
    endRecord = await (await import("./called-functions.mjs")).recordCalls();
});

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads the names of fixtures from this pattern.
afterAll(async ({}, file) => {
  file.meta.cpuSeconds = cpuSecondsWithChildren() - startSeconds;
  file.meta.calls = await endRecord?.();
});
