import { describe, expect, it } from "vitest";
import type { Operation } from "../history.ts";
import { checkLinearizability } from "../linearizability/linearizability.ts";
import { keyValue } from "../specifications/key-value.ts";
import { readsAndWrites } from "../test-support/read-write-notation.ts";
import { checkCausalConsistency } from "./causal-consistency.ts";
import { checkPramConsistency } from "./pram-consistency.ts";
import type { ReadWriteInput } from "./reads-from.ts";
import { checkSequentialConsistency } from "./sequential-consistency.ts";
import {
  checkMonotonicReads,
  checkMonotonicWrites,
  checkReadYourWrites,
  checkWritesFollowReads,
} from "./session-guarantees.ts";

type Op = Operation<ReadWriteInput, number>;
type StoreHistory = Parameters<typeof checkLinearizability<ReadonlyMap<string, number>, never, number>>[0];

const store = keyValue<number>(0) as never;
const initial = { initial: 0 };
/** Process 9 reads from replica A. The replicas of other processes are unknown. */
const atReplica = {
  initial: 0,
  replicaOf: ({ process }: Operation<ReadWriteInput, unknown>) => (process === 9 ? "A" : undefined),
};

const checkers = {
  linearizable: (history: readonly Op[]) => checkLinearizability(history as StoreHistory, store).verdict,
  sequential: (history: readonly Op[]) => checkSequentialConsistency(history as StoreHistory, store).verdict,
  causal: (history: readonly Op[]) => checkCausalConsistency(history, initial).verdict,
  PRAM: (history: readonly Op[]) => checkPramConsistency(history, initial).verdict,
  "read your writes": (history: readonly Op[]) => checkReadYourWrites(history, initial).verdict,
  "monotonic reads": (history: readonly Op[]) => checkMonotonicReads(history, initial).verdict,
  "monotonic writes": (history: readonly Op[]) => checkMonotonicWrites(history, atReplica).verdict,
  "writes follow reads": (history: readonly Op[]) => checkWritesFollowReads(history, atReplica).verdict,
};

interface Pair {
  readonly valid: readonly Op[];
  readonly invalid: readonly Op[];
}

const overlapping: readonly [number, number] = [0, 100];

/** For each model, a minimal history that satisfies it and a similar one that violates it. */
const table: { readonly [Model in keyof typeof checkers]: Pair } = {
  linearizable: {
    valid: readsAndWrites([1, "x=1", overlapping], [2, "x:0", [10, 20]]),
    invalid: readsAndWrites([1, "x=1", [0, 5]], [2, "x:0", [10, 20]]),
  },
  sequential: {
    valid: readsAndWrites([1, "x=1"], [2, "x:0"], [2, "x:1"]),
    invalid: readsAndWrites([1, "x=1"], [1, "y:0"], [2, "y=1"], [2, "x:0"]),
  },
  causal: {
    valid: readsAndWrites([1, "x=1"], [1, "y:0"], [2, "y=1"], [2, "x:0"]),
    invalid: readsAndWrites([1, "x=1"], [2, "x:1"], [2, "y=1"], [3, "y:1"], [3, "x:0"]),
  },
  PRAM: {
    valid: readsAndWrites([1, "x=1"], [2, "x:1"], [2, "y=1"], [3, "y:1"], [3, "x:0"]),
    invalid: readsAndWrites([1, "x=1"], [1, "x:0"]),
  },
  "read your writes": {
    valid: readsAndWrites([1, "x=1"], [1, "x:1"]),
    invalid: readsAndWrites([1, "x=1"], [1, "x:0"]),
  },
  "monotonic reads": {
    valid: readsAndWrites([1, "x=1"], [2, "x:0"], [2, "x:1"]),
    invalid: readsAndWrites([1, "x=1"], [2, "x:1"], [2, "x:0"]),
  },
  "monotonic writes": {
    valid: readsAndWrites([1, "x=1"], [1, "y=1"], [9, "y:1"], [9, "x:1"]),
    invalid: readsAndWrites([1, "x=1"], [1, "y=1"], [9, "y:1"], [9, "x:0"]),
  },
  "writes follow reads": {
    valid: readsAndWrites([1, "x=1"], [2, "x:1"], [2, "y=1"], [9, "y:1"], [9, "x:1"]),
    invalid: readsAndWrites([1, "x=1"], [2, "x:1"], [2, "y=1"], [9, "y:1"], [9, "x:0"]),
  },
};

describe("each non-transactional model accepts one minimal history and rejects another", () => {
  it.each(Object.entries(table) as [keyof typeof checkers, Pair][])("%s", (model, { valid, invalid }) => {
    const check = checkers[model];
    expect(check(valid)).toBe("holds");
    expect(check(invalid)).toBe("violated");
    // Check that the history is minimal: without any one of its operations, there is no violation.
    for (const left of invalid.keys()) {
      const less = invalid.filter((_, at) => at !== left);
      // If a write is removed, the reads of its value must go too. Otherwise they would be a new violation.
      const written = new Set(less.flatMap(({ input }) => ("value" in input ? [`${input.key}${input.value}`] : [])));
      const grounded = less.filter(
        ({ input, output }) => "value" in input || output === 0 || written.has(`${input.key}${output}`),
      );
      expect(check(grounded), JSON.stringify(grounded)).not.toBe("violated");
    }
  });

  it("each model allows every history that a stronger one allows", () => {
    const order = ["linearizable", "sequential", "causal", "PRAM"] as const;
    for (const { valid, invalid } of Object.values(table)) {
      for (const history of [valid, invalid]) {
        const verdicts = order.map((model) => checkers[model](history));
        expect(verdicts, JSON.stringify(history)).toEqual([...verdicts].sort().reverse());
      }
    }
  });
});
