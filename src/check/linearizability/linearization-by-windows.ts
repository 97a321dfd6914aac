import { type EndpointOrder, never } from "../endpoint-order.ts";
import type { Patience } from "../patience.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { Linearization } from "./linearization.ts";
import { Transitions } from "./transitions.ts";

/** Each window commits the order of `windowReturns` returns. It searches `lookAhead` further to avoid dead ends. */
const windowReturns = 2_000;
const lookAhead = 200;
/** Only the latest indeterminate operations carry over to the next window: most take effect soon or never. */
const unansweredTried = 64;
/** The step budget per operation. If a window exceeds it, the general search takes over. */
const stepsAnOperation = 200;

export interface WindowedOrder {
  /** Operation indices; `undefined` if some window had no linearization or exceeded its budget. */
  readonly order: readonly number[] | undefined;
  readonly steps: number;
}

/**
 * Linearizes a long history one window at a time, starting each window from the state that the previous one committed.
 * The general search stores a bit per indeterminate operation in every visited configuration, so its memory grows with
 * the product of the two. Here the memory is bounded by the window size. Committed choices are never revisited, so a
 * failure does not prove a violation.
 *
 * @param members Operation indices, in invocation order.
 */
export const linearizeByWindows = <State, Input, Output>(
  history: EndpointOrder<Input, Output>,
  specification: Specification<State, Input, Output>,
  members: readonly number[],
  patience: Patience,
): WindowedOrder => {
  const { invoked, returned, operations } = history;
  const returns = Float64Array.from(members, (member) => returned[member]!)
    .filter((rank) => rank !== never)
    .sort();
  const order: number[] = [];
  let state = specification.init();
  let steps = 0;
  let next = 0;
  let open: readonly number[] = [];
  for (let settled = 0; settled < returns.length; settled += windowReturns) {
    patience.look();
    const settledRank = returns[Math.min(settled + windowReturns, returns.length) - 1]!;
    const endRank = returns[Math.min(settled + windowReturns + lookAhead, returns.length) - 1]!;
    const called: number[] = [];
    for (; next < members.length && invoked[members[next]!]! < endRank; next++) called.push(members[next]!);
    const window = [...open, ...called];
    const transitions = new Transitions(specification, patience);
    const search = new Linearization(history, transitions, {
      start: transitions.stateOf(state),
      members: window,
      endRank,
    });
    search.run(stepsAnOperation * window.length);
    steps += search.steps;
    if (search.result !== "found") return { order: undefined, steps };
    const found = search.longest().order;
    const isOver = (member: number): boolean => returned[member]! <= settledRank;
    const placed = found.slice(0, found.findLastIndex(isOver) + 1);
    for (const member of placed) {
      const { input, output } = operations[member]!;
      const after = specification.step(state, input, returned[member] === never ? undefined : output);
      if (after === illegal) return { order: undefined, steps };
      state = after;
      order.push(member);
    }
    open = stillOpen(window, new Set(placed), returned);
  }
  return { order, steps };
};

/** The unplaced operations of a window, without all but the latest indeterminate ones. */
const stillOpen = (window: readonly number[], placed: ReadonlySet<number>, returned: Int32Array): readonly number[] => {
  const left = window.filter((member) => !placed.has(member));
  let unanswered = left.filter((member) => returned[member] === never).length;
  return left.filter((member) => returned[member] !== never || unanswered-- <= unansweredTried);
};
