import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for Paxos. */
export const paxosLabels: Labels = {
  "ballot, value": "({ballot}, {value})",
  promise: "promise({ballot}, accepted {accepted?}, votes {votes?})",
  accept: "accept({vote.ballot}, {vote.value})",
  accepted: "accepted({ballot}, {value})",
  refuse: "refuse({ballot}, promised {promised})",
  "note refused": "ballot {0} refused: {1} is promised",
};
