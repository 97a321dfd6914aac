import { describe, expect, it } from "vitest";
import { lists, registers } from "../test-support/transaction-notation.ts";
import { checkListAppend } from "./check-list-append.ts";
import { checkRegisters } from "./check-registers.ts";
import type { AnomalyKind, PlainAnomalyKind } from "./consistency-models.ts";
import type { ListAppendTransaction, RegisterTransaction } from "./transaction.ts";

interface Pair {
  /** A minimal history with the anomaly. */
  readonly positive: readonly string[];
  /** A similar history without it. */
  readonly negative: readonly string[];
}

type WithCycles = { readonly [Kind in Exclude<AnomalyKind, "cyclic-versions">]: Pair };

const onLists: WithCycles = {
  G0: { positive: ["x+1 y+1", "x+2 y+2", "x?1,2 y?2,1"], negative: ["x+1 y+1", "x+2 y+2", "x?1,2 y?1,2"] },
  "G0-process": {
    positive: ["x+2 @0 0-1", "x+1 @0 2-3", "x?1,2"],
    negative: ["x+2 @0 0-1", "x+1 @1 2-3", "x?1,2"],
  },
  "G0-realtime": { positive: ["x+2 0-1", "x+1 2-3", "x?1,2"], negative: ["x+2 0-1", "x+1 1-3", "x?1,2"] },
  G1a: { positive: ["!x+1", "x?1"], negative: ["~x+1", "x?1"] },
  G1b: { positive: ["x+1 x+2", "x?1"], negative: ["x+1 x+2", "x?1,2"] },
  G1c: { positive: ["x+1 y?1", "y+1 x?1"], negative: ["x+1 y?", "y+1 x?1"] },
  "G1c-process": { positive: ["x?1 @0 0-1", "x+1 @0 2-3"], negative: ["x?1 @0 0-1", "x+1 @1 2-3"] },
  "G1c-realtime": { positive: ["x?1 0-1", "x+1 2-3"], negative: ["x?1 0-2", "x+1 2-3"] },
  "G-single": { positive: ["x+1 y+1", "x?1 y?"], negative: ["x+1 y+1", "x? y?"] },
  "G-single-process": { positive: ["x+1 @0 0-1", "x? @0 2-3"], negative: ["x+1 @0 0-1", "x? @1 2-3"] },
  "G-single-realtime": { positive: ["x+1 0-1", "x? 2-3"], negative: ["x+1 0-2", "x? 2-3"] },
  "G-nonadjacent": { positive: ["x+1", "y+1", "x?1 y?", "x? y?1"], negative: ["x+1", "y+1", "x?1 y?", "x?1 y?1"] },
  "G-nonadjacent-process": {
    positive: ["x+1 @0 0-5", "y? @0 5-6", "y+1 @1 0-5", "x? @1 5-6"],
    negative: ["x+1 @0 0-5", "y? @2 5-6", "y+1 @1 0-5", "x? @1 5-6"],
  },
  "G-nonadjacent-realtime": {
    positive: ["x+1", "y+1 0-1", "x?1 y?", "x? 2-3"],
    negative: ["x+1", "y+1 0-2", "x?1 y?", "x? 2-3"],
  },
  "G2-item": { positive: ["x? y+1", "y? x+1"], negative: ["x? y+1", "y?1 x+1"] },
  "G2-item-process": {
    positive: ["y+1 @0 0-5", "x? @0 5-9", "x+1 y?"],
    negative: ["y+1 @0 0-5", "x? @1 5-9", "x+1 y?"],
  },
  "G2-item-realtime": { positive: ["y+1 0-1", "x? 2-3", "x+1 y?"], negative: ["y+1 0-2", "x? 2-3", "x+1 y?"] },
  "duplicate-elements": { positive: ["x+1", "x?1,1"], negative: ["x+1", "x?1"] },
  "unexpected-element": { positive: ["x?1"], negative: ["x?"] },
  "dirty-update": { positive: ["!x+1", "x+2", "x?1,2"], negative: ["!x+1", "x+2", "x?2"] },
  "incompatible-order": { positive: ["x+1 x+2", "x?2"], negative: ["x+1 x+2", "x?1,2"] },
  internal: { positive: ["x+1 x?"], negative: ["x+1 x?1"] },
  "own-write": { positive: ["x+1 x?"], negative: ["x+1", "x? x?1"] },
  "fractured-read": { positive: ["x+1 y+1", "x?1 y?"], negative: ["x+1 y+1", "x?1 y?1"] },
  "lost-update": { positive: ["x? x+1", "x? x+2"], negative: ["x? x+1", "x?1 x+2"] },
};

const kindsOnLists = (history: readonly ListAppendTransaction[]): readonly AnomalyKind[] =>
  checkListAppend(history).anomalies.map(({ kind }) => kind);

/** All histories that result from removing one transaction or one operation. */
const smaller = <T extends { readonly operations: readonly unknown[] }>(history: readonly T[]): readonly T[][] =>
  history.flatMap((transaction, at) => [
    history.filter((_, other) => other !== at),
    ...(transaction.operations.length < 2 ? [] : transaction.operations).map((_, left) =>
      history.map((one, other) => {
        if (other !== at) return one;
        return { ...one, operations: one.operations.filter((_, operation) => operation !== left) };
      }),
    ),
  ]);

describe("each list-append anomaly is found in a minimal history and not in a similar one", () => {
  it.each(Object.entries(onLists) as [AnomalyKind, Pair][])("%s", (kind, { positive, negative }) => {
    expect(kindsOnLists(lists(...positive))).toContain(kind);
    expect(kindsOnLists(lists(...negative))).not.toContain(kind);
    for (const less of smaller(lists(...positive)))
      expect(kindsOnLists(less), JSON.stringify(less)).not.toContain(kind);
  });

  it("incompatible-order: two reads disagree, or one transaction's appends are reversed", () => {
    expect(kindsOnLists(lists("x+1", "x+2", "x?1", "x?2"))).toContain("incompatible-order");
    expect(kindsOnLists(lists("x+1", "x+2", "x?1", "x?1,2"))).toEqual([]);
    expect(kindsOnLists(lists("x+1 x+2", "x?2,1"))).toContain("incompatible-order");
  });

  it("a cycle with two adjacent rw edges is G2-item, not G-nonadjacent", () => {
    const history = lists("x?1 y?", "y+1 z?", "z+1 t+1", "t?1 u?", "u+1 x+1");
    const result = checkListAppend(history, { consistency: "snapshot-isolation" });
    expect(result.verdict).toBe("holds");
    expect(result.anomalies.map(({ kind }) => kind)).toEqual(["G2-item"]);
  });

  it("G0: an append missing from the longest read is ordered after it", () => {
    expect(kindsOnLists(lists("x+1 y+1", "x+2 y+2", "x+3 y+3", "x?1,2", "y?2"))).toContain("G0");
    expect(kindsOnLists(lists("x+1 y+1", "x+2 y+2", "x+3 y+3", "x?1,2", "y?1,2"))).toEqual([]);
  });

  it("two appends by one transaction are not a lost update", () => {
    expect(kindsOnLists(lists("x? x+1 x+2", "x?1,2"))).toEqual([]);
  });

  it("internal: a read is not repeatable, or sees its transaction's later append", () => {
    for (const transaction of ["x? x?1", "x?1 x?", "x+2 x?2,1"])
      expect(kindsOnLists(lists("x+1", transaction))).toContain("internal");
    expect(kindsOnLists(lists("x?1 x+1"))).toContain("internal");
    expect(kindsOnLists(lists("x+1", "x?1 x+2 x?1,2"))).toEqual([]);
  });
});

describe("culprits on lists", () => {
  it("explain every edge of the cycle", () => {
    const result = checkListAppend(lists("x+1", "y+1", "x?1 y?", "x? y?1"), { consistency: "snapshot-isolation" });
    expect(result.verdict === "violated" && result.culprit).toMatchObject({
      kind: "G-nonadjacent",
      transactions: [2, 1, 3, 0],
      steps: [
        { from: 2, to: 1, dependency: "rw", sentence: "T2 did not observe T1's append of 1 to key y" },
        { from: 1, to: 3, dependency: "wr", sentence: "T3 observed T1's append of 1 to key y" },
        { from: 3, to: 0, dependency: "rw", sentence: "T3 did not observe T0's append of 1 to key x" },
        { from: 0, to: 2, dependency: "wr", sentence: "T2 observed T0's append of 1 to key x" },
      ],
    });
  });

  it("explain session and real-time edges", () => {
    const history = lists("x+1 @4 0-1", "x+2 @5 2-3", "x? @4 2-3");
    const session = checkListAppend(history, { consistency: "strong-session-serializable" });
    expect(session.verdict === "violated" && session.culprit.sentence).toBe(
      "T2 < T0 < T2: T2 did not observe T0's append of 1 to key x; process 4 called T2 after T0",
    );
    const apart = checkListAppend(lists("x+1 @4 0-1", "x+2 @5 2-3", "x? @6 2-3"));
    expect(apart.verdict === "violated" && apart.culprit.sentence).toBe(
      "T2 < T0 < T2: T2 did not observe T0's append of 1 to key x; T0 had returned when T2 was called",
    );
  });

  it("stay short in a long history", () => {
    const many = Array.from(
      { length: 300 },
      (_, at) => `x+${at + 1} y?${at === 0 ? "" : at} y+${at + 1} ${10 * at}-${10 * at + 5}`,
    );
    const list = Array.from({ length: 300 }, (_, at) => at + 1);
    const history = lists(...many).map((transaction, at) => ({
      ...transaction,
      operations: transaction.operations.map((operation) =>
        operation.kind === "read" ? { ...operation, value: list.slice(0, at) } : operation,
      ),
    }));
    expect(checkListAppend(history).verdict).toBe("holds");
    const stale = [...history, ...lists("x?1,2,3 9000-9001")];
    const result = checkListAppend(stale);
    expect(result.verdict === "violated" && result.culprit).toMatchObject({
      kind: "G-single-realtime",
      transactions: [300, 3],
    });
  });
});

describe("indeterminate transactions", () => {
  it("count as committed, with all their appends, if any of their appends was read", () => {
    expect(kindsOnLists(lists("~x+1 y+1", "x?1 y?"))).toContain("G-single");
    expect(kindsOnLists(lists("~x+1 y+1", "x? y?"))).toEqual([]);
  });

  it("may take effect at any later time, and their reads are ignored", () => {
    expect(checkListAppend(lists("~x+1 @0 0-1", "x? 5-6", "x?1 7-8")).verdict).toBe("holds");
    expect(checkListAppend(lists("~x+1 y?7,8", "x?1")).verdict).toBe("holds");
  });

  it("cannot take effect before their invocation", () => {
    expect(checkListAppend(lists("x?1 0-1", "~x+1 2-3")).verdict).toBe("violated");
  });

  it("may have aborted under read uncommitted, even if their appends were read", () => {
    const history = lists("x+1 x?2,1", "~x+2 x+3", "x?2,1,3");
    for (const consistency of ["read-uncommitted", "strong-read-uncommitted"] as const) {
      expect(checkListAppend(history, { consistency }).verdict).toBe("holds");
    }
    expect(checkListAppend(history, { consistency: "read-committed" })).toMatchObject({
      verdict: "violated",
      culprit: { kind: "G1c" },
    });
    const committed = history.map((one) => ({ ...one, status: "ok" as const }));
    expect(checkListAppend(committed, { consistency: "read-uncommitted" })).toMatchObject({
      verdict: "violated",
      culprit: { kind: "G0" },
    });
  });

  it("do not cause a G0 cycle under read uncommitted", () => {
    const options = { consistency: "read-uncommitted", linearizableKeys: true } as const;
    const reads = ["x?1 2-3", "x?2 4-5", "y?2 2-3", "y?1 4-5"];
    const verdictOf = (second: string) => checkRegisters(registers("x=1 y=1 0-9", second, ...reads), options).verdict;
    expect(verdictOf("x=2 y=2 0-9")).toBe("violated");
    expect(verdictOf("~x=2 y=2 0-9")).toBe("holds");
  });
});

describe("the verdict on lists is unknown", () => {
  it("if a correct history appends a value twice", () => {
    for (const history of [lists("x+1 x?1", "x+1"), lists("x+1", "x+1", "x?1,1"), lists("x+1 x+2", "x?1,2", "x+1")])
      expect(checkListAppend(history).verdict).toBe("unknown");
  });

  it("if a value is appended twice and no anomaly is found", () => {
    const result = checkListAppend(lists("x+1", "x+1", "x?1"));
    expect(result).toMatchObject({
      verdict: "unknown",
      reason: "1 is appended twice to key x, so its writer is ambiguous",
    });
    expect(checkListAppend(lists("x+1", "x+1", "!y+1", "y?1 x?1")).verdict).toBe("violated");
  });

  it("under snapshot isolation, if it depends on the order of unread appends", () => {
    const skew = ["x? y+1 z+1", "y? x+1 z+2"];
    const result = checkListAppend(lists(...skew), { consistency: "snapshot-isolation" });
    expect(result).toMatchObject({
      verdict: "unknown",
      reason: "the last appends to key z (T0, T1) were never read: the verdict depends on their unknown order",
    });
    const seen = checkListAppend(lists(...skew, "z?1,2"), { consistency: "snapshot-isolation" });
    expect(seen.verdict).toBe("violated");
  });
});

const onRegisters: { readonly [kind: string]: Pair } = {
  G1a: { positive: ["!x=1", "x?1"], negative: ["~x=1", "x?1"] },
  G1b: { positive: ["x=1 x=2", "x?1"], negative: ["x=1 x=2", "x?2"] },
  G1c: { positive: ["x=1 y?1", "y=1 x?1"], negative: ["x=1 y?", "y=1 x?1"] },
  "G1c-process": { positive: ["x?1 @0 0-1", "x=1 @0 2-3"], negative: ["x?1 @0 0-1", "x=1 @1 2-3"] },
  "G1c-realtime": { positive: ["x?1 0-1", "x=1 2-3"], negative: ["x?1 0-2", "x=1 2-3"] },
  "G-single": { positive: ["x=1 y=1", "x?1 y?"], negative: ["x=1 y=1", "x? y?"] },
  "G-single-process": { positive: ["x=1 @0 0-1", "x? @0 2-3"], negative: ["x=1 @0 0-1", "x? @1 2-3"] },
  "G-single-realtime": { positive: ["x=1 0-1", "x? 2-3"], negative: ["x=1 0-2", "x? 2-3"] },
  "G-nonadjacent": { positive: ["x=1", "y=1", "x?1 y?", "x? y?1"], negative: ["x=1", "y=1", "x?1 y?", "x?1 y?1"] },
  "G2-item": { positive: ["x? y=1", "y? x=1"], negative: ["x? y=1", "y?1 x=1"] },
  "unexpected-element": { positive: ["x?1"], negative: ["x?"] },
  "dirty-update": { positive: ["!x=1", "x?1 x=2"], negative: ["!x=1", "x? x=2"] },
  internal: { positive: ["x=1 x?"], negative: ["x=1 x?1"] },
  "own-write": { positive: ["x=1 x?"], negative: ["x=1", "x? x?1"] },
  "fractured-read": { positive: ["x=1 y=1", "x?1 y?"], negative: ["x=1 y=1", "x?1 y?1"] },
  "lost-update": { positive: ["x? x=1", "x? x=2"], negative: ["x? x=1", "x?1 x=2"] },
};

const kindsOnRegisters = (history: readonly RegisterTransaction[]): readonly AnomalyKind[] =>
  checkRegisters(history).anomalies.map(({ kind }) => kind);

describe("each register anomaly is found in a minimal history and not in a similar one", () => {
  it.each(Object.entries(onRegisters) as [AnomalyKind, Pair][])("%s", (kind, { positive, negative }) => {
    expect(kindsOnRegisters(registers(...positive))).toContain(kind);
    expect(kindsOnRegisters(registers(...negative))).not.toContain(kind);
    for (const less of smaller(registers(...positive))) expect(kindsOnRegisters(less)).not.toContain(kind);
  });

  it("the culprit explains every edge of the cycle", () => {
    const result = checkRegisters(registers("x=1 y=1", "x?1 y?"));
    expect(result.verdict === "violated" && result.culprit.sentence).toBe(
      "T1 < T0 < T1: T1 read null from key y, before T0 wrote 1; T1 read 1 from key x, which T0 wrote",
    );
  });
});

describe("the version order of a register", () => {
  it("is inferred if a transaction reads one version and writes the next", () => {
    const chain = ["x=1", "x?1 x=2 0-9", "x?2 x=3 y=1", "y?1 x?1"];
    expect(kindsOnRegisters(registers(...chain))).toContain("G-single");
    expect(kindsOnRegisters(registers(...chain.slice(0, 3), "y?1 x?3"))).toEqual([]);
  });

  it("is unknown for blind writes, so the verdict is unknown unless a legal order is found", () => {
    const blind = ["x=1 y=1", "x=2 y=2", "x?1 y?2"];
    expect(checkRegisters(registers(...blind), { consistency: "serializable" })).toMatchObject({
      verdict: "unknown",
      reason: "the order of T0's write of 1 and T1's write of 2 to key x cannot be inferred",
    });
    const right = checkRegisters(registers("x=1 y=1 0-5", "x=2 y=2 0-6", "x?2 y?2"), { consistency: "serializable" });
    expect(right).toMatchObject({ verdict: "holds", order: [0, 1, 2] });
    expect(checkRegisters(registers(...blind), { consistency: "read-committed" }).verdict).toBe("holds");
    expect(checkRegisters(registers(...blind), { consistency: "snapshot-isolation" }).verdict).toBe("unknown");
  });

  it("follows session or real-time order if the keys are assumed to respect it", () => {
    const blind = registers("x=1 y=1 @0 0-1", "x=2 y=2 @0 2-3", "x?1 y?2");
    for (const assumption of [{ sequentialKeys: true }, { linearizableKeys: true }]) {
      const result = checkRegisters(blind, { consistency: "serializable", ...assumption });
      expect(result.verdict === "violated" && result.culprit.sentence).toBe(
        "T2 < T1 < T2: T2 read 1 from key x, before T1 wrote 2; T2 read 2 from key y, which T1 wrote",
      );
    }
  });

  it("follows session or real-time order if the model forbids stale reads", () => {
    const stale = registers("x=1 0-1", "x=2 2-3", "x?1 4-5");
    const strict = checkRegisters(stale);
    expect(strict.verdict === "violated" && strict.culprit).toMatchObject({
      kind: "G-single-realtime",
      sentence:
        "T2 < T1 < T2: T2 read 1 from key x, before T1 wrote 2, according to real-time order; T1 had returned when T2 was called",
    });
    expect(strict.ruledOut).toEqual(["strong-snapshot-isolation", "strict-serializable"]);
    expect(checkRegisters(stale, { consistency: "strong-session-serializable" }).verdict).toBe("holds");
    const own = checkRegisters(registers("x=1 @0 0-1", "x=2 @0 2-3", "x?1 @0 4-5"), {
      consistency: "strong-session-snapshot-isolation",
    });
    expect(own.verdict === "violated" && own.culprit.kind).toBe("G-single-process");
    // A weaker model may order the writes the other way round.
    expect(checkRegisters(stale, { consistency: "strong-read-committed" }).verdict).toBe("holds");
  });

  it("always starts with the initial value", () => {
    for (const assumption of [{}, { linearizableKeys: true }, { sequentialKeys: true }]) {
      const result = checkRegisters(registers("x=1 @0 0-1", "x?1 @1 2-3", "x? @1 4-5"), assumption);
      expect(result.verdict).toBe("violated");
    }
  });

  it("is cyclic if a key is assumed to be sequential or linearizable but is not", () => {
    const writes = ["x=1", "x=2", "x?1 @5 0-1", "x?2 @5 2-3", "x?2 @6 0-1"];
    const kind: PlainAnomalyKind = "cyclic-versions";
    for (const assumption of [{ sequentialKeys: true }, { linearizableKeys: true }]) {
      const kinds = (last: string): readonly AnomalyKind[] =>
        checkRegisters(registers(...writes, last), assumption).anomalies.map((anomaly) => anomaly.kind);
      expect(kinds("x?1 @6 4-5")).toContain(kind);
      expect(kinds("x?2 @6 4-5")).not.toContain(kind);
    }
    expect(kindsOnRegisters(registers(...writes, "x?1 @6 4-5"))).not.toContain(kind);
  });

  it("is unknown if a value is written twice", () => {
    expect(checkRegisters(registers("x=1", "x=1", "x?1"))).toMatchObject({
      verdict: "unknown",
      reason: "1 is written twice to key x, so its writer is ambiguous",
    });
  });
});
