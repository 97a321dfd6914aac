import type { TimedExample } from "../../../../tools/simulator/scenario/timed-example.ts";
import type { TimedExamples } from "../../timed-example.setup.ts";

const lateMajority: TimedExample["calls"] = [
  [22, "p3", "propose", "retreat"],
  ...["p0", "p1", "p2"].map((name) => [40, name, "propose", "attack"] as const),
];

export const byzantineConsensusExamples: TimedExamples = {
  "byzantine/weak-consensus": {
    calls: lateMajority,
    hides: { "messages of HotStuff": ["vote", "certified", "new-view", "proposal"] },
    parts: [
      [30, "p3 proposes “retreat” first, as a liar could."],
      [46, "The three others all propose “attack”."],
      ['p3 decide("retreat")', "HotStuff commits the first proposal. All agree, but on the value of p3."],
    ],
  },
  "byzantine/strong-consensus": {
    calls: lateMajority,
    hides: { "messages of HotStuff": ["vote", "certified", "new-view", "proposal"] },
    parts: [
      [30, "p3 proposes “retreat” first, as a liar could."],
      [46, "The three others all propose “attack”."],
      ['p3 decide("attack")', "A value needs two proposers, so one of them is honest. All decide “attack”."],
    ],
  },
};
