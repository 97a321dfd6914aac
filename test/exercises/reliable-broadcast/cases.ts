import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["eager.ts", "layered.ts", "watermarks.ts"],
  styles: [
    {
      name: "tests its state with instanceof",
      of: "eager.ts",
      replaces: [
        ["const key = `${message", "if (!(s.seen instanceof Set)) s.seen = new Set();\nconst key = `${message"],
      ],
    },
    {
      name: "relays in batches, on a 10 ms tick",
      of: "eager.ts",
      replaces: [
        ["new Set() }),", "new Set(), out: [] }), start: (_s, io) => io.timers.tick.set(10),"],
        ['{ kind: "data", origin: io.self, text }', "[{ origin: io.self, text }]"],
        ["deliver(s, io, from, message) {", "deliver(s, io, _from, batch) { for (const message of batch) {"],
        ["key)) return;", "key)) continue;"],
        [
          "for (const to of io.nodes) if (to !== io.self && to !== from) io.links.send(to, message);",
          "s.out = [...s.out, message]; }",
        ],
        [
          "  upon: {",
          "upon: { timer: { tick(s, io) { if (s.out.length > 0) for (const to of io.nodes) io.links.send(to, s.out); s.out = []; io.timers.tick.set(10); } },",
        ],
      ],
    },
  ],
  mistakes: [
    {
      name: "names the relay as the origin",
      of: "eager.ts",
      replaces: [["io.up.deliver(message.origin,", "io.up.deliver(from,"]],
      test: "basic",
      property: "RB3",
    },
    {
      name: "never relays",
      of: "layered.ts",
      replaces: [["if (origin !== io.self) io.all.broadcast(message);", ""]],
      test: "crashes",
      property: "RB4",
    },
    {
      name: "relays only what comes from the origin itself",
      of: "layered.ts",
      replaces: [["if (origin !== io.self)", "if (origin !== io.self && origin === _from)"]],
      test: "all-faults",
      property: "RB4",
    },
    {
      name: "delivers every copy",
      of: "eager.ts",
      replaces: [
        ["if (s.seen.has(key)) return;", "if (s.seen.has(key)) return io.up.deliver(message.origin, message.text);"],
      ],
      test: "basic",
      property: "RB2",
    },
    {
      name: "keeps only the highest sequence number, although links reorder",
      of: "layered.ts",
      replaces: [[".includes(number)", ".some((seen) => seen >= number)"]],
      test: "concurrent",
      property: "RB4",
    },
    {
      name: "sends every copy twice",
      of: "layered.ts",
      replaces: [["of io.nodes)", "of [...io.nodes, ...io.nodes])"]],
      test: "budget",
      property: "budget",
    },
  ],
};
