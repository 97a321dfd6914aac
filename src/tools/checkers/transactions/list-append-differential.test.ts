import { describe, expect, it } from "vitest";
import { freshSeeds } from "../../../../test/support/scale.ts";
import { assertSame } from "../test-support/assert-same.ts";
import { explainsInOrder, inAnyOrder } from "../test-support/brute-force-transactions.ts";
import { seededRandom } from "../test-support/random-histories.ts";
import { randomListTransactions } from "../test-support/random-transactions.ts";
import { compareWithSerialOrders, compareWithSnapshots } from "../test-support/transaction-comparison.ts";
import { lists } from "../test-support/transaction-notation.ts";
import { checkListAppend } from "./check-list-append.ts";
import { consistencyModels, modelsRuledOutBy } from "./consistency-models.ts";
import type { ListAppendTransaction } from "./transaction.ts";

const shape = { operationsMax: 3, keys: 2, aborted: 8, indeterminate: 12 };
const historyOf = (seed: number, transactions: number): ListAppendTransaction[] =>
  randomListTransactions(seededRandom(seed), { ...shape, transactions, keys: 1 + (seed % 3) });

describe("checkListAppend agrees with brute force", () => {
  it("for serializability, with no constraint, session order and real-time order", () => {
    const seen = compareWithSerialOrders({
      histories: 800,
      historyOf: (seed) => historyOf(seed, 2 + (seed % 4)),
      check: checkListAppend,
      decidesAll: true,
    });
    expect(seen.holds).toBeGreaterThan(500);
    expect(seen.violated).toBeGreaterThan(500);
  });

  it("for snapshot isolation, unless the verdict is unknown", () => {
    const seen = compareWithSnapshots({
      histories: 800,
      historyOf: (seed) => historyOf(seed, 2 + (seed % 3)),
      check: checkListAppend,
    });
    expect(seen.holds).toBeGreaterThan(300);
    expect(seen.violated).toBeGreaterThan(120);
    expect(seen.onlySnapshots).toBeGreaterThan(5);
    expect(seen.unknown).toBeLessThan(30);
  });
});

describe("anomalies", () => {
  it("contain no cycle that repeats a transaction, and rule out exactly the violated models", () => {
    for (const seed of freshSeeds(150)) {
      const history = historyOf(seed, 5);
      const { anomalies, ruledOut } = checkListAppend(history);
      for (const { steps, transactions } of anomalies) {
        expect(steps?.map(({ from }) => from) ?? transactions).toEqual(transactions);
        for (const [at, { to }] of (steps ?? []).entries())
          expect(to).toBe(transactions[(at + 1) % transactions.length]);
        expect(new Set(transactions).size).toBe(transactions.length);
      }
      for (const model of consistencyModels) {
        const { verdict } = checkListAppend(history, { consistency: model });
        // A write cycle through an indeterminate transaction counts as G1c, and may hide one without it.
        const mayBeMissed = model.endsWith("read-uncommitted") && history.some(({ status }) => status === "info");
        if (mayBeMissed && !ruledOut.includes(model)) continue;
        assertSame(verdict === "violated", ruledOut.includes(model), () => `${model}, seed ${seed}`);
      }
      expect(ruledOut).toEqual(modelsRuledOutBy(anomalies.map(({ kind }) => kind)));
    }
  });
});

it("a write cycle names the appends that follow each other, if those of two transactions alternate", () => {
  const { anomalies } = checkListAppend(lists("x+1 x+3", "x+2", "x?1,2,3"));
  expect(anomalies.find(({ kind }) => kind === "G0")!.sentence).toBe(
    "T0 < T1 < T0: T1 appended 2 to key x after T0 appended 1; T0 appended 3 to key x after T1 appended 2",
  );
});

describe("many transactions on one key", () => {
  const texts = (count: number, text: (at: number) => string): string[] =>
    Array.from({ length: count }, (_, at) => text(at));

  it("orders reads of an empty list before all unread appends", () => {
    const history = lists(
      ...texts(40, (at) => `x+${at + 1} y?`),
      ...texts(40, () => "x?"),
      ...texts(5, (at) => `y+${at + 1}`),
    );
    const result = checkListAppend(history, { consistency: "serializable" });
    expect(result.verdict).toBe("holds");
    const order = result.verdict === "holds" ? result.order!.map((at) => history[at]!) : [];
    expect(order).toHaveLength(history.length);
    expect(explainsInOrder(order, inAnyOrder)).toBe(true);
  });

  it("reports a lost update if every transaction reads an empty list and then appends", () => {
    const history = lists(...texts(30, (at) => `x? x+${at + 1}`));
    const result = checkListAppend(history, { consistency: "serializable" });
    expect(result.anomalies.map(({ kind }) => kind)).toEqual(["lost-update", "G2-item"]);
    expect(result.verdict === "violated" && result.culprit.transactions).toHaveLength(2);
    expect(checkListAppend(history, { consistency: "read-committed" }).verdict).toBe("holds");
    const [alone, ...others] = history;
    expect(checkListAppend([alone!, ...others.map((one) => ({ ...one, status: "info" as const }))]).verdict).toBe(
      "holds",
    );
  });
});
