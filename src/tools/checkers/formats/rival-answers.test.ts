import { describe, expect, it } from "vitest";
import { call, checked, failed, type Lines, textOf, verdictOf } from "../test-support/recorded-lines.ts";
import { readHistory } from "./recorded-history.ts";

/** Operations that follow each other. */
const inTurn = (...records: readonly object[]): Lines =>
  records.map((record, at) => ({ client: 0, start: 2 * at + 1, end: 2 * at + 2, ...record }));

const put = (value: unknown, more: object = {}): object => ({ op: "put", key: "a", value, ...more });
const get = (more: object): object => ({ op: "get", key: "a", ...more });
const unreadOf = (lines: Lines) => readHistory(textOf(lines)).unreadFields?.map(({ name }) => name);
const undecided = (text: string) => ({ verdict: "unknown", reason: expect.stringContaining(text) });

const writtenAndRead = [call(0, "write", 1), call(1, "read", null, 1)];

describe("found", () => {
  const lastRead = (more: object): Lines => [writtenAndRead, call(1, "read", null, null, more)];

  it.each(["fail", "info"])("false in a %s may be an answer", (type) => {
    expect(checked(lastRead({ type, found: false }))).toMatchObject(undecided("found: false may mean"));
    expect(verdictOf([call(1, "read", null, null, { type, found: false }), writtenAndRead])).toBe("holds");
    const contains = call(0, "contains", 5, 5, { type, exists: false });
    expect(verdictOf([call(0, "add", 5), call(0, "contains", 5, true), contains])).toBe("unknown");
  });

  it("false is only a default if the record says why it has no answer", () => {
    const verdicts = [{ status: "error" }, { status: "timeout" }, { error: "refused" }, { unknown: true }].map((more) =>
      verdictOf(inTurn(put(5), get({ output: 5 }), get({ found: false, ...more }))),
    );
    expect(verdicts).toEqual(["unknown", "holds", "holds", "holds"]);
  });

  it("true is not read in a timeout, and casts doubt on the error for a missing key", () => {
    expect(unreadOf(lastRead({ type: "info", found: true }))).toEqual(["found"]);
    expect(verdictOf(lastRead({ type: "fail", found: true, error: "key not found" }))).toBe("unknown");
    const both = get({ output: 5, status: "failed", error: "key not found" });
    expect(verdictOf(inTurn(put(5), get({ output: 5 }), both))).toBe("unknown");
  });
});

describe("a struct's field that is never set", () => {
  const add = { op: "add", input: 5, output: { Value: 0, Ok: true } };
  const contains = (input: number, output: object) => ({ op: "contains", input, output });

  it.each([{ Value: 0 }, { Value: false }, { Exists: false }])("does not decide a contains: %j", (zero) => {
    for (const element of [5, 6])
      expect(checked(inTurn(add, contains(element, { ...zero, Ok: true })))).toMatchObject(
        undecided("output.ok or in"),
      );
    // No choice of the field explains these answers.
    expect(verdictOf(inTurn(add, ...[5, 6].map((one) => contains(one, { ...zero, Ok: true }))))).toBe("violated");
  });

  it("gives way to a field that is both true and false", () => {
    const verdicts = ["Ok", "Value", "Exists"].flatMap((field) =>
      [5, 6].map((present) => {
        const answers = [5, 6].map((one) => contains(one, { Value: 0, Ok: true, [field]: one === present }));
        return verdictOf(inTurn(add, ...answers));
      }),
    );
    expect(verdicts).toEqual(["holds", "violated", "holds", "violated", "holds", "violated"]);
  });

  it("does not decide a remove, a fetch-add or a cas", () => {
    const removed = (Value: unknown) =>
      inTurn(add, { op: "remove", input: 5, output: { Value, Ok: true } }, { op: "read", output: [] });
    expect([0, false].map((zero) => verdictOf(removed(zero)))).toEqual(["holds", "unknown"]);
    const fetched = { ...add, op: "fetch-add" };
    expect(verdictOf(inTurn(fetched, fetched, { op: "read", output: 10 }))).toBe("unknown");
    for (const expected of [1, 7]) {
      const cas = { op: "cas", key: "a", input: [expected, 2], output: { Value: false, Ok: true } };
      expect(verdictOf(inTurn(put(1), cas))).toBe("unknown");
    }
  });

  it("does not turn a zero that was written into a missing key", () => {
    const got = (Value: number) => get({ output: { Value, Exists: false } });
    expect(checked(inTurn(put(5), got(5), put(0), got(0)))).toMatchObject(undecided("exists is never true"));
    expect(verdictOf(inTurn(got(0), put(5), got(5)))).toBe("unknown");
    expect(verdictOf(inTurn(got(0), put(5), got(5)), { initial: 0 })).toBe("holds");
    expect(verdictOf(inTurn(got(0), put(5), get({ output: 5 })))).toBe("holds");
    expect(verdictOf(inTurn(put(5), got(5), got(0)))).toBe("violated");
    expect(unreadOf(inTurn(put(5), got(5)))).toEqual(["output.exists"]);
  });
});

describe("a word for an outcome", () => {
  const ok = { result: "ok" };

  it("is a status in all records if it stands beside an answer in one", () => {
    const lines = (value: number) =>
      inTurn(get(ok), put(5, ok), get({ value, ...ok }), put(6, { result: "timeout" }), get({ result: "not found" }));
    expect([5, 99].map((value) => verdictOf(lines(value).slice(0, -1)))).toEqual(["holds", "violated"]);
    expect(verdictOf(lines(5))).toBe("violated");
    expect(readHistory(textOf(lines(5))).notes).toContain(
      '"result" is read as the outcome of a call, not as its answer',
    );
    expect(verdictOf(inTurn({ op: "read", value: 0, ...ok }), { model: "counter" })).toBe("holds");
    expect(verdictOf(inTurn(put(5), get({ response: 5, ...ok })))).toBe("holds");
    expect(verdictOf([call(1, "read", null, null, ok), call(0, "write", 1), call(1, "read", null, 1, ok)])).toBe(
      "holds",
    );
  });

  it("is a doubtful answer if it stands alone, unless a client writes it", () => {
    for (const result of ["ok", "timeout", "key not found"])
      expect(checked(inTurn(get({ result }), put(5), get({ result: 5 })))).toMatchObject(undecided('as "status"'));
    expect(verdictOf(inTurn(put("ok"), get(ok)))).toBe("holds");
    expect(verdictOf(inTurn(put("ok"), put(5), get(ok)))).toBe("violated");
  });
});

it.each<[string, Lines]>([
  ["value and result", inTurn(put(5), get({ value: 99, result: 5 }))],
  ["a value and a word that a client writes", inTurn(put("ok"), get({ value: 99, result: "ok" }))],
  ["the input, the value and the output", inTurn(put(5), get({ input: "a", value: 99, output: 5 }))],
  ["a zero output and a result", inTurn(put(5), get({ output: 0, result: 5 }))],
  ["value and val", inTurn(put(5), get({ value: 5, val: 99 }))],
  ["found and exists", inTurn(put(5), get({ output: 5, exists: true, found: false }))],
  ["ok and success", inTurn(put(5, { ok: true, success: false }))],
  ["status and outcome", inTurn(put(5, { status: "ok", outcome: "timeout" }))],
  ["the value and the result of an event", [call(0, "write", 1), call(1, "read", null, 1, { result: 99 })]],
])("fields that disagree are invalid input: %s", (_what, lines) => {
  expect(() => verdictOf(lines)).toThrow(/hold different answers: rename/);
});

it("two keys of one call must agree", () => {
  expect(() => verdictOf(inTurn({ key: "a", input: { Op: "get", Key: "b" } }))).toThrow(/"key" and "input.key" differ/);
  const lines = [call(0, "add", [7, 1]), call(0, "read", [7, null], [8, [1]])];
  expect(() => verdictOf(lines, { consistency: "interval" })).toThrow(/expected the key 7 of the call, found 8/);
});

describe("the details of an error", () => {
  const missing = (error: string, key = "a") =>
    verdictOf(inTurn(put(5, { key }), get({ key, output: 5 }), get({ key, error })));
  const mismatch = (error: unknown) => verdictOf([writtenAndRead, failed(1, "cas", [1, 2], error)]);

  it("may name the key or the compared values", () => {
    for (const key of ["a", "user:7", "node-1"])
      for (const error of [`key not found: ${key}`, `key ${key} not found`, `rpc error: code = NotFound desc = ${key}`])
        expect(missing(error, key), error).toBe("violated");
    for (const text of ["expected 1, but had 3", "current value 3 is not 1", "expected value does not match"])
      expect(mismatch(["precondition-failed", text])).toBe("violated");
  });

  it("make the answer doubtful if they say anything else", () => {
    for (const error of [
      "object not found: storage backend is restarting",
      "key not found: EOF",
      "key server not found",
    ])
      expect(missing(error), error).toBe("unknown");
    expect(mismatch("compare failed: context canceled")).toBe("unknown");
  });
});

describe("a response of etcd", () => {
  const txn = (operation: object) => ({ Type: "txn", Txn: { OperationsOnSuccess: [operation] } });
  const range = { Type: "range", Txn: null, Range: { Start: "a" } };
  const found = (Key: string, Value: string) => ({ Key, Value: { Value } });
  const lines = (...calls: readonly (readonly [object, object])[]): Lines =>
    calls.map(([Input, Output], at) => ({ ClientId: 0, Input, Output, Call: 2 * at + 1, Return: 2 * at + 2 }));
  const written = [txn({ Type: "put-operation", Put: found("a", "7") }), {}] as const;
  const read = [range, { Range: { KVs: [found("a", "7")] } }] as const;

  it("without a result is no answer", () => {
    const removal = txn({ Type: "delete-operation", Delete: { Key: "a" } });
    expect([range, removal].map((input) => verdictOf(lines(written, read, [input, {}])))).toEqual(["holds", "holds"]);
    expect(verdictOf(lines(written, read, [range, { Range: { KVs: null } }]))).toBe("violated");
  });

  it("with an empty value has found the key", () => {
    expect(verdictOf(lines([range, { Range: { KVs: [found("a", "")] } }], written, read))).toBe("violated");
  });

  it.each([{ KVs: [found("b", "7")] }, { KVs: [found("a", "7"), found("a", "8")] }, { KVs: [], Count: 1 }])(
    "must fit its request: %j",
    (Range) => {
      expect(() => verdictOf(lines(written, [range, { Range }]))).toThrow(/do not fit a get of "a"/);
    },
  );
});
