import { describe, expect, it } from "vitest";
import { readHistory } from "../formats/recorded-history.ts";
import { ownModel } from "../models/custom-model.ts";
import { illegal } from "../specifications/specification.ts";
import { call, checked, failed, type Lines, textOf, timedOut, verdictOf } from "../test-support/recorded-lines.ts";
import { checkRecorded } from "./check-recorded.ts";

const read = (process: number, value: unknown): Lines => call(process, "read", null, value);
const final = (process: number, value: unknown, type = "ok"): Lines =>
  call(process, "read", null, value, { final: true, type });

describe("a history is undecided", () => {
  it.each<[string, Lines]>([
    ["register", [call(0, "write", 1), failed(1, "read", null)]],
    ["set", [call(0, "add", 1, true), timedOut(1, "contains", 1)]],
    ["queue", [call(0, "enqueue", 1), timedOut(1, "dequeue", null)]],
    ["transactions", [call(0, "txn", [["w", "x", 1]]), failed(1, "txn", [["r", "x", null]])]],
  ])("if no read of a %s was answered", (_name, lines) => {
    expect(checked(lines).reason).toMatch(/no call that shows the state/);
  });

  it("if no read of a custom model was answered", () => {
    const history = readHistory(textOf([call(0, "push", 1), timedOut(0, "top", null)]));
    const model = ownModel(history, {
      name: "top",
      init: () => null,
      step: (state, { f, value }, output) =>
        f === "push" ? value : output === undefined || output === state ? state : illegal,
    });
    expect(checkRecorded(history, model, { consistency: "linearizable" }).verdict).toBe("unknown");
  });

  it("if no update took effect, as far as anyone saw", () => {
    expect([failed, timedOut].map((how) => verdictOf([how(0, "write", 1), read(1, null)]))).toEqual([
      "unknown",
      "unknown",
    ]);
    expect(verdictOf([timedOut(0, "write", 1), read(1, 1)])).toBe("holds");
  });

  it("if only one identifier was generated", () => {
    expect(verdictOf([call(0, "generate", null, 1)])).toBe("unknown");
  });
});

it("a verdict says how many keys were never read", () => {
  expect(
    checked([call(0, "write", ["a", 1]), call(0, "write", ["b", 1]), call(0, "read", ["a", null], ["a", 1])]).notes,
  ).toEqual(["no answer shows the state of 1 of 2 keys"]);
});

describe("replicas that converge", () => {
  const lost = timedOut(0, "broadcast", 1);
  const sent = call(0, "broadcast", 2);

  it.each<[string, Lines, string]>([
    ["a message that was seen and then lost", [sent, lost, read(1, [1]), final(1, [2])], "violated"],
    ["a later final read that lacks a message", [sent, lost, final(1, [1, 2]), final(2, [2])], "violated"],
    ["an earlier final read that lacks it", [sent, lost, final(1, [2]), final(2, [1, 2])], "unknown"],
    ["a message that never arrived anywhere", [sent, lost, final(1, [2]), final(2, [2])], "holds"],
    ["a final read without an answer", [sent, final(1, [2]), final(2, null, "fail")], "unknown"],
    ["a last read without an answer or a mark", [sent, read(1, [2]), failed(2, "read", null)], "unknown"],
    ["a final read that is retried", [sent, final(2, null, "fail"), final(2, [2])], "holds"],
    ["a sum that no additions give", [call(0, "add", 3), timedOut(1, "add", 4), final(2, 5)], "violated"],
    [
      "an early sum that no additions give",
      [call(0, "add", 3), call(1, "add", 4), read(2, 5), final(2, 7)],
      "violated",
    ],
    [
      "an addition that was seen and then lost",
      [call(0, "add", 5), timedOut(1, "add", 4), read(2, 4), final(2, 5)],
      "violated",
    ],
    ["a stale read before marked final reads", [call(0, "add", 2), read(1, 0), final(1, 2)], "holds"],
  ])("%s", (_what, lines, verdict) => {
    expect(verdictOf(lines)).toBe(verdict);
  });
});

describe("logs", () => {
  const send = (offset: unknown, value: string): Lines =>
    call(0, "send", [["send", "x", value]], [["send", "x", offset === null ? value : [offset, value]]]);
  const poll = (process: number, ...offsets: readonly number[]): Lines =>
    call(process, "poll", [["poll"]], [["poll", { x: offsets.map((at) => [at, "abc"[at]]) }]]);
  const sent = [send(0, "a"), send(1, "b"), send(2, "c")];
  const known = [sent, poll(2, 0, 1, 2), poll(1, 0)];
  const assign = (keys: readonly string[], more?: object): Lines => call(1, "assign", keys, keys, more);
  const seek = { "seek-to-beginning?": true };
  const rewind = assign(["x"], seek);
  const pollFrom = (from: number, at: number): Lines =>
    call(3, "poll", [["poll", { x: from }]], [["poll", { x: [[at, "abc"[at]]] }]]);

  it.each<[string, Lines, string]>([
    [
      "two values at an offset written as text",
      [send("1700000000000000001", "a"), send("1700000000000000001", "b")],
      "violated",
    ],
    ["one value sent twice to one offset", [send(0, "a"), send(0, "a"), poll(1, 0)], "violated"],
    ["sends that only polls show to be reversed", [send(null, "b"), send(null, "a"), poll(1, 0, 1)], "violated"],
    ["a skip after an assign that keeps the log", [known, assign(["x", "y"]), poll(1, 2)], "violated"],
    ["a step back after such an assign", [known, assign(["x"]), poll(1, 0)], "violated"],
    ["a skip after a failed poll", [known, failed(1, "poll", [["poll"]]), poll(1, 2)], "violated"],
    ["a step back after a seek", [known, assign(["x"], { "seek-to-beginning?": true }), poll(1, 0)], "holds"],
    ["a late start after a seek", [known, rewind, poll(1, 1)], "violated"],
    ["a late start after a seek and an empty poll", [known, rewind, poll(1), poll(1, 1)], "violated"],
    ["a late start after a seek and a timeout", [known, rewind, timedOut(1, "poll", [["poll"]]), poll(1, 1)], "holds"],
    ["a late start after a seek in another log", [known, assign(["y"], seek), assign(["x"]), poll(1, 1)], "holds"],
    ["a start at the requested offset", [known, pollFrom(1, 1)], "holds"],
    ["a start beyond the requested offset", [known, pollFrom(1, 2)], "violated"],
    ["a start beyond offsets that hold no record", [send(2, "c"), pollFrom(0, 2)], "holds"],
    ["a skip after giving the log up", [known, assign(["y"]), assign(["x"]), poll(1, 2)], "holds"],
    [
      "a skip by an assigned client while another subscribes",
      [call(3, "subscribe", ["x"]), assign(["x"]), known, poll(1, 2)],
      "violated",
    ],
  ])("%s", (_what, lines, verdict) => {
    expect(verdictOf(lines)).toBe(verdict);
  });

  it("are undecided if no poll shows their last records", () => {
    expect(checked([sent, poll(1, 0)]).reason).toMatch(/^no poll shows 2 committed records of log x/);
  });

  it("are violated if two transactions poll each other's records", () => {
    const [first, second] = (["xy", "yx"] as const).map(([own, other], process) =>
      call(
        process,
        "txn",
        [["send", own, own], ["poll"]],
        [
          ["send", own, [0, own]],
          ["poll", { [other!]: [[0, other]] }],
        ],
      ),
    );
    expect(checked([first![0]!, second![0]!, first![1]!, second![1]!]).culprit?.sentence).toMatch(
      /2 transactions each poll/,
    );
  });

  it("refuse records that they cannot read", () => {
    expect(() => verdictOf([send("first", "a")])).toThrow(/with an integer offset/);
    expect(() => verdictOf([sent, call(1, "poll", [["poll"]], [["poll", { x: ["a"] }]])])).toThrow(
      /a record as \[offset value\]/,
    );
    expect(() => verdictOf([call(0, "send", "a")])).toThrow(/expected a list of operations/);
  });
});

describe("banks", () => {
  const transfer = (amount: unknown): Lines => call(0, "transfer", { from: "a", to: "b", amount });

  it("add decimals exactly, also if they are text", () => {
    expect(
      verdictOf([read(0, { a: "10.10", b: "5.20" }), transfer("0.20"), transfer(0.2), read(0, { a: 9.7, b: 5.6 })]),
    ).toBe("holds");
    expect(
      verdictOf([read(0, { a: 10, b: 5 }), transfer(0.4), read(0, { a: 9.6, b: 5 })], { model: "bank-total" }),
    ).toBe("violated");
  });

  it("hold if a refused transfer leaves the balances alone", () => {
    const refused = call(0, "transfer", { from: "a", to: "b", amount: 1 }, false);
    expect([5, 4].map((a) => verdictOf([read(0, { a: 5, b: 5 }), refused, read(0, { a, b: 10 - a })]))).toEqual([
      "holds",
      "violated",
    ]);
  });

  it("are undecided if only floating-point errors make them wrong", () => {
    expect(checked([read(0, { a: 0.2, b: 0.1 }), transfer(0.2), read(0, { a: 0, b: 0.1 + 0.2 })]).reason).toMatch(
      /floating-point/,
    );
  });

  it("find an overdraft before the first read, and show no internal state", () => {
    const early = (amount: number) =>
      checked([transfer(amount), read(0, { a: 5, b: 5 }), read(0, { a: 5, b: 5 })], { model: "bank-no-overdraft" });
    expect([5, 6].map((amount) => early(amount).verdict)).toEqual(["unknown", "violated"]);
    expect(early(6).culprit?.before?.[0]).toContain('balances: "unknown"');
  });

  it("find an account that replaces another, even if only the total is checked", () => {
    expect(
      checked([read(0, { a: 5, b: 5 }), transfer(1), read(0, { a: 4, z: 6 })], { model: "bank-total" }).culprit
        ?.sentence,
    ).toMatch(/unknown account z/);
  });
});

describe("weak isolation", () => {
  const transaction = (process: number, ...parts: readonly (readonly unknown[])[]): Lines =>
    call(
      process,
      "txn",
      parts.map(([f, key, value]) => [f, key, f === "r" ? null : value]),
      parts,
    );

  it.each(["read-uncommitted", "read-committed"])(
    "%s allows a changed second read, but not a missed own write",
    (consistency) => {
      const missed = [
        transaction(0, ["w", "x", 1], ["r", "x", null]),
        transaction(0, ["append", "x", 1], ["r", "x", []]),
      ];
      expect(missed.map((lines) => checked(lines, { consistency }).culprit?.anomaly)).toEqual([
        "own-write",
        "own-write",
      ]);
      expect(checked(missed[0]!).culprit?.anomaly).toBe("internal");
      expect(
        verdictOf([transaction(0, ["w", "x", 1]), transaction(1, ["r", "x", null], ["r", "x", 1])], { consistency }),
      ).toBe("holds");
    },
  );

  it("read uncommitted does not hold if transactions overwrite each other, or if lists disagree", () => {
    const mutual = [
      transaction(0, ["w", "x", 1], ["r", "y", 2], ["w", "y", 1]),
      transaction(1, ["w", "y", 2], ["r", "x", 1], ["w", "x", 2]),
    ];
    const lists = [
      [1, 2].map((value) => transaction(value, ["append", "x", value])),
      transaction(3, ["r", "x", [1, 2]], ["r", "x", [2, 1]]),
    ];
    for (const lines of [mutual, lists])
      expect(checked(lines, { consistency: "read-uncommitted" }).reason).toMatch(/dirty/);
  });

  it("each key may have its own initial value, and an unused one is named", () => {
    const lines = [transaction(0, ["r", "x", 1], ["r", 5, 2], ["r", "z", null])];
    expect(checked(lines, { model: "rw-register", initial: { x: 1, 5: 2, zz: 3 } })).toMatchObject({
      verdict: "holds",
      notes: [expect.stringContaining("zz")],
    });
    expect(verdictOf(lines, { model: "rw-register", initial: { x: 2, 5: 1 } })).toBe("violated");
  });
});

describe("queues", () => {
  const filled = [1, 2].map((value) => call(0, "enqueue", value));
  const dequeue = (value: unknown): Lines => call(1, "dequeue", null, value);
  const drain = (...values: readonly number[]): Lines => call(1, "drain", null, values);

  it.each<[string, Lines, string, string]>([
    ["reordered", [drain(2, 1)], "holds", "holds"],
    ["repeated", [dequeue(1), drain(2, 1)], "violated", "holds"],
    ["lost", [drain(2)], "violated", "violated"],
    ["never enqueued", [drain(1, 2, 3)], "violated", "violated"],
    ["hidden for a while", [dequeue(null), drain(1, 2)], "violated", "holds"],
    ["left in the queue", [dequeue(2)], "holds", "unknown"],
    ["taken by a dequeue that timed out", [timedOut(1, "dequeue", null), drain(2)], "holds", "unknown"],
  ])("without order: an element is %s", (_what, lines, once, atLeastOnce) => {
    expect(["unordered-queue", "total-queue"].map((model) => verdictOf([filled, lines], { model }))).toEqual([
      once,
      atLeastOnce,
    ]);
  });

  it("a drain is decided under sequential consistency", () => {
    expect(
      [drain(1, 2), drain(2, 1)].map((lines) => verdictOf([filled, lines], { consistency: "sequential" })),
    ).toEqual(["holds", "violated"]);
  });
});

it("an echo must return its payload, which may be in the body of a reply", () => {
  const replies = [[1, 2], { type: "echo_ok", echo: [1, 2] }, { echo: [1, 3] }, null];
  expect(replies.map((reply) => verdictOf([call(0, "echo", [1, 2], reply)]))).toEqual([
    "holds",
    "holds",
    "violated",
    "violated",
  ]);
  expect(() => verdictOf([{ op: "echo", value: 1, start: 1, end: 2 }])).toThrow(/expected the reply/);
});
