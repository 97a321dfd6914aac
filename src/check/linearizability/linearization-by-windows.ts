import { type EndpointOrder, never } from "../endpoint-order.ts";
import type { Patience } from "../patience.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { Linearization } from "./linearization.ts";
import { Transitions } from "./transitions.ts";

/** Returns that a window settles, and that it looks ahead, so that it settles them in a way that can go on. */
const windowReturns = 2_000;
const lookAhead = 200;
/** Operations without an answer that a window tries: those that took effect mostly did so soon. */
const unansweredTried = 64;
/** Steps for each operation of a window. A window that takes more is left to a search that remembers everything. */
const stepsAnOperation = 200;

/** An order that was found, and the steps that it took. */
export interface WindowedOrder {
  /** Numbers of operations; `undefined` where a window had no order, or took too long. */
  readonly order: readonly number[] | undefined;
  readonly steps: number;
}

/**
 * Looks for a linearization window by window: each one goes on from the state that the one before it settled. A search
 * through the whole history remembers every configuration, and with each the operations without an answer: memory that
 * grows with the product of both. This one needs that of two windows.
 *
 * It finds orders only. Where it finds none there may be one all the same, since what is settled stays.
 *
 * @param members Numbers of operations, in the order of invocation.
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

/** What a window leaves to the next one, of those without an answer the last ones. */
const stillOpen = (window: readonly number[], placed: ReadonlySet<number>, returned: Int32Array): readonly number[] => {
  const left = window.filter((member) => !placed.has(member));
  let unanswered = left.filter((member) => returned[member] === never).length;
  return left.filter((member) => returned[member] !== never || unanswered-- <= unansweredTried);
};
