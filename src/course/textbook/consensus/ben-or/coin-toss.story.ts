import type { TellingRun } from "../../../../tools/simulator/index.ts";

type Steps = TellingRun["scenes"][number]["steps"];

const receives = (ms: number, process: string, from: string): Steps[number] => ({ ms, step: "receive", process, from });

/** p0 and p1 receive their own message, then that of the other one. */
const exchange = (ms: number): Steps => [
  receives(ms, "p0", "p0"),
  receives(ms, "p1", "p1"),
  receives(ms + 1, "p0", "p1"),
  receives(ms + 1, "p1", "p0"),
];

/** Ben-Or: two processes that disagree toss coins. */
export const coinToss: TellingRun = {
  title: "Two processes disagree, and coins decide",
  parameters: { n: 3, f: 1 },
  scenes: [
    {
      caption: "p0 proposes 0 and p1 proposes 1. p2 is slow. No process may wait for it, since it could have crashed.",
      steps: [
        { ms: 0, step: "call", process: "p0", request: "propose", args: [0] },
        { ms: 0, step: "call", process: "p1", request: "propose", args: [1] },
      ],
    },
    { caption: "Round 1, phase 1: both see one 0 and one 1. Neither has a majority.", steps: exchange(1) },
    { caption: "Phase 2: no value has a majority, so each process tosses a coin. Both get 0.", steps: exchange(3) },
    { caption: "Round 2, phase 1: both see two 0.", steps: exchange(5) },
    { caption: "Phase 2: both see that 0 has a majority, and decide.", steps: exchange(7) },
  ],
};
