import { expect, it } from "vitest";
import { EventPacer } from "./event-pacer.ts";

it("pauses no stream below its rate or within a burst, and none for more than 50 ms", () => {
  const pacer = new EventPacer();
  const pausesOf = (count: number, timeMsOf: (at: number) => number) =>
    Array.from({ length: count }, (_, at) => pacer.pauseMsAfter(timeMsOf(at)));
  expect(Math.max(...pausesOf(9_000, (at) => 1_000 + at / 9))).toBe(0);
  expect(Math.max(...pausesOf(499, () => 3_000))).toBe(0);
  expect(pausesOf(101, () => 3_000).at(-1)).toBeCloseTo(10);
  expect(pausesOf(10_000, () => 3_000).at(-1)).toBe(50);
  expect(pacer.pauseMsAfter(3_051)).toBe(0);
});
