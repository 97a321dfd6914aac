import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for timestamps and pages. */
export const registerLabels: Labels = {
  "counter, writer": "({counter}, {writer:process})",
  "key, value": "{key:text} = {value}",
  fault: "fault({access:text} {key})",
  forward: "forward({access:text} {key}, to {to:process})",
  page: "page({access:text} {key}, {value})",
  question: "write({question})",
  answer: "reply({answer})",
  "timestamp, value": "{value} at {timestamp}",
  "ts, value": "{value} at {ts}",
  "key, value, place": "{key:text} = {value}, place {place}",
  "key, value, past": "{key:text} = {value}, past {past}",
};
