/*
 * A checker blames a few operations, but its reasoning may rest on others, such as the read that shows the order of two
 * writes. Tracking that during the check would slow down every history that holds. So the others are searched for after
 * a violation, by checking parts of the history again.
 */
import { removeWhileFailing } from "../failing-core.ts";

/** The search takes the nearest candidates, and then this many times more, until they are enough. */
const growth = 4;
/** The number of operations that all checks of one search may cover. */
const workMax = 1_000_000;
/** What a check costs beyond its operations, counted in operations. */
const overheadMin = 200;

/** Operations are numbered in the order of their invocations. */
interface EvidenceSearch {
  readonly blamed: readonly number[];
  /** The operations on which the violation may rest. With all of them, `isEnough` must be true. */
  readonly candidates: () => readonly number[];
  /** Whether some operations, in ascending order, show the violation by themselves. */
  readonly isEnough: (operations: readonly number[]) => boolean;
  /** The number of further operations that each call of `isEnough` has to visit. */
  readonly overhead?: number;
  readonly expired: (() => boolean) | undefined;
}

const ascending = (numbers: readonly number[]): readonly number[] => numbers.toSorted((a, b) => a - b);

/** The blamed operations and as few others as they need, in ascending order. Undefined if the search gave up. */
export const withEvidence = (search: EvidenceSearch): readonly number[] | undefined => {
  const { blamed, candidates, isEnough, overhead = 0, expired } = search;
  let work = 0;
  const isExhausted = (): boolean => work > workMax || expired?.() === true;
  const suffice = (others: readonly number[]): boolean => {
    work += overheadMin + overhead + blamed.length + others.length;
    return isEnough(ascending([...blamed, ...others]));
  };
  if (suffice([])) return ascending(blamed);
  const nearest = candidates()
    .map((at) => ({ at, distance: blamed.reduce((least, one) => Math.min(least, Math.abs(one - at)), Infinity) }))
    .filter(({ distance }) => distance > 0)
    .sort((one, other) => one.distance - other.distance)
    .map(({ at }) => at);
  for (let count = growth; count < growth * nearest.length + growth && !isExhausted(); count *= growth) {
    // The farthest are removed first.
    const others = nearest.slice(0, count).reverse();
    if (!suffice(others)) continue;
    const without = (removed: ReadonlySet<number>): readonly number[] => others.filter((at) => !removed.has(at));
    const { removed } = removeWhileFailing(others, (some) => suffice(without(some)), isExhausted);
    return ascending([...blamed, ...without(removed)]);
  }
  return undefined;
};
