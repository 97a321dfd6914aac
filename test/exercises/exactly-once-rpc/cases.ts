import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["call-log.ts", "last-reply.ts", "durable-counter.ts"],
  styles: [
    {
      name: "sends its replies in batches",
      of: "last-reply.ts",
      replaces: [
        [
          "init: () => ({ latest: new Map() }),",
          "init: () => ({ latest: new Map(), batch: [] }), settled(s, io) { for (const [to, m] of s.batch.splice(0)) io.links.send(to, m); },",
        ],
        ['io.links.send(from, { kind: "reply",', 's.batch.push([from, { kind: "reply",'],
        ["s.latest.get(from)!.length) });", "s.latest.get(from)!.length) }]);"],
      ],
    },
    {
      name: "sends only from a periodic timer, and reads the clock",
      of: "call-log.ts",
      replaces: [
        [
          "        io.links.send(0, s.pending);\n        io.timers.retry.set(retryMs);",
          's.askedAt = io.clock("monotonic");',
        ],
        ["io.timers.retry.cancel();", ""],
        ["pending: null }),", "pending: null }), start: (_s, io) => io.timers.retry.set(5),"],
        ["retryMs = 60", "retryMs = 25"],
      ],
    },
  ],
  mistakes: [
    {
      name: "takes a repeated text for a retry",
      of: "call-log.ts",
      replaces: [["({ id }) => id === message.id", "({ text }) => text === message.text"]],
      test: "basic",
      property: "E3",
    },
    {
      name: "executes every retry",
      of: "call-log.ts",
      replaces: [["if (at < 0)", "if (true)"]],
      test: "concurrent",
      property: "E2",
    },
    {
      name: "never retries",
      of: "call-log.ts",
      replaces: [["if (s.pending !== null) io.links.send(0, s.pending);", ""]],
      test: "loss",
      property: "E5",
    },
    {
      name: "reuses the names of calls after a restart",
      of: "call-log.ts",
      replaces: [["io.incarnation", "0"]],
      test: "restarts",
      property: "E3",
    },
    {
      name: "keeps the table of calls in memory only",
      of: "last-reply.ts",
      replaces: [["io.disk.latest.set(s.latest);", ""]],
      test: "restarts",
      property: "E2",
    },
    {
      name: "executes a late copy of an older call",
      of: "last-reply.ts",
      replaces: [[" || number < known", ""]],
      test: "concurrent",
      property: "E2",
    },
    {
      name: "accepts the reply to an earlier call",
      of: "last-reply.ts",
      replaces: [[" || message.number !== io.disk.number.value", ""]],
      test: "concurrent",
      property: "E3",
    },
    {
      name: "retries before a reply can arrive",
      of: "call-log.ts",
      replaces: [["retryMs = 60", "retryMs = 4"]],
      test: "budget",
      property: "budget",
    },
    {
      name: "compares call numbers as text",
      of: "durable-counter.ts",
      replaces: [["message.number > last.number", "String(message.number) > String(last.number)"]],
      test: "many-requests",
      property: "E3",
    },
  ],
};
