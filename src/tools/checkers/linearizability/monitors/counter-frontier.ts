/** The steps that led to a counter state, as a linked list from the latest step backwards. */
export interface Trail {
  /** The index of the operation that this step linearizes, or `lostAddition`. */
  readonly operation: number;
  /**
   * For a `lostAddition` step: the sum of its indeterminate additions, and the rank by which they must have taken
   * effect.
   */
  readonly amount: number;
  readonly rank: number;
  readonly before: Trail | undefined;
  /** The length of the list. */
  readonly length: number;
}

const after = (before: Trail | undefined, operation: number, amount: number, rank: number): Trail => ({
  operation,
  amount,
  rank,
  before,
  length: (before?.length ?? 0) + 1,
});

/**
 * A placeholder in `Trail.operation` for one or more indeterminate ("lost") additions. The search records only their
 * sum; `CounterWalk` later picks additions that make up that sum.
 */
export const lostAddition = -1;

/** One possible state of the counter after linearizing all operations that have completed so far. */
export interface CounterState {
  /** Bit i is set if the pending operation in slot i (`CounterFrontier.pending[i]`) is already linearized. */
  readonly placed: number;
  /** The counter's value. NaN means unknown, in which case the next read determines it. */
  readonly sum: number;
  /** An estimate of the number of indeterminate additions used. */
  readonly cost: number;
  readonly trail: Trail | undefined;
}

export interface PendingOperation {
  readonly operation: number;
  /** The amount added; `undefined` for a read. */
  readonly delta: number | undefined;
  /** The value read; `undefined` for an addition. */
  readonly value: number | undefined;
  readonly returned: number;
}

export interface FrontierLimits {
  /** Limits for handling one response: the search explores at most `triedMax` states, and keeps at most `statesMax`. */
  readonly statesMax: number;
  readonly triedMax: number;
  /** A state is dropped if its `cost` exceeds that of the cheapest state by more than this. */
  readonly costMargin: number;
  /**
   * True if no addition is negative. A state whose sum already exceeds a read's result can then never satisfy that
   * read.
   */
  readonly isGrowing: boolean;
}

/**
 * Estimates how many indeterminate additions are needed to sum to `amount`. Returns `undefined` if it finds no such
 * additions. A higher `effort` allows more of them; see `effortMax`.
 */
export type CostOfAmount = (amount: number, effort: number) => number | undefined;

/**
 * If a read's result differs from the current sum, indeterminate additions must make up the difference. The search may
 * use one such addition at effort level 1, two at level 2, and any number at level 3.
 */
export const effortMax = 3;

/**
 * The set of possible states of a counter, updated at each invocation and response. This is just-in-time linearization
 * (Lowe 2017): an addition is placed only when its own response or a read requires it, and a read is placed as soon as
 * the sum equals its result.
 */
export class CounterFrontier {
  readonly #costOf: CostOfAmount;
  readonly #limits: FrontierLimits;
  readonly pending: (PendingOperation | undefined)[];
  states: readonly CounterState[];
  /** Whether states were dropped because of a limit. If so, an empty frontier does not prove a violation. */
  isTruncated = false;

  constructor(
    states: readonly CounterState[],
    pending: readonly (PendingOperation | undefined)[],
    limits: FrontierLimits,
    costOf: CostOfAmount,
  ) {
    this.states = states;
    this.pending = pending.slice();
    this.#limits = limits;
    this.#costOf = costOf;
  }

  /** Records the invocation of an operation in `pending[slot]`, which must be free. */
  call(slot: number, operation: PendingOperation): void {
    this.pending[slot] = operation;
    if (operation.value !== undefined) this.states = this.states.map((state) => this.#withReads(state));
  }

  /**
   * Handles the response of the operation in `pending[slot]`. Afterwards, the operation is linearized in every
   * remaining state.
   */
  return(slot: number, effort: number): void {
    const bit = 1 << slot;
    const states: CounterState[] = [];
    const waiting: CounterState[] = [];
    for (const state of this.states) {
      if ((state.placed & bit) === 0) waiting.push(state);
      else states.push(withPlaced(state, state.placed & ~bit));
    }
    this.#place(slot, effort, waiting, states);
    this.pending[slot] = undefined;
    this.states = this.#prune(states);
  }

  /** Keeps only the states that use the fewest indeterminate additions, within the limits. */
  #prune(states: CounterState[]): readonly CounterState[] {
    if (states.length < 2) return states;
    states.sort((a, b) => a.cost - b.cost);
    const { costMargin, statesMax } = this.#limits;
    const costMax = states[0]!.cost + costMargin;
    const kept = states.filter(({ cost }, at) => at < statesMax && cost <= costMax);
    if (kept.length < states.length) this.isTruncated = true;
    return kept;
  }

  /**
   * Extends each `waiting` state with pending operations, breadth first, until the operation in `slot` is linearized.
   * Appends the resulting states to `states`.
   */
  #place(slot: number, effort: number, waiting: readonly CounterState[], states: CounterState[]): void {
    const bit = 1 << slot;
    const sumMax = (this.#limits.isGrowing ? this.pending[slot]!.value : undefined) ?? Number.POSITIVE_INFINITY;
    const tried = waiting.slice();
    for (let at = 0; at < tried.length; at++) {
      if (tried.length > this.#limits.triedMax) {
        this.isTruncated = true;
        return;
      }
      for (const next of this.#after(tried[at]!, slot, effort)) {
        const isDone = (next.placed & bit) !== 0;
        if (!isDone && next.sum > sumMax) continue;
        const list = isDone ? states : tried;
        const reached = isDone ? withPlaced(next, next.placed & ~bit) : next;
        if (!list.some((other) => dominates(other, reached))) list.push(reached);
      }
    }
  }

  #after(state: CounterState, returning: number, effort: number): readonly CounterState[] {
    const next: CounterState[] = [];
    const rank = this.pending[returning]!.returned;
    // If no read is waiting to be linearized, try only the addition that is completing now. Other pending additions can
    // safely be linearized later.
    const isAwaited = this.#isReadPending(state.placed);
    for (let slot = 0; slot < this.pending.length; slot++) {
      const candidate = this.pending[slot];
      if (candidate === undefined || isPlaced(state.placed, slot)) continue;
      const { delta, value, operation } = candidate;
      if (delta !== undefined) {
        if (slot !== returning && (!isAwaited || this.#hasTwin(state.placed, candidate))) continue;
        const trail = after(state.trail, operation, delta, rank);
        const placed = state.placed | (1 << slot);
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

  #isReadPending(placed: number): boolean {
    for (let slot = 0; slot < this.pending.length; slot++) {
      if (this.pending[slot]?.value !== undefined && !isPlaced(placed, slot)) return true;
    }
    return false;
  }

  /**
   * Whether another pending addition of the same amount completes earlier and is not linearized yet. The two additions
   * are interchangeable, so the search always linearizes the one that completes earlier first.
   */
  #hasTwin(placed: number, { delta, returned }: PendingOperation): boolean {
    for (let slot = 0; slot < this.pending.length; slot++) {
      const other = this.pending[slot];
      if (other?.delta === delta && other!.returned < returned && !isPlaced(placed, slot)) return true;
    }
    return false;
  }

  /** Places all pending reads whose result equals the current sum. */
  #withReads(state: CounterState): CounterState {
    let { placed, trail } = state;
    for (let slot = 0; slot < this.pending.length; slot++) {
      const candidate = this.pending[slot];
      if (candidate === undefined || candidate.value !== state.sum || isPlaced(placed, slot)) continue;
      placed |= 1 << slot;
      trail = after(trail, candidate.operation, 0, 0);
    }
    return placed === state.placed ? state : { placed, sum: state.sum, cost: state.cost, trail };
  }
}

const isPlaced = (placed: number, slot: number): boolean => ((placed >>> slot) & 1) === 1;

const withPlaced = ({ sum, cost, trail }: CounterState, placed: number): CounterState => ({ placed, sum, cost, trail });

/** Whether `state` makes `other` redundant: it has the same sum and linearized operations, and costs no more. */
const dominates = (state: CounterState, other: CounterState): boolean =>
  state.placed === other.placed && Object.is(state.sum, other.sum) && state.cost <= other.cost;
