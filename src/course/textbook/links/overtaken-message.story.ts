import type { TellingRun } from "../../../tools/simulator/index.ts";

/** FIFO links: the second message arrives first. */
export const overtakenMessage: TellingRun = {
  title: "The second message arrives first",
  scenes: [
    {
      caption: "p0 sends m1, then m2, with the numbers 0 and 1.",
      steps: [
        { ms: 0, step: "call", process: "p0", request: "send", args: [1, "m1"] },
        { ms: 1, step: "call", process: "p0", request: "send", args: [1, "m2"] },
      ],
    },
    {
      caption: "m2 arrives first. p1 has not delivered number 0, so it holds m2 back.",
      steps: [{ ms: 3, step: "receive", process: "p1", from: "p0", message: { sequence: 1, message: "m2" } }],
    },
    {
      caption: "m1 arrives. p1 delivers m1, then m2.",
      steps: [{ ms: 8, step: "receive", process: "p1", from: "p0" }],
    },
  ],
};
