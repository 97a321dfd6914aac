import type { History, Operation } from "../history.ts";
import { illegal, type Specification } from "../specifications/specification.ts";

/** An ordering constraint: whether `first` must precede `second`. */
export type Before = (first: Operation<unknown, unknown>, second: Operation<unknown, unknown>) => boolean;

/** Real-time order, computed from timestamps only. Ties within one process follow program order. */
export const inRealTime: Before = (first, second) => {
  if (first.returnedAt === undefined) return false;
  return first.process === second.process && first !== second && first.invokedAt < second.invokedAt
    ? first.returnedAt <= second.invokedAt
    : first.returnedAt < second.invokedAt;
};

/** Program order. No operation has to come after an indeterminate one. */
export const inProgramOrder: Before = (first, second) =>
  first.returnedAt !== undefined && first.process === second.process && first.invokedAt < second.invokedAt;

/**
 * Whether a legal order exists, by trying every order of the completed operations and any indeterminate ones. It has no
 * cache or pruning, and shares only the specification with the checkers.
 */
export const hasLegalOrder = <State, Input, Output>(
  history: History<Input, Output>,
  { init, step }: Specification<State, Input, Output>,
  before: Before,
): boolean => {
  // The predecessors of each operation, as a bit mask.
  const predecessors = history.map((operation) =>
    history.reduce((bits, other, at) => (other !== operation && before(other, operation) ? bits | (1 << at) : bits), 0),
  );
  const required = history.reduce(
    (bits, { returnedAt }, at) => (returnedAt === undefined ? bits : bits | (1 << at)),
    0,
  );
  const search = (state: State, left: number): boolean => {
    if ((left & required) === 0) return true;
    for (const [at, { input, output, returnedAt }] of history.entries()) {
      if ((left & (1 << at)) === 0 || (left & predecessors[at]!) !== 0) continue;
      const after = step(state, input, returnedAt === undefined ? undefined : output);
      if (after !== illegal && search(after, left & ~(1 << at))) return true;
    }
    return false;
  };
  if (history.length > 30) throw new Error(`${history.length} operations have too many orders`);
  return search(init(), (1 << history.length) - 1);
};

/** Whether an order respects `before` and is legal from the state `from`. */
export const isLegalOrder = <State, Input, Output>(
  order: readonly Operation<Input, Output>[],
  { step }: Specification<State, Input, Output>,
  from: State,
  before: Before,
): boolean => {
  let state = from;
  for (let at = 0; at < order.length; at++) {
    const operation = order[at]!;
    if (order.slice(at + 1).some((later) => before(later, operation))) return false;
    const after = step(state, operation.input, operation.returnedAt === undefined ? undefined : operation.output);
    if (after === illegal) return false;
    state = after;
  }
  return true;
};
