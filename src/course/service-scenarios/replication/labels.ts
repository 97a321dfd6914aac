import type { Labels } from "../../../tools/simulator/index.ts";
import { raftMessageLabels } from "../../textbook/consensus/raft/labels.setup.ts";

/** Diagram labels for clients and replicas. */
export const serviceLabels: Labels = {
  ...raftMessageLabels,
  space: "space(full {isLow})",
  command: "{command.kind}",
  results: "results({results})",
  "queries refused": "queries refused({why})",
  "open refused": "open refused({why})",
  "commands refused": "commands refused({why})",
  opened: "opened(session {session:id})",
  close: "close(session {session:id})",
  execute: "execute({run.commands})",
  executed: "executed({ends})",
  answer: "{answer}",
  redirect: "redirect({leader:process})",
  "index, hash": "hash({index}, {hash:id})",
  part: "part({number}, index {index})",
  "indication result": "result({0}, {1.result})",
  "indication applied": "applied({0}, {2})",
  query: "query({queries})",
  pushed: "pushed({results})",
  progress: "progress({position})",
  held: "held({holdMs} ms)",
};

/** Diagram labels for the replicated counter, whose commands carry an author only for the checker. */
export const counterLabels: Labels = {
  "by, author, number": "add({by})",
  "request execute": "execute(call {0}: {1})",
  "request query": "query(call {0}, {2:text})",
  "indication outcome": "outcome(call {0}: {1})",
  "indication result": "result(call {0}: {1.result})",
  "indication applied": "applied({2} at index {0})",
  query: "query({queries:query/queries})",
};
