import type { Labels } from "../../../../tools/simulator/index.ts";

/** Diagram labels for Multi-Paxos and Viewstamped Replication. */
export const logLabels: Labels = {
  prepare: "prepare({ballot}, from slot {firstUnchosen})",
  promise: "promise({ballot}, votes {votes?}, chosen {chosen?})",
  accept: "accept({ballot}, slot {slot}, {command})",
  accepted: "accepted({ballot}, slot {slot})",
  "slot, command": "{slot}: {command}",
  "slot, ballot, command": "{slot}: ({ballot}, {command})",
  heartbeat: "heartbeat({ballot}, first unchosen {firstUnchosen})",
  Prepare: "Prepare(view {view}, op {op}, {command}, commit {commit})",
  DoViewChange: "DoViewChange(view {view}, {log}, normal {lastNormalView})",
  StartView: "StartView(view {view}, {log}, commit {commit})",
  RecoveryResponse: "RecoveryResponse(view {view}, {log?})",
  NewState: "NewState(view {view}, {log}, commit {commit})",
  chosen: "chosen({entries})",
};
