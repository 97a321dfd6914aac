/*
 * An update whose outcome is unknown may take effect or not. But once a read has shown it, it has taken effect, and the
 * later final reads must show it too. Jepsen's set-full checker calls such an element lost.
 */

import { describe } from "../../model/plain/plain.ts";
import { type Decimal, isNegative, minus, plus } from "../decimals.ts";
import { type EndpointOrder, endpointOrder, never } from "../endpoint-order.ts";
import type { History, Operation } from "../history.ts";
import type { ExactCounterInput, SetInput, SetOutput } from "../specifications/collection-operations.ts";
import { choicesOf } from "./addition-choices.ts";
import { type CounterOperation, checkCounterSums } from "./counter-interval.ts";
import type { IntervalCulprit } from "./interval-verdict.ts";

type Element = string | number;
type SetOperation = Operation<SetInput<Element>, SetOutput<Element>>;

/** The elements of which an answer says that they are members. */
const shownBy = ({ input, output }: SetOperation): readonly Element[] => {
  if (input.kind === "read") return (output ?? []) as readonly Element[];
  return input.kind === "contains" && output === true ? [input.value] : [];
};

/** Finds a final read that lacks an element that an earlier read showed, and that no client tried to remove. */
export const findLostElement = (
  history: History<SetInput<Element>, SetOutput<Element>>,
  isFinal: (read: SetOperation) => boolean,
): IntervalCulprit<SetInput<Element>, SetOutput<Element>> | undefined => {
  const { operations, invoked, returned, byReturn } = endpointOrder(history);
  const firstShown = new Map<Element, number>();
  for (const at of byReturn)
    for (const element of shownBy(operations[at]!)) if (!firstShown.has(element)) firstShown.set(element, at);
  const removedFrom = new Map<Element, number>();
  for (const [at, { input }] of operations.entries())
    if (input.kind === "remove" && !removedFrom.has(input.value)) removedFrom.set(input.value, invoked[at]!);
  for (const [at, read] of operations.entries()) {
    if (read.output === undefined || !isFinal(read)) continue;
    const shown = new Set(shownBy(read));
    for (const element of read.input.kind === "read" ? firstShown.keys() : [read.input.value]) {
      const earlier = firstShown.get(element);
      if (shown.has(element) || earlier === undefined || returned[earlier]! > invoked[at]!) continue;
      if ((removedFrom.get(element) ?? never) < returned[at]!) continue;
      const witness = operations[earlier]!;
      const sentence = `the final ${read.input.kind} of process ${read.process} misses ${describe(element)}, which process ${witness.process} had seen before`;
      return { operations: [witness, read], sentence };
    }
  }
  return undefined;
};

/** Each choice among the indeterminate additions costs a pass over the history. This limits choices times operations. */
const workMax = 2_000_000;
/** A long history still gets this many passes. */
const passesMin = 8;

/** Without decrements, a final read must return at least what any earlier read did. */
const findDecrease = (
  { operations, invoked, returned, byReturn }: EndpointOrder<ExactCounterInput, Decimal>,
  isFinal: (read: CounterOperation) => boolean,
): IntervalCulprit<ExactCounterInput, Decimal> | undefined => {
  if (operations.some(({ input }) => input.kind === "add" && isNegative(input.delta))) return undefined;
  let highest: CounterOperation | undefined;
  let next = 0;
  for (const [at, read] of operations.entries()) {
    if (read.output === undefined || !isFinal(read)) continue;
    for (; returned[byReturn[next]!]! < invoked[at]!; next++) {
      const earlier = operations[byReturn[next]!]!;
      if (earlier.output === undefined) continue;
      if (highest === undefined || isNegative(minus(highest.output!, earlier.output))) highest = earlier;
    }
    if (highest === undefined || !isNegative(minus(read.output, highest.output!))) continue;
    const sentence = `the final read → ${read.output} of process ${read.process} is below the ${highest.output} that process ${highest.process} had seen before`;
    return { operations: [highest, read], sentence };
  }
  return undefined;
};

/** A violation, or the reason why the search for one gave up. Neither is set if there is none. */
export interface LostAddition {
  readonly culprit?: IntervalCulprit<ExactCounterInput, Decimal>;
  readonly reason?: string;
}

const deltaOf = ({ input }: CounterOperation): Decimal => (input.kind === "add" ? input.delta : 0);

const totalOf = (additions: readonly CounterOperation[], initial: Decimal): Decimal =>
  additions.map(deltaOf).reduce(plus, initial);

/**
 * Finds a final read that lacks an indeterminate addition that an earlier read must have included. It looks for a
 * choice of indeterminate additions that the last final read includes, and that suffices for the reads before it.
 */
export const findLostAddition = (
  history: History<ExactCounterInput, Decimal>,
  initial: Decimal,
  isFinal: (read: CounterOperation) => boolean,
): LostAddition => {
  const order = endpointOrder(history);
  const { operations, invoked, returned } = order;
  const decrease = findDecrease(order, isFinal);
  if (decrease !== undefined) return { culprit: decrease };
  const last = operations.findLastIndex((read) => read.output !== undefined && isFinal(read));
  const additionsThat = (test: (at: number) => boolean) =>
    operations.filter(({ input }, at) => input.kind === "add" && test(at));
  const isOpen = (at: number): boolean => returned[at] === never && at < last;
  const open = additionsThat(isOpen);
  if (open.length === 0) return {};
  const read = operations[last]!;
  const others = operations.filter(({ input }, at) =>
    input.kind === "add" ? !isOpen(at) : returned[at]! < invoked[last]!,
  );
  const isCounted = (at: number): boolean => returned[at]! < invoked[last]!;
  const rest = minus(read.output!, totalOf(additionsThat(isCounted), initial));
  const concurrent = additionsThat((at) => !isOpen(at) && !isCounted(at) && invoked[at]! < returned[last]!);
  const additions = additionsThat((at) => !isOpen(at)).map(({ output, ...addition }) => addition);
  let passes = Math.max(passesMin, workMax / operations.length);
  let isExhaustive = true;
  for (const choice of choicesOf(open.map(deltaOf), rest, concurrent.map(deltaOf))) {
    if (choice === undefined || --passes < 0) {
      isExhaustive = false;
      break;
    }
    const chosen = choice.map((at) => open[at]!);
    const final = checkCounterSums([...additions, read], totalOf(chosen, initial), isFinal).verdict;
    if (final.verdict === "violated") continue;
    const earlier = checkCounterSums([...others, ...chosen], initial, isFinal).verdict;
    if (earlier.verdict === "violated") continue;
    if (final.verdict === "holds" && (earlier.verdict === "holds" || earlier.exercised === 0)) return {};
    isExhaustive = false;
  }
  const subject = `the final read → ${read.output} of process ${read.process}`;
  const lost = "an addition that an earlier read included";
  if (isExhaustive) return { culprit: { operations: [...open, read], sentence: `${subject} lacks ${lost}` } };
  return {
    reason: `${subject} may lack ${lost}: the ${open.length} additions without an answer leave too many choices`,
  };
};
