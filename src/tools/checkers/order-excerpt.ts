/*
 * A counterexample shows few operations. Replayed by themselves they may lead to states that the object never had, such
 * as a list with only its last element. So every order in a report is an excerpt of one legal order of the whole
 * history, with enough of its updates that each shown operation leaves the same state as it does there.
 */

import { equalContent } from "./content-equality.ts";
import type { Operation } from "./history.ts";
import { illegal, type Specification, SpecificationError } from "./specifications/specification.ts";

type Order<Input, Output> = readonly Operation<Input, Output>[];

/** The state after an operation, or `illegal`. An indeterminate operation may have any output. */
export const stepOf = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  state: State,
  { input, output, returnedAt }: Operation<Input, Output>,
): State | typeof illegal => specification.step(state, input, returnedAt === undefined ? undefined : output);

/**
 * Replays an order that a checker has found legal. The fast checkers judge by `specification.register`, so if `step`
 * rejects the order, the specification contradicts itself.
 */
export const stateAfter = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  start: State,
  order: Order<Input, Output>,
): State => {
  let state = start;
  for (const operation of order) {
    const after = stepOf(specification, state, operation);
    if (after === illegal)
      throw new SpecificationError(
        `${specification.name}: an order that fitted no longer does; it may depend on something outside its state, or have a wrong register view`,
      );
    state = after;
  }
  return state;
};

const finalStates = new WeakMap<object, unknown>();

/** The state after a whole order. It is remembered, because replaying a long list copies it at every step. */
export const finalStateOf = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  order: Order<Input, Output>,
): State =>
  finalStates.getOrInsertComputed(order, () => stateAfter(specification, specification.init(), order)) as State;

/** Whether an operation may change the state. */
export const isUpdate = <Input, Output>(
  { readOnly }: Pick<Specification<unknown, Input, Output>, "readOnly">,
  { input, output, returnedAt }: Operation<Input, Output>,
): boolean => readOnly?.(input, returnedAt === undefined ? undefined : output) !== true;

/**
 * Whether an operation only reports a state. If that state is not known yet, such as a bank's balances before the first
 * read, the answer changes it, so `readOnly` cannot say this. But the same call without its answer changes nothing.
 */
export const isQueryIn = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  state: State,
  operation: Operation<Input, Output>,
): boolean => {
  if (!isUpdate(specification, operation)) return true;
  if (operation.returnedAt === undefined || operation.output === undefined) return false;
  const unanswered = specification.step(state, operation.input, undefined);
  return unanswered !== illegal && equalContent(unanswered, state);
};

/** An operation of a legal order, and the states around it. */
export interface Change<State, Input, Output> {
  readonly operation: Operation<Input, Output>;
  readonly before: State;
  readonly after: State;
  /** The operation is not an update, but a query that reveals a state which was unknown before. */
  readonly isRevealing: boolean;
}

/** Replays a legal order from the initial state, and yields its updates and its revealing queries. */
export function* changesOf<State, Input, Output>(
  specification: Specification<State, Input, Output>,
  order: Order<Input, Output>,
): Generator<Change<State, Input, Output>> {
  let before = specification.init();
  for (const operation of order.filter((one) => isUpdate(specification, one))) {
    const after = stateAfter(specification, before, [operation]);
    const isQuery = isQueryIn(specification, before, operation);
    if (!isQuery || !equalContent(before, after)) yield { operation, before, after, isRevealing: isQuery };
    before = after;
  }
  finalStates.set(order, before);
}

const leadsTo = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  start: State,
  order: Order<Input, Output>,
  goal: State,
): boolean => {
  let state: State | typeof illegal = start;
  for (const operation of order) {
    state = stepOf(specification, state, operation);
    if (state === illegal) return false;
  }
  return equalContent(state, goal);
};

/** Up to this number of skipped updates, each number is tried. Then it doubles, which keeps the work linear. */
const exactCountMax = 4;

/** A legal order, and the state that it leads to. */
export interface OrderExcerpt<State, Input, Output> {
  readonly order: Order<Input, Output>;
  readonly after: State;
}

/**
 * The `shown` operations of a legal order, each preceded by the latest updates that it needs to leave its true state.
 * With `reachesEnd`, the excerpt also leads to the state after the whole order.
 */
export const excerptOfOrder = <State, Input, Output>(
  specification: Specification<State, Input, Output>,
  start: State,
  whole: Order<Input, Output>,
  shown: ReadonlySet<Operation<Input, Output>>,
  reachesEnd = false,
): OrderExcerpt<State, Input, Output> => {
  const order: Operation<Input, Output>[] = [];
  let after = start;
  let state = start;
  let skipped: Operation<Input, Output>[] = [];
  const show = (last: Order<Input, Output>): void => {
    const latest = (count: number): Order<Input, Output> => [...skipped.slice(skipped.length - count), ...last];
    // If the first operation leaves its true state, so do the others. But finding that state costs more than the rest.
    const isEnough = (count: number): boolean => {
      if (!leadsTo(specification, after, latest(count), state)) return false;
      if (count === 0) return true;
      const upToFirst = skipped.slice(0, skipped.length - count + 1);
      return leadsTo(specification, after, upToFirst.slice(-1), stateAfter(specification, after, upToFirst));
    };
    let count = 0;
    while (count < skipped.length && !isEnough(count))
      count = Math.min(skipped.length, count < exactCountMax ? count + 1 : 2 * count);
    for (const operation of latest(count)) order.push(operation);
    after = state;
    skipped = [];
  };
  const end = reachesEnd ? whole.length : 1 + whole.findLastIndex((operation) => shown.has(operation));
  for (const operation of whole.slice(0, end)) {
    const before = state;
    state = stateAfter(specification, state, [operation]);
    if (shown.has(operation)) show([operation]);
    else if (!isQueryIn(specification, before, operation) || !equalContent(before, state)) skipped.push(operation);
  }
  if (reachesEnd) show([]);
  return { order, after };
};
