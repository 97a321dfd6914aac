import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["eager.ts", "layered.ts"],
  mistakes: [
    {
      name: "names the relay as the origin",
      of: "eager.ts",
      replaces: [["io.up.deliver(message.origin,", "io.up.deliver(from,"]],
      stage: "no-faults",
      property: "RB3",
    },
    {
      name: "never relays",
      of: "layered.ts",
      replaces: [["if (origin !== io.self) io.all.broadcast(message);", ""]],
      stage: "faults",
      property: "RB4",
    },
    {
      name: "relays only what comes from the origin itself",
      of: "layered.ts",
      replaces: [["if (origin !== io.self)", "if (origin !== io.self && origin === _from)"]],
      stage: "faults",
      property: "RB4",
    },
    {
      name: "delivers every copy",
      of: "eager.ts",
      replaces: [
        ["if (s.seen.has(key)) return;", "if (s.seen.has(key)) return io.up.deliver(message.origin, message.text);"],
      ],
      stage: "no-faults",
      property: "RB2",
    },
    {
      name: "keeps only the highest sequence number, although links reorder",
      of: "layered.ts",
      replaces: [[".includes(number)", ".some((seen) => seen >= number)"]],
      stage: "no-faults",
      property: "RB4",
    },
    {
      name: "sends every copy twice",
      of: "layered.ts",
      replaces: [["of io.nodes)", "of [...io.nodes, ...io.nodes])"]],
      stage: "budget",
      property: "budget",
    },
  ],
};
