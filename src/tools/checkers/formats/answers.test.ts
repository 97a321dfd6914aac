import { describe, expect, it } from "vitest";
import { callCountsOf, errorCountsOf } from "../recorded/call-counts.ts";
import { call, checked, failed, type Lines, textOf, timedOut, verdictOf } from "../test-support/recorded-lines.ts";
import { readHistory } from "./recorded-history.ts";

const put = { client: 0, op: "put", key: "a", value: 1, start: 1, end: 2 };
const get = (more: object, start = 5): object => ({ client: 1, op: "get", key: "a", start, end: start + 1, ...more });
const putAndGet = (more: object): Lines => [put, get({ output: 1 }, 3), get(more)];

describe("fields", () => {
  it("a write without a value is refused, and the error names the fields that were not read", () => {
    expect(() => verdictOf([{ process: 0, type: "invoke", f: "write", data: 1 }])).toThrow(
      /found none \(not read: data\)/,
    );
    expect(() => verdictOf([{ op: "put", key: "a", data: 1, start: 1, end: 2 }])).toThrow(/not read: data/);
  });

  it("an answer in an unknown field is not taken for null", () => {
    const reason = expect.stringContaining('may be in "got"');
    expect(checked([call(0, "write", 1), call(1, "read", null, null, { value: undefined, got: 1 })])).toMatchObject({
      reason,
    });
    expect(checked([get({ got: 7 }, 1), put])).toMatchObject({ reason });
    expect(checked([call(0, "write", null, null, { got: 1 }), call(1, "read", null, null, { got: 7 })])).toMatchObject({
      reason,
    });
    expect(
      checked([
        {
          op: "txn",
          value: [
            ["w", "x", 1],
            ["r", "y", null],
          ],
          got: [1, 7],
          start: 1,
          end: 2,
        },
      ]),
    ).toMatchObject({ reason });
  });

  it("a field that all records have does not hide a lost write", () => {
    expect(verdictOf([{ ...put, region: "eu" }, get({ region: "eu" })])).toBe("violated");
  });

  it("unread fields are counted, also if they lose to a synonym or hold no valid time", () => {
    const lines = [
      call(0, "write", 1, 1, { index: 1, op: "x", time: "noon" }),
      call(0, "read", null, 1, { index: 3, response: {} }),
    ];
    expect(readHistory(textOf(lines)).unreadFields).toEqual([
      { name: "index", count: 2 },
      { name: "op", count: 1 },
      { name: "time", count: 1 },
      { name: "response", count: 1 },
    ]);
    expect(verdictOf(lines)).toBe("holds");
  });

  it("a misspelt end is not taken for a timeout", () => {
    const lines = [put, { ...put, value: 2, start: 3, end: undefined, ende: 4 }, get({ output: 1 })];
    expect(checked(lines).reason).toContain('may be in "ende"');
  });

  it("two different answers are refused", () => {
    expect(() => verdictOf([put, get({ output: 1, result: 9 })])).toThrow(
      /"output" and "result" hold different answers/,
    );
    expect(verdictOf([put, get({ output: 1, result: "ok" })])).toBe("holds");
  });

  it("a key that is both a number and a text is noted", () => {
    expect(readHistory(textOf([{ ...put, key: 1 }, get({ key: "1", output: null })])).notes).toEqual([
      'the number 1 and the text "1" are different keys',
    ]);
  });

  it("a write with success: false is listed as an error with an unknown outcome", () => {
    expect(errorCountsOf(readHistory(textOf([{ ...put, success: false }])))).toEqual([
      { function: "put", text: "ok: false", outcome: "unknown", count: 1 },
    ]);
  });

  it("one call of a lock shows nothing", () => {
    expect(verdictOf(call(0, "acquire", null))).toBe("unknown");
  });

  it("numeric functions need names", () => {
    const lines = [{ ...put, op: 1 }, get({ op: 0, output: 2 })];
    expect(() => verdictOf(lines)).toThrow(/found 1: name each code, such as --functions/);
    expect(verdictOf(lines, { functions: { 0: "get", 1: "put" } })).toBe("violated");
  });

  it("a start and an end in different units are refused", () => {
    expect(() => verdictOf([{ op: "read", start_ms: 1, end_ns: 2e6 }])).toThrow(/in the same unit/);
  });

  it("a log counts the lines that it skips, and refuses a damaged event", () => {
    const log = ["INFO [main] jepsen.core - Running test", "INFO [w] jepsen.util - 0\t:invoke\t:read\tnil"];
    expect(readHistory(textOf(log)).notes).toEqual(["1 line of the log skipped: not events"]);
    expect(() => readHistory(textOf([log, "INFO [w] jepsen.util - 0\t:ok"]))).toThrow(/^line 3/);
  });
});

describe("errors", () => {
  it.each(["OK", "none", "<nil>", "success", "No error", 0, 200, false, {}, { code: 0, message: "" }])(
    "%j is no error",
    (error) => {
      expect([1, 7].map((output) => verdictOf(putAndGet({ output, error })))).toEqual(["holds", "violated"]);
      expect(verdictOf(putAndGet({ output: { Value: 7, Err: error, Version: 3 } }))).toBe("violated");
    },
  );

  it.each([
    "key not found",
    "etcdserver: key not found",
    'key "a" does not exist',
    "ErrNoKey",
    "NoSuchKey",
    "NOT_FOUND",
    "KeyNotFoundException",
    "rpc error: code = NotFound desc = key not found",
    "sql: no rows in result set",
    "redis: nil",
    "KeeperErrorCode = NoNode for /a",
    404,
    ["key-does-not-exist", "not found"],
    { code: "ENOENT" },
  ])("%j on a read is the answer null", (error) => {
    expect(verdictOf(putAndGet({ error }))).toBe("violated");
    expect(verdictOf([get({ error }, -2), put, get({ output: 1 })])).toBe("holds");
    expect(verdictOf([call(0, "write", 1), failed(1, "read", null, error)])).toBe("violated");
  });

  it.each(["timeout", "leader not found", ["node-not-found"], "no such host", "connection refused", 503])(
    "%j leaves the outcome unknown",
    (error) => {
      expect(verdictOf(putAndGet({ error }))).toBe("holds");
    },
  );

  it.each([
    { ok: false },
    { success: 0 },
    { error: "thing is missing" },
    { output: 7, error: "fine" },
    { output: 7, end: null },
    { output: 7, status: "error" },
    { output: 7, unknown: true },
    { error: "key not found", end: null },
    { error: "lookup on n1 failed, key not found" },
    { error: "key not found: retry on the leader" },
    { error: "no result" },
    { error: {} },
    { op: "delete", ok: false },
    { op: "cas", input: [5, 6], output: true, error: "slow" },
    { op: "cas", input: [5, 6], output: true, end: null },
  ])("a violation that depends on the meaning of %j is undecided", (more) => {
    expect(checked(putAndGet(more))).toMatchObject({ verdict: "unknown", reason: expect.stringContaining("line 3") });
    expect(verdictOf([putAndGet(more), get({ output: 2 }, 8)])).toBe("violated");
  });

  it.each([
    "commit_unknown_result",
    "unknown result",
    "no result from leader: timed out",
    "not found: leader",
    "missing value in response",
    210,
    262,
  ])("%j is neither an answer nor a success", (error) => {
    expect(verdictOf(putAndGet({ error }))).toBe("holds");
    expect(verdictOf([get({ error }, -2), put])).toBe("unknown");
    expect(verdictOf([putAndGet({ output: 1 }), { ...put, value: 2, start: 2.1, end: 2.2, errorCode: error }])).toBe(
      "holds",
    );
    expect(
      verdictOf([call(0, "write", 1), call(0, "cas", [1, 2], null, { type: "info", error }), call(1, "read", null, 2)]),
    ).toBe("holds");
  });

  it("an error that only resembles a failed comparison is a doubt", () => {
    const error = "retrying after precondition failed";
    expect(verdictOf([call(0, "write", 1), call(0, "read", null, 1), failed(0, "cas", [1, 2], error)])).toBe("unknown");
  });

  it("an error code counts beside an empty message, and a status of 202 acknowledges nothing", () => {
    const written = (more: object): Lines => [
      putAndGet({ output: 1 }),
      { ...put, value: 2, start: 2.1, end: 2.2, ...more },
    ];
    const verdicts = [{ error: "", errorCode: 262 }, { status: 202 }, { status: 204 }].map((more) =>
      verdictOf(written(more)),
    );
    expect(verdicts).toEqual(["holds", "holds", "violated"]);
  });

  it("the reads of a transaction that did not succeed are doubtful answers, or are noted", () => {
    const txn = (start: number, value: unknown, more: object = {}) => ({
      op: "txn",
      value: [value],
      start,
      end: start + 1,
      ...more,
    });
    const lines = (...last: readonly [unknown, object]): Lines => [
      txn(1, ["w", "x", 1]),
      txn(3, ["r", "x", 1]),
      txn(5, ...last),
    ];
    for (const more of [{ error: "key not found" }, { error: "slow", output: [["r", "x", 9]] }])
      expect(verdictOf(lines(["r", "x", null], more))).toBe("unknown");
    expect(readHistory(textOf(lines(["r", "x", 9], { end: null }))).notes).toEqual([
      expect.stringContaining("the values of its reads are not checked"),
    ]);
  });

  it("a key that was found is not missing", () => {
    const deleted = (more: object): Lines => [put, { client: 0, op: "delete", key: "a", start: 3, end: 4 }, get(more)];
    expect(() => verdictOf(deleted({ output: null, found: true }))).toThrow(/found a value, but has none/);
    expect(() => verdictOf(call(0, "read", [1, null], [1, null], { found: true }))).toThrow(/but has none/);
    expect(verdictOf(deleted({ output: { Value: "", Exists: true } }))).toBe("violated");
    expect(checked(deleted({ output: 0, found: true }), { initial: 0 }).notes).toEqual([
      expect.stringContaining("cannot be told from a missing key"),
    ]);
  });

  it("a recognized field that says nothing to its function is listed as not read", () => {
    const unread = (record: object) =>
      readHistory(textOf([{ ...put, ...record }])).unreadFields?.map(({ name }) => name);
    expect(unread({ op: "cas", value: [2, 3], output: { Ok: false, Value: 99 } })).toEqual(["output.value"]);
    expect(unread({ op: "delete", value: null, found: false })).toEqual(["found"]);
    expect(unread({ unknown: "maybe" })).toEqual(["unknown"]);
    expect(unread({ error: "timeout", output: { Err: "OK" } })).toEqual(["output.error"]);
  });

  it("a put whose Ok is never true is not certain to have happened", () => {
    const lines = [{ ...put, output: { Ok: false } }, get({ output: { Ok: true, Value: 0 } })];
    expect(checked(lines, { initial: 0 })).toMatchObject({
      verdict: "unknown",
      reason: expect.stringContaining("ok is never true"),
    });
  });

  it("a status, a flag or a struct may say that the key is missing", () => {
    for (const more of [
      { status: 404 },
      { status: "not found" },
      { found: false },
      { output: { Value: 0, Exists: false } },
    ])
      expect(verdictOf(putAndGet(more)), JSON.stringify(more)).toBe("violated");
  });

  it('"not found" is the initial value if that is "" or 0, but not otherwise', () => {
    const lines = [get({ error: "not found" }, -2), put, get({ output: 1 })];
    expect(["", 0, 5].map((initial) => verdictOf(lines, { initial }))).toEqual(["holds", "holds", "violated"]);
  });

  it("a failed comparison and an empty queue are answers", () => {
    const written = [call(0, "write", 1), call(0, "read", null, 1)];
    const verdicts = ["precondition-failed", "key-does-not-exist", "timeout"].map((error) =>
      verdictOf([written, failed(0, "cas", [1, 2], error)]),
    );
    expect(verdicts).toEqual(["violated", "violated", "holds"]);
    expect(verdictOf([call(0, "enqueue", 1), failed(0, "dequeue", null, "empty")])).toBe("violated");
    expect(verdictOf([call(0, "enqueue", 1), call(0, "dequeue", null, "empty", { type: "fail" })])).toBe("violated");
  });

  it("are counted by function and text, with the outcomes", () => {
    const history = readHistory(
      textOf([
        call(0, "write", 1),
        timedOut(0, "write", 2),
        [1, 2].map((n) => failed(1, "read", null, `n${n} is down`)),
      ]),
    );
    expect(callCountsOf(history)).toEqual([
      { function: "write", ok: 1, failed: 0, unknown: 1 },
      { function: "read", ok: 0, failed: 2, unknown: 0 },
    ]);
    expect(errorCountsOf(history)).toEqual([{ function: "read", text: "n1 is down", outcome: "failed", count: 2 }]);
  });
});

describe("answers of updates", () => {
  it.each([
    ["write", 1, "read", null],
    ["enqueue", 1, "dequeue", null],
    ["add", 1, "read", 0],
  ])("%s may be refused with false, and no other answer is ignored", (f, value, query, before) => {
    const answered = (answer: unknown): Lines => [
      call(0, f, value, answer),
      call(0, query, null, before),
      call(0, f, value),
    ];
    expect(checked(answered(false))).toMatchObject({
      verdict: "holds",
      notes: expect.arrayContaining([expect.stringContaining("had no effect")]),
    });
    expect([true, "OK", { ok: true }].map((answer) => verdictOf(answered(answer)))).toEqual(Array(3).fill("violated"));
    expect(() => verdictOf(answered("denied"))).toThrow(/found "denied"/);
  });

  it("0 and the text false are no success", () => {
    for (const answer of [0, "false", { ok: false }]) {
      expect(verdictOf([call(0, "write", 1), call(0, "cas", [1, 2], answer)])).toBe("violated");
      expect(verdictOf([call(0, "add", 5), call(0, "contains", 5, answer)])).toBe("violated");
    }
    expect(() => verdictOf([call(0, "acquire", null, "busy")])).toThrow(/found "busy"/);
    expect(() => verdictOf([call(0, "add", 5), call(0, "contains", 5)])).toThrow(/expected true or false/);
  });

  it("additions that all return their argument are checked if that is an output, and noted otherwise", () => {
    const outputs = [1, 3, 5].map((start) => ({ op: "add", input: 1, output: 1, start, end: start + 1 }));
    const read = (output: number) => ({ op: "read", output, start: 7, end: 8 });
    expect([3, 2].map((sum) => verdictOf([outputs, read(sum)]))).toEqual(["unknown", "violated"]);
    expect(checked([call(0, "add", 1), call(0, "add", 1), call(0, "read", null, 2)])).toMatchObject({
      verdict: "holds",
      notes: ["2 calls of add: the answer repeats the argument, so it is not checked as a sum"],
    });
  });

  it("the interval checks take the answers of a set's updates for reads", () => {
    const added = call(0, "add", 1, true);
    const read = call(1, "read", null, [1], { final: true });
    expect(checked([added, call(0, "add", 2, false), read]).culprit?.sentence).toBe(
      "add → false of process 0 shows 2, which no client had tried to add",
    );
    const verdicts = [call(0, "remove", 1, false), call(0, "remove", 2, true), added, call(0, "add", 1, false)].map(
      (update) => verdictOf([added, update, read], { model: "set", consistency: "interval" }),
    );
    expect(verdicts).toEqual(["violated", "violated", "violated", "holds"]);
  });

  it("an addition returns the new sum, unless the user says that it returns the old one", () => {
    const adds = (...sums: readonly number[]): Lines => sums.map((sum) => call(0, "add", 1, sum));
    expect([adds(1, 2, 3), adds(1, 2, 2), adds(0, 1, 2)].map((lines) => verdictOf(lines))).toEqual([
      "holds",
      "violated",
      "unknown",
    ]);
    expect(
      [adds(0, 1, 2), adds(0, 1, 1)].map((lines) => verdictOf(lines, { functions: { add: "fetch-add" } })),
    ).toEqual(["holds", "violated"]);
    expect(verdictOf(adds(1, 2, 2), { consistency: "interval" })).toBe("violated");
  });
});

it("a client may go on under its number after a timeout in EDN", () => {
  const events = ["invoke :f :write :value 5", "info :f :write :value 5", "invoke :f :read", "ok :f :read :value 5"];
  expect(verdictOf(events.map((event) => `{:process 0 :type :${event}}`))).toBe("holds");
});
