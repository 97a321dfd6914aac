import { describe, expect, it } from "vitest";
import { guessModel } from "../models/guess-model.ts";
import { historyModels } from "../models/history-models.ts";
import { checkRecorded } from "../recorded/check-recorded.ts";
import type { RecordedCheck } from "../recorded/object-checkers.ts";
import { readHistory } from "./recorded-history.ts";

const verdictOf = (
  records: readonly (object | string)[],
  check: Partial<RecordedCheck> = {},
  named?: string,
): string => {
  const history = readHistory(records.map((one) => (typeof one === "string" ? one : JSON.stringify(one))).join("\n"));
  const model = historyModels.find(({ name }) => name === (named ?? guessModel(history)))!;
  return checkRecorded(history, model, { consistency: "linearizable", ...check }).verdict;
};

const call = (process: unknown, f: string, value: unknown, result = value, type = "ok"): readonly object[] => [
  { process, type: "invoke", f, value },
  { process, type, f, value: result },
];

const goRecord = (Op: string, Value: unknown, Output: unknown, Call: number, Return: unknown = Call + 1): object => ({
  ClientId: Call,
  Input: { Op, Key: "a", Value },
  Output,
  Call,
  Return,
});

describe("a write of 1 and a read", () => {
  it.each<[string, (read: number) => readonly (object | string)[]]>([
    ["structs as results", (Value) => [goRecord("Put", 1, { Value: 0 }, 1), goRecord("Get", 0, { Value }, 3)]],
    ["a read that omits its key", (read) => [...call(0, "add", [7, 1]), ...call(0, "read", [7, null], [read])]],
    [
      "unquoted words in columns",
      (read) => [
        "0\t:invoke\t:write\tgo 1",
        "0\t:ok\t:write\tgo 1",
        "0\t:invoke\t:read\tnil",
        `0\t:ok\t:read\tgo ${read}`,
      ],
    ],
    [
      "EDN records with start and end",
      (read) => [
        "{:process 0 :f :write :value 1 :start-time 1 :end-time 2}",
        `{:process 1 :f :read :value ${read} :start-time 3 :end-time 4}`,
      ],
    ],
    ["maps as values", (value) => [goRecord("put", { value: 1 }, null, 1), goRecord("get", null, { value }, 3)]],
    ["the commands of Redis", (read) => [goRecord("SET", 1, "OK", 1), goRecord("GET", null, read, 3)]],
    [
      "units in the names of times",
      (value) => [
        { name: "first", op: "write", input: 1, start_ms: 1, finished_at: 2 },
        { op: "read", input: null, value, start_ms: 3, finished_at: 4 },
      ],
    ],
    ["lists of pairs as values", (read) => [...call(0, "write", [["a", 1]]), ...call(0, "read", null, [["a", read]])]],
    [
      "a fault injector with a number",
      (read) => [
        { process: -1, type: "info", f: "kill", value: { start: 1 } },
        ...call(0, "write", 1),
        ...call(0, "read", null, read),
      ],
    ],
    [
      "names in a log",
      (read) =>
        ["web-1\t:invoke\t:write\t1", "0\t:invoke\t:read\tnil", `0\t:ok\t:read\t${read}`].map(
          (line) => `INFO [worker] jepsen.util ${line}`,
        ),
    ],
    [
      "keys in an old log",
      (read) =>
        ["1 :invoke :write [7 1]", "0 :invoke :read [7 nil]", `0 :ok :read [7 ${read}]`].map(
          (line) => `INFO  jepsen.util - ${line}`,
        ),
    ],
  ])("are parsed with %s", (_what, records) => {
    expect([verdictOf(records(1)), verdictOf(records(2))]).toEqual(["holds", "violated"]);
  });

  it.each([-1, 0, "9223372036854775807"])("treat an end time of %s as no response", (end) => {
    expect(
      verdictOf([goRecord("put", 1, null, 1, end), goRecord("get", null, null, 3), goRecord("get", null, 1, 5)]),
    ).toBe("holds");
  });
});

describe("the key of a completion", () => {
  const keyed = (events: readonly object[], ...keys: readonly unknown[]) =>
    events.map((event, at) => ({ ...event, key: keys[at] }));

  it("is used if the invocation has no key", () => {
    const calls = [...call(0, "write", 1), ...call(0, "read", null), ...call(0, "read", null, 1)];
    expect(verdictOf(keyed(calls, null, "a", null, "b", null, "a"))).toBe("holds");
  });

  it("must match the key of the invocation", () => {
    expect(() => verdictOf(keyed(call(0, "write", 1), "a", "b"))).toThrow(/has the key "a"/);
    expect(() => verdictOf(call(0, "read", [1, null], [2, null]))).toThrow(/expected the key 1/);
  });
});

describe("initial values", () => {
  it.each(["nil", '""'])("a key in EDN may start as %s", (value) => {
    expect(
      verdictOf(["invoke", "ok"].map((type) => `{:process 0 :type :${type} :f :get :key "a" :value ${value}}`)),
    ).toBe("holds");
  });

  it("a lock may start out held by a named client", () => {
    expect(["a", "b"].map((initial) => verdictOf(call("a", "release", null), { initial }))).toEqual([
      "holds",
      "violated",
    ]);
  });

  it("a bank history with one read is undecided unless initial balances are given", () => {
    const read = call(0, "read", null, { a: 5 });
    expect([verdictOf(read), verdictOf(read, { initial: { a: 6 } })]).toEqual(["unknown", "violated"]);
  });
});

it("duplicate ids are also found under sequential consistency", () => {
  const verdict = (...ids: readonly unknown[]) =>
    verdictOf(
      ids.flatMap((id) => call(0, "generate", null, id)),
      { consistency: "sequential" },
    );
  expect([verdict(1, 2), verdict(1, 1), verdict(null, null)]).toEqual(["holds", "violated", "violated"]);
});

describe("without a search", () => {
  const values = Array.from({ length: 1_000 }, (_, at) => at);
  const limits = { stepsMax: 5_000 };

  it("a bank's wrong total is found among transfers that timed out", () => {
    const transfers = values.flatMap((amount) => call(amount, "transfer", { from: 0, to: 1, amount }, null, "info"));
    expect(verdictOf([...call(0, "read", null, [5, 5]), ...transfers, ...call(0, "read", null, [5, 4])], limits)).toBe(
      "violated",
    );
  });

  it("a long queue with two concurrent drains is decided", () => {
    const enqueues = values.map((value) => ({ op: "enqueue", value, start: value, end: value + 9 }));
    const verdict = (order: readonly number[]): string => {
      const drains = [0, 1].map((half) => ({
        op: "drain",
        output: order.filter((value) => value % 2 === half),
        start: 2_000,
        end: 3_000,
      }));
      return verdictOf([...enqueues, ...drains], limits);
    };
    expect(verdict(values.map((value) => value ^ 7))).toBe("holds");
    expect(verdict(values.with(900, 950).with(950, 900))).toBe("violated");
    expect(verdict(values.toSpliced(900, 1))).toBe("violated");
  });
});

describe("an indeterminate drain", () => {
  const filled = [1, 2, 3, 4].flatMap((value) => call(0, "enqueue", value));
  const lost = call(1, "drain", null, null, "info");

  it.each([
    [[], "holds"],
    [[4], "holds"],
    [[2, 4], "holds"],
    [[4, 2], "violated"],
    [[5], "violated"],
  ])("followed by a drain that returns %j: %s", (rest, verdict) => {
    expect(verdictOf([...filled, ...lost, ...call(0, "drain", null, rest)])).toBe(verdict);
  });

  it("cannot remove an element before it is invoked", () => {
    expect(verdictOf([...filled, ...call(0, "dequeue", null, 2), ...lost])).toBe("violated");
  });

  it("may remove the initial elements of its own queue, but not of another queue", () => {
    const drained = (key: number) => [
      ...call(1, "drain", [7, null], null, "info"),
      ...call(0, "drain", [key, null], [key, []]),
    ];
    expect([7, 8].map((key) => verdictOf(drained(key), { initial: [1, 2, 3] }))).toEqual(["holds", "violated"]);
  });
});

describe("balances", () => {
  const moved = (amount: number, seen: object) => [
    ...call(0, "read", null, [5, 5]),
    ...call(0, "transfer", { from: 0, to: 1, amount }),
    ...call(0, "read", null, seen),
  ];

  it("must not be null, even if the total is right", () => {
    expect([0, null].map((rest) => verdictOf(moved(5, [rest, 10])))).toEqual(["holds", "violated"]);
  });

  it("of two banks are not compared with each other", () => {
    const reads = (keys: readonly number[]) => keys.flatMap((key) => call(0, "read", [key, null], [key, { a: 5 }]));
    expect(
      [
        [7, 7],
        [7, 8],
      ].map((keys) => verdictOf(reads(keys), {}, "bank")),
    ).toEqual(["holds", "unknown"]);
  });

  it("may be negative only if the bank allows overdrafts", () => {
    expect(verdictOf(moved(7, [-2, 12]))).toBe("holds");
    expect(verdictOf(moved(7, [-2, 12]), {}, "bank-no-overdraft")).toBe("violated");
    expect(verdictOf(moved(5, [0, 10]), {}, "bank-no-overdraft")).toBe("holds");
  });
});

it("takes the last read of each client as final if no read is marked", () => {
  const readAgainBy = (client: number) => [
    ...call(0, "broadcast", 1),
    ...call(1, "read", null, []),
    ...call(client, "read", null, [1]),
  ];
  expect([1, 2].map((client) => verdictOf(readAgainBy(client), { consistency: "final-interval" }))).toEqual([
    "holds",
    "violated",
  ]);
});

it("is undecided, and reports no lost record, if an indeterminate poll may have consumed one", () => {
  const sent = [1, 2, 3].flatMap((at) => call(0, "send", [["send", 7, at]], [["send", 7, [at, at]]]));
  const poll = (at: number) => call(1, "poll", [["poll"]], [["poll", { 7: [[at, at]] }]]);
  const indeterminatePoll = call(1, "poll", [["poll"]], null, "info");
  expect(verdictOf([...sent, ...poll(1), ...indeterminatePoll, ...poll(3)], { consistency: "log" })).toBe("unknown");
  expect(verdictOf([...sent, ...poll(2), ...indeterminatePoll, ...poll(3)], { consistency: "log" })).toBe("violated");
});
