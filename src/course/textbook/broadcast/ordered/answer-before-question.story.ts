import type { TellingRun } from "../../../../tools/simulator/index.ts";

/** Causal broadcast: a process receives an answer before its question. */
export const answerBeforeQuestion: TellingRun = {
  title: "The answer arrives first, and is delivered second",
  scenes: [
    {
      caption: "p0 asks a question. The message to p2 is slow.",
      steps: [
        { ms: 0, step: "call", process: "p0", request: "broadcast", args: ["Who has the key?"] },
        { ms: 2, step: "receive", process: "p1", from: "p0" },
      ],
    },
    {
      caption: "p1 delivers the question and answers it. The vector clock of the answer says: after one message of p0.",
      steps: [{ ms: 5, step: "call", process: "p1", request: "broadcast", args: ["I have it."] }],
    },
    {
      caption: "p2 receives the answer first. It has not delivered the question, so it holds the answer back.",
      steps: [
        {
          ms: 7,
          step: "receive",
          process: "p2",
          from: "p1",
          message: { origin: 1, sequence: 0, message: { past: [1, 0, 0], body: "I have it." } },
        },
      ],
    },
    {
      caption: "The question arrives. p2 delivers the question, then the answer.",
      steps: [{ ms: 12, step: "receive", process: "p2", from: "p0" }],
    },
  ],
};
