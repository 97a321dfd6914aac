import { ballots } from "../consensus/omissions.setup.ts";
import { crash, type TimedExamples } from "../timed-example.setup.ts";

export const replicationExamples: TimedExamples = {
  "replication/compare-and-set": {
    calls: [
      [1, "p1", "cas", null, "a"],
      [2, "p2", "cas", null, "b"],
    ],
    hidesCopies: true,
    parts: [
      [8, "p1 and p2 both try to replace null. The sequencer p0 gives each command its place in the order, from 0."],
      [
        "p2 casReturn(false)",
        "The replicas follow that order. The command of p1 finds null and returns true. That of p2 finds “a” and returns false.",
      ],
    ],
  },
  "replication/compare-and-set-consensus": {
    calls: [
      [5, "p1", "cas", null, "a"],
      [60, "p2", "cas", null, "b"],
    ],
    faults: [crash(0, 0)],
    hidesCopies: true,
    hides: ballots,
    parts: [
      [
        "p1 casReturn(true)",
        "p0 has crashed. The other two are a majority: they agree on the command of p1, which succeeds.",
      ],
      ["p2 casReturn(false)", "The command of p2 comes second in the agreed order, and fails."],
    ],
  },
  "replication/account": {
    calls: [
      [1, "p1", "execute", { kind: "deposit", dollars: 100 }],
      [2, "p2", "execute", { kind: "interest", percent: 1 }],
    ],
    hidesCopies: true,
    hides: { outputs: ["output"] },
    parts: [
      [8, "One branch deposits $100 while another adds 1 % interest. The sequencer p0 puts the deposit first."],
      [14, "Every replica applies both commands in that order, and ends at $1,111."],
    ],
  },
  "replication/by-broadcast": {
    calls: [
      [1, "p1", "update", "a"],
      [2, "p2", "update", "b"],
    ],
    hidesCopies: true,
    parts: [
      [8, "p1 and p2 append to a text at the same time. Appends don't commute, so they need total order."],
      [
        14,
        "All replicas follow the order of the sequencer p0 and get “ab”. The parameters select other data and weaker broadcasts.",
      ],
    ],
  },
};
