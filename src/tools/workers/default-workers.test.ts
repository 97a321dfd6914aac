import { expect, it } from "vitest";
import { defaultWorkers } from "./default-workers.ts";

it.each([
  [16, 16_384, 16],
  [64, 512, 3],
  [8, 128, 1],
])("%i cores with %i MB get %i workers", (cores, megabytes, workers) => {
  expect(defaultWorkers(cores, megabytes * 2 ** 20)).toBe(workers);
});
