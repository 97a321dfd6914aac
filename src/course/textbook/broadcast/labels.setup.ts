import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for gossip and acknowledgements. */
export const gossipLabels: Labels = {
  acknowledgement: "acknowledgement({origin:process}, message {sequence})",
  request: "request(message {sequence} of {origin:process}, for {missedBy:process})",
  known: "known(message {sequence} of {origin:process})",
  "timeout giveUp": "giveUp(message {1} of {0:process})",
  "indication logged": "logged({0})",
  "relayed, past": "{relayed}, past {past}",
};
