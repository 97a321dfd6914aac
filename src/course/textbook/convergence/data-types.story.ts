import type { TellingRun } from "../../../tools/simulator/index.ts";
import { calls, receives } from "../scene-steps.setup.ts";
import { gossips } from "./lost-write.story.ts";

/** Two concurrent writes. Last-writer-wins would lose one of them, but this register keeps both. */
export const siblings: TellingRun = {
  title: "Two replicas write at the same time, and both values stay",
  parameters: { n: 2 },
  scenes: [
    {
      caption: "Both replicas accept a write.",
      steps: [calls(0, "p0", "update", "tea"), calls(0, "p1", "update", "coffee")],
    },
    { caption: "Neither version vector dominates the other, so p1 shows both values.", steps: gossips(20, "p0", "p1") },
    {
      caption: "p1 resolves the conflict. Its new vector dominates both, so p0 drops “tea”.",
      steps: [calls(30, "p1", "update", "both"), ...gossips(40, "p1", "p0")],
    },
  ],
};

/** A remove affects only the writes that it has observed. */
export const writeBeatsRemove: TellingRun = {
  title: "A write wins over a concurrent remove",
  parameters: { n: 2 },
  scenes: [
    {
      caption: "Both replicas have one bottle of milk in the cart.",
      steps: [calls(0, "p0", "update", { key: "milk", value: "1" }), ...gossips(20, "p0", "p1")],
    },
    {
      caption: "p0 changes the amount while p1 removes the milk.",
      steps: [
        calls(30, "p0", "update", { key: "milk", value: "2" }),
        calls(30, "p1", "update", { key: "milk", value: null }),
      ],
    },
    {
      caption: "The remove has not seen the new write, so both replicas keep it.",
      steps: [...gossips(40, "p1", "p0"), ...gossips(50, "p0", "p1")],
    },
  ],
};

/** An insert by index would land in the wrong place. */
export const concurrentEdits: TellingRun = {
  title: "Two users type at the same time",
  parameters: { n: 2, broadcast: "best-effort" },
  scenes: [
    {
      caption: "Both replicas show “B”.",
      steps: [calls(0, "p0", "update", { kind: "insert", index: 0, value: "B" }), receives(1, "p1", "p0")],
    },
    {
      caption: "p0 types “A” at index 0, and p1 types “C” at index 1.",
      steps: [
        calls(10, "p0", "update", { kind: "insert", index: 0, value: "A" }),
        calls(10, "p1", "update", { kind: "insert", index: 1, value: "C" }),
      ],
    },
    {
      caption: "Index 1 would give “ACB” at p0. But the operation says “after B”, so both show “ABC”.",
      steps: [receives(11, "p0", "p1"), receives(12, "p1", "p0")],
    },
  ],
};
