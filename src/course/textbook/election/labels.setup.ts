import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for elections. */
export const electionLabels: Labels = {
  "indication elected": "elected({0:process})",
  "note discards": "discards {0:process}",
};
