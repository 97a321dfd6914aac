import { assert, majorityOf } from "../../../model/index.ts";

/**
 * Failure probabilities of n nodes, each of which is down independently with probability p (Kleppmann, Distributed
 * Systems, lecture 5).
 */
export interface Unavailability {
  /** At least one node is down. */
  readonly anyDown: number;
  /** Fewer than a majority of the nodes are up. */
  readonly majorityDown: number;
  readonly allDown: number;
}

const nodesMax = 60;

const checkArguments = (n: number, p: number): void => {
  assert(Number.isSafeInteger(n) && n >= 1 && n <= nodesMax, `n is a whole number from 1 to ${nodesMax}, not ${n}`);
  assert(p >= 0 && p <= 1, `a probability is from 0 to 1, not ${p}`);
};

/** The binomial coefficient "n choose k". Exact while the result is below 2^53. */
export const binomial = (n: number, k: number): number => {
  let ways = 1;
  // The division is exact, because every intermediate result is itself a binomial coefficient.
  for (let chosen = 1; chosen <= k; chosen++) ways = (ways * (n - k + chosen)) / chosen;
  return ways;
};

/** The probability that exactly k of n nodes are down. */
export const probabilityOfDown = (k: number, n: number, p: number): number => {
  checkArguments(n, p);
  let probability = binomial(n, k);
  for (let node = 0; node < n; node++) probability *= node < k ? p : 1 - p;
  return probability;
};

/**
 * The probability that at least k of n nodes are down. It sums the cases directly, because computing 1 - P(fewer than
 * k) would lose precision.
 */
export const probabilityOfAtLeast = (k: number, n: number, p: number): number => {
  let probability = 0;
  for (let down = n; down >= k; down--) probability += probabilityOfDown(down, n, p);
  return probability;
};

/** The smallest number of failed nodes that leaves no majority. */
const failuresToLoseMajority = (n: number): number => n - majorityOf(n) + 1;

/** Computes the failure probabilities exactly, from the binomial distribution. */
export const unavailability = (n: number, p: number): Unavailability => ({
  anyDown: probabilityOfAtLeast(1, n, p),
  majorityDown: probabilityOfAtLeast(failuresToLoseMajority(n), n, p),
  allDown: probabilityOfDown(n, n, p),
});

/** The maximum number of samples in one estimate. That many take a few seconds. */
export const drawsMax = 100_000_000;

/**
 * Estimates the failure probabilities by Monte Carlo sampling. Rare events are estimated poorly: at a probability of
 * 10⁻⁶, ten million draws yield about ten hits, so the standard error is about a third of the value.
 */
export const estimateUnavailability = (n: number, p: number, draws: number, seed: number): Unavailability => {
  checkArguments(n, p);
  assert(draws >= 1 && draws <= drawsMax, `between 1 and ${drawsMax} draws, not ${draws}`);
  const threshold = p * 4_294_967_296;
  const majorityLostAt = failuresToLoseMajority(n);
  let any = 0;
  let majority = 0;
  let all = 0;
  let state = seed | 0;
  for (let draw = 0; draw < draws; draw++) {
    let down = 0;
    for (let node = 0; node < n; node++) {
      // 32-bit SplitMix. It uses only integer arithmetic, so every engine produces the same numbers.
      state = (state + 0x9e3779b9) | 0;
      let word = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
      word = Math.imul(word ^ (word >>> 15), 0x735a2d97);
      if ((word ^ (word >>> 15)) >>> 0 < threshold) down++;
    }
    if (down > 0) any++;
    if (down >= majorityLostAt) majority++;
    if (down === n) all++;
  }
  return { anyDown: any / draws, majorityDown: majority / draws, allDown: all / draws };
};
