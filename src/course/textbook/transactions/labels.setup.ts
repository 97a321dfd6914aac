import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for reads and appends. */
export const transactionLabels: Labels = {
  read: "read(key {key}, {value?})",
  append: "append(key {key}, {value})",
  "request transact": "transact({0})",
  "indication committed": "committed({0})",
};
