import type { Labels } from "../../../tools/simulator/index.ts";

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

/**
 * Diagram labels for scenarios with `renumbered` clients, in which a call has two numbers. The workload's number is
 * shown as "call N", and the number that the client puts into its messages as "id N".
 */
export const renumberedRpcLabels: Labels = {
  ...rpcLabels,
  call: "id {call}: {invocation.method:text}({invocation.args.0?}, {invocation.args.1?})",
  reply: "reply to id {call}: {answer}",
  "timeout silence": "for id {0}",
  "timeout deadline": "deadline of id {0}",
  "indication executed": "executed({2:text}, id {1} of {0:process})",
  "note under way": "under way: id {1} of {0:process}",
  "note rejects a late duplicate": "rejects a late duplicate: id {1} of {0:process}",
  "note deadline passed: not executed": "deadline passed: skips id {1} of {0:process}",
};
