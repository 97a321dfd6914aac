import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["call-log.ts", "last-reply.ts"],
  mistakes: [
    {
      name: "takes a repeated text for a retry",
      of: "call-log.ts",
      replaces: [["({ id }) => id === message.id", "({ text }) => text === message.text"]],
      stage: "no-faults",
      property: "E3",
    },
    {
      name: "executes every retry",
      of: "call-log.ts",
      replaces: [["if (at < 0)", "if (true)"]],
      stage: "no-faults",
      property: "E2",
    },
    {
      name: "never retries",
      of: "call-log.ts",
      replaces: [["if (s.pending !== null) io.links.send(0, s.pending);", ""]],
      stage: "faults",
      property: "E5",
    },
    {
      name: "reuses the names of calls after a restart",
      of: "call-log.ts",
      replaces: [["io.incarnation", "0"]],
      stage: "faults",
      property: "E3",
    },
    {
      name: "keeps the table of calls in memory only",
      of: "last-reply.ts",
      replaces: [["io.disk.latest.set(s.latest);", ""]],
      stage: "faults",
      property: "E2",
    },
    {
      name: "executes a late copy of an older call",
      of: "last-reply.ts",
      replaces: [[" || number < known", ""]],
      stage: "no-faults",
      property: "E2",
    },
    {
      name: "accepts the reply to an earlier call",
      of: "last-reply.ts",
      replaces: [[" || message.number !== io.disk.number.value", ""]],
      stage: "no-faults",
      property: "E3",
    },
    {
      name: "retries before a reply can arrive",
      of: "call-log.ts",
      replaces: [["retryMs = 60", "retryMs = 4"]],
      stage: "budget",
      property: "budget",
    },
  ],
};
