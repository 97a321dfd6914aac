import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for locks. */
export const mutexLabels: Labels = {
  token: "token(entries {served}, queue {queue:process?})",
  "indication stored": "stored({0}, token {1})",
  "indication granted": "granted(token {0})",
  grant: "grant(token {token})",
  read: "read(token {token})",
  written: "written(token {token})",
  release: "release(token {token})",
  refused: "refused(token {token})",
};
