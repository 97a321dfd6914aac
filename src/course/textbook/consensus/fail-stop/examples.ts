import type { TimedExample } from "../../../../tools/simulator/scenario/timed-example.ts";
import { crashAfter, detector, type TimedExamples } from "../../timed-example.setup.ts";

const threeProposals: TimedExample["calls"] = [
  [1, "p0", "propose", "a"],
  [1, "p1", "propose", "b"],
  [1, "p2", "propose", "c"],
];

export const failStopExamples: TimedExamples = {
  "consensus/flooding-uniform": {
    set: { f: 1 },
    calls: threeProposals,
    faults: [crashAfter(0, 0, 2)],
    hides: detector,
    parts: [
      [20, "p0 crashes in round 1, and only p1 receives its value a."],
      [
        70,
        "After the crash is detected, both complete round 2, in which p1 has passed a on. With f + 1 = 2 rounds, both decide a.",
      ],
    ],
  },
  "consensus/hierarchical-uniform": {
    calls: threeProposals,
    hidesCopies: true,
    hides: detector,
    parts: [
      ["p1 proposal", "The leader p0 proposes its value to all."],
      [
        "p0 decide",
        "It decides only when every live process has acknowledged. A later leader would have the same value.",
      ],
      ["p2 decide", "It broadcasts the decision."],
    ],
  },
};
