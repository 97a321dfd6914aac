import { describe, expect, it } from "vitest";
import { HistoryError } from "../history.ts";
import { lists } from "../test-support/transaction-notation.ts";
import { checkListAppend } from "./check-list-append.ts";
import { anomaliesForbiddenBy, type ConsistencyModel, consistencyModels } from "./consistency-models.ts";

const abortedRead = ["!x+1", "x?1"];
const dirtyWrites = ["x+1 y+1", "x+2 y+2", "x?1,2 y?2,1"];
const fracturedRead = ["x+1 y+1", "x?1 y?"];
const missedCause = ["x+1", "x?1 y+1", "y?1 x?"];
const longFork = ["x+1", "y+1", "x?1 y?", "x? y?1"];
const writeSkew = ["x? y+1", "y? x+1"];
const missesOwnWrite = ["x+1 @0 0-1", "x? @0 2-3"];
const staleRead = ["x+1 0-1", "x? 2-3"];
const readsFuture = ["x?1 0-1", "x+1 2-3"];
const readsOwnFuture = ["x?1 @0 0-1", "x+1 @0 2-3"];
const writesInPast = ["x+2 0-1", "x+1 2-3", "x?1,2"];
const writesInOwnPast = ["x+2 @0 0-1", "x+1 @0 2-3", "x?1,2"];

/** For each model, a minimal history that satisfies it and one that violates it. */
const models: { readonly [Model in ConsistencyModel]: { readonly valid: string[]; readonly invalid: string[] } } = {
  "read-uncommitted": { valid: abortedRead, invalid: dirtyWrites },
  "read-committed": { valid: fracturedRead, invalid: abortedRead },
  "read-atomic": { valid: missedCause, invalid: fracturedRead },
  "consistent-view": { valid: longFork, invalid: missedCause },
  "snapshot-isolation": { valid: writeSkew, invalid: longFork },
  "repeatable-read": { valid: missesOwnWrite, invalid: writeSkew },
  serializable: { valid: missesOwnWrite, invalid: writeSkew },
  "strong-session-read-uncommitted": { valid: readsOwnFuture, invalid: writesInOwnPast },
  "strong-session-read-committed": { valid: missesOwnWrite, invalid: readsOwnFuture },
  "strong-session-snapshot-isolation": { valid: staleRead, invalid: missesOwnWrite },
  "strong-session-serializable": { valid: staleRead, invalid: missesOwnWrite },
  "strong-read-uncommitted": { valid: readsFuture, invalid: writesInPast },
  "strong-read-committed": { valid: staleRead, invalid: readsFuture },
  "strong-snapshot-isolation": { valid: writeSkew, invalid: staleRead },
  "strict-serializable": { valid: ["x+1 0-1", "x?1 2-3"], invalid: staleRead },
};

describe("each transactional model accepts one minimal history and rejects another", () => {
  it.each(Object.entries(models) as [ConsistencyModel, (typeof models)["serializable"]][])(
    "%s",
    (consistency, pair) => {
      expect(checkListAppend(lists(...pair.valid), { consistency }).verdict).toBe("holds");
      const result = checkListAppend(lists(...pair.invalid), { consistency });
      expect(result.verdict).toBe("violated");
      expect(result.ruledOut).toContain(consistency);
      for (const at of pair.invalid.keys()) {
        const less = lists(...pair.invalid).filter((_, other) => other !== at);
        expect(checkListAppend(less, { consistency }).anomalies.map(({ kind }) => kind)).not.toContain(
          result.verdict === "violated" && result.culprit.kind,
        );
      }
    },
  );
});

describe("the table of models", () => {
  const implies: readonly (readonly [ConsistencyModel, ConsistencyModel])[] = [
    ["read-committed", "read-uncommitted"],
    ["read-atomic", "read-committed"],
    ["consistent-view", "read-atomic"],
    ["snapshot-isolation", "consistent-view"],
    ["repeatable-read", "snapshot-isolation"],
    ["serializable", "repeatable-read"],
    ["strong-session-read-uncommitted", "read-uncommitted"],
    ["strong-session-read-committed", "strong-session-read-uncommitted"],
    ["strong-session-snapshot-isolation", "strong-session-read-committed"],
    ["strong-session-serializable", "strong-session-snapshot-isolation"],
    ["strong-session-serializable", "serializable"],
    ["strong-read-uncommitted", "strong-session-read-uncommitted"],
    ["strong-read-committed", "strong-read-uncommitted"],
    ["strong-snapshot-isolation", "strong-read-committed"],
    ["strong-snapshot-isolation", "strong-session-snapshot-isolation"],
    ["strict-serializable", "strong-snapshot-isolation"],
    ["strict-serializable", "strong-session-serializable"],
  ];

  it.each(implies)("%s forbids all that %s forbids", (stronger, weaker) => {
    const forbidden = anomaliesForbiddenBy(stronger);
    expect([...anomaliesForbiddenBy(weaker)].filter((kind) => !forbidden.has(kind))).toEqual([]);
  });

  it("strict serializability forbids every anomaly that another model forbids", () => {
    for (const model of consistencyModels) {
      for (const kind of anomaliesForbiddenBy(model)) {
        expect(anomaliesForbiddenBy("strict-serializable").has(kind), kind).toBe(true);
      }
    }
  });
});

describe("edge cases", () => {
  it("throws if a transaction completes before its invocation, or overlaps another of its session", () => {
    expect(() => checkListAppend(lists("x+1 5-3"))).toThrow(HistoryError);
    expect(() => checkListAppend(lists("x+1 @0 0-5", "x+2 @0 3-6"))).toThrow(
      "process 0 has two overlapping transactions at 3",
    );
    expect(checkListAppend(lists("x+1 @0 0-5", "x+2 @0 3-6"), { consistency: "serializable" }).verdict).toBe("holds");
  });

  it("says by a field that a limit has left a history undecided", () => {
    const found = checkListAppend(lists(...longFork), { expired: () => true });
    expect(found).toMatchObject({ verdict: "unknown", isAtLimit: true });
  });

  it("an empty history is strictly serializable", () => {
    expect(checkListAppend([])).toEqual({ verdict: "holds", anomalies: [], ruledOut: [], order: [] });
  });
});
