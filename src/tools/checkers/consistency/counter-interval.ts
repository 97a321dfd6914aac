import type { Deadline } from "../deadline.ts";
import { type Decimal, fromUnits, placesMaxOf, unitsOf } from "../decimals.ts";
import { type EndpointOrder, endpointOrder, never } from "../endpoint-order.ts";
import type { History, Operation } from "../history.ts";
import { processText } from "../process-text.ts";
import type { ExactCounterInput } from "../specifications/collection-operations.ts";
import { type IntervalVerdict, noViolation } from "./interval-verdict.ts";
import { SubsetSums } from "./subset-sums.ts";

export type CounterOperation = Operation<ExactCounterInput, Decimal>;

const greatestDivisor = (a: bigint, b: bigint): bigint => (b === 0n ? (a < 0n ? -a : a) : greatestDivisor(b, a % b));

/**
 * A fallback for when the additions have too many subset sums to list. For each of these numbers n, the check tests
 * whether a stale read can be explained by leaving out some of the latest n additions.
 */
const lagsTried = [4, 8, 12, 16];
/** The maximum number of subsets that the `lagsTried` fallback may enumerate in one history. */
const lagWorkMax = 20_000_000;

/** Adds up positive amounts (`up`) and negative amounts (`down`) separately. */
class Totals {
  up = 0n;
  down = 0n;

  add(delta: bigint): void {
    if (delta > 0n) this.up += delta;
    else this.down += delta;
  }
}

/**
 * The additions of a counter history up to some moment. Amounts are stored divided by their greatest common divisor,
 * `#unit`.
 */
class Additions {
  readonly #order: EndpointOrder<ExactCounterInput, Decimal>;
  readonly #places: number;
  readonly #initial: bigint;
  readonly #unit: bigint;
  readonly #deltas: readonly bigint[];
  /** For each operation, the totals of the additions that were acknowledged before its invocation. */
  readonly #acknowledged: { readonly up: bigint; readonly down: bigint }[] = [];
  /** For each operation, the additions that were pending at its invocation and were acknowledged later. */
  readonly #pending: (readonly number[])[] = [];
  readonly #invoked = new Totals();
  readonly #indeterminateSums: SubsetSums;
  /** The subset sums of the indeterminate and the completed additions. Amounts in `#unsummed` are not included yet. */
  readonly #staleSums: SubsetSums;
  readonly #unsummed: bigint[] = [];
  /**
   * The additions invoked so far, except the indeterminate ones. `#runningTotals` holds their total after each
   * addition.
   */
  readonly #definite: number[] = [];
  readonly #runningTotals = new Set([0n]);
  #definiteTotal = 0n;
  #invokedCount = 0;
  #returnedCount = 0;
  #lagWork = 0;

  constructor(order: EndpointOrder<ExactCounterInput, Decimal>, initial: Decimal, deadline: Deadline) {
    const { operations, invoked, returned } = order;
    const deltas = operations.map(({ input }) => (input.kind === "add" ? input.delta : 0));
    this.#order = order;
    this.#indeterminateSums = new SubsetSums(deadline);
    this.#staleSums = new SubsetSums(deadline);
    this.#places = placesMaxOf([initial, ...deltas, ...operations.map(({ output = 0 }) => output)]);
    this.#initial = unitsOf(initial, this.#places);
    const units = deltas.map((delta) => unitsOf(delta, this.#places));
    this.#unit = units.reduce(greatestDivisor, 0n) || 1n;
    this.#deltas = units.map((delta) => delta / this.#unit);
    const totals = new Totals();
    let pending: readonly number[] = [];
    for (const [at, delta] of this.#deltas.entries()) {
      deadline.spend(1 + pending.length);
      for (const other of pending) if (returned[other]! < invoked[at]!) totals.add(this.#deltas[other]!);
      pending = pending.filter((other) => returned[other]! > invoked[at]!);
      if (operations[at]!.output !== undefined) {
        this.#acknowledged[at] = { ...totals };
        this.#pending[at] = pending;
      }
      if (delta !== 0n && returned[at] !== never) pending = [...pending, at];
    }
  }

  /**
   * Checks the sum that an operation returned. Returns the reason if the sum is impossible, false if it is possible,
   * and undefined if that is too hard to decide. Operations must be passed in the order of their responses.
   */
  objection(at: number, isSettled: boolean): string | false | undefined {
    const { operations } = this.#order;
    this.#advance(at);
    const own = this.#deltas[at]!;
    const { up, down } = isSettled ? this.#acknowledged[at]! : { up: 0n, down: 0n };
    const least = this.#unitsOf(up + this.#invoked.down + (own > 0n ? own : 0n));
    const most = this.#unitsOf(down + this.#invoked.up + (own < 0n ? own : 0n));
    const sum = unitsOf(operations[at]!.output!, this.#places);
    if (sum < least || sum > most) {
      const [low, high] = [least, most].map((bound) => fromUnits(bound, this.#places));
      if (least === most) return `should be ${low}, the only sum that the additions allow`;
      return `is not between ${low} and ${high}, the bounds given by earlier and concurrent additions`;
    }
    const rest = (sum - this.#initial) / this.#unit;
    const isReached =
      this.#unitsOf(rest) === sum &&
      (isSettled
        ? this.#indeterminateSums.reaches(rest - up - down - own, this.#amountsOf(this.#concurrent(at)))
        : this.#isStaleSum(at, rest));
    if (isReached !== false) return isReached && false;
    return `is not a sum of ${isSettled ? "the acknowledged additions and any of the others" : "any of the additions"}`;
  }

  #unitsOf(multiple: bigint): bigint {
    return this.#initial + multiple * this.#unit;
  }

  /** Updates the totals and sums with all invocations and responses that precede the response of operation `at`. */
  #advance(at: number): void {
    const { invoked, returned, byReturn } = this.#order;
    for (; (invoked[this.#invokedCount] ?? never) < returned[at]!; this.#invokedCount++) {
      const delta = this.#deltas[this.#invokedCount]!;
      if (delta === 0n) continue;
      this.#invoked.add(delta);
      if (returned[this.#invokedCount] === never) {
        this.#indeterminateSums.add(delta);
        this.#unsummed.push(delta);
        continue;
      }
      this.#definite.push(this.#invokedCount);
      this.#definiteTotal += delta;
      this.#runningTotals.add(this.#definiteTotal);
    }
    for (; byReturn[this.#returnedCount] !== at; this.#returnedCount++)
      this.#unsummed.push(this.#deltas[byReturn[this.#returnedCount]!]!);
  }

  #amountsOf(additions: readonly number[]): readonly bigint[] {
    return additions.map((at) => this.#deltas[at]!);
  }

  /** The acknowledged additions that overlap an operation. */
  #concurrent(at: number): readonly number[] {
    const others = [...this.#pending[at]!];
    for (let other = at + 1; other < this.#invokedCount; other++)
      if (this.#order.returned[other] !== never && this.#deltas[other] !== 0n) others.push(other);
    return others;
  }

  /**
   * Whether some subset of the additions invoked so far adds up to `sum`. If operation `at` is itself an addition, the
   * subset must include it. Undefined if that is too hard to decide.
   */
  #isStaleSum(at: number, sum: bigint): boolean | undefined {
    const { returned } = this.#order;
    for (const delta of this.#unsummed.splice(0)) this.#staleSums.add(delta);
    const pending = this.#concurrent(at).filter((other) => returned[other]! > returned[at]!);
    const isReached = this.#staleSums.reaches(sum - this.#deltas[at]!, this.#amountsOf(pending));
    return isReached ?? (this.#lagsBehind(at, sum) || undefined);
  }

  #lagsBehind(at: number, sum: bigint): boolean {
    if (this.#deltas[at] === 0n && this.#runningTotals.has(sum)) return true;
    for (const lag of lagsTried) {
      if (this.#lagWork > lagWorkMax) return false;
      this.#lagWork += 1 << lag;
      const latest = this.#amountsOf(this.#definite.slice(-lag).filter((other) => other !== at));
      const missing = latest.map((delta) => -delta).reverse();
      if (this.#indeterminateSums.reaches(sum - this.#definiteTotal, missing) === true) return true;
    }
    return false;
  }
}

/**
 * Checks that each read of a counter is a possible sum. An addition acknowledged before the read was invoked must
 * count, unless `isSettled` lets that read be stale. Any other addition invoked before the read completed may count,
 * including an indeterminate one. This is much weaker than linearizability, and suits eventually consistent counters.
 */
export const checkCounterSums = (
  history: History<ExactCounterInput, Decimal>,
  initial: Decimal,
  isSettled: (read: CounterOperation) => boolean,
  deadline: Deadline,
): IntervalVerdict<ExactCounterInput, Decimal> => {
  const order = endpointOrder(history);
  const additions = new Additions(order, initial, deadline);
  let exercised = 0;
  let reason: string | undefined;
  for (const at of order.byReturn) {
    const operation = order.operations[at]!;
    const { input, output, process } = operation;
    if (output === undefined) continue;
    exercised++;
    const objection = additions.objection(at, isSettled(operation));
    if (objection === false) continue;
    const subject = `${input.kind === "read" ? "read" : `add(${input.delta})`} → ${output} of ${processText(process)}`;
    if (objection !== undefined)
      return {
        verdict: "violated",
        exercised,
        culprit: { operations: [operation], sentence: `${subject} ${objection}` },
      };
    reason ??= `${subject} is within its bounds, but the possible sums are too many to list`;
  }
  return reason === undefined ? noViolation(exercised) : { verdict: "unknown", exercised, reason };
};
