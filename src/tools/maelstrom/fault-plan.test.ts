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

const planOf = (kind: "partition" | "kill") =>
  faultPlan({ seed: 1, nodes: [..."abcdefg"], faults: [kind], faultIntervalMs: 100, timeLimitMs: 40_000 });

it("faults follow each other until the time limit, and begin or end once in each interval on average", () => {
  const times = planOf("kill").flatMap(({ from, until }) => [from, until]);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(times.at(-1)).toBeLessThanOrEqual(40_000);
  expect(Math.round(times.length / 100)).toBe(4);
});

it("a kill hits one node, a minority, a majority or all", () => {
  const sizes = planOf("kill").map((fault) => (fault.kind === "partition" ? 0 : new Set(fault.nodes).size));
  expect(new Set(sizes)).toEqual(new Set([1, 3, 4, 7]));
});

it("a partition cuts off one node, less than a third or the largest minority, or forms a ring", () => {
  const shapes = planOf("partition").map((fault) =>
    fault.kind === "partition" ? fault.cuts.map(([left, right]) => `${left.length}|${right.length}`).join(" ") : "",
  );
  expect(new Set(shapes)).toEqual(new Set(["1|6", "2|5", "3|4", "1|2 1|2 1|2 1|1"]));
});
