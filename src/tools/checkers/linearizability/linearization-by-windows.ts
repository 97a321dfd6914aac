import type { Deadline } from "../deadline.ts";
import { type EndpointOrder, never } from "../endpoint-order.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { Linearization } from "./linearization.ts";
import { Transitions } from "./transitions.ts";

/**
 * Each window fixes the order of the next `windowReturns` completed operations. Its search includes `lookAhead` more,
 * so that the fixed order is less likely to be a dead end for the next window.
 */
const windowReturns = 2_000;
const lookAhead = 200;
/**
 * At most this many indeterminate operations carry over to the next window. The oldest are dropped, because most such
 * operations take effect soon or never.
 */
const indeterminateCarriedMax = 64;
/** The step budget per operation. If a window exceeds it, the general search takes over. */
const stepsPerOperation = 200;

export interface WindowedOrder {
  /** Operation indices; `undefined` if some window had no linearization or exceeded its budget. */
  readonly order: readonly number[] | undefined;
  readonly steps: number;
}

/**
 * Linearizes a long history one window at a time. Each window starts from the state in which the previous one ended.
 *
 * The general search stores one bit per indeterminate operation in every configuration it visits, which takes too much
 * memory on a long history. Here the memory is bounded by the window size. The order chosen for a window is never
 * revised, so a failure does not prove a violation.
 *
 * @param members Operation indices, in invocation order.
 */
export const linearizeByWindows = <State, Input, Output>(
  history: EndpointOrder<Input, Output>,
  specification: Specification<State, Input, Output>,
  members: readonly number[],
  deadline: Deadline,
): WindowedOrder => {
  const { invoked, returned, operations } = history;
  const returns = Float64Array.from(members, (member) => returned[member]!)
    .filter((rank) => rank !== never)
    .sort();
  const order: number[] = [];
  let state = specification.init();
  let steps = 0;
  let next = 0;
  let carried: readonly number[] = [];
  for (let committed = 0; committed < returns.length; committed += windowReturns) {
    deadline.check();
    const committedRank = returns[Math.min(committed + windowReturns, returns.length) - 1]!;
    const endRank = returns[Math.min(committed + windowReturns + lookAhead, returns.length) - 1]!;
    const called: number[] = [];
    for (; next < members.length && invoked[members[next]!]! < endRank; next++) called.push(members[next]!);
    const window = [...carried, ...called];
    const transitions = new Transitions(specification, deadline);
    const search = new Linearization(history, transitions, {
      start: transitions.stateOf(state),
      members: window,
      endRank,
    });
    search.run(stepsPerOperation * window.length);
    steps += search.steps;
    if (search.result !== "found") return { order: undefined, steps };
    const found = search.longest().order;
    const isCommitted = (member: number): boolean => returned[member]! <= committedRank;
    const placed = found.slice(0, found.findLastIndex(isCommitted) + 1);
    for (const member of placed) {
      const { input, output } = operations[member]!;
      const after = specification.step(state, input, returned[member] === never ? undefined : output);
      if (after === illegal) return { order: undefined, steps };
      state = after;
      order.push(member);
    }
    carried = carriedOver(window, new Set(placed), returned);
  }
  return { order, steps };
};

/**
 * The operations that are not linearized yet and so move on to the next window. Only the latest
 * `indeterminateCarriedMax` indeterminate operations are included.
 */
const carriedOver = (
  window: readonly number[],
  placed: ReadonlySet<number>,
  returned: Int32Array,
): readonly number[] => {
  const left = window.filter((member) => !placed.has(member));
  let indeterminate = left.filter((member) => returned[member] === never).length;
  return left.filter((member) => returned[member] !== never || indeterminate-- <= indeterminateCarriedMax);
};
