import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["figure-2.ts", "whole-log.ts"],
  mistakes: [
    {
      name: "commits beyond a short message, and steps back to any refused index",
      of: "figure-2.ts",
      replaces: [
        ["length: log.end - previous", "length: Math.min(1, log.end - previous)"],
        ["Math.min(m.commit, confirmed)", "Math.min(m.commit, log.end)"],
        ["m.index === s.sent[from] && m.index > 0", "s.sent[from]! > 0"],
        ["s.sent[from]--;", "s.sent[from] = Math.max(0, m.index - 1);"],
      ],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "counts a confirmation of an earlier term",
      of: "figure-2.ts",
      replaces: [['m.kind === "Appended" && isCurrent', 'm.kind === "Appended" && (isCurrent || m.isOk)']],
      stage: "faults",
      property: "protocol",
    },
    {
      name: "keeps its match indexes when it is elected again",
      of: "figure-2.ts",
      replaces: [["match: io.nodes.map(() => 0)", "match: io.nodes.map((node) => s.match[node] ?? 0)"]],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "the leader applies a command without replicating it",
      of: "figure-2.ts",
      replaces: [["s.match.filter((index) => index >= n).length + 1", "io.nodes.length"]],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "votes without the up-to-date check",
      of: "figure-2.ts",
      replaces: [[" && isUpToDate", ""]],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "compares only the lengths of the logs",
      of: "figure-2.ts",
      replaces: [
        [
          "m.lastTerm > lastTerm || (m.lastTerm === lastTerm && m.length >= io.disk.log.end)",
          "m.length >= io.disk.log.end",
        ],
      ],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "forgets its vote in a crash",
      of: "figure-2.ts",
      replaces: [["start: awaitLeader,", "start(s, io) { io.disk.votedFor.set(null); awaitLeader(s, io); },"]],
      stage: "faults",
      property: "ElectionSafety",
    },
    {
      name: "commits entries of earlier terms by counting replicas",
      of: "figure-2.ts",
      replaces: [[" && termAt(io, n) === io.disk.term.value", ""]],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "truncates its log after every AppendEntries",
      of: "figure-2.ts",
      replaces: [["if (termAt(io, index + 1) !== entry.term) log.cutFrom(index);", "log.cutFrom(index);"]],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "skips the check of the previous entry's term",
      of: "figure-2.ts",
      replaces: [[" && termAt(io, m.previous) === m.previousTerm", ""]],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "counts a duplicated vote twice",
      of: "figure-2.ts",
      replaces: [["s.votes.add(from).size", "s.votes.add(-s.votes.size).size"]],
      stage: "faults",
      property: "ElectionSafety",
    },
    {
      name: "commits after any one acknowledgement",
      of: "figure-2.ts",
      replaces: [["2 * holders > io.nodes.length", "holders >= 2"]],
      stage: "faults",
      property: "StateMachineSafety",
    },
    {
      name: "counts votes of an earlier term",
      of: "figure-2.ts",
      replaces: [['m.kind === "Vote" && isCurrent', 'm.kind === "Vote"']],
      stage: "faults",
      property: "ElectionSafety",
    },
  ],
};
