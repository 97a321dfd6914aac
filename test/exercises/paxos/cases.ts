import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["classic.ts", "layered.ts"],
  mistakes: [
    {
      name: "decides alone",
      of: "classic.ts",
      replaces: [["s.best = { ballot: 0, value };\n        prepare(s, io);", "io.up.decide(value);"]],
      stage: "no-faults",
      property: "C4",
    },
    {
      name: "proposes its own value although an acceptor has one",
      of: "classic.ts",
      replaces: [[" s.best = m.last;", ";"]],
      stage: "no-faults",
      property: "C4",
    },
    {
      name: "takes half of an even number of processes for a majority",
      of: "classic.ts",
      replaces: [["2 * s.replies.length <= io", "2 * s.replies.length < io"]],
      stage: "no-faults",
      property: "C4",
    },
    {
      name: "adopts the first reported value, not that of the highest ballot",
      of: "classic.ts",
      replaces: [["m.last.ballot > s.best.ballot", "s.best.ballot === 0"]],
      stage: "faults",
      property: "C4",
    },
    {
      name: "forgets its promise in a crash",
      of: "classic.ts",
      replaces: [
        ["  upon: {", "  start: (_s, io) => io.disk.promised.set(io.disk.accepted.value?.ballot ?? 0),\n  upon: {"],
      ],
      stage: "faults",
      property: "C4",
    },
    {
      name: "forgets the accepted value in a crash",
      of: "classic.ts",
      replaces: [["  upon: {", "  start: (_s, io) => io.disk.accepted.set(null),\n  upon: {"]],
      stage: "faults",
      property: "C4",
    },
    {
      name: "counts a duplicated reply twice",
      of: "classic.ts",
      replaces: [[" || s.replies.includes(from)", ""]],
      stage: "faults",
      property: "C4",
    },
    {
      name: "counts replies to an earlier ballot",
      of: "classic.ts",
      replaces: [[" || m.ballot !== ballot", ""]],
      stage: "faults",
      property: "C4",
    },
    {
      name: "counts acceptances of an earlier ballot",
      of: "classic.ts",
      replaces: [["m.ballot !== ballot", '(m.kind === "promise" && m.ballot !== ballot)']],
      stage: "faults",
      property: "C4",
    },
    {
      name: "counts acceptances of an earlier ballot, and waits before each proposal",
      of: "classic.ts",
      replaces: [
        ["m.ballot !== ballot", '(m.kind === "promise" && m.ballot !== ballot)'],
        ["        prepare(s, io);", "io.timers.retry.set({ from: 100, to: 200 });"],
      ],
      stage: "faults",
      property: "C4",
    },
    {
      name: "does not raise its promise when it accepts",
      of: "classic.ts",
      replaces: [["io.disk.promised.set(ballot);", 'if (m.kind === "prepare") io.disk.promised.set(ballot);']],
      stage: "faults",
      property: "C4",
    },
    {
      name: "never retries",
      of: "classic.ts",
      replaces: [["io.timers.retry.set({ from: 100, to: 200 });", ""]],
      stage: "no-faults",
      property: "C1",
    },
  ],
};
