import { describe, expect, it } from "vitest";
import { call, checked, type Lines, timedOut, verdictOf } from "../test-support/recorded-lines.ts";

describe.each(["bank", "bank-no-overdraft", "bank-total"])("%s", (model) => {
  const transfer = (from: string, to: string, amount = 5): Lines => call(0, "transfer", { from, to, amount });
  const read = (a: number, b: number): Lines => call(1, "read", null, { a, b });
  const missing = call(1, "read", null, null, { type: "fail", error: "not found" });
  const same = read(95, 100);
  const [invoked, returned] = transfer("a", "b");

  it.each<[string, Lines]>([
    ["all reads follow all transfers", [transfer("a", "b"), same, same]],
    ["all reads precede all transfers", [same, same, transfer("a", "b")]],
    ["the transfer may precede the first read", [invoked!, same, returned!, same]],
    ["the transfer between the reads moves nothing", [same, transfer("a", "a"), transfer("a", "b", 0), same]],
    [
      "the transfer between the reads timed out",
      [transfer("a", "b"), same, timedOut(2, "transfer", { from: "a", to: "b", amount: 1 }), same],
    ],
    [
      "the transfer between the reads was refused",
      [transfer("a", "b"), same, call(2, "transfer", { from: "a", to: "b", amount: 1 }, false), same],
    ],
  ])("is undecided if %s", (_what, lines) => {
    expect(checked(lines, { model }).reason).toMatch(/the first read supplies the balances.*--initial/);
  });

  it("is undecided if no read shows an account", () => {
    const lines = [missing, transfer("a", "b"), transfer("b", "a"), missing];
    const initial = { a: 0, b: 0 };
    expect(checked(lines, { model }).verdict).toBe(model === "bank-no-overdraft" ? "violated" : "unknown");
    expect(checked([missing, missing], { model, initial }).reason).toMatch(/no read shows an account/);
  });

  it("checks transfers between reads, or after the initial balances", () => {
    const initial = { a: 100, b: 100 };
    expect(verdictOf([same, transfer("a", "b"), transfer("b", "a"), same], { model })).toBe("holds");
    expect(verdictOf([invoked!, read(100, 100), read(95, 105), returned!], { model })).toBe("holds");
    expect(verdictOf([transfer("a", "b"), read(95, 105)], { model, initial })).toBe("holds");
    expect(verdictOf([transfer("a", "b"), same, same], { model, initial })).toBe("violated");
  });
});

const transaction = (part: readonly unknown[]): Lines => call(0, "txn", [part]);

it.each<[string, Lines, Lines, Lines]>([
  ["register", call(1, "read", null), call(0, "write", 1), call(1, "read", null, 1)],
  ["counter", call(1, "read", null, 0), call(0, "add", 1), call(1, "read", null, 1)],
  ["set", call(1, "read", null, []), call(0, "add", 1), call(1, "read", null, [1])],
  ["queue", call(1, "dequeue", null), call(0, "enqueue", 1), call(1, "dequeue", null, 1)],
  ["unordered-queue", call(1, "dequeue", null), call(0, "enqueue", 1), call(1, "dequeue", null, 1)],
  ["rw-register", transaction(["r", "x", null]), transaction(["w", "x", 1]), transaction(["r", "x", 1])],
  ["list-append", transaction(["r", "x", []]), transaction(["append", "x", 1]), transaction(["r", "x", [1]])],
])("%s holds only if an answer may follow an update", (model, before, update, after) => {
  expect(checked([before, update], { model }).reason).toMatch(/no answer shows the state after an update/);
  expect(verdictOf([before, update, after], { model })).toBe("holds");
});

it.each([null, "ok", true, 1])("an add whose answer is the pair of its key and %s observes nothing", (answer) => {
  const lines = [call(1, "read", ["a", null], ["a", 0]), call(0, "add", ["a", 1], ["a", answer])];
  expect(checked(lines, { model: "counter" }).reason).toMatch(/no answer shows the state after an update/);
  expect(verdictOf([...lines, call(1, "read", ["a", null], ["a", 1])], { model: "counter" })).toBe("holds");
});

it("a read checks a write that overlaps it, or a later one whose value it returns", () => {
  const [invoked, returned] = call(1, "read", null);
  expect(verdictOf([invoked!, call(0, "write", 1), returned!])).toBe("holds");
  expect(verdictOf([call(1, "read", null, 1), call(0, "write", 1)], { consistency: "sequential" })).toBe("holds");
});
