import type { TellingRun } from "../../../tools/simulator/index.ts";
import { calls, crashes, receives, type Step, timesOut } from "../scene-steps.setup.ts";

/** The bully election of van Steen and Tanenbaum's figure. */
export const coordinatorCrashes: TellingRun = {
  title: "The coordinator p7 crashes, p4 notices, and p6 wins",
  parameters: { n: 8 },
  scenes: [
    {
      caption: "p7 crashes. p4 starts an election, and asks p5, p6 and p7.",
      steps: [crashes(1, 7), calls(2, "p4", "elect")],
    },
    {
      caption: "p5 and p6 reply, and start their own elections. p4 now waits for the result.",
      steps: [receives(3, "p5", "p4"), receives(4, "p6", "p4"), receives(5, "p4", "p5"), receives(6, "p4", "p6")],
    },
    { caption: "p6 replies to p5 too.", steps: [receives(7, "p6", "p5"), receives(8, "p5", "p6")] },
    {
      caption: "p6 gets no reply from p7, and announces itself.",
      steps: [timesOut(39, "p6", "noReply"), ...[0, 1, 2, 3, 4, 5].map((node) => receives(40, `p${node}`, "p6"))],
    },
  ],
};

const roundFromP3 = (ms: number): readonly Step[] =>
  [0, 1, 2, 3].map((node) => receives(ms + node, `p${node}`, `p${(node + 3) % 4}`));

/** Chang–Roberts: two elections merge into one. */
export const twoInitiators: TellingRun = {
  title: "Two processes start at once, and there is one winner",
  parameters: { ring: "ascending" },
  scenes: [
    {
      caption: "p0 and p2 send their ids to their successors.",
      steps: [calls(0, "p0", "elect"), calls(0, "p2", "elect")],
    },
    {
      caption: "p1 and p3 replace them by their own, higher ids. p2 participates already, so it discards id 1.",
      steps: [receives(1, "p1", "p0"), receives(2, "p3", "p2"), receives(3, "p2", "p1")],
    },
    { caption: "Id 3 passes all processes and returns: p3 has won.", steps: roundFromP3(4) },
    { caption: "The result goes round once.", steps: roundFromP3(8) },
  ],
};
