import type { Labels } from "../../../tools/simulator/index.ts";
import { paxosLabels } from "../consensus/labels.setup.ts";

/** Diagram labels for votes and decisions. */
export const commitLabels: Labels = {
  ...paxosLabels,
  prepare: "prepare({ballot?})",
  vote: "vote({participant:process}, {vote:text})",
  phase1b: "phase1b({ballot}, {accepted.value:text})",
  phase2a: "phase2a({ballot}, {votes:text})",
  phase2b: "phase2b({ballot}, {votes:text})",
};
