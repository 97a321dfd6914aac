import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["classic.ts", "layered.ts", "refusals.ts"],
  styles: [
    {
      name: "waits for a timer before its first ballot",
      of: "classic.ts",
      replaces: [["        prepare(s, io);", "io.timers.retry.set({ from: 1, to: 20 });"]],
    },
    {
      name: "retries only after seconds",
      of: "classic.ts",
      replaces: [["{ from: 100, to: 200 }", "{ from: 2000, to: 4000 }"]],
    },
  ],
  mistakes: [
    {
      name: "has ballots that are unique only among three processes",
      of: "classic.ts",
      replaces: [["io.nodes.length + io.self", "io.nodes.length + (io.self % 3)"]],
      test: "five-processes",
      property: "C4",
    },
    {
      name: "keeps the acceptances of an earlier ballot when it retries",
      of: "classic.ts",
      replaces: [
        ['    s.phase = "accepted";', 's.phase = "accepted"; s.replies = s.accepts ?? [];'],
        [
          " || s.replies.includes(from)) return;\n  s.replies.push(from);",
          ') return;\nif (!s.replies.includes(from)) s.replies.push(from);\nif (m.kind === "accepted") s.accepts = [...s.replies];',
        ],
      ],
      test: "retries",
      property: "C4",
    },
    {
      name: "relies on its own prepare to keep a ballot from being used again",
      of: "layered.ts",
      replaces: [["cell.set({ ...cell.value, read: s.rank });", ""]],
      test: "reused-ballot",
      property: "C4",
    },
    {
      name: "keeps its ballot only in memory",
      of: "classic.ts",
      replaces: [
        ["Math.max(io.disk.ballot.value,", "Math.max(s.ballot ?? 0,"],
        ["io.disk.ballot.set(ballot);", "s.ballot = ballot;"],
        ["const ballot = io.disk.ballot.value;", "const { ballot } = s;"],
      ],
      test: "reused-ballot",
      property: "C4",
    },
    {
      name: "decides alone",
      of: "classic.ts",
      replaces: [["s.best = { ballot: 0, value };\n        prepare(s, io);", "io.up.decide(value);"]],
      test: "basic",
      property: "C4",
    },
    {
      name: "proposes its own value although an acceptor has one",
      of: "classic.ts",
      replaces: [[" s.best = m.last;", ";"]],
      test: "basic",
      property: "C4",
    },
    {
      name: "takes half of an even number of processes for a majority",
      of: "classic.ts",
      replaces: [["2 * s.replies.length <= io", "2 * s.replies.length < io"]],
      test: "four-processes",
      property: "C4",
    },
    {
      name: "adopts the first reported value, not that of the highest ballot",
      of: "classic.ts",
      replaces: [["m.last.ballot > s.best.ballot", "s.best.ballot === 0"]],
      test: "all-faults",
      property: "C4",
    },
    {
      name: "forgets its promise in a crash",
      of: "classic.ts",
      replaces: [
        ["  upon: {", "  start: (_s, io) => io.disk.promised.set(io.disk.accepted.value?.ballot ?? 0),\n  upon: {"],
      ],
      test: "kept-promise",
      property: "C4",
    },
    {
      name: "forgets the accepted value in a crash",
      of: "classic.ts",
      replaces: [["  upon: {", "  start: (_s, io) => io.disk.accepted.set(null),\n  upon: {"]],
      test: "restarts",
      property: "C4",
    },
    {
      name: "counts a duplicated reply twice",
      of: "classic.ts",
      replaces: [[" || s.replies.includes(from)", ""]],
      test: "five-processes",
      property: "C4",
    },
    {
      name: "counts replies to an earlier ballot",
      of: "classic.ts",
      replaces: [[" || m.ballot !== ballot", ""]],
      test: "late-replies",
      property: "C4",
    },
    {
      name: "counts acceptances of an earlier ballot",
      of: "classic.ts",
      replaces: [["m.ballot !== ballot", '(m.kind === "promise" && m.ballot !== ballot)']],
      test: "late-replies",
      property: "C4",
    },
    {
      name: "counts acceptances of an earlier ballot, and waits before each proposal",
      of: "classic.ts",
      replaces: [
        ["m.ballot !== ballot", '(m.kind === "promise" && m.ballot !== ballot)'],
        ["        prepare(s, io);", "io.timers.retry.set({ from: 100, to: 200 });"],
      ],
      test: "late-replies",
      property: "C4",
    },
    {
      name: "does not raise its promise when it accepts",
      of: "classic.ts",
      replaces: [["io.disk.promised.set(ballot);", 'if (m.kind === "prepare") io.disk.promised.set(ballot);']],
      test: "overtaking",
      property: "C4",
    },
    {
      name: "never retries",
      of: "classic.ts",
      replaces: [["io.timers.retry.set({ from: 100, to: 200 });", ""]],
      test: "loss",
      property: "C1",
    },
  ],
};
