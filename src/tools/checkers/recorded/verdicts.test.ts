import { describe, expect, it } from "vitest";
import { type ReadHistoryOptions, readHistory, readHistoryFiles } from "../formats/recorded-history.ts";
import { guessModel } from "../models/guess-model.ts";
import { historyModels } from "../models/history-models.ts";
import { checkRecorded } from "./check-recorded.ts";
import { checkRecordedTransactions } from "./check-transactions.ts";
import type { ObjectConsistency } from "./object-checkers.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";

interface Options extends ReadHistoryOptions {
  readonly consistency?: ObjectConsistency;
  readonly initial?: unknown;
}

/** Checks a text as `quorate check` does, with the guessed model and its default consistency. */
const verdictOf = (text: string, { consistency, initial, ...reading }: Options = {}): RecordedVerdict => {
  const history = readHistory(text, undefined, reading);
  const name = guessModel(history);
  if (name === "rw-register" || name === "list-append") {
    return checkRecordedTransactions(history, name, "strict-serializable", { initial });
  }
  const model = historyModels.find((one) => one.name === name)!;
  return checkRecorded(history, model, { consistency: consistency ?? model.usual ?? "linearizable", initial });
};

type Call = readonly [process: unknown, f: string, value: unknown, result?: unknown];

/** Formats sequential operations as JSON Lines. */
const lines = (...calls: readonly Call[]): string =>
  calls
    .flatMap(([process, f, value, result = value]) => [
      JSON.stringify({ process, type: "invoke", f, value }),
      JSON.stringify({ process, type: "ok", f, value: result }),
    ])
    .join("\n");

const edn = (...calls: readonly (readonly [f: string, value: string, result?: string])[]): string =>
  calls
    .flatMap(([f, value, result = value], process) => [
      `{:process ${process}, :type :invoke, :f :${f}, :value ${value}}`,
      `{:process ${process}, :type :ok, :f :${f}, :value ${result}}`,
    ])
    .join("\n");

interface Case {
  readonly what: string;
  readonly text: string;
  readonly verdict: RecordedVerdict["verdict"];
  readonly options?: Options;
}

const check = ({ text, verdict, options }: Case): void => {
  expect(verdictOf(text, options).verdict).toBe(verdict);
};

const written = '{"process":"loader","type":"invoke","f":"write","value":7}';

describe("clients", () => {
  it.each<Case>([
    {
      what: "a name",
      text: lines(["api", "write", 1], [0, "write", 2], ["web", "read", null, 1]),
      verdict: "violated",
    },
    { what: "names only", text: lines(["a", "write", 1], ["b", "read", null, 1]), verdict: "holds" },
    { what: "digits as text", text: lines(["0", "write", 1], [0, "read", null, null]), verdict: "violated" },
    { what: "a name and an indeterminate call", text: `${written}\n${lines([0, "read", null, 7])}`, verdict: "holds" },
    { what: "no completed operation", text: written, verdict: "unknown" },
  ])("with $what", check);

  it("are separated from fault injectors, whose events are ignored with a note", () => {
    const faults = ["start", "stop"].map((f) => `{"process":"nemesis","type":"info","f":"${f}"}`).join("\n");
    const history = readHistory(`${faults}\n${lines(["web", "write", 1])}`);
    expect(history.notes).toEqual(["2 events of nemesis ignored: not client operations"]);
    expect([...history.clients!.values()]).toEqual(["web"]);
    expect(verdictOf(faults)).toMatchObject({
      verdict: "unknown",
      reason: "never exercised: no client called anything",
    });
  });

  it("appear by name in a culprit's sentence and operations", () => {
    const { culprit } = verdictOf(lines(["api", "write", 1], ["web", "read", null, 4]));
    expect(culprit?.sentence).toContain("process web");
    expect(culprit?.operations.at(-1)).toMatchObject({ client: "web" });
  });
});

describe("EDN values", () => {
  it.each<Case>([
    {
      what: "a keyword only looks like a string",
      text: edn(["write", ":a"], ["read", "nil", '"a"']),
      verdict: "unknown",
    },
    {
      what: "a float only looks like an integer",
      text: edn(["write", "2.0"], ["read", "nil", "2"]),
      verdict: "unknown",
    },
    { what: "a set has no order", text: edn(["write", "#{1 2 3}"], ["read", "nil", "#{3 1 2}"]), verdict: "holds" },
    {
      what: "a character equals its escape code",
      text: edn(["write", "\\u00e9"], ["read", "nil", "\\é"]),
      verdict: "holds",
    },
    {
      what: "different characters differ",
      text: edn(["write", "\\u00e9"], ["read", "nil", "\\u00e8"]),
      verdict: "violated",
    },
    { what: "different ratios differ", text: edn(["write", "1/3"], ["read", "nil", "2/3"]), verdict: "violated" },
    {
      what: "a map has no order",
      text: edn(["write", '{1 5 "1" 6}'], ["read", "nil", '{"1" 6 1 5}']),
      verdict: "holds",
    },
    {
      what: "a numeric map key differs from a string",
      text: edn(["write", "{1 5}"], ["read", "nil", '{"1" 5}']),
      verdict: "violated",
    },
    {
      what: "a key may be a pair",
      text: edn(["txn", "[[:append [1 2] 3]]"], ["txn", "[[:r [1 2] nil]]", "[[:r [1 2] [3]]]"]),
      verdict: "holds",
    },
  ])("$what", check);

  it("every EDN notation parses in a field that is not checked", () => {
    const odd = [
      '#:db{:node "n1"}',
      "##Inf",
      "##NaN",
      '#"a\\d\\"b"',
      "^{:line 3} [1 2]",
      "^:private x",
      "#<TimeoutException java.util>",
      '#object[java.lang.Object 0x3f "x"]',
      '#inst "2026-01-01"',
      "#'user/x",
      "\\newline",
      "1.5M",
    ];
    for (const value of odd) {
      const text = `{:process 0, :type :invoke, :f :read, :error ${value}}\n{:process 0, :type :ok, :f :read, :value nil}`;
      expect(verdictOf(text).verdict, value).toBe("holds");
    }
  });
});

describe("initial values", () => {
  const transfer = { from: "a", to: "b", amount: 1 };
  it.each<Case>([
    {
      what: "a set",
      text: lines([0, "add", 1], [0, "read", null, [1, 2]]),
      verdict: "holds",
      options: { initial: [2] },
    },
    { what: "a queue", text: lines([0, "dequeue", null, 5]), verdict: "holds", options: { initial: [5] } },
    { what: "a lock", text: lines([0, "acquire", "a", true]), verdict: "violated", options: { initial: "b" } },
    { what: "a counter", text: lines([0, "read", null, 3]), verdict: "holds", options: { initial: 3 } },
    {
      what: "identifiers",
      text: lines([0, "generate", null, "x"]),
      verdict: "violated",
      options: { initial: ["x"] },
    },
    {
      what: "a bank",
      text: lines([0, "transfer", transfer], [0, "read", null, { a: 1, b: 2 }]),
      verdict: "holds",
      options: { initial: { a: 2, b: 1 } },
    },
    {
      what: "registers of transactions",
      text: lines([0, "txn", [["r", "x", null]], [["r", "x", 0]]]),
      verdict: "holds",
      options: { initial: 0 },
    },
    {
      what: "a register that is rewritten with its initial value",
      text: lines([0, "txn", [["w", "x", 0]]], [1, "txn", [["r", "x", null]], [["r", "x", 0]]]),
      verdict: "holds",
      options: { initial: 0 },
    },
    {
      what: "a register that reads null despite an initial value",
      text: lines([
        0,
        "txn",
        [
          ["w", "y", 1],
          ["r", "x", null],
        ],
      ]),
      verdict: "violated",
      options: { initial: 0 },
    },
    {
      what: "lists of transactions",
      text: lines([
        0,
        "txn",
        [
          ["append", "x", 2],
          ["r", "x", null],
        ],
        [
          ["append", "x", 2],
          ["r", "x", [1, 2]],
        ],
      ]),
      verdict: "holds",
      options: { initial: [1] },
    },
  ])("$what", check);

  it("throw if they do not fit the model", () => {
    expect(() => verdictOf(lines([0, "add", 1], [0, "read", null, 1]), { initial: "x" })).toThrow(/expected a number/);
    expect(() => verdictOf(lines([0, "enqueue", 1]), { initial: 5 })).toThrow(/expected a list/);
    const sent = lines([0, "send", [["send", "k", 1]]]);
    expect(() => verdictOf(sent, { initial: [] })).toThrow(/a log begins empty/);
  });
});

describe("workloads", () => {
  const drained = (...result: readonly number[]): string =>
    lines([0, "enqueue", 1], [0, "enqueue", 2], [1, "drain", null, result]);
  const both = [0, 1].map((process) => `{"process":${process},"type":"invoke","f":"drain"}`).join("\n");
  const shared = (first: string, second: string): string =>
    `${lines([0, "enqueue", 1], [0, "enqueue", 2], [0, "enqueue", 3])}\n${both}
{"process":0,"type":"ok","f":"drain","value":${first}}\n{"process":1,"type":"ok","f":"drain","value":${second}}`;
  const send = (process: number, offset: number, value: number): Call => [
    process,
    "send",
    [["send", "k", value]],
    [["send", "k", [offset, value]]],
  ];
  const poll = (...records: readonly (readonly number[])[]): Call => [
    9,
    "poll",
    [["poll"]],
    [["poll", { k: records }]],
  ];
  it.each<Case>([
    { what: "a queue that is drained", text: drained(1, 2), verdict: "holds" },
    { what: "a queue drained out of order", text: drained(2, 1), verdict: "violated" },
    { what: "a queue drained in part", text: drained(1), verdict: "violated" },
    { what: "a queue drained by two at once", text: shared("[1,3]", "[2]"), verdict: "holds" },
    { what: "a queue drained by two at once, out of order", text: shared("[3,1]", "[2]"), verdict: "violated" },
    {
      what: "a bank that loses money",
      text: lines(
        [0, "read", null, { a: 5, b: 5 }],
        [0, "transfer", { from: "a", to: "b", amount: 2 }],
        [0, "read", null, { a: 3, b: 5 }],
      ),
      verdict: "violated",
    },
    {
      what: "an identifier given twice",
      text: lines([0, "generate", null, "x"], [1, "generate", null, "x"]),
      verdict: "violated",
    },
    {
      what: "identifiers given once",
      text: lines([0, "generate", null, "x"], [1, "generate", null, "y"]),
      verdict: "holds",
    },
    {
      what: "a broadcast that is late",
      text: lines([0, "broadcast", 1], [1, "read", null, []], [0, "broadcast", 2], [1, "read", null, [2, 1]]),
      verdict: "holds",
    },
    { what: "a broadcast that is lost", text: lines([0, "broadcast", 1], [1, "read", null, []]), verdict: "violated" },
    { what: "a log", text: lines(send(0, 0, 5), send(1, 1, 6), poll([0, 5], [1, 6])), verdict: "holds" },
    { what: "a log that lost a record", text: lines(send(0, 0, 5), send(1, 1, 6), poll([1, 6])), verdict: "violated" },
    {
      what: "a log with two values at one offset",
      text: lines(send(0, 0, 5), send(1, 0, 6), poll([0, 6])),
      verdict: "violated",
    },
    { what: "a log with a value that was never sent", text: lines(send(0, 0, 5), poll([0, 7])), verdict: "violated" },
    {
      what: "a log that is read backwards",
      text: lines(send(0, 0, 5), send(0, 1, 6), poll([0, 5], [1, 6]), poll([0, 5])),
      verdict: "violated",
    },
    ...[[poll([0, 5], [4, 7])], [poll([0, 5]), poll([4, 7])]].map(
      (polls): Case => ({
        what: `a log whose reader skips a record in ${polls.length} polls`,
        text: lines(send(0, 0, 5), send(0, 2, 6), send(0, 4, 7), poll([2, 6]), [9, "assign", ["k"]], ...polls),
        verdict: "violated",
      }),
    ),
    {
      what: "a log with gaps and a value sent twice",
      text: lines(send(0, 0, 5), send(0, 3, 5), poll([0, 5], [3, 5])),
      verdict: "holds",
    },
    { what: "a log that duplicates a record", text: lines(send(0, 0, 5), poll([0, 5], [1, 5])), verdict: "violated" },
    { what: "a poll that repeats a record", text: lines(send(0, 0, 5), poll([0, 5], [0, 5])), verdict: "violated" },
    { what: "a log that reorders a client's sends", text: lines(send(0, 1, 5), send(0, 0, 6)), verdict: "violated" },
    { what: "a log that was never polled", text: lines(send(0, 0, 5)), verdict: "unknown" },
    {
      what: "registers written twice",
      text: lines(
        [0, "txn", [["w", "x", 1]]],
        [0, "txn", [["w", "x", 2]]],
        [0, "txn", [["w", "x", 1]]],
        [1, "txn", [["r", "x", null]], [["r", "x", 2]]],
      ),
      verdict: "violated",
    },
    {
      what: "independent databases",
      text: lines(
        [0, "txn", [3, [["append", "x", 1]]]],
        [0, "txn", [4, [["r", "x", null]]], [4, [["r", "x", []]]]],
        [0, "txn", [3, [["r", "x", null]]], [3, [["r", "x", [1]]]]],
      ),
      verdict: "holds",
    },
  ])("$what", check);

  it("a convergent counter's final reads must include all additions", () => {
    const read = (value: number, final: boolean): string =>
      JSON.stringify({ process: 1, type: "ok", f: "read", value, final });
    const call = '{"process":1,"type":"invoke","f":"read"}';
    const text = [lines([0, "add", 4]), call, read(0, false), call, read(4, true)].join("\n");
    expect(verdictOf(text, { consistency: "final-interval" }).verdict).toBe("holds");
    expect(
      verdictOf(text.replace('"value":4,"final"', '"value":3,"final"'), { consistency: "final-interval" }).verdict,
    ).toBe("violated");
  });
});

describe("records of whole operations", () => {
  const record = (client: number, op: string, value: number, start: number, end: number): string =>
    JSON.stringify({ client, op, value, start, end });
  const porcupine = (client: number, input: object, output: unknown, call: number): string =>
    JSON.stringify({ ClientId: client, Input: input, Call: call, Output: output, Return: call + 5 });
  const etcd = (type: string, more: object): object => ({ Type: type, Range: null, Txn: null, ...more });
  const put = { Type: "put-operation", Put: { Key: "a", Value: { Value: "7", Hash: 0 } } };
  const got = (value: string): object => ({
    Range: { KVs: [{ Key: "a", Value: { Value: value, Hash: 0 } }] },
    Error: "",
  });
  it.each<Case>([
    {
      what: "in any order",
      text: [record(1, "read", 1, 15, 25), record(0, "write", 1, 10, 20)].join("\n"),
      verdict: "holds",
    },
    {
      what: "with a stale read",
      text: [record(0, "write", 1, 10, 20), record(0, "write", 2, 30, 40), record(1, "read", 1, 50, 60)].join("\n"),
      verdict: "violated",
    },
    {
      what: "with tied timestamps",
      text: [record(0, "write", 1, 10, 20), record(0, "write", 2, 20, 30), record(1, "read", 1, 30, 40)].join("\n"),
      verdict: "holds",
    },
    {
      what: "of Porcupine",
      text: [
        porcupine(0, { op: "put", key: "a", value: 1 }, null, 0),
        porcupine(1, { op: "get", key: "a" }, 2, 9),
      ].join("\n"),
      verdict: "violated",
    },
    {
      what: "of etcd",
      text: [
        porcupine(0, etcd("txn", { Txn: { OperationsOnSuccess: [put] } }), { Error: "" }, 0),
        porcupine(1, etcd("range", { Range: { Start: "a", End: "" } }), got("7"), 9),
      ].join("\n"),
      verdict: "holds",
    },
    {
      what: "of etcd with a wrong read",
      text: [
        porcupine(0, etcd("txn", { Txn: { OperationsOnSuccess: [put] } }), { Error: "" }, 0),
        porcupine(1, etcd("range", { Range: { Start: "a", End: "" } }), got("8"), 9),
      ].join("\n"),
      verdict: "violated",
    },
  ])("$what", check);
});

describe("incomplete events", () => {
  it("a violation is found even if the history records no invocations or no process ids", () => {
    const own = edn(["txn", "[[:append 1 1] [:append 1 2]]"], ["txn", "[[:r 1 nil]]", "[[:r 1 [2 1]]]"]);
    expect(verdictOf(own.replaceAll(/:process \d+, /g, "")).verdict).toBe("violated");
    const completions = own.split("\n").filter((line) => line.includes(":ok"));
    expect(verdictOf(completions.join("\n")).verdict).toBe("violated");
    expect(readHistory(completions.join("\n")).notes).toEqual([expect.stringContaining("2 completions have no call")]);
  });
});

describe("calls that were not recorded", () => {
  const completions = (...values: readonly number[]): string =>
    values
      .map(
        (value, process) => `{:process ${process}, :type :ok, :f ${process < 2 ? ":write" : ":read"}, :value ${value}}`,
      )
      .join("\n");
  it.each<Case>([
    { what: "holds if the completion order is legal", text: completions(1, 2, 2), verdict: "holds" },
    { what: "unknown if operations would have to overlap", text: completions(1, 2, 1), verdict: "unknown" },
    { what: "violated if no order is legal", text: completions(1, 2, 3), verdict: "violated" },
  ])("$what", check);
});

describe("timestamps", () => {
  const at = (time: unknown, process: number, type: string, f: string, value: unknown): string =>
    JSON.stringify({ process, type, f, value, time });
  const operation = (process: number, f: string, value: number, from: unknown, to: unknown): string =>
    [at(from, process, "invoke", f, f === "read" ? null : value), at(to, process, "ok", f, value)].join("\n");

  it("produce a note if they contradict the line order, unless the order option is set", () => {
    const text = [operation(0, "write", 1, 1, 2), operation(1, "read", 1, 3, 4), operation(0, "write", 2, 2, 3)].join(
      "\n",
    );
    expect(readHistory(text).notes).toEqual([expect.stringMatching(/^time goes backwards once, first in line 5/)]);
    expect(readHistory(text, undefined, { order: "lines" }).notes).toEqual([]);
    const stale = `${text}\n${operation(2, "read", 2, 5, 6)}\n${operation(2, "read", 1, 7, 8)}`;
    expect(verdictOf(stale).verdict).toBe("violated");
  });

  it.each([
    [
      "nanoseconds since 1970",
      "1765965600000000100",
      "1765965600000000200",
      "1765965600000000300",
      "1765965600000000400",
    ],
    [
      "dates",
      "2026-05-01T23:59:59.9999991Z",
      "2026-05-01T23:59:59.9999992Z",
      "2026-05-02T00:00:00Z",
      "2026-05-02T02:00:01+02:00",
    ],
  ])("merge the files of several clients: %s", (_name, first, second, third, fourth) => {
    const files = (from: string, to: string, later: string, last: string): ReturnType<typeof readHistoryFiles> =>
      readHistoryFiles([
        { name: "b.jsonl", text: operation(0, "read", 5, later, last) },
        { name: "a.jsonl", text: operation(0, "write", 5, from, to) },
      ]);
    const model = historyModels[0]!;
    const verdictOf = (history: ReturnType<typeof readHistoryFiles>): string =>
      checkRecorded(history, model, { consistency: "linearizable" }).verdict;
    expect(verdictOf(files(first, second, third, fourth))).toBe("holds");
    expect(verdictOf(files(third, fourth, first, second))).toBe("violated");
  });

  it("are required when reading several files, and errors name the file", () => {
    const files = [lines([0, "write", 1]), `${operation(1, "read", 1, 1, 2)}\n{`].map((text, file) => ({
      name: `${file}.jsonl`,
      text,
    }));
    expect(() => readHistoryFiles(files)).toThrow(/^1\.jsonl, line 3, column 2: /);
    expect(() => readHistoryFiles([files[0]!, files[0]!])).toThrow(/^0\.jsonl, line 1, .*no valid timestamp/);
  });
});
