import { endpointOrder } from "../endpoint-order.ts";
import type { History } from "../history.ts";
import type { CounterInput } from "../specifications/collection-operations.ts";
import { type IntervalOptions, type IntervalVerdict, noViolation } from "./interval-verdict.ts";

/** Options of `checkCounterInterval`. */
export interface CounterIntervalOptions extends IntervalOptions<CounterInput, number> {
  /** The initial value of the counter. Default: 0. */
  readonly initial?: number;
}

/**
 * Running totals of a counter's increments and of its decrements, over time. `ranks` gives the time at which each
 * addition enters the totals.
 */
class SumsByRank {
  readonly #increases: Float64Array;
  readonly #decreases: Float64Array;

  constructor(ranks: Int32Array, deltas: Float64Array, ranksMax: number) {
    this.#increases = new Float64Array(ranksMax + 1);
    this.#decreases = new Float64Array(ranksMax + 1);
    for (const [operation, rank] of ranks.entries()) {
      if (rank >= ranksMax) continue;
      this.#increases[rank + 1]! += Math.max(0, deltas[operation]!);
      this.#decreases[rank + 1]! += Math.min(0, deltas[operation]!);
    }
    for (let rank = 0; rank < ranksMax; rank++) {
      this.#increases[rank + 1]! += this.#increases[rank]!;
      this.#decreases[rank + 1]! += this.#decreases[rank]!;
    }
  }

  increasesBefore(rank: number): number {
    return this.#increases[rank]!;
  }

  decreasesBefore(rank: number): number {
    return this.#decreases[rank]!;
  }
}

/**
 * Checks that each read of a counter lies within its possible bounds, like Jepsen's counter checker. An addition
 * acknowledged before the read was invoked must count. Any other addition invoked before the read completed may count,
 * including an indeterminate one. This is much weaker than linearizability, and suits eventually consistent counters.
 */
export const checkCounterInterval = (
  history: History<CounterInput, number>,
  { initial = 0, isSettled = () => true }: CounterIntervalOptions = {},
): IntervalVerdict<CounterInput, number> => {
  const { operations, invoked, returned } = endpointOrder(history);
  const deltas = Float64Array.from(operations, ({ input }) => (input.kind === "add" ? input.delta : 0));
  const ranksMax = 2 * operations.length;
  const called = new SumsByRank(invoked, deltas, ranksMax);
  const acknowledged = new SumsByRank(returned, deltas, ranksMax);
  let exercised = 0;
  for (const [at, operation] of operations.entries()) {
    const { input, output, process } = operation;
    if (input.kind !== "read" || output === undefined || operation.returnedAt === undefined) continue;
    exercised++;
    const [from, to] = [invoked[at]!, returned[at]!];
    // The lower bound includes the acknowledged increments and all invoked decrements. The upper bound includes the
    // acknowledged decrements and all invoked increments.
    const [up, down] = isSettled(operation)
      ? [acknowledged.increasesBefore(from), acknowledged.decreasesBefore(from)]
      : [0, 0];
    const least = initial + up + called.decreasesBefore(to);
    const most = initial + down + called.increasesBefore(to);
    if (output >= least && output <= most) continue;
    const sentence = `read → ${output} of process ${process} is not between ${least} and ${most}, the bounds given by earlier and concurrent additions`;
    return { verdict: "violated", exercised, culprit: { operations: [operation], sentence } };
  }
  return noViolation(exercised);
};
