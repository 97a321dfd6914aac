import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["fast-reads.ts", "two-phases.ts", "quorum-calls.ts"],
  styles: [
    {
      name: "remembers every message that it has received",
      of: "two-phases.ts",
      replaces: [
        [
          "const { id } = message;",
          "const { id } = message; s.seen = [...(s.seen ?? []).slice(-8), from + message.kind];",
        ],
      ],
    },
  ],
  mistakes: [
    {
      name: "takes half of the processes for a majority",
      of: "fast-reads.ts",
      replaces: [["size <= io.nodes.length / 2", "size < io.nodes.length / 2"]],
      test: "four-processes",
      property: "LIN",
    },
    {
      name: "does not write back what it read",
      of: "fast-reads.ts",
      replaces: [["versions.every(([other]) => other === tag)", "true"]],
      test: "concurrent",
      property: "LIN",
    },
    {
      name: "does not wait for its write-back",
      of: "two-phases.ts",
      replaces: [
        [
          'if (message.kind === "found") impose(s, io);',
          'if (message.kind === "found") { impose(s, io); if (s.writing === null) { s.id++; io.up.readReturn(s.best.value); } }',
        ],
      ],
      test: "exhaustive",
      property: "LIN",
    },
    {
      name: "waits for all processes",
      of: "two-phases.ts",
      replaces: [["majorityOf(io.nodes.length)", "io.nodes.length"]],
      test: "crashes",
      property: "NNAR1",
    },
    {
      name: "orders writes by the wall clock",
      of: "two-phases.ts",
      replaces: [["s.best.time + 1", 'io.clock("wall")']],
      test: "all-faults",
      property: "LIN",
    },
    {
      name: "does not break ties between writers",
      of: "two-phases.ts",
      replaces: [["b.writer > a.writer", "false"]],
      test: "concurrent",
      property: "LIN",
    },
    {
      name: "lets an old version overwrite a new one",
      of: "two-phases.ts",
      replaces: [["newer(s.stored, message.version)", "message.version"]],
      test: "concurrent",
      property: "LIN",
    },
    {
      name: "counts replies to an earlier phase",
      of: "fast-reads.ts",
      replaces: [["round !== s.round || ", ""]],
      test: "basic",
      property: "R1",
    },
    {
      name: "responds again for each further reply",
      of: "two-phases.ts",
      replaces: [["++s.replies !==", "++s.replies <"]],
      test: "basic",
      property: "R1",
    },
    {
      name: "skips the write-back if two replies agree",
      of: "fast-reads.ts",
      replaces: [
        ["versions.every(([other]) => other === tag)", "versions.filter(([other]) => other === tag).length >= 2"],
      ],
      test: "stalled-write",
      property: "LIN",
    },
    {
      name: "skips the write-back if the counters agree, although the writers differ",
      of: "fast-reads.ts",
      replaces: [["other === tag", "Math.floor(other / n) === Math.floor(tag / n)"]],
      test: "stalled-write",
      property: "LIN",
    },
    {
      name: "compares counters as text",
      of: "quorum-calls.ts",
      replaces: [["a.counter > b.counter", "String(a.counter) > String(b.counter)"]],
      test: "many-requests",
      property: "LIN",
    },
  ],
};
