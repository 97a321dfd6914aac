import type { Labels } from "../../simulate/index.ts";

/** Diagram labels for remote calls. */
export const rpcLabels: Labels = {
  "timeout silence": "for call {0}",
  reply: "reply {call}: {answer}",
  "indication executed": "executed({2:text}, call {1} of {0:process})",
  "request like": "like(call {0})",
  "indication like": "like(call {0}) = {1}",
  "request likeAs": "likeAs(call {0}, user {1})",
  "indication likeAs": "likeAs(call {0}) = {1}",
  "request add": "add(call {0}, {1})",
  "request remove": "remove(call {0}, {1})",
  "request has": "has(call {0}, {1})",
  "indication add": "add(call {0}) = {1}",
  "indication remove": "remove(call {0}) = {1}",
  "indication has": "has(call {0}) = {1}",
  "indication failed": "failed(call {0}, {1})",
  "note under way": "under way: call {1} of {0:process}",
  "note rejects a late duplicate": "rejects a late duplicate: call {1} of {0:process}",
  "note deadline passed: not executed": "deadline passed: skips call {1} of {0:process}",
  "note another version: refused": "refuses version {1} of {0:process}",
  call: "call {call}: {invocation.method:text}({invocation.args.0?}, {invocation.args.1?})",
};
