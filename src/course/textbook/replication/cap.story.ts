import type { TellingRun } from "../../../tools/simulator/index.ts";
import { partitions } from "../message-path.setup.ts";
import { calls, timesOut } from "../scene-steps.setup.ts";

const beginning: TellingRun["scenes"] = [
  {
    caption: "The link fails. West completes a write, of which east cannot learn.",
    steps: [partitions(30, [0], [1]), calls(35, "west", "write", 1)],
  },
  {
    caption: "A client reads at east. To east, this run looks exactly like one without the write.",
    steps: [calls(40, "east", "read")],
  },
];

/** Availability without consistency. */
export const capAnswers: TellingRun = {
  name: "answer",
  title: "Answer: available, but stale",
  parameters: { choice: "answer", both: true },
  scenes: [
    ...beginning,
    {
      caption: "East answers with its copy, 0, although the write of 1 had completed.",
      steps: [timesOut(90, "east", "noReply")],
    },
  ],
};

/** Consistency without availability. */
export const capWaits: TellingRun = {
  name: "wait",
  title: "Wait: consistent, but unavailable",
  parameters: { choice: "wait" },
  scenes: [
    ...beginning,
    {
      caption: "East waits. It never gives a wrong answer, and while the partition lasts it gives none.",
      steps: [timesOut(90, "east", "noReply")],
    },
  ],
};
