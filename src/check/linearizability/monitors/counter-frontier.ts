/** What a counter did to come to a state: the last operation, or additions without an answer, and what was before. */
export interface Trail {
  /** The operation, or `lostAddition`. */
  readonly operation: number;
  /** Of lost additions: how much they added in all, and the rank by which they did. */
  readonly amount: number;
  readonly rank: number;
  readonly before: Trail | undefined;
  /** How many steps there are, with those before. */
  readonly length: number;
}

const after = (before: Trail | undefined, operation: number, amount: number, rank: number): Trail => ({
  operation,
  amount,
  rank,
  before,
  length: (before?.length ?? 0) + 1,
});

/** Some additions without an answer took effect: which ones is decided at the end. */
export const lostAddition = -1;

/** One way in which everything that returned so far can have taken effect. */
export interface CounterState {
  /** The open operations that took effect, as bits. */
  readonly placed: number;
  /** NaN where it is not known: then the next read tells. */
  readonly sum: number;
  /** How many lost additions it needs, about. */
  readonly cost: number;
  readonly trail: Trail | undefined;
}

/** An operation that is open. */
export interface OpenOperation {
  readonly operation: number;
  /** What is added; `undefined` for a read. */
  readonly delta: number | undefined;
  /** What was read. */
  readonly value: number | undefined;
  readonly returned: number;
}

/** How thorough to be. */
export interface FrontierLimits {
  /** How many states are kept from one return to the next, and tried at one. */
  readonly statesMax: number;
  readonly triedMax: number;
  /** States that need so many lost additions more than the best are given up. */
  readonly costMargin: number;
  /** Whether nothing is ever subtracted: then a sum that is too large stays so. */
  readonly isGrowing: boolean;
}

/** How many lost additions add an amount, about; `undefined` where they cannot, or where the effort is too low to tell. */
export type CostOfAmount = (amount: number, effort: number) => number | undefined;

/** Efforts to explain a sum by lost additions: by one, by two, by any number of them. */
export const effortMax = 3;

/**
 * All states that a counter can be in, return by return: an operation is placed no earlier than its return, or that of a
 * read, makes it necessary (Lowe 2017), and a read as soon as the counter shows its value.
 */
export class CounterFrontier {
  readonly #costOf: CostOfAmount;
  readonly #limits: FrontierLimits;
  readonly open: (OpenOperation | undefined)[];
  states: readonly CounterState[];
  /** Whether states were given up, so that a frontier without states says nothing. */
  isCut = false;

  constructor(
    states: readonly CounterState[],
    open: readonly (OpenOperation | undefined)[],
    limits: FrontierLimits,
    costOf: CostOfAmount,
  ) {
    this.states = states;
    this.open = open.slice();
    this.#limits = limits;
    this.#costOf = costOf;
  }

  /** An operation is called, at a place that is free. */
  call(place: number, operation: OpenOperation): void {
    this.open[place] = operation;
    if (operation.value !== undefined) this.states = this.states.map((state) => this.#withReads(state));
  }

  /** The operation at a place returns. */
  return(place: number, effort: number): void {
    const bit = 1 << place;
    const states: CounterState[] = [];
    const waiting: CounterState[] = [];
    for (const state of this.states) {
      if ((state.placed & bit) === 0) waiting.push(state);
      else states.push(withPlaced(state, state.placed & ~bit));
    }
    this.#place(place, effort, waiting, states);
    this.open[place] = undefined;
    this.states = this.#kept(states);
  }

  /** Drops the states that cost most. */
  #kept(states: CounterState[]): readonly CounterState[] {
    if (states.length < 2) return states;
    states.sort((a, b) => a.cost - b.cost);
    const { costMargin, statesMax } = this.#limits;
    const costMax = states[0]!.cost + costMargin;
    const kept = states.filter(({ cost }, at) => at < statesMax && cost <= costMax);
    if (kept.length < states.length) this.isCut = true;
    return kept;
  }

  /** Places what is open in every order that makes a difference, until the operation that returns has its place. */
  #place(place: number, effort: number, waiting: readonly CounterState[], states: CounterState[]): void {
    const bit = 1 << place;
    const sumMax = (this.#limits.isGrowing ? this.open[place]!.value : undefined) ?? Number.POSITIVE_INFINITY;
    const tried = waiting.slice();
    for (let at = 0; at < tried.length; at++) {
      if (tried.length > this.#limits.triedMax) {
        this.isCut = true;
        return;
      }
      for (const next of this.#after(tried[at]!, place, effort)) {
        const isDone = (next.placed & bit) !== 0;
        if (!isDone && next.sum > sumMax) continue;
        const list = isDone ? states : tried;
        const reached = isDone ? withPlaced(next, next.placed & ~bit) : next;
        if (!list.some((other) => isAsGood(other, reached))) list.push(reached);
      }
    }
  }

  #after(state: CounterState, returning: number, effort: number): readonly CounterState[] {
    const next: CounterState[] = [];
    const rank = this.open[returning]!.returned;
    // Without a read that waits for a sum, other additions can as well take effect later.
    const isAwaited = this.#isReadOpen(state.placed);
    for (let place = 0; place < this.open.length; place++) {
      const one = this.open[place];
      if (one === undefined || isPlaced(state.placed, place)) continue;
      const { delta, value, operation } = one;
      if (delta !== undefined) {
        if (place !== returning && (!isAwaited || this.#hasTwin(state.placed, one))) continue;
        const trail = after(state.trail, operation, delta, rank);
        const placed = state.placed | (1 << place);
        next.push(this.#withReads({ placed, sum: state.sum + delta, cost: state.cost, trail }));
        continue;
      }
      const amount = value! - state.sum;
      const cost = Number.isNaN(amount) ? 0 : this.#costOf(amount, effort);
      if (cost === undefined) continue;
      const trail = after(state.trail, lostAddition, amount, rank);
      next.push(this.#withReads({ placed: state.placed, sum: value!, cost: state.cost + cost, trail }));
    }
    return next;
  }

  #isReadOpen(placed: number): boolean {
    for (let place = 0; place < this.open.length; place++) {
      if (this.open[place]?.value !== undefined && !isPlaced(placed, place)) return true;
    }
    return false;
  }

  /** Of additions of one amount, the first to return goes first. */
  #hasTwin(placed: number, { delta, returned }: OpenOperation): boolean {
    for (let place = 0; place < this.open.length; place++) {
      const other = this.open[place];
      if (other?.delta === delta && other!.returned < returned && !isPlaced(placed, place)) return true;
    }
    return false;
  }

  /** Places the reads that answered what the counter shows. */
  #withReads(state: CounterState): CounterState {
    let { placed, trail } = state;
    for (let place = 0; place < this.open.length; place++) {
      const one = this.open[place];
      if (one === undefined || one.value !== state.sum || isPlaced(placed, place)) continue;
      placed |= 1 << place;
      trail = after(trail, one.operation, 0, 0);
    }
    return placed === state.placed ? state : { placed, sum: state.sum, cost: state.cost, trail };
  }
}

const isPlaced = (placed: number, place: number): boolean => ((placed >>> place) & 1) === 1;

const withPlaced = ({ sum, cost, trail }: CounterState, placed: number): CounterState => ({ placed, sum, cost, trail });

/** Whether a state is like another one and costs no more. */
const isAsGood = (state: CounterState, other: CounterState): boolean =>
  state.placed === other.placed && Object.is(state.sum, other.sum) && state.cost <= other.cost;
