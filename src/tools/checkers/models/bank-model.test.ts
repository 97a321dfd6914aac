import { expect, it } from "vitest";
import { drawing } from "../../../../test/support/drawing.ts";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";
import { Deadline } from "../deadline.ts";
import { endpointOrder } from "../endpoint-order.ts";
import type { History } from "../history.ts";
import { checkLinearizability } from "../linearizability/linearizability.ts";
import { isLinearization } from "../linearizability/monitors/monitor.ts";
import { bankModel, bankTotalModel, noOverdraftModel } from "./bank-model.ts";

/**
 * A bank history in which one transfer in 20 is indeterminate, and half of those have no effect. The transfer at
 * `lostAt` is acknowledged but has no effect.
 */
const historyOf = (seed: number, length: number, amountMax: number, lostAt = -1): History<never, never> => {
  const draw = drawing(seed);
  const balances = [0, 0, 0];
  return Array.from({ length }, (_, at) => {
    const call = { process: at, invokedAt: at - draw(4) };
    const returnedAt = at + draw(4);
    if (at !== lostAt && draw(2) === 0) return { ...call, returnedAt, input: { kind: "read" }, output: [...balances] };
    const from = draw(3);
    const amount = 1 + draw(amountMax);
    const fate = at === lostAt ? 2 : draw(40);
    const to = (from + 1 + draw(2)) % 3;
    if (fate !== 0 && at !== lostAt) {
      balances[from]! -= amount;
      balances[to]! += amount;
    }
    return {
      ...call,
      ...(fate < 2 ? {} : { returnedAt }),
      input: { kind: "transfer", from: `${from}`, to: `${to}`, amount },
    };
  }) as never;
};

const observedOf = (history: History<never, never>) => {
  const { operations, invoked, returned } = endpointOrder(history);
  return {
    inputs: operations.map(({ input }) => input),
    outputs: operations.map(({ output }) => output),
    invoked,
    returned,
  };
};

it.each([[undefined], [[0, 0, 0]]])(
  "the bank monitor agrees with the general search, with initial balances %j",
  (initial) => {
    const { monitor, ...plain } = bankModel.specification(initial);
    const seen = new Set<string>();
    for (const seed of fixedAndFreshSeeds(runsOf(100, 1_000))) {
      const history = historyOf(seed, 14, 3, seed % 14);
      const observed = observedOf(history);
      const found = monitor!.decide(observed, new Deadline());
      const { verdict } = checkLinearizability(history, plain);
      expect(found.kind, `seed ${seed}`).toBe(verdict);
      if (found.kind === "holds") expect(isLinearization(observed, found.order, monitor!.replay())).toBe(true);
      seen.add(verdict);
    }
    expect(seen.size).toBe(2);
  },
);

/** Many overlapping transfers of small amounts, half of which time out. One read may be stale. */
const crowdedHistory = (seed: number): History<never, never> => {
  const draw = drawing(seed * 7_919);
  const states = [[2, 2, 2, 2]];
  const staleAt = draw(24);
  return Array.from({ length: 14 }, (_, at) => {
    const call = { process: at, invokedAt: at - draw(4) };
    const returnedAt = at + draw(4);
    const from = draw(4);
    const to = draw(4);
    const amount = 1 + draw(2);
    const now = states.at(-1)!;
    if (at === staleAt || draw(3) === 0)
      return {
        ...call,
        returnedAt,
        input: { kind: "read" },
        output: at === staleAt ? states[draw(states.length)] : now,
      };
    const fate = now[from]! < amount && draw(4) > 0 ? 0 : draw(4);
    if (fate > 0)
      states.push(
        now.map((balance, account) => balance + (account === to ? amount : 0) - (account === from ? amount : 0)),
      );
    return {
      ...call,
      ...(fate < 2 ? {} : { returnedAt }),
      input: { kind: "transfer", from: `${from}`, to: `${to}`, amount },
    };
  }) as never;
};

it.each([
  [bankModel, undefined],
  [bankModel, [2, 2, 2, 2]],
  [noOverdraftModel, undefined],
  [noOverdraftModel, [2, 2, 2, 2]],
])(
  "with many timeouts, the monitor of $0.name never contradicts the general search, and mostly decides",
  (model, initial) => {
    const { monitor, ...plain } = model.specification(initial);
    const kinds = { holds: 0, violated: 0, undecided: 0 };
    for (let seed = 1; seed <= runsOf(30, 3_000); seed++) {
      const history = crowdedHistory(seed);
      const observed = observedOf(history);
      const found = monitor!.decide(observed, new Deadline());
      kinds[found.kind]++;
      if (found.kind !== "undecided")
        expect(found.kind, `seed ${seed}`).toBe(checkLinearizability(history, plain, { explainStepsMax: 0 }).verdict);
      if (found.kind === "holds")
        expect(isLinearization(observed, found.order, monitor!.replay()), `seed ${seed}`).toBe(true);
    }
    expect(kinds.violated).toBeGreaterThan(0);
    expect(kinds.undecided).toBeLessThan(model === bankModel ? 1 : kinds.holds / 4);
  },
);

it("a lost transfer among indeterminate ones is found without the general search", () => {
  const found = checkLinearizability(historyOf(1, 1_000, 1e6, 600), bankModel.specification(undefined), {
    stepsMax: 2_000,
  });
  expect(found.verdict).toBe("violated");
});

it("a bank history with a hundred indeterminate transfers is decided in a linear number of steps", () => {
  const found = checkLinearizability(historyOf(1, 4_000, 1e6), bankModel.specification(undefined), { stepsMax: 8_000 });
  expect(found.verdict).toBe("holds");
});

it("bank-total accepts a lost transfer, but not a wrong initial total", () => {
  const history = historyOf(1, 4_000, 1e6, 2_000);
  const verdictFrom = (initial: unknown) =>
    checkLinearizability(history, bankTotalModel.specification(initial)).verdict;
  expect([undefined, [1, -1], [1, 0]].map(verdictFrom)).toEqual(["holds", "holds", "violated"]);
});
