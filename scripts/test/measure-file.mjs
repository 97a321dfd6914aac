// A setup file: Vitest runs it before each test file. It records the file's CPU time, including its imports and the
// processes that it starts.
import { afterAll } from "vitest";
import { cpuSecondsWithChildren } from "./cpu-time.mjs";

const startSeconds = cpuSecondsWithChildren();

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads the names of fixtures from this pattern.
afterAll(({}, file) => {
  file.meta.cpuSeconds = cpuSecondsWithChildren() - startSeconds;
});
