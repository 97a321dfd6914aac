import type { Labels } from "../../../tools/simulator/index.ts";
import { paxosLabels } from "../consensus/labels.setup.ts";

/** Diagram labels for requests, views and chains. */
export const replicationLabels: Labels = {
  ...paxosLabels,
  "indication applied": "applied({0}) = {1}",
  "indication served": "served({0}, view {1})",
  append: "append({item})",
  reply: "reply({items?})",
  "indication view": "view({0.number}, primary {0.primary:process}, backup {0.backup:process?})",
  resume: "resume(chain {chain.number}, received {received})",
  version: "version(committed {committed})",
  "timeout failed": "failed({0:process})",
  "number, primary, backup": "view {number}",
  view: "view({number}, primary {primary:process}, backup {backup:process?})",
  chain: "chain({number}, {servers:process})",
  cas: "cas({expected}, {value}, place {place?})",
  read: "read(place {place?})",
  forward: "forward(view {view?}, {request?}, {updates?})",
  "indication readReturn": "readReturn({0})",
  route: "route({number}, {updates:process}, reads {reads:process})",
};

/**
 * Shorter labels for primary-backup. A route needs only one server, which takes both reads and updates. A view needs
 * only its number, because the lane of the view service shows its servers.
 */
export const primaryBackupLabels: Labels = {
  ...replicationLabels,
  view: "view {number}",
  route: "use {updates:process}",
};
