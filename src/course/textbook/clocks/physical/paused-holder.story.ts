import type { TellingRun } from "../../../../tools/simulator/index.ts";

/** Leases: a process is paused while it holds one. */
export const pausedHolder: TellingRun = {
  title: "The holder of the lease is paused, and does not notice",
  model: { timing: "asynchronous" },
  parameters: { holders: 2 },
  scenes: [
    {
      caption: "Holder 1 asks for the lease and gets it for 60 ms.",
      steps: [
        { ms: 0, step: "call", process: "holder 1", request: "acquire", args: [] },
        { ms: 1, step: "receive", process: "granter", from: "holder 1" },
        { ms: 2, step: "receive", process: "holder 1", from: "granter" },
      ],
    },
    {
      caption: "Holder 1 is paused, by its garbage collector or its operating system. Its own timer stands still too.",
      steps: [{ ms: 10, step: "fault", fault: { kind: "pause", at: 10, until: 90, node: 1 } }],
    },
    {
      caption: "The lease has ended. The granter gives it to holder 2.",
      steps: [
        { ms: 70, step: "call", process: "holder 2", request: "acquire", args: [] },
        { ms: 71, step: "receive", process: "granter", from: "holder 2" },
        { ms: 72, step: "receive", process: "holder 2", from: "granter" },
      ],
    },
    {
      caption:
        "Holder 1 resumes, and only then does its timer fire. Until that moment both believe that they hold the lease. A fencing token protects shared data from the old holder: see mutex/fencing.",
      steps: [{ ms: 90, step: "timer", process: "holder 1", timer: "expiry", args: [] }],
    },
  ],
};
