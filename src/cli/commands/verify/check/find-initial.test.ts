import { expect, it } from "vitest";
import { readHistory } from "../../../../tools/checkers/index.ts";
import { call, failed, type Lines, textOf } from "../../../../tools/checkers/test-support/recorded-lines.ts";
import { plainTerminal } from "../../../../tools/reports/text/terminal-text.ts";
import { checkText } from "./check-report.ts";
import { findInitial } from "./find-initial.ts";
import { claimOf, holdHistory } from "./hold-history.ts";

const read = (value: unknown, f = "read"): Lines => call(1, f, null, value);
const txn = (...parts: readonly (readonly unknown[])[]): Lines => call(0, "txn", parts);

const reportOn = async (lines: Lines, initial?: unknown, seconds = 600) => {
  const history = readHistory(textOf(lines));
  const claim = await claimOf(history, {}, "");
  const budget = { seconds: 600, bytesMax: 2 ** 26, initial, sequentialKeys: false, linearizableKeys: false };
  const verdict = holdHistory(history, claim, budget);
  expect(verdict.verdict).toBe("violated");
  const holdsWithInitial = findInitial(history, claim, verdict, { ...budget, seconds });
  return { ...claim, title: "", format: "jsonl", history, verdict, holdsWithInitial, seconds: 0 };
};

const fromZero = [read(0), call(0, "write", 3), read(3)];

it.each<[string, Lines, string | undefined, unknown?]>([
  ["a register", fromZero, "0"],
  ["a register with a wrong --initial", [read(null), call(0, "write", 3), read(3)], "null", 5],
  ["a compare-and-set", [call(0, "cas", ["a", "b"]), read("b")], '"a"'],
  ["a store", [call(0, "read", ["k", null], ["k", 0]), call(0, "read", ["l", null], ["l", 0])], "0"],
  ["a counter", [call(0, "add", 2), read(102), call(0, "add", 1), read(103)], "100"],
  ["a set", [call(0, "add", 2), read([2, 7])], "[7]"],
  ["a queue", [call(0, "enqueue", 2), read(8, "dequeue"), read(7, "dequeue"), read(2, "dequeue")], "[8,7]"],
  ["transactions", [txn(["r", "x", 0], ["r", "y", 0]), txn(["w", "x", 1]), txn(["r", "x", 1])], "0"],
  ["transactions with a value for each key", [txn(["r", "x", 1], ["r", "y", 2], ["r", "z", null])], '{"x":1,"y":2}'],
  ["lists", [txn(["append", "x", 1]), txn(["r", "x", [9, 1]])], "[9]"],
  ["a register that two values would have to start with", [read(0), read(1)], undefined],
  ["a register that is read before the write", [read(3), call(0, "write", 3)], undefined],
  ["a list that is read before the append", [txn(["r", "x", [1]], ["append", "x", 1])], undefined],
  ["a queue that delivers before the enqueue", [read(2, "dequeue"), call(0, "enqueue", 2)], undefined],
  ["a set that is read before the addition", [read([2]), call(0, "add", 2)], undefined],
  ["a lock", [call(0, "release", null, true)], undefined],
  ["a stale read", [...fromZero, read(0)], undefined],
  [
    "a read of an aborted write",
    [txn(["r", "x", null]), failed(0, "txn", [["w", "x", 1]]), txn(["r", "x", 1])],
    undefined,
  ],
])("finds the initial value of %s, if the history holds with it", async (_what, lines, found, given) => {
  expect((await reportOn(lines, given)).holdsWithInitial).toBe(found);
});

it("names the option in the report", async () => {
  expect(checkText(await reportOn(fromZero), plainTerminal)).toContain("The history holds with --initial 0:");
});

it("tries nothing once the time limit has ended", async () => {
  expect((await reportOn(fromZero, undefined, 0)).holdsWithInitial).toBeUndefined();
});
