import type { History } from "../history.ts";
import { checkLinearizability, type LinearizabilityVerdict } from "../linearizability/linearizability.ts";
import type { Specification } from "../specifications/specification.ts";
import { assertSame } from "./assert-same.ts";
import { hasLegalOrder, inRealTime, isLegalOrder } from "./brute-force.ts";

/** History sizes small enough for brute force. */
export const smallSizes: readonly {
  readonly operations: number;
  readonly processes: number;
  readonly indeterminate: number;
}[] = [
  { operations: 5, processes: 3, indeterminate: 0 },
  { operations: 6, processes: 3, indeterminate: 30 },
  { operations: 6, processes: 6, indeterminate: 15 },
  { operations: 6, processes: 4, indeterminate: 70 },
];

/** Runs the checker, and asserts that brute force confirms its verdict and its witness. */
export const verdictByPermutations = <S, I, O>(
  history: History<I, O>,
  specification: Specification<S, I, O>,
  context: () => string,
): LinearizabilityVerdict<S, I, O> => {
  const result = checkLinearizability(history, specification);
  assertSame(result.verdict, hasLegalOrder(history, specification, inRealTime) ? "holds" : "violated", context);
  if (result.verdict !== "holds") return result;
  const placed = new Set(result.witness);
  assertSame(placed.size, result.witness.length, context);
  for (const operation of history)
    if (operation.returnedAt !== undefined) assertSame(placed.has(operation), true, context);
  assertSame(isLegalOrder(result.witness, specification, specification.init(), inRealTime), true, context);
  return result;
};
