import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["fast-reads.ts", "two-phases.ts"],
  mistakes: [
    {
      name: "takes half of the processes for a majority",
      of: "fast-reads.ts",
      replaces: [["size <= io.nodes.length / 2", "size < io.nodes.length / 2"]],
      stage: "no-faults",
      property: "LIN",
    },
    {
      name: "does not write back what it read",
      of: "fast-reads.ts",
      replaces: [["versions.every(([other]) => other === tag)", "true"]],
      stage: "faults",
      property: "LIN",
    },
    {
      name: "waits for all processes",
      of: "two-phases.ts",
      replaces: [["majorityOf(io.nodes.length)", "io.nodes.length"]],
      stage: "faults",
      property: "NNAR1",
    },
    {
      name: "does not break ties between writers",
      of: "two-phases.ts",
      replaces: [["b.writer > a.writer", "false"]],
      stage: "no-faults",
      property: "LIN",
    },
    {
      name: "lets an old version overwrite a new one",
      of: "two-phases.ts",
      replaces: [["newer(s.stored, message.version)", "message.version"]],
      stage: "no-faults",
      property: "LIN",
    },
    {
      name: "counts replies to an earlier phase",
      of: "fast-reads.ts",
      replaces: [["round !== s.round || ", ""]],
      stage: "no-faults",
      property: "R1",
    },
    {
      name: "responds again for each further reply",
      of: "two-phases.ts",
      replaces: [["++s.replies !==", "++s.replies <"]],
      stage: "no-faults",
      property: "R1",
    },
  ],
};
