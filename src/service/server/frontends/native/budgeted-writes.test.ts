import { setImmediate as nextIteration } from "node:timers/promises";
import { expect, it } from "vitest";
import { WriteBudget } from "../admission/write-budget.ts";
import { BudgetedWrites } from "./budgeted-writes.ts";

const large = new Uint8Array(1024 * 1024 + 100);

const connectionOn = (budget: WriteBudget) => {
  const seen: (string | number)[] = [];
  const frames = { pause: () => seen.push("pause"), resume: () => seen.push("resume") };
  const writes = new BudgetedWrites(budget, frames, (one) =>
    seen.push(one.kind === "execute" ? one.run.first : one.kind),
  );
  const execute = (first: number, commands = large): void =>
    writes.onRequest({ kind: "execute", run: { session: 1, doneBelow: 0, first, count: 1, commands } });
  const answer = (first: number): Promise<void> => {
    writes.onResponse({ kind: "executed", session: 1, first, ends: [null as never] });
    return nextIteration();
  };
  return { writes, seen, execute, answer };
};

it("holds back a connection beyond the budget, and keeps the order of its requests", async () => {
  const { writes, seen, execute, answer } = connectionOn(new WriteBudget());
  execute(0);
  execute(1);
  writes.onRequest({ kind: "ask progress" });
  expect(seen).toEqual([0, "pause"]);
  await answer(0);
  expect(seen).toEqual([0, "pause", "resume", 1, "ask progress"]);
});

it("passes on repeated runs, and the tiny ones of other connections, at once", () => {
  const budget = new WriteBudget();
  const one = connectionOn(budget);
  const other = connectionOn(budget);
  budget.claim({}, 1024 * 1024 - 100);
  one.execute(0);
  one.execute(0);
  other.execute(7, new Uint8Array(100));
  expect([one.seen, other.seen]).toEqual([[0, 0], [7]]);
});

it("frees the budget of a connection that ends, and drops its waiting requests", async () => {
  const budget = new WriteBudget();
  const one = connectionOn(budget);
  const other = connectionOn(budget);
  for (const first of [0, 1]) one.execute(first);
  other.execute(7);
  one.writes.close();
  await nextIteration();
  expect([one.seen, other.seen]).toEqual([
    [0, "pause"],
    ["pause", "resume", 7],
  ]);
});
