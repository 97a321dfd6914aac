import { expect, it } from "vitest";
import { faultPlan } from "./fault-plan.ts";

it("the first partition of challenge 3c lasts at least 5 s, whatever the seed", () => {
  const settings = {
    nodes: ["n0", "n1", "n2"],
    faults: ["partition"],
    faultIntervalMs: 10_000,
    timeLimitMs: 20_000,
  } as const;
  const firsts = Array.from({ length: 500 }, (_, seed) => faultPlan({ ...settings, seed })[0]!);
  expect(Math.min(...firsts.map(({ from, until }) => Math.round(until - from)))).toBe(5_000);
});
