import type { TellingRun } from "../../../tools/simulator/index.ts";

type Steps = TellingRun["scenes"][number]["steps"];

/** A replica sends its state, and it arrives. */
export const gossips = (ms: number, process: string, to: string): Steps => [
  { ms, step: "timer", process, timer: "gossip", args: [] },
  { ms: ms + 1, step: "receive", process: to, from: process },
];

/** Last writer wins: of two concurrent writes one is lost. */
export const lostWrite: TellingRun = {
  title: "Two replicas write at the same time, and one write is lost",
  parameters: { n: 2 },
  scenes: [
    {
      caption: "Both replicas accept a write without asking the other one.",
      steps: [
        { ms: 0, step: "call", process: "p0", request: "update", args: ["tea"] },
        { ms: 0, step: "call", process: "p1", request: "update", args: ["coffee"] },
      ],
    },
    {
      caption: "p0 sends its state. Both writes have time 1, so the higher process id wins: p1 keeps “coffee”.",
      steps: gossips(20, "p0", "p1"),
    },
    {
      caption: "p1 sends its state. Now both replicas agree on “coffee”, and “tea” is lost.",
      steps: gossips(40, "p1", "p0"),
    },
  ],
};
