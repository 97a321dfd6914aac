import type { TellingRun } from "../../../../tools/simulator/index.ts";

/** A partial partition: the third process relays. */
export const aroundTheCut: TellingRun = {
  title: "A message takes the way around the cut",
  scenes: [
    {
      caption: "The link between p0 and p2 is cut. Both still reach p1.",
      steps: [
        {
          ms: 0,
          step: "fault",
          fault: { kind: "partition", at: 0, until: 1_000_000, form: "bridge", left: [0, 1], right: [1, 2] },
        },
      ],
    },
    {
      caption: "p0 sends m1 to p2. The copy for p2 is lost, the one for p1 arrives.",
      steps: [
        { ms: 10, step: "call", process: "p0", request: "send", args: [2, "m1"] },
        { ms: 12, step: "receive", process: "p1", from: "p0" },
      ],
    },
    {
      caption: "p1 relays m1, and p2 delivers it.",
      steps: [{ ms: 14, step: "receive", process: "p2", from: "p1" }],
    },
  ],
};
