import { expect, it } from "vitest";
import { topologyOf } from "./topologies.ts";

it.each([
  ["line", "1 02 13 24 35 46 5"],
  ["grid", "13 024 15 046 135 24 3"],
  ["total", "123456 023456 013456 012456 012356 012346 012345"],
  ["tree", "12 034 056 1 1 2 2"],
  ["tree2", "12 034 056 1 1 2 2"],
  ["tree3", "123 0456 0 0 1 1 1"],
  ["tree4", "1234 056 0 0 0 1 1"],
] as const)("in a %s, the neighbours of seven nodes are %s", (name, neighbours) => {
  const lists = Object.values(topologyOf(name, [..."0123456"]));
  expect(lists.map((list) => list.join("")).join(" ")).toBe(neighbours);
});
