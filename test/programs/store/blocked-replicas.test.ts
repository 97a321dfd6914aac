import { expect, it } from "vitest";
import { canStore } from "./blocked-replicas.ts";

it.each([
  ["one voter is both blocked and behind", [0, 1, 2], [], [1, 1], true],
  ["a voter and a learner are stuck", [0, 1, 2], [], [1, 3], true],
  ["two of three voters are stuck", [0, 1, 2], [], [1, 2], false],
  ["two of four voters are stuck", [0, 1, 2, 3], [], [1, 3], false],
  ["two of the three outgoing voters are stuck", [0, 1, 3], [0, 1, 2], [1, 2], false],
])("a cluster in which %s is judged by its majorities", (_, voters, votersOutgoing, stuck, expected) => {
  expect(canStore({ voters, votersOutgoing, learners: [] }, stuck)).toBe(expected);
});
