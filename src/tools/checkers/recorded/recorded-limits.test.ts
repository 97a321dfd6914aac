import { describe, expect, it } from "vitest";
import { readHistory } from "../formats/recorded-history.ts";
import { ownModel, type RecordedSpecification } from "../models/custom-model.ts";
import { historyModels } from "../models/history-models.ts";
import { checkRecorded } from "./check-recorded.ts";
import { checkRecordedTransactions } from "./check-transactions.ts";
import type { ObjectConsistency } from "./object-checkers.ts";
import { atLimit, type RecordedVerdict, undecided } from "./recorded-verdict.ts";
import { supportedVerdict } from "./supported-verdict.ts";

type Event = readonly [process: number, type: "invoke" | "ok", f: string, value: unknown];

const textOf = (...events: readonly Event[]): string =>
  events.map(([process, type, f, value]) => `${JSON.stringify({ process, type, f, value })}\n`).join("");

const verdictOf = (text: string, model: string, consistency: ObjectConsistency, isExpired = false): RecordedVerdict =>
  checkRecorded(readHistory(text), historyModels.find(({ name }) => name === model)!, {
    consistency,
    expired: () => isExpired,
  });

describe("resource limits", () => {
  const writes = textOf(
    [0, "invoke", "write", 1],
    [0, "ok", "write", 1],
    [1, "invoke", "read", null],
    [1, "ok", "read", 1],
  );
  it.each(["causal", "pram"] as const)("%s is unknown if the time limit is exceeded", (consistency) => {
    expect(verdictOf(writes, "register", consistency).verdict).toBe("holds");
    const reason = expect.stringContaining("time limit exceeded") as unknown;
    expect(verdictOf(writes, "register", consistency, true)).toEqual({ verdict: "unknown", reason });
  });

  const transactions = textOf(
    [0, "invoke", "txn", [["w", "x", 1]]],
    [0, "ok", "txn", [["w", "x", 1]]],
    [1, "invoke", "txn", [["r", "x", null]]],
    [1, "ok", "txn", [["r", "x", 1]]],
  );
  it.each([
    ["rw-register", transactions],
    ["list-append", transactions.replaceAll('"w"', '"append"').replaceAll('"r","x",1', '"r","x",[1]')],
  ] as const)("%s is unknown if the time limit is exceeded", (workload, text) => {
    const history = readHistory(text);
    expect(checkRecordedTransactions(history, workload, "serializable").verdict).toBe("holds");
    expect(checkRecordedTransactions(history, workload, "serializable", { expired: () => true })).toMatchObject({
      verdict: "unknown",
      reason: "time limit exceeded while checking 2 transactions",
    });
  });

  it.each([
    ["rw-register", "w"],
    ["list-append", "append"],
  ] as const)("%s is unknown if its graph exceeds the memory limit", (workload, kind) => {
    const many = Array.from({ length: 2_000 }, (_, at): readonly Event[] => [
      [at % 5, "invoke", "txn", [[kind, `${at % 3}`, at]]],
      [at % 5, "ok", "txn", [[kind, `${at % 3}`, at]]],
    ]);
    const read: readonly Event[] = [
      [0, "invoke", "txn", [["r", "other", null]]],
      [0, "ok", "txn", [["r", "other", null]]],
    ];
    const history = readHistory(textOf(...many.slice(1).flat(), ...read));
    expect(checkRecordedTransactions(history, workload, "strict-serializable").verdict).toBe("holds");
    expect(checkRecordedTransactions(history, workload, "strict-serializable", { bytesMax: 50_000 })).toMatchObject({
      verdict: "unknown",
      reason: "memory limit exceeded while checking 2000 transactions",
    });
  });

  it("causal consistency is unknown if its bit matrices exceed the memory limit", () => {
    const limits = { consistency: "causal", bytesMax: 3 } as const;
    const model = historyModels.find(({ name }) => name === "register")!;
    expect(checkRecorded(readHistory(writes), model, { ...limits, bytesMax: 1_000 }).verdict).toBe("holds");
    expect(checkRecorded(readHistory(writes), model, { ...limits, bytesMax: 0 }).verdict).toBe("unknown");
  });
});

describe("interval checks", () => {
  const added = (...values: readonly number[]): readonly Event[] =>
    values.flatMap((value): Event[] => [
      [0, "invoke", "add", value],
      [0, "ok", "add", value],
    ]);
  const read = (value: unknown): readonly Event[] => [
    [1, "invoke", "read", null],
    [1, "ok", "read", value],
  ];

  it.each([
    {
      what: "a late replica",
      events: [...added(1), ...read([]), ...added(2), ...read([1, 2])],
      at: "violated",
      end: "holds",
    },
    { what: "a lost element", events: [...added(1, 2), ...read([2])], at: "violated", end: "violated" },
    {
      what: "an element that was never added",
      events: [...added(1), ...read([1, 9])],
      at: "violated",
      end: "violated",
    },
    {
      what: "every element",
      events: [...added(1), ...read([1]), ...added(2), ...read([2, 1])],
      at: "holds",
      end: "holds",
    },
    { what: "no read at the end", events: [...added(1), ...read([1]), ...added(2)], at: "holds", end: "unknown" },
  ])("a set with $what", ({ events, at, end }) => {
    expect(verdictOf(textOf(...events), "set", "interval").verdict).toBe(at);
    expect(verdictOf(textOf(...events), "set", "final-interval").verdict).toBe(end);
  });

  it("final-interval accepts a counter that catches up, but not one that loses an addition", () => {
    const behind = textOf(...added(5), ...read(0), ...added(2), ...read(7));
    expect(verdictOf(behind, "counter", "interval").verdict).toBe("violated");
    expect(verdictOf(behind, "counter", "final-interval").verdict).toBe("holds");
    const lost = verdictOf(textOf(...added(5, 2), ...read(5)), "counter", "final-interval");
    expect(lost.culprit?.sentence).toContain("should be 7");
  });

  it("throw for a model that is neither a set nor a counter", () => {
    expect(() => verdictOf(textOf([0, "invoke", "write", 1]), "register", "interval")).toThrow(
      /--model set or counter/,
    );
  });
});

describe("snapshot isolation", () => {
  it("gives a schedule of snapshots and commits as its witness if no serial order is known", () => {
    const skew = textOf(
      [0, "invoke", "txn", [["r", "x", null], ["append", "y", 1]]], // biome-ignore format: a transaction a line
      [
        1,
        "invoke",
        "txn",
        [
          ["r", "y", null],
          ["append", "x", 1],
        ],
      ],
      [
        0,
        "ok",
        "txn",
        [
          ["r", "x", []],
          ["append", "y", 1],
        ],
      ],
      [
        1,
        "ok",
        "txn",
        [
          ["r", "y", []],
          ["append", "x", 1],
        ],
      ],
      [
        1,
        "invoke",
        "txn",
        [
          ["r", "x", null],
          ["r", "y", null],
        ],
      ],
      [
        1,
        "ok",
        "txn",
        [
          ["r", "x", [1]],
          ["r", "y", [1]],
        ],
      ],
    );
    const { verdict, schedule = [] } = checkRecordedTransactions(
      readHistory(skew),
      "list-append",
      "snapshot-isolation",
    );
    expect(verdict).toBe("holds");
    const moments = schedule.map(({ moment, operation }) => `${operation.text.split(":")[0]} ${moment}`);
    expect(moments).toHaveLength(6);
    // Both transactions take their snapshots before either commits.
    const ofBoth = moments.filter((moment) => /^T[01] /.test(moment)).map((moment) => moment.slice(3));
    expect(ofBoth).toEqual(["snapshot", "snapshot", "commit", "commit"]);
  });
});

it.each([
  [atLimit("too many steps"), "too many steps"],
  [undecided("the limit of 3 exceeded, says the history"), "never exercised"],
])("if it is unknown whether an answer depends on an update, the reason names only a limit: %j", (second, reason) => {
  const history = readHistory(
    textOf([1, "invoke", "read", null], [1, "ok", "read", 1], [0, "invoke", "write", 1], [0, "ok", "write", 1]),
  );
  const verdict = supportedVerdict(history, {
    run: (one) => (one === history ? { verdict: "holds" } : second),
    roles: () => ({ isObserved: true, isUpdate: ({ name }) => name === "write", readsOnlyNull: () => undefined }),
  });
  expect(verdict).toEqual({ verdict: "unknown", reason: expect.stringContaining(reason) });
});

describe("a custom specification that throws", () => {
  const rules: RecordedSpecification = { name: "mine", init: () => 0, step: (state) => state };
  const fail = (): never => {
    throw new Error("boom");
  };
  it.each(["init", "step", "keyOf", "readOnly", "describe"] as const)(
    "in %s is reported with the line of the operation",
    (rule) => {
      const history = readHistory(textOf([0, "invoke", "write", 1], [0, "ok", "write", 1]));
      const check = (): unknown =>
        checkRecorded(history, ownModel(history, { ...rules, [rule]: fail }), { consistency: "linearizable" });
      expect(check).toThrow(new RegExp(`line 1, column 1: the specification of the mine: ${rule} threw \\(boom\\)`));
    },
  );
});
