import type { TimedExample } from "../../../../tools/simulator/scenario/timed-example.ts";
import type { TimedExamples } from "../../timed-example.setup.ts";

const one: TimedExample["calls"] = [[1, "p0", "broadcast", "m"]];

export const gossipExamples: TimedExamples = {
  "broadcast/gossip-eager": {
    set: { n: 6, fanOut: 2, rounds: 2 },
    calls: one,
    parts: [
      [7, "p0 tells two processes, chosen at random."],
      [20, "Each of them tells two more. No process sends to all, yet the message spreads."],
    ],
  },
  "broadcast/gossip-lazy": {
    set: { n: 4, fanOut: 2, rounds: 1, oneStoresOf: 1 },
    calls: [
      [1, "p0", "broadcast", "a"],
      [20, "p0", "broadcast", "b"],
    ],
    lost: [[0, 3, 0]],
    parts: [
      [10, "The copy of a for p3 is lost."],
      [26, "When b arrives, p3 notices the gap."],
      ['p3 deliver(p0, "b")', "p3 asks two others for a. They have kept it, and p3 delivers both."],
    ],
  },
  "broadcast/rumour-mongering": {
    set: { n: 4, k: 1 },
    calls: one,
    parts: [
      [30, "A process that has the rumour keeps telling it to random others."],
      [200, "A receiver that has it already replies “known”. The sender then loses interest and stops."],
    ],
  },
};
