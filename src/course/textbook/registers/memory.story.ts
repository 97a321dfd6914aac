import type { TellingRun } from "../../../tools/simulator/index.ts";
import { passes } from "../message-path.setup.ts";
import { calls, receives } from "../scene-steps.setup.ts";

/** Sequential consistency allows a stale read. */
export const staleButSequential: TellingRun = {
  name: "stale-read",
  title: "Sequentially consistent, but not linearizable",
  scenes: [
    {
      caption: "p1 writes. The sequencer p0 orders the write, and it returns.",
      steps: [calls(0, "p1", "write", "x", "a"), ...passes(1, "p1", "p0", "p1")],
    },
    {
      caption: "Later p2 still reads null. The order “read, write” explains that, although real time contradicts it.",
      steps: [calls(10, "p2", "read", "x")],
    },
    { caption: "The write arrives, and p2 reads it.", steps: [receives(20, "p2", "p0"), calls(21, "p2", "read", "x")] },
  ],
};

/** Causal consistency is too weak for Dekker's mutual exclusion. */
export const dekkerFails: TellingRun = {
  name: "dekker",
  title: "Causally consistent, but not sequentially consistent",
  parameters: { order: "causal", program: "dekker" },
  scenes: [
    {
      caption: "Each process raises its flag. The writes are concurrent, so causal broadcast does not order them.",
      steps: [
        calls(0, "p0", "write", "x", "up"),
        calls(0, "p1", "write", "y", "up"),
        receives(1, "p0", "p0"),
        receives(1, "p1", "p1"),
      ],
    },
    {
      caption: "Each finds the other flag down, and would enter the critical section. No single order allows that.",
      steps: [calls(2, "p0", "read", "y"), calls(2, "p1", "read", "x")],
    },
  ],
};

/** A write in IVY waits until the copies are gone. */
export const invalidation: TellingRun = {
  title: "A write invalidates the copy of a reader",
  scenes: [
    {
      caption: "p1 has a page fault, and gets a copy from p0, which is manager and owner.",
      steps: [calls(0, "p1", "read", "x"), ...passes(1, "p1", "p0", "p0", "p1", "p0")],
    },
    { caption: "The next read needs no message.", steps: [calls(10, "p1", "read", "x")] },
    {
      caption: "p2 wants to write. The manager first invalidates the copy of p1.",
      steps: [calls(20, "p2", "write", "x", "a"), ...passes(21, "p2", "p0", "p1", "p0")],
    },
    { caption: "The page moves to p2, its new owner.", steps: passes(30, "p0", "p0", "p2", "p0") },
  ],
};
