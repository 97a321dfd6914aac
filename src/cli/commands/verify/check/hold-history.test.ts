import { expect, it } from "vitest";
import { claimOf, holdHistory } from "./hold-history.ts";
import { parseHistory } from "./parse-history.ts";

const budget = { seconds: -1, bytesMax: 2 ** 30, initial: undefined, sequentialKeys: false, linearizableKeys: false };

it.each([
  ["set", "linearizable", "add", [1], undefined, 1],
  ["g-set", "linearizable", "add", [1], "k", 1],
  ["counter", "linearizable", "add", 1, undefined, 1],
  ["g-counter", "linearizable", "add", 1, "k", 1],
  ["set", "interval", "add", [1], undefined, 0],
  ["register", "linearizable", "write", 1, undefined, 0],
])(
  "suggests the interval check at a limit only where it helps: %s, %s",
  async (model, consistency, f, read, key, hints) => {
    const events = [
      { process: 0, type: "invoke", f, value: 1 },
      { process: 0, type: "ok", f, value: 1 },
      { process: 0, type: "invoke", f: "read", value: null },
      { process: 0, type: "ok", f: "read", value: read },
    ];
    const text = events.map((event) => JSON.stringify({ ...event, key })).join("\n");
    const { history } = parseHistory([{ name: "history.jsonl", text }], { format: "jsonl" });
    const { reason = "" } = holdHistory(history, await claimOf(history, { model, consistency }, ""), budget);
    expect(reason).toContain("time limit exceeded");
    expect(reason.match(/--consistency interval/g) ?? []).toHaveLength(hints);
  },
);
