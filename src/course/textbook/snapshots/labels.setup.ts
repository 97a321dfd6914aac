import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for causal histories and transfers. */
export const snapshotLabels: Labels = {
  "indication local": "local({0}), {1:text}",
  "indication sent": "sent({1}), {2:text}",
  "indication deliver": "deliver({1}), {2:text}",
  "message, stamp": "{message}, {stamp:text}",
  transfer: "transfer({name:text}: amount {amount})",
  "request transfer": "transfer({2:text}: amount {1} to {0:process})",
  "name, amount": "{name:text}: amount {amount}",
};
