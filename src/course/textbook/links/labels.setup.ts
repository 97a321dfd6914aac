import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for sessions and packets. */
export const linkLabels: Labels = {
  packet: "packet({data}, index {index} of {count})",
  open: "open(session {session})",
  accept: "accept(session {session})",
  acknowledge: "acknowledge(next {next})",
  end: "end(session {session})",
  "timeout tick": "tick({0:process})",
};
