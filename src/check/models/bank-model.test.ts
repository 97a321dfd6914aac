import { expect, it } from "vitest";
import { drawing } from "../../../test/support/drawing.ts";
import { runsOf } from "../../../test/support/scale.ts";
import { Deadline } from "../deadline.ts";
import { endpointOrder } from "../endpoint-order.ts";
import type { History } from "../history.ts";
import { checkLinearizability } from "../linearizability/linearizability.ts";
import { isLinearization } from "../linearizability/monitors/monitor.ts";
import { bankModel, bankTotalModel } from "./bank-model.ts";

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
    const [from, amount, fate] = [draw(3), 1 + draw(amountMax), at === lostAt ? 2 : draw(40)];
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

it.each([[undefined], [[0, 0, 0]]])(
  "the bank monitor finds an order exactly if the search does, with initial balances %j",
  (initial) => {
    const { monitor, ...plain } = bankModel.specification(initial);
    const seen = new Set<string>();
    for (let seed = 1; seed <= runsOf(100, 1_000); seed++) {
      const history = historyOf(seed, 14, 3, seed % 14);
      const { operations, invoked, returned } = endpointOrder(history);
      const observed = {
        inputs: operations.map(({ input }) => input),
        outputs: operations.map(({ output }) => output),
        invoked,
        returned,
      };
      const found = monitor!.decide(observed, new Deadline());
      const { verdict } = checkLinearizability(history, plain);
      expect(found.kind, `seed ${seed}`).toBe(verdict === "holds" ? "holds" : "undecided");
      if (found.kind === "holds") expect(isLinearization(observed, found.order, monitor!.replay())).toBe(true);
      seen.add(verdict);
    }
    expect(seen.size).toBe(2);
  },
);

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
