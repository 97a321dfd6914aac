/*
 * Checks the final reads of a counter, which are taken after the replicas have converged. An addition that is pending
 * or has timed out may or may not take effect. But once some read has included it, all later final reads must include
 * it too.
 */

import type { Deadline } from "../deadline.ts";
import { type Decimal, isNegative, minus } from "../decimals.ts";
import { type EndpointOrder, endpointOrder } from "../endpoint-order.ts";
import type { History } from "../history.ts";
import { processText } from "../process-text.ts";
import type { ExactCounterInput } from "../specifications/collection-operations.ts";
import type { CounterOperation } from "./counter-interval.ts";
import { FinalViews } from "./final-views.ts";
import type { IntervalCulprit } from "./interval-verdict.ts";

/**
 * Finds a final read that returned less than an earlier read. This is a violation only if the history has no
 * decrements.
 */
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
    const sentence = `the final read → ${read.output} of ${processText(read.process)} is below the ${highest.output} that ${processText(highest.process)} had seen before`;
    return { operations: [highest, read], sentence };
  }
  return undefined;
};

/**
 * The result of `findLostAddition`: a violation, or the reason why the search gave up. Neither field is set if there is
 * no violation.
 */
export interface LostAddition {
  readonly culprit?: IntervalCulprit<ExactCounterInput, Decimal>;
  readonly reason?: string;
}

/**
 * Finds a final read that lacks an addition that an earlier read must have included. The caller checks each read on its
 * own, with `checkCounterSums`.
 */
export const findLostAddition = (
  history: History<ExactCounterInput, Decimal>,
  initial: Decimal,
  isFinal: (read: CounterOperation) => boolean,
  deadline: Deadline,
): LostAddition => {
  const order = endpointOrder(history);
  const { operations } = order;
  const decrease = findDecrease(order, isFinal);
  if (decrease !== undefined) return { culprit: decrease };
  const finals = operations.flatMap((read, at) => (read.output !== undefined && isFinal(read) ? at : []));
  if (finals.length === 0) return {};
  const views = new FinalViews(order, initial, finals, deadline);
  const isExplained = views.exist();
  if (isExplained === true) return {};
  const { reads, additions } = views.conflict;
  const { output, process } = operations[reads.at(-1) ?? finals.at(-1)!]!;
  const subject = `the final read → ${output} of ${processText(process)}${reads.length > 1 ? ", or one before it," : ""}`;
  const lost = "an addition that an earlier read included";
  if (isExplained === undefined)
    return {
      reason: `${subject} may lack ${lost}: the additions that were pending or timed out leave too many choices`,
    };
  const involved = [...additions, ...reads].sort((a, b) => a - b).map((at) => operations[at]!);
  return { culprit: { operations: involved, sentence: `${subject} lacks ${lost}` } };
};
