import type { TellingRun } from "../../../tools/simulator/index.ts";
import { partitions, passes } from "../message-path.setup.ts";
import { calls, crashes, receives, timesOut } from "../scene-steps.setup.ts";

const first = "participant 1";
const second = "participant 2";

const allVoteYes = {
  caption: "The coordinator asks for the votes. Both participants vote yes, and are uncertain.",
  steps: [
    calls(0, first, "vote", 1, "yes"),
    calls(0, second, "vote", 1, "yes"),
    calls(5, "coordinator", "commit", 1),
    receives(6, first, "coordinator"),
    receives(6, second, "coordinator"),
  ],
};

/** The schedule in which two-phase commit blocks. */
export const survivorsDecide: TellingRun = {
  name: "crash",
  title: "The coordinator dies, and the survivors decide",
  parameters: { participants: 2 },
  scenes: [
    allVoteYes,
    { caption: "The coordinator crashes. Here two-phase commit would block.", steps: [crashes(7, 0)] },
    {
      caption: "Participant 1 takes over and finds both uncertain. So no process can have committed, and both abort.",
      steps: [timesOut(81, first, "each[1].takeOver"), ...passes(82, first, second, first, second)],
    },
  ],
};

/** Three-phase commit in a partition, where the two sides decide differently. */
export const splitDecision: TellingRun = {
  name: "partition",
  title: "A partition splits the decision",
  model: { timing: "asynchronous" },
  parameters: { participants: 2 },
  scenes: [
    allVoteYes,
    {
      caption: "A partition cuts off participant 2. Only participant 1 receives the precommit.",
      steps: [
        receives(7, "coordinator", second),
        partitions(8, [0, 1], [2]),
        ...passes(9, first, "coordinator", first, "coordinator"),
      ],
    },
    {
      caption: "The coordinator takes participant 2 for dead, and commits.",
      steps: [timesOut(34, "coordinator", "each[1].round"), receives(35, first, "coordinator")],
    },
    {
      caption: "Participant 2 takes the others for dead. It is uncertain, so it aborts.",
      steps: [timesOut(156, second, "each[1].takeOver"), timesOut(181, second, "each[1].round")],
    },
  ],
};
