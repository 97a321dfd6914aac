import { crash, type TimedExamples } from "../../timed-example.setup.ts";
import { forwarded } from "../omissions.setup.ts";

export const consensusLogExamples: TimedExamples = {
  "consensus/log": {
    calls: [[150, "p0", "propose", "a"]],
    hidesRoutine: true,
    hides: forwarded,
    parts: [
      ["p0 promise", "This run uses Multi-Paxos: p0 becomes the leader."],
      [
        "p3 committed",
        "It puts the command into slot 1, and all commit it. The parameter protocol selects one of five other protocols for the same log.",
      ],
    ],
  },
  "consensus/multi-paxos-of-four": {
    calls: [
      [150, "p0", "propose", "a"],
      [200, "p0", "propose", "b"],
    ],
    hidesRoutine: true,
    hides: { ...forwarded, "announcements of the decision": ["chosen"] },
    parts: [
      ["p0 promise", "p0 runs phase 1 once for all slots, and becomes the leader."],
      ["p3 committed(1", "The first command takes one round trip to three of the four."],
      ["p3 committed(2", "So does the next one, without a new phase 1."],
    ],
  },
  "consensus/viewstamped-of-four": {
    calls: [[1, "p0", "propose", "a"]],
    faults: [crash(3, 14, 20)],
    hidesRoutine: true,
    hides: { ...forwarded, heartbeats: ["Commit"] },
    parts: [
      ["p0 committed", "The primary p0 commits a command once three of four replicas have it in memory."],
      ["p3 recovers", "p3 crashes and loses its log."],
      [45, "It asks the others, and recovers the log from the primary."],
    ],
  },
};
