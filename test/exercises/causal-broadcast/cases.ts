import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["waiting.ts", "whole-past.ts", "parents.ts"],
  mistakes: [
    {
      name: "orders only the messages of one sender",
      of: "waiting.ts",
      replaces: [["count <= s.delivered[node]!", "node !== held.origin || count <= s.delivered[node]!"]],
      test: "concurrent",
      property: "CRB5",
    },
    {
      name: "counts a message in its own past",
      of: "waiting.ts",
      replaces: [["s.sent++", "++s.sent"]],
      test: "basic",
      property: "CRB1",
    },
    {
      name: "forgets its own messages that it has not delivered yet",
      of: "waiting.ts",
      replaces: [["s.delivered.with(io.self, s.sent++)", "[...s.delivered]"]],
      test: "concurrent",
      property: "CRB5",
    },
    {
      name: "releases only one message that was held back",
      of: "waiting.ts",
      replaces: [["; next = s.held.find(isReady))", "; next = undefined)"]],
      test: "concurrent",
      property: "CRB4",
    },
    {
      name: "never relays",
      of: "whole-past.ts",
      replaces: [["if (to !== io.self && to !== from)", "if (false)"]],
      test: "crashes",
      property: "CRB4",
    },
    {
      name: "relays only what comes from the origin itself",
      of: "waiting.ts",
      replaces: [["if (to !== io.self)", "if (to !== io.self && _from === message.origin)"]],
      test: "all-faults",
      property: "CRB4",
    },
    {
      name: "keeps its clock in an object with numbers as keys",
      of: "waiting.ts",
      replaces: [["held: [] })", "held: [], clock: { 0: 0 } })"]],
      test: "basic",
      property: "protocol",
    },
    {
      name: "delivers the past newest first",
      of: "whole-past.ts",
      replaces: [["of news)", "of news.toReversed())"]],
      test: "concurrent",
      property: "CRB5",
    },
  ],
};
