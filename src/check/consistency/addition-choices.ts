import { type Decimal, placesMaxOf, unitsOf } from "../decimals.ts";

/** Subset sum is NP-complete, so the search gives up after this many steps. */
const stepsMax = 1_000_000;

/** The least and the greatest sum of any subset. */
type Bounds = readonly [least: bigint, most: bigint];

const widened = ([least, most]: Bounds, amount: bigint): Bounds =>
  amount < 0n ? [least + amount, most] : [least, most + amount];

const magnitude = (amount: bigint): bigint => (amount < 0n ? -amount : amount);

/**
 * Yields the subsets of `amounts`, as indices, that may add up to `sum` together with some of `optional`. Of equal
 * amounts it takes the first ones, since an earlier addition can explain every read that a later one can. It yields
 * `undefined` if it gives up before the end.
 */
export function* choicesOf(
  amounts: readonly Decimal[],
  sum: Decimal,
  optional: readonly Decimal[],
): Generator<readonly number[] | undefined> {
  const places = placesMaxOf([sum, ...amounts, ...optional]);
  const byAmount = new Map<bigint, number[]>();
  for (const [at, amount] of amounts.entries()) {
    const units = unitsOf(amount, places);
    if (byAmount.get(units)?.push(at) === undefined) byAmount.set(units, [at]);
  }
  const groups = [...byAmount]
    .filter(([amount]) => amount !== 0n)
    .sort(([a], [b]) => Number(magnitude(b) - magnitude(a)));
  // What the groups from each one on can add.
  const bounds: Bounds[] = [];
  bounds[groups.length] = optional.map((amount) => unitsOf(amount, places)).reduce(widened, [0n, 0n]);
  for (const [at, [amount, members]] of [...groups.entries()].reverse())
    bounds[at] = widened(bounds[at + 1]!, amount * BigInt(members.length));
  const counts: number[] = [];
  let rest = unitsOf(sum, places);
  for (let steps = 0; steps < stepsMax; steps++) {
    const [least, most] = bounds[counts.length]!;
    const isWithin = least <= rest && rest <= most;
    if (isWithin && counts.length < groups.length) {
      const [amount, members] = groups[counts.length]!;
      counts.push(members.length);
      rest -= amount * BigInt(members.length);
      continue;
    }
    if (isWithin) yield counts.flatMap((count, at) => groups[at]![1].slice(0, count));
    while (counts.at(-1) === 0) counts.pop();
    if (counts.length === 0) return;
    counts[counts.length - 1]!--;
    rest += groups[counts.length - 1]![0];
  }
  yield undefined;
}
