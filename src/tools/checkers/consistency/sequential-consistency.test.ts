import { describe, expect, it } from "vitest";
import { fixedAndFreshSeeds, freshSeeds, runsOf } from "../../../../test/support/scale.ts";
import { HistoryError, type Operation } from "../history.ts";
import { checkLinearizability } from "../linearizability/linearizability.ts";
import { keyValue } from "../specifications/key-value.ts";
import { queue } from "../specifications/queue.ts";
import { type RegisterInput, register } from "../specifications/register.ts";
import type { Specification } from "../specifications/specification.ts";
import { assertSame } from "../test-support/assert-same.ts";
import { hasLegalOrder, inProgramOrder, isLegalOrder } from "../test-support/brute-force.ts";
import { type HistoryShape, randomHistory } from "../test-support/random-histories.ts";
import { causalCoreOf } from "./causal-core.ts";
import { checkSequentialConsistency } from "./sequential-consistency.ts";

const store = keyValue<number>(0);
type StoreInput = Parameters<typeof store.step>[1];

const put = (process: number, key: string, value: number, at: number): Operation<StoreInput, number> => ({
  process,
  input: { kind: "put", key, value },
  invokedAt: at,
  returnedAt: at + 5,
});

const get = (process: number, key: string, output: number, at: number): Operation<StoreInput, number> => ({
  process,
  input: { kind: "get", key },
  invokedAt: at,
  returnedAt: at + 5,
  output,
});

describe("sequential consistency of known histories", () => {
  it("a stale read by another process is sequentially consistent, not linearizable", () => {
    const history = [put(0, "x", 1, 0), get(1, "x", 0, 10), get(1, "x", 1, 20)];
    const result = checkSequentialConsistency(history, store);
    expect(result).toMatchObject({ verdict: "holds", witness: [history[1], history[0], history[2]] });
    expect(checkLinearizability(history, store).verdict).toBe("violated");
  });

  it("concurrent writes seen in opposite orders are a violation", () => {
    const history = [
      put(0, "x", 1, 0),
      put(1, "x", 2, 1),
      get(2, "x", 1, 10),
      get(3, "x", 2, 11),
      get(2, "x", 2, 20),
      get(3, "x", 1, 21),
    ];
    const result = checkSequentialConsistency(history, store);
    expect(result).toMatchObject({ verdict: "violated", culprit: { minimal: true, operations: history } });
  });

  it("independent writes seen in opposite orders (IRIW) are a violation", () => {
    const iriw = [
      put(0, "x", 1, 0),
      put(1, "y", 1, 1),
      get(2, "x", 1, 10),
      get(3, "y", 1, 11),
      get(2, "y", 0, 20),
      get(3, "x", 0, 21),
    ];
    expect(checkSequentialConsistency(iriw, store)).toMatchObject({
      verdict: "violated",
      culprit: { operations: iriw },
    });
    expect(checkSequentialConsistency(iriw.slice(0, 5), store).verdict).toBe("holds");
  });

  it("store buffering (Dekker) is a violation, although each key alone holds", () => {
    const dekker = [put(0, "x", 1, 0), get(0, "y", 0, 10), put(1, "y", 1, 0), get(1, "x", 0, 10)];
    const result = checkSequentialConsistency([...dekker, put(2, "z", 1, 0), get(3, "z", 1, 5)], store);
    // The culprit omits the unrelated key z, but needs both x and y: sequential consistency is not local.
    expect(result).toMatchObject({ verdict: "violated", culprit: { minimal: true } });
    expect(result.verdict === "violated" && new Set(result.culprit.operations)).toEqual(new Set(dekker));
    for (const key of ["x", "y"]) {
      const ofKey = dekker.filter(({ input }) => input.key === key);
      expect(checkSequentialConsistency(ofKey, store).verdict).toBe("holds");
    }
  });

  it("the culprit names the operation that cannot come next", () => {
    const result = checkSequentialConsistency([put(0, "x", 1, 0), get(0, "x", 0, 10)], store);
    expect(result.verdict === "violated" && result.culprit.sentence).toBe(
      "no legal order respects program order: at best after put(x, 1), the key-value store holds " +
        'Map{"x" => 1}, and get(x) → 0 of process 0 cannot come next',
    );
  });

  it("throws if two operations of one process overlap", () => {
    const history = [put(0, "x", 1, 0), get(0, "x", 0, 3)];
    expect(() => checkSequentialConsistency(history, store)).toThrow(HistoryError);
    expect(() => checkSequentialConsistency(history, store)).toThrow("process 0 has two overlapping operations at 3");
  });

  it("a violation of causal memory is found although the search for an order would not end", () => {
    const noise = Array.from({ length: 300 }, (_, at) => put(1 + (at % 10), `${at % 2}`, at + 1, 10 * at));
    const stale = [put(0, "x", 1, 0), put(0, "x", 2, 10), get(0, "x", 1, 20)];
    expect(checkSequentialConsistency([...noise, ...stale], store, { stepsMax: 20_000 })).toMatchObject({
      verdict: "violated",
      culprit: { operations: stale, best: { order: [] }, sentence: expect.stringContaining("is stale") },
    });
  });

  it("is unknown if the step limit is exceeded", () => {
    const history = Array.from({ length: 16 }, (_, process) => put(process, `${process}`, 1, 0)).concat(
      Array.from({ length: 16 }, (_, process) => get(process, `${(process + 1) % 16}`, 0, 10)),
    );
    expect(checkSequentialConsistency(history, store, { stepsMax: 50 })).toEqual({
      verdict: "unknown",
      reason: "limit of 50 steps exceeded while checking 32 operations",
      steps: expect.any(Number),
    });
  });
});

describe("checkSequentialConsistency agrees with brute force", () => {
  const shapes = [
    { operations: 6, processes: 3, indeterminate: 0 },
    { operations: 6, processes: 2, indeterminate: 25 },
    { operations: 7, processes: 4, indeterminate: 10 },
  ];

  it("on a store with two keys", () => {
    const shape: Pick<HistoryShape<StoreInput, number | string | boolean | null>, "input" | "output"> = {
      input: (draw) => {
        const key = "xy"[draw(2)]!;
        return draw(2) === 0 ? { kind: "get", key } : { kind: "put", key, value: draw(3) };
      },
      output: (draw, { kind }) => (kind === "get" ? draw(3) : undefined),
    };
    const seen = { holds: 0, violated: 0, unknown: 0, onlySequential: 0 };
    const runs = runsOf(600, 3_000);
    for (const seed of fixedAndFreshSeeds(runs)) {
      const history = randomHistory(seed, store, { ...shape, ...shapes[seed % shapes.length]! });
      const result = checkSequentialConsistency(history, store);
      const context = (): string => `seed ${seed}`;
      assertSame(result.verdict, hasLegalOrder(history, store, inProgramOrder) ? "holds" : "violated", context);
      seen[result.verdict]++;
      if (result.verdict === "holds") {
        assertSame(isLegalOrder(result.witness, store, store.init(), inProgramOrder), true, context);
        if (checkLinearizability(history, store).verdict === "violated") seen.onlySequential++;
      } else if (result.verdict === "violated") {
        // Linearizable implies sequential.
        assertSame(checkLinearizability(history, store).verdict, "violated", context);
        const { operations, best } = result.culprit;
        assertSame(hasLegalOrder(operations, store, inProgramOrder), false, context);
        assertSame(isLegalOrder(best.order, store, store.init(), inProgramOrder), true, context);
      }
    }
    expect(seen.holds).toBeGreaterThan(runs / 3);
    expect(seen.violated).toBeGreaterThan(runs / 6);
    expect(seen.onlySequential).toBeGreaterThan(runs / 40);
  });

  it("where the causal check finds a violation", () => {
    let violations = 0;
    for (const seed of fixedAndFreshSeeds(runsOf(150, 3_000))) {
      let written = 0;
      const history = randomHistory<unknown, StoreInput, number | string | boolean | null>(seed, store, {
        input: (draw) => ({
          key: "xy"[draw(2)]!,
          ...(draw(2) === 0 ? { kind: "get" } : { kind: "put", value: ++written }),
        }),
        output: (draw, { kind }) => (kind === "get" ? draw(written + 1) : undefined),
        ...shapes[seed % shapes.length]!,
      });
      const core = causalCoreOf(history, store.register, {});
      if (core === undefined) continue;
      violations++;
      assertSame(hasLegalOrder(history, store, inProgramOrder), false, () => `seed ${seed}`);
    }
    expect(violations).toBeGreaterThan(10);
  });

  it("on a queue and on a register", () => {
    const fifo = queue<number>();
    const ofQueue: Pick<HistoryShape<Parameters<typeof fifo.step>[1], number | null>, "input" | "output"> = {
      input: (draw) => (draw(2) === 0 ? { kind: "dequeue" } : { kind: "enqueue", value: draw(3) }),
      output: (draw, { kind }) => (kind === "enqueue" ? undefined : draw(3) === 0 ? null : draw(3)),
    };
    const ofRegister: Pick<HistoryShape<RegisterInput<number>, number>, "input" | "output"> = {
      input: (draw) => (draw(2) === 0 ? { kind: "read" } : { kind: "write", value: draw(3) }),
      output: (draw, { kind }) => (kind === "read" ? draw(3) : undefined),
    };
    const compare = <S, I, O>(
      seed: number,
      specification: Specification<S, I, O>,
      some: Pick<HistoryShape<I, O>, "input" | "output">,
    ): void => {
      const history = randomHistory(seed, specification, { ...some, ...shapes[seed % shapes.length]! });
      const expected = hasLegalOrder(history, specification, inProgramOrder) ? "holds" : "violated";
      assertSame(checkSequentialConsistency(history, specification).verdict, expected, () => `seed ${seed}`);
    };
    for (const seed of freshSeeds(runsOf(200, 1_000))) {
      compare(seed, fifo, ofQueue);
      compare(seed, register(0), ofRegister);
    }
  });
});
