import type { Labels } from "../../../tools/simulator/index.ts";
import { paxosLabels } from "../consensus/labels.setup.ts";

/** Diagram labels for probes and views. */
export const membershipLabels: Labels = {
  ...paxosLabels,
  "indication suspect": "suspect({0:process}, incarnation {1?})",
  "indication alive": "alive({0:process}, incarnation {1?})",
  "indication left": "left({0:process}, incarnation {1?})",
  "timeout suspicion": "suspicion({0:process})",
  "indication view": "view({0}, {1:process})",
  "members, messages": "{members:process}, {messages}",
  flush: "flush({messages}, view {view})",
  data: "data({messages}, view {view})",
  ping: "ping({target:process}, {gossip?})",
  "ping-req": "ping-req({target:process}, {gossip?})",
  ack: "ack({target:process}, {gossip?})",
  "gossip[]": "{0:process} {1:text} {2}",
  sync: "sync({gossip})",
  list: "list({gossip})",
  "indication dead": "dead({0:process}, incarnation {1?})",
};
