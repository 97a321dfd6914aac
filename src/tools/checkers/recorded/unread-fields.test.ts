import { describe, expect, it } from "vitest";
import { readHistory } from "../formats/recorded-history.ts";
import { call, checked, type Lines, textOf, verdictOf } from "../test-support/recorded-lines.ts";

/** Operations that follow each other. */
const inTurn = (...records: readonly object[]): Lines =>
  records.map((record, at) => ({ client: 0, start: 2 * at + 1, end: 2 * at + 2, ...record }));

const put = (value: unknown, more: object = {}): object => ({ op: "put", value, ...more });
const get = (value: unknown, more: object = {}): object => ({ op: "get", value, ...more });
const undecided = (text: string) => ({ verdict: "unknown", reason: expect.stringContaining(text) });

describe("an unread field", () => {
  it.each(["id", "k"])("may be the key: %s", (name) => {
    const a = { [name]: "a" };
    const b = { [name]: "b" };
    const crossed = inTurn(put(1, a), get(1, b));
    expect(checked(crossed)).toMatchObject(undecided(`the key may be in "${name}"`));
    expect(verdictOf(crossed, { ignoreFields: [name] })).toBe("holds");
    expect(verdictOf(inTurn(put(1, a), put(2, b), get(1, a), get(2, b)))).toBe("unknown");
    expect(verdictOf(inTurn(put(1, a), get(1, a), put(2, b), get(2, b)))).toBe("holds");
    expect(verdictOf(inTurn(put(1, a), get(9, a), put(2, b), get(2, b)))).toBe("violated");
  });

  it.each([false, "mismatch", 0])("may be the answer of a cas: %j", (returned) => {
    const cas = { op: "cas", value: [1, 2], returned };
    const lines = inTurn(put(1), get(1), cas, get(2));
    expect(checked(lines)).toMatchObject(undecided('the answer of cas may be in "returned"'));
    expect(verdictOf(lines, { ignoreFields: ["returned"] })).toBe("holds");
    expect(verdictOf(inTurn(put(1), cas, get(1)))).toBe("unknown");
    expect(verdictOf(inTurn(put(1), { ...cas, output: true }, get(2)))).toBe(returned === false ? "unknown" : "holds");
  });

  it("may be a part of the key", () => {
    const t = { key: "a", table: "t" };
    const u = { key: "a", table: "u" };
    expect(checked(inTurn(put(1, t), put(2, t), get(null, u)))).toMatchObject(undecided("a part of the key"));
  });

  it("may be the answer of a remove", () => {
    const lines = [call(0, "add", 1), call(0, "remove", 1, 1, { removed: false }), call(0, "read", null, [])];
    expect(checked(lines)).toMatchObject(undecided("--ignore-fields removed"));
  });

  it.each([
    [{}, { exception: "TimeoutException" }],
    [{}, { timed_out: true }],
    [{ acked: true }, { acked: false }],
    [{ code: 0 }, { code: 4 }],
  ])("may be the outcome of a write: %j and %j", (usual, mark) => {
    const lines = (read: number) =>
      inTurn(...[put(1, usual), put(2, mark), get(read, usual)].map((one) => ({ key: "a", ...one })));
    expect(checked(lines(1))).toMatchObject(undecided("the outcome of the put in line"));
    expect(verdictOf(lines(1), { ignoreFields: Object.keys(mark) })).toBe("violated");
    expect([verdictOf(lines(2)), verdictOf(lines(9))]).toEqual([
      Object.values(mark).some((value) => typeof value === "boolean") ? "unknown" : "holds",
      Object.hasOwn(mark, "acked") ? "unknown" : "violated",
    ]);
  });

  it("changes no verdict if it is an ordinary extra", () => {
    const extras = (at: number) => ({
      id: at,
      node: `n${at % 2}`,
      latency_ms: at % 3,
      uuid: `u${at}`,
      run: "first",
      ...(at === 3 && { comment: "here" }),
    });
    const lines = (last: number) =>
      inTurn(
        ...[put(1), get(1), { op: "cas", value: [1, 2] }, get(last)].map((one, at) => ({ ...one, ...extras(at) })),
      );
    expect([verdictOf(lines(2)), verdictOf(lines(1))]).toEqual(["holds", "violated"]);
  });
});

describe("a printed null", () => {
  it.each(["None", "NaN", "<nil>", "undefined"])("does not decide a violation: %s", (text) => {
    expect(checked(inTurn(get(text), put(1), get(1)))).toMatchObject(undecided(`"${text}" is a value`));
    expect(verdictOf(inTurn(get(text), put(1), get(1)), { initial: 0 })).toBe("unknown");
    expect(verdictOf(inTurn({ op: "cas", value: [text, 1] }, get(1)))).toBe("unknown");
    const txn = [call(0, "txn", [["r", "x", null]], [["r", "x", text]]), call(0, "txn", [["w", "x", 1]])];
    expect(verdictOf(txn)).toBe("unknown");
  });

  it("is a violation if null is one too, or if a client writes the text", () => {
    expect(verdictOf(inTurn(put(1), get("None")))).toBe("violated");
    expect(verdictOf(inTurn(get("None"), put("None")))).toBe("violated");
  });
});

describe("input that has no effect or cannot be read", () => {
  const log = (last: string) => ["0\t:invoke\t:read\tnil", last].map((line) => `INFO jepsen.util - ${line}`).join("\n");

  it.each(["0\t:okay\t:read\t9", "0 :okay :read 9", "0 ok :read 9", "?\t:ok\t:read\t9"])(
    "refuses the event %j",
    (line) => {
      expect(() => readHistory(log(line), "jepsen-log")).toThrow(/^line 2, .*expected an operation/);
    },
  );

  it("skips a map in a log", () => {
    expect(readHistory(log("{:count 3 :valid :unknown }"), "jepsen-log").operations).toHaveLength(1);
  });

  it("notes the entries of options that match nothing", () => {
    const options = { functions: { 0: "gte", put: "write" }, ignoreFields: ["shard"] };
    expect(readHistory(textOf(inTurn(put(1))), undefined, options).notes).toEqual([
      "--functions 0=gte has no effect: no record has the function 0",
      "--ignore-fields shard has no effect: there is no unread field of that name",
    ]);
  });

  it("refuses an unknown name for a function", () => {
    expect(() => checked(inTurn(put(1), get(1)), { functions: { get: "gte" } })).toThrow('no function "gte"');
  });

  it("says that a cas needs a pair", () => {
    expect(() => checked(inTurn({ op: "cas", expected: 7, value: 2 }))).toThrow(
      "a pair [old, new], found the value 2 (not read: expected)",
    );
  });

  it("gives the initial state as such, if a counterexample omits the writes", () => {
    expect(checked(inTurn(put(1), get(9))).culprit).toMatchObject({ before: ["null"], best: [] });
  });
});
