import { oneWay, type TimedExamples } from "../timed-example.setup.ts";

const addX = { kind: "add", value: "x" };
const removeX = { kind: "remove", value: "x" };

export const convergenceExamples: TimedExamples = {
  "convergence/counter": {
    set: { n: 2 },
    calls: [
      [1, "p0", "update", 2],
      [2, "p1", "update", -1],
    ],
    parts: [
      [10, "Each replica counts alone: p0 adds 2, and p1 subtracts 1."],
      [45, "They exchange their counts and take the maximum of each. Both arrive at 1."],
    ],
  },
  "convergence/operations": {
    calls: [
      [1, "p0", "update", addX],
      [10, "p1", "update", removeX],
    ],
    late: [
      [0, 2, 0],
      [1, 2, 0],
    ],
    hidesCopies: true,
    parts: [
      ["p1 changed", "p0 adds x. The operation is slow on its way to p2."],
      [20, "p1 removes x, and the removal reaches p2 first. Causal broadcast holds it back."],
      ["p2 changed", "p2 applies the addition and then the removal. All sets are empty."],
    ],
  },
  "convergence/map-by-operations": {
    calls: [
      [1, "p0", "update", { key: "x", value: "a" }],
      [3, "p2", "update", { key: "x", value: "b" }],
    ],
    hidesCopies: true,
    parts: [
      [4, "p0 and p2 write x at the same time."],
      [9, "The writes arrive in different orders. Every replica keeps the one with the higher timestamp, (1, p2)."],
    ],
  },
  "convergence/deltas": {
    set: { n: 2 },
    calls: [
      [1, "p0", "update", { key: "x", value: "a" }],
      [60, "p0", "update", { key: "y", value: "b" }],
    ],
    parts: [
      ["p0 ack", "p0 writes x and sends the change. p1 acknowledges it."],
      ["p1 changed", "p0 writes y. Its map has two keys now, but the delta carries only y."],
    ],
  },
  "convergence/observed-remove-set": {
    set: { n: 2 },
    calls: [
      [1, "p0", "update", addX],
      [50, "p0", "update", removeX],
    ],
    faults: [oneWay([0], [1], 45, 90)],
    parts: [
      ["p1 changed", "p0 adds x, and p1 learns of it."],
      [89, "p0 removes x and keeps a tombstone. p1 still sends x, but the tombstone keeps it from coming back."],
      ["p1 changed", "The tombstone reaches p1, which removes x too."],
    ],
  },
};
