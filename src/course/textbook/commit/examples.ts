import { ballots } from "../consensus/omissions.setup.ts";
import { crash, type TimedExamples } from "../timed-example.setup.ts";

export const commitExamples: TimedExamples = {
  "commit/cooperative-termination": {
    calls: [
      [0, "participant 1", "vote", 1, "yes"],
      [0, "participant 2", "vote", 1, "yes"],
      [5, "coordinator", "commit", 1],
    ],
    lost: [[0, 2, 1]],
    faults: [crash(0, 25)],
    parts: [
      ["coordinator decide", "Both participants vote yes, and the coordinator decides to commit."],
      ["coordinator crashes", "The decision for participant 2 is lost, and the coordinator crashes."],
      ["participant 2 decide(1", "Participant 2 is in doubt. It asks participant 1, which knows the outcome."],
    ],
  },
  "commit/total-order": {
    calls: [
      [0, "participant 1", "vote", 1, "yes"],
      [0, "participant 2", "vote", 1, "yes"],
      [5, "client", "commit", 1],
    ],
    faults: [crash(0, 12)],
    hidesCopies: true,
    hides: { "messages of Paxos": [...Object.values(ballots).flat(), "accept"] },
    hidesRoutine: true,
    parts: [
      ["client crashes", "The client begins the transaction and crashes."],
      [
        "participant 2 decide",
        "The participants broadcast their votes in total order. Each counts them itself and commits, without a coordinator.",
      ],
    ],
  },
};
