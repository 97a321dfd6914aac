import type { Deadline } from "../deadline.ts";

/** `count` additions of the same amount. A choice may take any number of them, from 0 to `count`. */
export interface Stock {
  readonly amount: bigint;
  readonly count: number;
}

/** The steps that a search has left. Subset sum is NP-complete, so it may have to give up. */
export interface Budget {
  steps: number;
  readonly deadline: Deadline;
}

/** The least and the greatest sum of any subset. */
type Bounds = readonly [least: bigint, most: bigint];

const widened = ([least, most]: Bounds, amount: bigint): Bounds =>
  amount < 0n ? [least + amount, most] : [least, most + amount];

/**
 * Yields how many to take of each stock so that the amounts add up to `sum`. It prefers the first stocks, and is fastest
 * if they have the largest amounts. It ends early if the budget runs out.
 */
export function* choicesOf(stocks: readonly Stock[], sum: bigint, budget: Budget): Generator<readonly number[]> {
  // `bounds[i]` holds the least and the greatest sum that the stocks from index i onwards can contribute.
  const bounds: Bounds[] = [[0n, 0n]];
  for (const { amount, count } of stocks.toReversed()) bounds.push(widened(bounds.at(-1)!, amount * BigInt(count)));
  bounds.reverse();
  const counts: number[] = [];
  let rest = sum;
  for (;;) {
    budget.steps--;
    if (budget.steps < 0) return;
    budget.deadline.tick();
    const [least, most] = bounds[counts.length]!;
    const isWithin = least <= rest && rest <= most;
    if (isWithin && counts.length < stocks.length) {
      const { amount, count } = stocks[counts.length]!;
      counts.push(count);
      rest -= amount * BigInt(count);
      continue;
    }
    if (isWithin) yield [...counts];
    while (counts.at(-1) === 0) counts.pop();
    if (counts.length === 0) return;
    counts[counts.length - 1]!--;
    rest += stocks[counts.length - 1]!.amount;
  }
}
