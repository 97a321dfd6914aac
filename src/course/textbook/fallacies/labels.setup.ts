import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for the fallacies. */
export const fallacyLabels: Labels = {
  file: "file(version {version}, {content:byte/bytes})",
  "indication downloaded": "downloaded({0} bytes)",
};
