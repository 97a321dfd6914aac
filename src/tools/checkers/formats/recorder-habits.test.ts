import { describe, expect, it } from "vitest";
import { ownModel } from "../models/custom-model.ts";
import { checkRecorded } from "../recorded/check-recorded.ts";
import { illegal } from "../specifications/specification.ts";
import { call, checked, type Lines, textOf, verdictOf } from "../test-support/recorded-lines.ts";
import { readHistory, readHistoryFiles } from "./recorded-history.ts";

/** Operations that follow each other. */
const inTurn = (...records: readonly object[]): Lines =>
  records.map((record, at) => ({ client: 0, start: 2 * at + 1, end: 2 * at + 2, ...record }));

const put = (value: unknown, more: object = {}): object => ({ op: "put", key: "a", value, ...more });
const get = (more: object): object => ({ op: "get", key: "a", ...more });
const unreadOf = (lines: Lines, ignoreFields: readonly string[] = []) =>
  readHistory(textOf(lines), undefined, { ignoreFields }).unreadFields;

describe("a blank second answer", () => {
  const read = (result: unknown) => call(0, "read", null, 1, { result });

  it.each([0, null, "", false, []].map((blank) => [blank]))("%j is a rival if other reads fill its field", (blank) => {
    const events = [call(0, "write", 1), read(1), read(blank)];
    expect(checked(events)).toMatchObject({ verdict: "unknown", reason: expect.stringContaining("fields result") });
    expect(verdictOf(events, { ignoreFields: ["result"] })).toBe("holds");
    for (const [first, second] of [
      ["result", "value"],
      ["output", "result"],
    ] as const) {
      const reads = [1, blank].map((other) => get({ [first]: 1, [second]: other }));
      expect(verdictOf(inTurn(put(1), ...reads)), second).toBe("unknown");
    }
  });

  it("is listed as not read if no read fills its field, and is a rival unless the field is `value`", () => {
    const histories = [
      [call(0, "write", 1), read(0)],
      [call(0, "add", 1), call(0, "read", null, [1], { result: [] })],
      inTurn(put(1), get({ value: 0, result: 1 })),
    ];
    expect(histories.map((lines) => verdictOf(lines))).toEqual(["unknown", "unknown", "holds"]);
    expect(histories.map((lines) => unreadOf(lines))).toEqual(
      ["result", "result", "value"].map((name) => [{ name, count: 1 }]),
    );
  });

  it("does not hide a violation that both answers show", () => {
    expect(verdictOf([call(0, "write", 1), read(1), call(0, "write", 2), read(0)])).toBe("violated");
  });
});

describe("a list of arguments", () => {
  const op = (method: string, args: unknown, result?: unknown, more: object = {}) => ({
    method,
    args,
    result,
    ...more,
  });
  const key = { key: "a" };

  it.each<[string, (seen: number) => readonly object[]]>([
    ["a value", (seen) => [op("put", [1], null, key), op("get", [], seen, key)]],
    ["a key and a value", (seen) => [op("put", ["a", 1]), op("put", ["b", 2]), op("get", ["a"], seen)]],
    ["a repeated key", (seen) => [op("put", ["a", 1], null, key), op("get", ["a"], seen, key)]],
    ["a list as the value", (seen) => [op("put", ["a", [1]]), op("get", ["a"], [seen])]],
    ["a queue", (seen) => [op("enqueue", [1]), op("dequeue", [], seen)]],
    ["a set", (seen) => [op("add", [1]), op("read", [], [seen])]],
    ["a counter", (seen) => [op("incr", ["c"]), op("get", ["c"], seen)]],
    ["a cas", (seen) => [op("put", ["a", 1]), op("cas", ["a", seen, 3], true)]],
  ])("is read by position: %s", (_what, records) => {
    expect([1, 2].map((seen) => verdictOf(inTurn(...records(seen))))).toEqual(["holds", "violated"]);
    expect(readHistory(textOf(inTurn(...records(1)))).notes?.join()).toContain('read "args" by position');
  });

  it("is read by position in events", () => {
    const events = (result: number) => [
      { process: 0, type: "invoke", f: "put", args: ["a", 1] },
      { process: 0, type: "ok", f: "put", args: ["a", 1] },
      { process: 0, type: "invoke", f: "get", args: ["a"] },
      { process: 0, type: "ok", f: "get", result },
    ];
    expect([1, 2].map((result) => verdictOf(events(result)))).toEqual(["holds", "violated"]);
  });

  it("is not the answer of a read that has none", () => {
    const lines = (error: string) =>
      inTurn(op("put", ["a", 1]), op("get", ["a"], 1), op("get", ["a"], undefined, { error }));
    expect(["timeout", "key not found"].map((error) => verdictOf(lines(error)))).toEqual(["holds", "violated"]);
  });

  it.each([null, []].map((none) => [none]))("stays one value if reads return lists (and have %j)", (none) => {
    for (const list of [[1], ["a", 1], [1, 2, 3]]) {
      const verdicts = [list, [9], null].map((seen) => verdictOf(inTurn(op("write", list), op("read", none, seen))));
      expect(verdicts).toEqual(["holds", "violated", "violated"]);
    }
    expect(verdictOf(inTurn(op("add", [1]), op("read", none, [[1]])))).toBe("holds");
  });

  it.each<[string, readonly object[]]>([
    ["reads have no list", [op("write", [1]), op("read", null, 1)]],
    ["an extra argument", [op("put", ["a", 1, 30]), op("get", ["b"], null)]],
    ["an answer that fits both", [op("write", [[1]]), op("write", [1]), op("read", [], [1])]],
    ["the name or the owner of a lock", [op("acquire", ["l"]), op("release", ["l"])]],
  ])("is invalid input if it is ambiguous: %s", (_what, records) => {
    expect(() => verdictOf(inTurn(...records))).toThrow(/one value or a list of arguments.*record the key as "key"/);
  });

  it("reaches a custom model whole", () => {
    const history = readHistory(textOf(inTurn(op("put", ["a", 1]), op("get", ["a"], 1))));
    const model = ownModel(history, {
      name: "register",
      init: () => null,
      step: (state, { f, value }, output) =>
        f === "put" ? (value as unknown[])[1] : output === state ? state : illegal,
    });
    expect(checkRecorded(history, model, { consistency: "linearizable" }).verdict).toBe("holds");
  });
});

describe("a status", () => {
  it("may be committed or aborted", () => {
    const txn = (value: unknown, status: string) => ({ op: "txn", value: [value], status });
    const lines = (status: string) => inTurn(txn(["append", "x", 1], status), txn(["r", "x", [1]], "committed"));
    expect(["COMMITTED", "aborted"].map((status) => verdictOf(lines(status)))).toEqual(["holds", "violated"]);
  });

  it.each([
    ["status", { status: "done" }],
    ["Outcome", { Outcome: "STORED" }],
    ["output.Status", { output: { Status: "created" } }],
  ])("in other words can be ignored, as the error says: %s", (name, more) => {
    const lines = (output: number) => inTurn(put(1, more), get({ output }));
    expect(() => verdictOf(lines(1))).toThrow(`give --ignore-fields ${name}`);
    expect([1, 2].map((seen) => verdictOf(lines(seen), { ignoreFields: [name] }))).toEqual(["holds", "violated"]);
    expect(unreadOf(lines(1), [name])).toEqual([{ name, count: 1 }]);
  });
});

describe("an increment", () => {
  const incr = (more: object = {}) => ({ op: "incr", key: "a", ...more });

  it("without an argument adds 1", () => {
    const sums = (result: number) => inTurn(incr({ result: 1 }), incr({ result }), get({ result: 2 }));
    expect([2, 1].map((sum) => verdictOf(sums(sum)))).toEqual(["holds", "violated"]);
    const events = (sum: number) => [call(0, "incr", null), call(0, "incr", 5), call(0, "read", null, sum)];
    expect([6, 5].map((sum) => verdictOf(events(sum)))).toEqual(["holds", "violated"]);
  });

  it("adds 1 under another name", () => {
    const sums = (first: number) => inTurn(incr({ result: first }), incr({ result: first + 1 }), get({ result: 2 }));
    expect(verdictOf(sums(1), { functions: { incr: "add" } })).toBe("holds");
    expect(checked(sums(0)).reason).toContain("--functions add=fetch-add");
    expect(verdictOf(sums(0), { functions: { add: "fetch-add" } })).toBe("holds");
  });

  it("is invalid input if its amount is in doubt", () => {
    const [unread, bare] = [{ by: 5 }, { value: 5 }].map((more) => inTurn(incr(more), get({ result: 5 })));
    expect(() => verdictOf(unread!)).toThrow("--ignore-fields by");
    expect(verdictOf(unread!, { ignoreFields: ["by"] })).toBe("violated");
    expect(() => verdictOf(bare!)).toThrow("--functions incr=add");
    expect(verdictOf(bare!, { functions: { incr: "add" } })).toBe("holds");
  });
});

const balances = (a: number, b: number) => ({ op: "read", value: { a, b } });
const amounts = { from: "a", to: "b", amount: 3 };

it.each<[string, (isRepaired: boolean) => Lines]>([
  [
    'record all three in "value"',
    (is) => inTurn(balances(9, 9), { op: "transfer", ...(is ? { value: amounts } : amounts) }, balances(6, 12)),
  ],
  [
    'record both in "value"',
    (is) => inTurn(put(1), { ...put(is ? [1, 2] : 2, is ? {} : { expected: 1 }), op: "cas" }, get({ value: 2 })),
  ],
  ['name its field "value"', (is) => inTurn({ op: "add", [is ? "value" : "amount"]: 5 }, { op: "read", value: 5 })],
  ["name the function incr", (is) => inTurn({ op: is ? "incr" : "add" }, { op: "read", value: 1 })],
  ["with a decimal point", (is) => inTurn(put(1, { start: is ? "0.5" : "0,5" }), get({ value: 1 }))],
  [
    "remove the answer",
    (is) =>
      inTurn(put("x"), { op: "append", key: "a", value: "y", ...(is ? {} : { result: "x" }) }, get({ value: "xy" })),
  ],
  [
    "remove the version",
    (is) => [
      call(0, "write", [0, is ? 7 : [null, 7]], [0, is ? 7 : [1, 7]]),
      call(0, "read", [0, null], [0, is ? 7 : [1, 7]]),
    ],
  ],
])("the remedy of a refusal works: %s", (remedy, lines) => {
  expect(() => verdictOf(lines(false))).toThrow(remedy);
  expect(verdictOf(lines(true))).toBe("holds");
});

it.each([
  ["1770000000.1", "1770000001000", "about 1,000 times"],
  ["1770000000000000", "1770000001000000000", "about 1,000 times"],
  ["1770000000", "1770000001000000000", "about 1,000,000,000 times"],
  ["1770000000000", "1770000001000", undefined],
  ["0", "1000", undefined],
])("files with the times %s and %s raise the doubt %s", (first, second, text) => {
  const files = [first, second].map((time, client) => ({
    name: `${client}.jsonl`,
    text: `{"client":${client},"op":"read","start":${time},"end":${time}}`,
  }));
  expect(readHistoryFiles(files).timeDoubt).toEqual(text && expect.stringContaining(text));
});
