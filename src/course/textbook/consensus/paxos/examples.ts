import type { TimedExample } from "../../../../tools/simulator/scenario/timed-example.ts";
import { crash, detector, type TimedExamples } from "../../timed-example.setup.ts";
import { notes } from "../omissions.setup.ts";

const duel = "p0 has promises from a majority for its ballot.";
const threeProposals: TimedExample["calls"] = [
  [1, "p0", "propose", "a"],
  [1, "p1", "propose", "b"],
  [1, "p2", "propose", "c"],
];

export const paxosExamples: TimedExamples = {
  "consensus/flp": {
    calls: [
      [1, "p0", "propose", 0],
      [13, "p1", "propose", 1],
    ],
    seed: 2,
    late: [
      [0, 1, 1],
      [0, 2, 1],
      [0, 1, 5],
      [0, 1, 6],
      [0, 2, 4],
      [0, 2, 5],
    ],
    // The accept messages of p1 take even longer.
    decisions: [
      [3, 2],
      [3, 3],
      [5, 1],
      [5, 2],
    ].map(([link, count]) => ({ name: "delay", which: link!, count: count!, value: 960 })),
    hides: { ...notes, "announcements of acceptance": ["accepted"] },
    parts: [
      [24, "p0 has promises for ballot 3. Its accept messages are delayed until p1 has promises for ballot 4."],
      ["p0 refuse", "So ballot 3 is refused. Now the accept messages of p1 are delayed."],
      [
        "p1 refuse",
        "p0 starts ballot 6, and ballot 4 is refused. No process has crashed, and none has decided. An adversary can keep this up forever.",
      ],
    ],
  },
  "consensus/paxos": {
    calls: [[5, "p1", "propose", "a"]],
    faults: [crash(2, 0)],
    parts: [
      [15, "p2 has crashed. p1 asks for promises for its ballot, and has a majority with p0."],
      ["p1 decide", "Both accept its value. A majority has accepted a, so it is decided."],
    ],
  },
  "consensus/paxos-safety": {
    calls: [
      [1, "p0", "propose", "a"],
      [8, "p2", "propose", "b"],
    ],
    hides: { ...notes, "announcements of acceptance": ["accepted"] },
    parts: [
      [12, duel],
      ["p0 refuse", "p2 interrupts with a higher ballot, so the others refuse p0. Such duels can go on forever."],
      [
        "p2 decide",
        "A promise tells p2 that a was accepted, so it proposes a instead of b. The processes never disagree.",
      ],
    ],
  },
  "consensus/paxos-safety-of-four": {
    calls: [
      [1, "p0", "propose", "a"],
      [8, "p3", "propose", "b"],
    ],
    hides: { ...notes, "announcements of acceptance": ["accepted"] },
    parts: [
      [12, duel],
      ["p0 refuse", "p3 interrupts with a higher ballot, so the others refuse p0. Such duels can go on forever."],
      [
        "p3 decide",
        "A promise tells p3 that a was accepted, so it proposes a instead of b. The processes never disagree.",
      ],
    ],
  },
  "consensus/paxos-led": {
    calls: threeProposals,
    hides: { ...detector, "announcements of the decision": ["chosen"] },
    parts: [
      [11, "All three have a value, but only the trusted leader p2 starts a ballot."],
      ["p2 decide", "No other ballot interrupts it, and all decide its value."],
    ],
  },
};
