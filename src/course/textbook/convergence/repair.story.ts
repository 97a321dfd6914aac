import type { TellingRun } from "../../../tools/simulator/index.ts";
import { passes } from "../message-path.setup.ts";
import { calls, losses, receives, timesOut } from "../scene-steps.setup.ts";

/** A read finds a stale replica. */
export const staleReplica: TellingRun = {
  title: "A replica misses a write, and a reader repairs it",
  decisions: losses(5, [3, 2, 0]),
  scenes: [
    {
      caption: "Two of three replicas acknowledge a write. The message to r2 is lost.",
      steps: [calls(0, "c0", "write", "new"), ...passes(1, "c0", "r0", "c0"), ...passes(3, "c0", "r1", "c0")],
    },
    {
      caption: "A reader gets different replies from r1 and r2, and returns the later one.",
      steps: [calls(10, "c1", "read"), ...passes(11, "c1", "r1", "c1"), ...passes(13, "c1", "r2", "c1")],
    },
    { caption: "It sends that value to r2, with the original timestamp.", steps: passes(15, "c1", "r2", "c1") },
  ],
};

/** Two replicas find the one leaf that differs. */
export const descent: TellingRun = {
  name: "descent",
  title: "Two replicas find the key that differs",
  parameters: { n: 2 },
  scenes: [
    {
      caption: "Only p0 has a write. It sends the hash of its root, node 1.",
      steps: [
        calls(0, "p0", "update", { key: "x", value: "new" }),
        timesOut(40, "p0", "compare"),
        receives(41, "p1", "p0"),
      ],
    },
    {
      caption: "The roots differ. The replicas take turns sending the children of the node that differs.",
      steps: passes(42, "p1", "p0", "p1"),
    },
    {
      caption: "One of the four leaves differs. p1 sends its content, and gets what it lacks.",
      steps: passes(44, "p1", "p0", "p1"),
    },
    {
      caption: "Now the roots are equal, and a comparison ends after one message.",
      steps: [timesOut(60, "p1", "compare"), receives(61, "p0", "p1")],
    },
  ],
};

/** Without its tombstone, a lost delete looks like a lost write. */
export const resurrection: TellingRun = {
  name: "resurrection",
  title: "A tombstone expires, and the deleted key comes back",
  parameters: { n: 2, depth: 0, graceMs: 30 },
  scenes: [
    {
      caption: "Both replicas have x.",
      steps: [
        calls(0, "p0", "update", { key: "x", value: "old" }),
        timesOut(40, "p1", "compare"),
        ...passes(41, "p1", "p0", "p1"),
      ],
    },
    {
      caption: "p0 deletes x. The tombstone expires before the next comparison.",
      steps: [calls(45, "p0", "update", { key: "x", value: null }), timesOut(75, "p0", "expire", "x")],
    },
    {
      caption: "p1 has x and p0 has not. That looks like a lost write, so p0 takes x back.",
      steps: [timesOut(80, "p0", "compare"), ...passes(81, "p0", "p1", "p0")],
    },
  ],
};
