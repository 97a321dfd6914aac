import type { TellingRun } from "../../../tools/simulator/index.ts";
import { calls, receives } from "../scene-steps.setup.ts";

/** Echoes reveal what the sender told the others. */
export const equivocation: TellingRun = {
  title: "The sender equivocates, and only one message gets a quorum",
  scenes: [
    {
      caption: "The traitor p0 sends “attack” to p1 and p2, but “retreat” to p3. Each echoes what it got.",
      steps: [
        { ms: 0, step: "fault", fault: { kind: "byzantine", at: 0, node: 0, behaviour: "arbitrary" } },
        calls(0, "p0", "broadcast", "attack"),
        ...["p0", "p1", "p2", "p3"].map((process) => receives(1, process, "p0", "send")),
      ],
    },
    {
      caption: "p1 gets three echoes of “attack”, and delivers it.",
      steps: ["p0", "p1", "p2"].map((from) => receives(2, "p1", from, "echo")),
    },
    {
      caption:
        "p3 can never get three echoes of “retreat”. It delivers “attack” if the traitor echoes that, and otherwise nothing.",
      steps: ["p1", "p2", "p3"].map((from) => receives(3, "p3", from, "echo")),
    },
  ],
  // The message to p3 becomes send(“retreat”).
  decisions: [{ name: "lie", which: 0, count: 5, value: 4 }],
};
