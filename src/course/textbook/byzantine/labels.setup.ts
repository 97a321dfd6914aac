import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for relayed orders, signatures and blocks. */
export const byzantineLabels: Labels = {
  "path, value": "{value} via {path:process}",
  "value, signatures": "{value} signed by {signatures.signer:process}",
  vote: "vote(view {vote.view}, {vote.block:id})",
  certified: "certified(view {qc.view}, {qc.votes:vote/votes})",
  chain: "chain({blocks.miner:text})",
  "request mine": "mine",
  "indication confirmed": "confirmed(block {0}, mined by {1:text})",
  final: "final({echoes.0}, {echoes:echo/echoes})",
  proposal: "proposal(view {block.view}, {block.command?}, QC {qc.view})",
  "new-view": "new-view(view {view}, QC {qc.view})",
  fetch: "fetch(after view {afterView}, QC {qc.view})",
  branch: "branch({blocks:block/blocks}, QC {qc.view})",
};
