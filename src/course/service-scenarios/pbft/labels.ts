import type { Labels } from "../../../tools/simulator/index.ts";

/** Diagram labels for PBFT, where `v0` is view 0 and `n1` sequence number 1. */
export const pbftLabels: Labels = {
  progress: "progress(v{progress.view}, executed {progress.executed})",
  hello: "hello",
  request: "request({request.operation})",
  "pre-prepare": "pre-prepare(v{order.view}, n{order.sequence}, {order.digest:id})",
  prepare: "prepare(v{order.view}, n{order.sequence}, {order.digest:id})",
  commit: "commit(v{view}, n{sequence}, {digest:id})",
  "view-change": "view-change(v{change.view}, {change.prepared:prepared/prepared})",
  "new-view": "new-view(v{newView.view}, {newView.changes:view change/view changes})",
  reply: "reply(v{reply.view}, {reply.outcome})",
  "note executes": "executes n{0}: {1}",
  accepted: "accepted(v{order.view}, n{order.sequence}, {order.digest:id})",
  prepared: "prepared(v{order.view}, n{order.sequence}, {prepares:prepare/prepares})",
  result: "result({result?})",
  "note refuses a request whose client can't be verified": "cannot verify the request of {0:process}",
};
