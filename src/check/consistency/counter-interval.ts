import { type Decimal, fromUnits, placesMaxOf, unitsOf } from "../decimals.ts";
import { type EndpointOrder, endpointOrder, never } from "../endpoint-order.ts";
import type { History, Operation } from "../history.ts";
import type { CounterInput, ExactCounterInput } from "../specifications/collection-operations.ts";
import { type IntervalOptions, type IntervalVerdict, noViolation } from "./interval-verdict.ts";
import { SubsetSums } from "./subset-sums.ts";

/** Options of `checkCounterInterval`. */
export interface CounterIntervalOptions extends IntervalOptions<CounterInput, number> {
  /** The initial value of the counter. Default: 0. */
  readonly initial?: number;
}

export type CounterOperation = Operation<ExactCounterInput, Decimal>;

const greatestDivisor = (a: bigint, b: bigint): bigint => (b === 0n ? (a < 0n ? -a : a) : greatestDivisor(b, a % b));

/** The totals of some additions' increments and of their decrements. */
class Totals {
  up = 0n;
  down = 0n;

  add(delta: bigint): void {
    if (delta > 0n) this.up += delta;
    else this.down += delta;
  }
}

/** The additions of a counter history up to some moment. Amounts are multiples of their greatest common divisor. */
class Additions {
  readonly #order: EndpointOrder<ExactCounterInput, Decimal>;
  readonly #places: number;
  readonly #initial: bigint;
  readonly #unit: bigint;
  readonly #deltas: readonly bigint[];
  /** For each operation, the totals that were acknowledged before its invocation. */
  readonly #acknowledged: { readonly up: bigint; readonly down: bigint }[] = [];
  /** For each operation, the acknowledged additions that were pending at its invocation. */
  readonly #pending: (readonly number[])[] = [];
  readonly #invoked = new Totals();
  readonly #indeterminateSums = new SubsetSums();
  readonly #allSums = new SubsetSums();
  #invokedCount = 0;
  #summedCount = 0;

  constructor(order: EndpointOrder<ExactCounterInput, Decimal>, initial: Decimal) {
    const { operations, invoked, returned } = order;
    const deltas = operations.map(({ input }) => (input.kind === "add" ? input.delta : 0));
    this.#order = order;
    this.#places = placesMaxOf([initial, ...deltas, ...operations.map(({ output = 0 }) => output)]);
    this.#initial = unitsOf(initial, this.#places);
    const units = deltas.map((delta) => unitsOf(delta, this.#places));
    this.#unit = units.reduce(greatestDivisor, 0n) || 1n;
    this.#deltas = units.map((delta) => delta / this.#unit);
    const totals = new Totals();
    let pending: readonly number[] = [];
    for (const [at, delta] of this.#deltas.entries()) {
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
   * Why the sum that an operation returned is impossible: false if it is possible, and undefined if that is too hard to
   * decide. Operations must be passed in the order of their responses.
   */
  objection(at: number, isSettled: boolean): string | false | undefined {
    const { operations, invoked, returned } = this.#order;
    for (; (invoked[this.#invokedCount] ?? never) < returned[at]!; this.#invokedCount++) {
      this.#invoked.add(this.#deltas[this.#invokedCount]!);
      if (returned[this.#invokedCount] === never) this.#indeterminateSums.add(this.#deltas[this.#invokedCount]!);
    }
    const own = this.#deltas[at]!;
    const { up, down } = isSettled ? this.#acknowledged[at]! : { up: 0n, down: 0n };
    const least = this.#unitsOf(up + this.#invoked.down + (own > 0n ? own : 0n));
    const most = this.#unitsOf(down + this.#invoked.up + (own < 0n ? own : 0n));
    const sum = unitsOf(operations[at]!.output!, this.#places);
    if (sum < least || sum > most) {
      const [low, high] = [least, most].map((bound) => fromUnits(bound, this.#places));
      return `is not between ${low} and ${high}, the bounds given by earlier and concurrent additions`;
    }
    const rest = (sum - this.#initial) / this.#unit;
    const isReached =
      this.#unitsOf(rest) === sum &&
      (isSettled ? this.#indeterminateSums.reaches(rest - up - down - own, this.#concurrent(at)) : this.#reaches(rest));
    if (isReached !== false) return isReached && false;
    return `is not a sum of ${isSettled ? "the acknowledged additions and any of the others" : "any of the additions"}`;
  }

  #unitsOf(multiple: bigint): bigint {
    return this.#initial + multiple * this.#unit;
  }

  /** The amounts of the acknowledged additions that overlap an operation. */
  #concurrent(at: number): readonly bigint[] {
    const others = [...this.#pending[at]!];
    for (let other = at + 1; other < this.#invokedCount; other++)
      if (this.#order.returned[other] !== never) others.push(other);
    return others.map((other) => this.#deltas[other]!);
  }

  #reaches(sum: bigint): boolean | undefined {
    for (; this.#summedCount < this.#invokedCount; this.#summedCount++)
      this.#allSums.add(this.#deltas[this.#summedCount]!);
    return this.#allSums.reaches(sum);
  }
}

/** `checkCounterInterval` for exact decimals. `boundedOnly` counts the stale reads of which only the bounds were checked. */
export const checkCounterSums = (
  history: History<ExactCounterInput, Decimal>,
  initial: Decimal,
  isSettled: (read: CounterOperation) => boolean,
): { readonly verdict: IntervalVerdict<ExactCounterInput, Decimal>; readonly boundedOnly: number } => {
  const order = endpointOrder(history);
  const additions = new Additions(order, initial);
  let exercised = 0;
  let boundedOnly = 0;
  let reason: string | undefined;
  for (const at of order.byReturn) {
    const operation = order.operations[at]!;
    const { input, output, process } = operation;
    if (output === undefined) continue;
    exercised++;
    const subject = `${input.kind === "read" ? "read" : `add(${input.delta})`} → ${output} of process ${process}`;
    const objection = additions.objection(at, isSettled(operation));
    if (typeof objection === "string") {
      const culprit = { operations: [operation], sentence: `${subject} ${objection}` };
      return { verdict: { verdict: "violated", exercised, culprit }, boundedOnly };
    }
    if (objection === false) continue;
    if (isSettled(operation)) reason ??= `${subject} is within its bounds, but the possible sums are too many to list`;
    else boundedOnly++;
  }
  return {
    verdict: reason === undefined ? noViolation(exercised) : { verdict: "unknown", exercised, reason },
    boundedOnly,
  };
};

/**
 * Checks that each read of a counter is a possible sum. An addition acknowledged before the read was invoked must
 * count. Any other addition invoked before the read completed may count, including an indeterminate one. This is much
 * weaker than linearizability, and suits eventually consistent counters.
 */
export const checkCounterInterval = (
  history: History<CounterInput, number>,
  { initial = 0, isSettled = () => true }: CounterIntervalOptions = {},
): IntervalVerdict<CounterInput, number> => {
  // The casts are safe, because the check returns the operations that it was given.
  const { verdict, boundedOnly } = checkCounterSums(history, initial, isSettled as (read: CounterOperation) => boolean);
  if (verdict.verdict !== "holds" || boundedOnly === 0) return verdict as IntervalVerdict<CounterInput, number>;
  const reason = "the stale reads are within their bounds, but the possible sums are too many to list";
  return { verdict: "unknown", exercised: verdict.exercised, reason };
};
