import { describe, expect, it } from "vitest";
import { fixedAndFreshSeeds } from "../../../../../test/support/scale.ts";
import { Deadline } from "../../deadline.ts";
import { endpointOrder } from "../../endpoint-order.ts";
import type { History } from "../../history.ts";
import { queueModel } from "../../models/queue-model.ts";
import type { CounterInput, QueueInput, SetInput, SetOutput } from "../../specifications/collection-operations.ts";
import { counter } from "../../specifications/counter.ts";
import { queue } from "../../specifications/queue.ts";
import { set } from "../../specifications/set.ts";
import { illegal, type Specification } from "../../specifications/specification.ts";
import { assertSame } from "../../test-support/assert-same.ts";
import { hasLegalOrder, inRealTime } from "../../test-support/brute-force.ts";
import { type HistoryShape, randomHistory } from "../../test-support/random-histories.ts";
import { checkLinearizability } from "../linearizability.ts";
import { isLinearization } from "./monitor.ts";

const sizes = [
  { operations: 4, processes: 2, indeterminate: 0 },
  { operations: 6, processes: 3, indeterminate: 10 },
  { operations: 8, processes: 4, indeterminate: 30 },
  { operations: 8, processes: 5, indeterminate: 50 },
];

/** Runs a specification's monitor, and verifies the order if it returns one. */
const monitored = <State, Input, Output>(
  history: History<Input, Output>,
  specification: Specification<State, Input, Output>,
): "holds" | "violated" | "undecided" => {
  const monitor = specification.monitor!;
  const { operations, invoked, returned } = endpointOrder(history);
  const observed = {
    inputs: operations.map(({ input }) => input),
    outputs: operations.map(({ output }) => output),
    invoked,
    returned,
  };
  const verdict = monitor.decide(observed, new Deadline());
  if (verdict.kind === "holds") expect(isLinearization(observed, verdict.order, monitor.replay())).toBe(true);
  return verdict.kind;
};

/** Compares a monitor with brute force, on histories whose adds return nothing. */
const compare = <State, Input extends { readonly kind: string }, Output>(
  specification: Specification<State, Input, Output>,
  shapeOf: () => Pick<HistoryShape<Input, Output>, "input" | "output">,
  histories: number,
): { readonly [verdict in "holds" | "violated" | "undecided"]: number } => {
  const seen = { holds: 0, violated: 0, undecided: 0 };
  for (const seed of fixedAndFreshSeeds(histories)) {
    const random = randomHistory(seed, specification, { ...shapeOf(), ...sizes[seed % sizes.length]! });
    const history = random.map(({ output, ...rest }) =>
      output === undefined || rest.input.kind === "add" ? rest : { ...rest, output },
    );
    const found = monitored(history, specification);
    seen[found]++;
    if (found === "undecided") continue;
    const expected = hasLegalOrder(history, specification, inRealTime) ? "holds" : "violated";
    assertSame(found, expected, () => `seed ${seed}: ${JSON.stringify(history)}`);
  }
  return seen;
};

describe("monitors agree with brute force", () => {
  it("on a queue of distinct values with indeterminate dequeues", () => {
    const seen = compare<readonly number[], QueueInput<number>, number | null>(
      queue<number>(),
      () => {
        let values = 0;
        return {
          input: (draw) => (draw(2) === 0 ? { kind: "dequeue" } : { kind: "enqueue", value: ++values }),
          output: (draw, { kind }) => (kind === "enqueue" ? undefined : draw(4) === 0 ? null : 1 + draw(values + 1)),
        };
      },
      1_500,
    );
    expect(seen.holds).toBeGreaterThan(500);
    expect(seen.violated).toBeGreaterThan(500);
  });

  it("on a queue with drains", () => {
    const specification = queueModel.specification(undefined);
    const seen = { holds: 0, violated: 0, undecided: 0 };
    for (const seed of fixedAndFreshSeeds(1_500)) {
      let values = 0;
      const plain = randomHistory<readonly number[], QueueInput<number>, number | null>(seed, queue<number>(), {
        ...sizes[1 + (seed % 2)]!,
        input: (draw) => (draw(2) === 0 ? { kind: "dequeue" } : { kind: "enqueue", value: ++values }),
        output: (draw, { kind }) => (kind === "enqueue" ? undefined : 1 + draw(values + 1)),
      });
      const taken = plain.filter(({ output }) => typeof output === "number").slice(-3);
      const parts = [...taken.map(({ output }) => output!), null].map((output, at) => ({
        ...plain.findLast(({ returnedAt }) => returnedAt !== undefined)!,
        process: 9,
        input: { kind: "dequeue", drain: 0, at, isLast: output === null } as const,
        output,
      }));
      if (taken.length === 0) continue;
      const history = [...plain.filter((one) => !taken.includes(one)), ...parts];
      const found = monitored(history, specification);
      seen[found]++;
      if (found !== "undecided")
        assertSame(found, checkLinearizability(history, specification).verdict, () => `seed ${seed}`);
    }
    expect(Math.min(seen.holds, seen.violated)).toBeGreaterThan(Math.max(50, seen.undecided));
  });

  it("on a grow-only set of distinct elements", () => {
    const seen = compare<ReadonlySet<number>, SetInput<number>, SetOutput<number>>(
      set<number>(),
      () => {
        let values = 0;
        return {
          input: (draw) => (draw(5) < 2 ? { kind: "read" } : { kind: "add", value: ++values }),
          output: (draw) => Array.from({ length: values }, (_, at) => at + 1).filter(() => draw(2) === 0),
        };
      },
      1_500,
    );
    expect(seen.holds).toBeGreaterThan(500);
    expect(seen.violated).toBeGreaterThan(500);
  });

  it("on a set with removes and lookups", () => {
    const seen = compare<ReadonlySet<number>, SetInput<number>, SetOutput<number>>(
      set<number>([0]),
      () => {
        let values = 0;
        let removed = -1;
        return {
          input: (draw) => {
            const kind = draw(10);
            if (kind < 3) return { kind: "read" };
            if (kind < 6) return { kind: "add", value: ++values };
            if (kind < 8 && removed < values) return { kind: "remove", value: ++removed };
            return { kind: "contains", value: draw(values + 1) };
          },
          output: (draw, { kind }) =>
            kind === "read"
              ? Array.from({ length: values + 1 }, (_, at) => at).filter(() => draw(2) === 0)
              : kind === "remove" && draw(2) === 0
                ? undefined
                : draw(2) === 0,
        };
      },
      1_500,
    );
    expect(seen.holds).toBeGreaterThan(500);
    expect(seen.violated).toBeGreaterThan(500);
    expect(seen.undecided).toBeLessThan(50);
  });

  it.each([2, 5, 50])("on a counter with deltas from -1 to %d", (most) => {
    const seen = compare<number, CounterInput, number>(
      counter(),
      () => ({
        input: (draw) => (draw(2) === 0 ? { kind: "read" } : { kind: "add", delta: draw(most + 2) - 1 }),
        output: (draw) => draw(4 * most),
      }),
      700,
    );
    expect(seen.holds).toBeGreaterThan(200);
    expect(seen.violated).toBeGreaterThan(200);
  });
});

/** A history of two clients in which each operation overlaps the next. */
const overlapping = <Input, Output>(
  count: number,
  call: (at: number) => { readonly input: Input; readonly output?: Output },
): History<Input, Output> =>
  Array.from({ length: count }, (_, at) => ({
    process: at % 2,
    ...call(at),
    invokedAt: 2 * at,
    returnedAt: 2 * at + 3,
  }));

it("a stack specification copied from the queue's, with a new step function, rejects a FIFO history", () => {
  // A stack: it returns the newest value first.
  const stack: Specification<readonly number[], QueueInput<number>, number | null> = {
    ...queue<number>(),
    readOnly: () => false,
    step: (state, input, output) => {
      if (input.kind === "enqueue") return [...state, input.value];
      return (state.at(-1) ?? null) === output ? state.slice(0, -1) : illegal;
    },
  };
  const pairs = Array.from({ length: 400 }, (_, at) => [2 * at, 2 * at + 1] as const);
  const history = pairs.flatMap(([first, second], pair) =>
    [{ put: first }, { put: second }, { take: first }, { take: second }].map(({ put, take }, at) => ({
      process: 0,
      input: put === undefined ? ({ kind: "dequeue" } as const) : ({ kind: "enqueue", value: put } as const),
      ...(take === undefined ? {} : { output: take }),
      invokedAt: 8 * pair + 2 * at,
      returnedAt: 8 * pair + 2 * at + 1,
    })),
  );
  expect(checkLinearizability(history, queue<number>()).verdict).toBe("holds");
  expect(checkLinearizability(history, stack).verdict).toBe("violated");
});

it("the time limit is checked early in a search if states are large", () => {
  const plain = set<number>();
  let steps = 0;
  const counted: typeof plain = {
    ...plain,
    step: (...call) => {
      steps++;
      return plain.step(...call);
    },
  };
  const history = overlapping<SetInput<number>, SetOutput<number>>(6_000, (value) => ({
    input: { kind: "add", value },
  }));
  const { elementOf: _, ...whole } = counted;
  expect(checkLinearizability(history, whole, { expired: () => true }).verdict).toBe("unknown");
  // Without the early check, the search would take 1,000 steps before it noticed the time limit.
  expect(steps).toBeLessThan(500);
});

describe("large histories are decided in near-linear time", () => {
  const count = 20_000;

  it("a long set history holds, but is violated if its reads omit an added element", () => {
    const historyWith = (isWrong: boolean): History<SetInput<number>, SetOutput<number>> =>
      overlapping<SetInput<number>, SetOutput<number>>(count, (at) => {
        if (at % 5_000 !== 4_999) return { input: { kind: "add", value: at } };
        const shown = Array.from({ length: at }, (_, value) => value).filter((value) => value % 5_000 !== 4_999);
        return { input: { kind: "read" }, output: isWrong ? shown.filter((value) => value !== 17) : shown };
      });
    expect(checkLinearizability(historyWith(false), set<number>()).verdict).toBe("holds");
    const wrong = checkLinearizability(historyWith(true), set<number>());
    expect(wrong.verdict === "violated" && wrong.culprit.operations.map(({ input }) => input)).toContainEqual({
      kind: "add",
      value: 17,
    });
  });

  it("a long queue history holds, but is violated if a value is dequeued out of order", () => {
    const historyWith = (first: number): History<QueueInput<number>, number | null> =>
      overlapping<QueueInput<number>, number | null>(count, (at) => {
        if (at < count / 2) return { input: { kind: "enqueue", value: at } };
        return { input: { kind: "dequeue" }, output: at === count / 2 ? first : at - count / 2 };
      });
    expect(checkLinearizability(historyWith(0), queue<number>()).verdict).toBe("holds");
    expect(checkLinearizability(historyWith(count / 2 - 1), queue<number>()).verdict).toBe("violated");
  });
});
