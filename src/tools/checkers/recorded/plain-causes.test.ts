import { expect, it } from "vitest";
import { type Claim, call, checked, failed, type Lines } from "../test-support/recorded-lines.ts";

const read = (value: unknown, f = "read"): Lines => call(1, f, null, value);
const txn = (process: number, ...parts: readonly (readonly unknown[])[]): Lines => call(process, "txn", parts);
const send = (offset: number): Lines => call(0, "send", [["send", 9, offset + 1]], [["send", 9, [offset, offset + 1]]]);
const early =
  "T0 reads 5 from key x before it was written: T1, the first to write it, was called only after T0 had returned";

it.each<[string, Lines, Claim?]>([
  ["the id 1 was returned twice, to process 0 and to process 1", [call(0, "generate", null, 1), read(1, "generate")]],
  ["the id 1 was returned twice, to process 1", [read(1, "generate"), read(1, "generate")]],
  ["the id 1 was returned to process 1, but it was taken initially", [read(1, "generate")], { initial: [1] }],
  ['process 0 sent "a", but the echo was "A"', [call(0, "echo", "a", "A")]],
  [
    "read → 7 of process 1 returns a value that was never written, unless by a call that failed",
    [call(0, "write", 1), read(7)],
  ],
  [
    "GET → 7 of process 1 returns a value before it was written: SET(7) of process 0 was called only later",
    [read(7, "GET"), call(0, "SET", 7)],
  ],
  [early, [txn(0, ["r", "x", 5]), failed(1, "txn", [["w", "x", 5]])]],
  [early, [txn(0, ["r", "x", 5]), txn(1, ["w", "x", 5], ["w", "x", 6])], { consistency: "read-committed" }],
  [early, [txn(0, ["r", "x", [5]]), txn(1, ["append", "x", 5])]],
  [
    "read → 3 of process 1 should be 107, the only sum that the additions allow",
    [call(0, "add", 107), read(3)],
    { model: "g-counter" },
  ],
  [
    "in log 9, the value 1 was sent to offset 0, and no poll shows it, though one shows offset 1",
    [send(0), send(1), call(1, "poll", [["poll"]], [["poll", { 9: [[1, 2]] }]])],
  ],
])("explains: %s", (sentence, lines, claim) => {
  expect(checked(lines, claim).culprit?.sentence).toBe(sentence);
});

it("keeps the explanation of an aborted write that began before its reader ended", () => {
  const { culprit } = checked([failed(1, "txn", [["w", "x", 5]]), txn(0, ["r", "x", 5])]);
  expect(culprit?.sentence).toMatch(/T0 was aborted$/);
});

it.each<[readonly string[], Lines]>([
  [
    ["broadcast(4)", "read → []"],
    [call(0, "broadcast", 4), read([])],
  ],
  [
    ['write(k, "put(1)")', "read(k) → null"],
    [call(0, "write", ["k", "put(1)"]), call(1, "read", ["k", null])],
  ],
])("shows the calls %j by the names that the history gives them", (texts, lines) => {
  const { operations, sentence } = checked(lines).culprit!;
  expect(operations.map(({ text }) => text)).toEqual(texts);
  expect(sentence).not.toMatch(/(?<!")\b(?:add|put|get)\(/);
});
