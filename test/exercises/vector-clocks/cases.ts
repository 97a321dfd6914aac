import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["counters.ts", "histories.ts", "sparse.ts"],
  mistakes: [
    {
      name: "does not count a delivery",
      of: "counters.ts",
      replaces: [["io.up.deliver(from, name, tick(s.clock, io.self))", "io.up.deliver(from, name, [...s.clock])"]],
      test: "basic",
      property: "V1",
    },
    {
      name: "merges only the sender's entry",
      of: "counters.ts",
      replaces: [["Math.max(own, clock[node]!)", "node === from ? Math.max(own, clock[node]!) : own"]],
      test: "basic",
      property: "V1",
    },
    {
      name: "adds the vectors",
      of: "counters.ts",
      replaces: [["Math.max(own, clock[node]!)", "own + clock[node]!"]],
      test: "basic",
      property: "V2",
    },
    {
      name: "advances every entry, like a Lamport clock",
      of: "counters.ts",
      replaces: [["clock[self]!++;", "clock.fill(clock[self]! + 1);"]],
      test: "basic",
      property: "V2",
    },
    {
      name: "assumes three processes",
      of: "counters.ts",
      replaces: [["nodes.map(() => 0)", "[0, 0, 0]"]],
      test: "all-faults",
      property: "protocol",
    },
    {
      name: "hands out the clock itself, and changes it later",
      of: "counters.ts",
      replaces: [["return [...clock];", "return clock;"]],
      test: "basic",
      property: "protocol",
    },
    {
      name: "sends every message twice",
      of: "histories.ts",
      replaces: [
        ["io.links.send(to, [name, s.past]);", "for (const _ of [1, 2]) io.links.send(to, [name, s.past]);"],
        [
          "s.past = new Map([...s.past, ...past,",
          "if (s.past.has('got ' + name)) return;\ns.past = new Map([...s.past, ...past,",
        ],
      ],
      test: "budget",
      property: "budget",
    },
  ],
};
