import { crash, detector, type TimedExamples } from "../timed-example.setup.ts";

export const membershipExamples: TimedExamples = {
  "membership/group": {
    set: { n: 3, f: 1 },
    faults: [crash(2, 10)],
    hides: { ...detector, "messages of Paxos": ["prepare", "promise", "refuse", "ballot", "accepted"] },
    parts: [
      ["p2 crashes", "p2 crashes."],
      [
        140,
        "The others detect the crash and propose a view without p2. Paxos decides it, so both install the same view.",
      ],
    ],
  },
};
