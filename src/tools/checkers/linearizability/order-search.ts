import { ConfigurationTable, grown } from "./configuration-table.ts";
import { noState, type Transitions } from "./transitions.ts";

/** The operations to order, identified by their index. */
export interface SearchProblem {
  /** The state before the first operation. */
  readonly start: number;
  /** The action id of each operation; see `Transitions`. */
  readonly action: Int32Array;
  /** For each operation, 1 if the order must contain it, and 0 if it is optional (indeterminate). */
  readonly required: Uint8Array;
}

/**
 * Decides which operations the search may place (append to the order) next, by real-time order or by program order. The
 * constraint keeps its state in the search's `configuration` array: a progress counter at index 0, and further data
 * from index `constraintWords` on.
 */
export interface OrderConstraint {
  /** The number of 32-bit words that the constraint needs in a configuration, starting at index `constraintWords`. */
  readonly width: number;
  /** The value of the progress counter once all required operations are placed. */
  readonly goal: number;
  /**
   * Iterates over the required operations that may be placed next. Returns the position of the first one at or after
   * position `from`, or -1 if there is none. `operationAt` converts a position to an operation.
   */
  seek(configuration: Int32Array, from: number): number;
  /** The operation at a position returned by `seek`. */
  operationAt(configuration: Int32Array, position: number): number;
  /** Records that a required operation is placed. */
  place(configuration: Int32Array, operation: number): void;
  /**
   * Whether an optional operation may come next in the order. The caller must check that it is not in the order
   * already.
   */
  allows(configuration: Int32Array, operation: number): boolean;
  /**
   * Whether the search can skip `operation` for now, because another required operation with the same input and output
   * may also come next. Both have the same effect, so it is enough to try the other one first.
   */
  isRedundant(configuration: Int32Array, operation: number): boolean;
  /** The required operation that must be placed before the progress counter can advance, or -1. */
  urgent(configuration: Int32Array): number;
  /**
   * For each operation, another one with the same input and output that the search tries first; -1 if there is none.
   */
  readonly twin: Int32Array;
}

/**
 * A configuration holds the progress counter at index 0 and the id of the object's state at index 1. The data of the
 * `OrderConstraint` starts at this index.
 */
export const constraintWords = 2;

/**
 * The search makes three passes over the candidates for the next operation, trying the most promising ones first (see
 * `#belongsToPass`). Its place is stored as one number, the cursor: `pass * passStride + position`.
 */
const lastPass = 2;
const passStride = 0x2000_0000;

/**
 * Initially, the search switches to another branch after this many steps without progress. The number is low so that
 * small histories trigger a switch too.
 */
const stallStepsMin = 8;
/**
 * Each time the search switches branches, its limit on steps without progress grows by 1/64. After the first switch,
 * the limit is at least this number.
 */
const stallStepsAfterSuspension = 64;
const stallGrowthShift = 6;
/**
 * When the search jumps back, it undoes a multiple of this many operations. The value is roughly the number of
 * concurrent operations in a busy history.
 */
const backjumpUnit = 32;

/** The legal order that made the most progress. */
export interface LongestOrder {
  readonly order: readonly number[];
  /** The state after `order`. */
  readonly state: number;
  /** The progress counter after `order`. */
  readonly progress: number;
  readonly configuration: Int32Array;
}

/**
 * A resumable backtracking search for a legal order of operations (Wing and Gong 1993), with memoization of visited
 * configurations (Lowe 2017). A configuration encodes the set of placed operations and the object's state in a few
 * integers.
 *
 * The search runs depth-first over the required operations. It tries optional (indeterminate) ones only at a dead end
 * or after a stall, starting from the configuration with the most progress. Most optional operations are never needed,
 * and each one placed too early doubles the remaining search space.
 *
 * These pruning rules lose no solution:
 * - A read-only operation that is legal now is placed now, because any solution can be reordered that way.
 * - An optional operation that would not change the state is skipped.
 * - Of two interchangeable operations, only one order is tried.
 * - A configuration is skipped if a visited one differs only in having used a subset of its optional operations.
 */
export class OrderSearch<State, Input, Output> {
  readonly #transitions: Transitions<State, Input, Output>;
  readonly #constraint: OrderConstraint;
  readonly #action: Int32Array;
  readonly #required: Uint8Array;
  readonly #readOnly: Uint8Array;
  /** The optional operations. An operation's position here is its bit in a configuration. */
  readonly #optional: readonly number[];
  readonly #optionalBit: Int32Array;
  readonly #optionalWords: number;
  readonly #finalStates: Set<number> | undefined;
  readonly #table: ConfigurationTable;
  /** The current configuration, and scratch space for its successor. */
  #here: Int32Array;
  #there: Int32Array;
  /**
   * For each visited configuration: its parent, the operation that led to it, and a cursor to the next operation to
   * try. A cursor of -1 means that nothing is left to try. A cursor of `-2 - n` means that only the optional operations
   * from `#optional[n]` on are left.
   */
  #parents: Int32Array = new Int32Array(16);
  #placed: Int32Array = new Int32Array(16);
  #cursors: Int32Array = new Int32Array(16);
  /** The table entry of the configuration that the depth-first search is extending, or -1. */
  #node = -1;
  /**
   * A read-only operation that is legal in the current state, or -1. The search takes it without trying alternatives.
   */
  #forced = -1;
  readonly #waiting: WaitingEntries;
  /**
   * The number of steps allowed without progress, and the step count at which the search will switch to another branch.
   */
  #stallSteps = stallStepsMin;
  #suspendAt = stallStepsMin;
  #goesBack = false;
  #suspensions = 0;
  #longest = 0;
  #longestOptional = 0;
  #result: "open" | "found" | "exhausted" = "open";
  #placements = 0;

  /**
   * @param finalStates If given, the search does not stop at the first solution. It collects the final state of every
   * solution and ends as `exhausted`. It places no optional operations after the last required one.
   */
  constructor(
    transitions: Transitions<State, Input, Output>,
    { start, action, required }: SearchProblem,
    constraint: OrderConstraint,
    finalStates?: Set<number>,
  ) {
    this.#transitions = transitions;
    this.#constraint = constraint;
    this.#action = action;
    this.#required = required;
    this.#finalStates = finalStates;
    this.#readOnly = Uint8Array.from(action, (id) => (transitions.readOnly(id) ? 1 : 0));
    this.#optional = Array.from(action.keys()).filter((operation) => required[operation] === 0);
    this.#optionalBit = new Int32Array(action.length);
    for (let at = 0; at < this.#optional.length; at++) this.#optionalBit[this.#optional[at]!] = at;
    this.#optionalWords = constraintWords + constraint.width;
    const setWidth = (this.#optional.length + 31) >> 5;
    this.#here = new Int32Array(this.#optionalWords + setWidth);
    this.#there = new Int32Array(this.#optionalWords + setWidth);
    this.#table = new ConfigurationTable(this.#optionalWords, setWidth);
    this.#waiting = new WaitingEntries(constraint.goal);
    this.#there[1] = start;
    this.#visit(-1, -1);
  }

  /** `found`: a legal order exists. `exhausted`: none exists. `open`: not decided yet. */
  get result(): "open" | "found" | "exhausted" {
    return this.#result;
  }

  /** The work done so far: placements tried plus bit sets compared. */
  get steps(): number {
    return this.#placements + this.#table.comparisons;
  }

  /** The memory used by the visited configurations. */
  get bytes(): number {
    return this.#table.bytes + 12 * this.#parents.length;
  }

  /**
   * The legal order that got furthest through the history. Ties go to the order with the fewest optional operations.
   */
  longest(): LongestOrder {
    const order: number[] = [];
    for (let entry = this.#longest; this.#parents[entry]! >= 0; entry = this.#parents[entry]!) {
      order.push(this.#placed[entry]!);
    }
    const configuration = new Int32Array(this.#here.length);
    this.#table.load(this.#longest, configuration);
    return { order: order.reverse(), state: configuration[1]!, progress: configuration[0]!, configuration };
  }

  /** Continues the search for about `stepsMax` steps. */
  run(stepsMax: number): void {
    const end = this.steps + stepsMax;
    while (this.#result === "open" && this.steps < end) {
      if (this.#node < 0) this.#resume();
      else if (this.#forced < 0 && this.steps > this.#suspendAt) this.#suspend();
      else this.#extend();
    }
  }

  /** Tries the next required operation at the current node, or backtracks. */
  #extend(): void {
    if (this.#forced >= 0) {
      const forced = this.#forced;
      this.#forced = -1;
      this.#place(this.#node, forced);
      return;
    }
    const cursor = this.#cursors[this.#node]!;
    const pass = cursor < 0 ? 0 : Math.floor(cursor / passStride);
    const position = cursor < 0 ? -1 : this.#constraint.seek(this.#here, cursor - pass * passStride);
    if (position < 0) {
      if (cursor >= 0 && pass < lastPass) {
        this.#cursors[this.#node] = (pass + 1) * passStride;
        return;
      }
      if (cursor >= 0 && this.#optional.length > 0) this.#enqueue(this.#node, -2);
      this.#backtrack();
      return;
    }
    this.#cursors[this.#node] = position + 1 + pass * passStride;
    const operation = this.#constraint.operationAt(this.#here, position);
    if (!this.#belongsToPass(operation, pass) || this.#constraint.isRedundant(this.#here, operation)) return;
    this.#place(this.#node, operation);
  }

  /**
   * Whether an operation is tried in the given pass. Illegal operations are never tried.
   *
   * Pass 0 tries operations that have been illegal in some other state, since they may not be legal again later. Pass 1
   * tries the operation that blocks progress (`constraint.urgent`), and any operation that leaves the blocking
   * operation legal. Pass 2 tries the rest. Passes 1 and 2 do not exclude the operations that qualify for pass 0,
   * because an operation may begin to qualify only after pass 0 is over.
   */
  #belongsToPass(operation: number, pass: number): boolean {
    const action = this.#action[operation]!;
    if (pass === 0 && !this.#transitions.isSelective(action)) return false;
    const after = this.#transitions.next(this.#here[1]!, action);
    if (after === noState || pass === 0) return after !== noState;
    return this.#helpsUrgent(operation, after) === (pass === 1);
  }

  /**
   * Whether the operation that blocks progress (`constraint.urgent`) is legal in the state `after`. If it has not been
   * illegal in any state so far, it is assumed to be legal.
   */
  #helpsUrgent(operation: number, after: number): boolean {
    const urgent = this.#constraint.urgent(this.#here);
    if (urgent < 0 || operation === urgent) return true;
    const action = this.#action[urgent]!;
    return !this.#transitions.isSelective(action) || this.#transitions.next(after, action) !== noState;
  }

  /**
   * Moves back to the parent configuration. If the last operation was optional, the branch ends instead, because
   * `#resume` has already queued the parent.
   */
  #backtrack(): void {
    const operation = this.#placed[this.#node]!;
    this.#node = operation < 0 || this.#required[operation] === 0 ? -1 : this.#parents[this.#node]!;
    if (this.#node >= 0) this.#table.load(this.#node, this.#here);
  }

  #enqueue(entry: number, cursor: number): void {
    this.#cursors[entry] = cursor;
    this.#waiting.push(entry, this.#table.word(entry, 0));
  }

  /**
   * Leaves a stalled branch. It alternates between resuming a queued entry and jumping back along the current path,
   * since a stall is often caused by an earlier choice. Jump lengths follow a sequence like 1, 2, 1, 4, 1, 2, 1, 8
   * (after Luby, Sinclair and Zuckerman 1993), which tries short, cheap jumps most often.
   */
  #suspend(): void {
    this.#suspensions++;
    this.#stallSteps = Math.max(stallStepsAfterSuspension, this.#stallSteps + (this.#stallSteps >> stallGrowthShift));
    this.#suspendAt = this.steps + this.#stallSteps;
    this.#goesBack = !this.#goesBack || this.#waiting.isEmpty;
    if (this.#goesBack) {
      this.#backjump(backjumpUnit * (this.#suspensions & -this.#suspensions));
      return;
    }
    this.#enqueue(this.#node, this.#cursors[this.#node]!);
    this.#node = -1;
  }

  /**
   * Undoes the last `count` operations. Configurations on the way that still have untried operations are queued for
   * later.
   */
  #backjump(count: number): void {
    for (let left = count; left > 0 && this.#node >= 0; left--) {
      if (this.#cursors[this.#node]! >= 0) this.#enqueue(this.#node, this.#cursors[this.#node]!);
      this.#backtrack();
    }
  }

  /**
   * Resumes the search at the queued configuration with the most progress. It tries the remaining required operations
   * there or, if there are none, the next optional operation.
   */
  #resume(): void {
    if (this.#waiting.isEmpty) {
      this.#result = "exhausted";
      return;
    }
    const entry = this.#waiting.pop();
    this.#table.load(entry, this.#here);
    if (this.#cursors[entry]! > -2) {
      this.#node = entry;
      return;
    }
    for (let next = -2 - this.#cursors[entry]!; next < this.#optional.length; next++) {
      if (this.#canPlaceOptional(this.#optional[next]!)) {
        this.#enqueue(entry, -3 - next);
        this.#place(entry, this.#optional[next]!);
        return;
      }
    }
  }

  #canPlaceOptional(operation: number): boolean {
    if (this.#isOptionalPlaced(operation) || !this.#constraint.allows(this.#here, operation)) return false;
    const twin = this.#constraint.twin[operation]!;
    return twin < 0 || this.#isOptionalPlaced(twin);
  }

  #isOptionalPlaced(operation: number): boolean {
    const bit = this.#optionalBit[operation]!;
    return ((this.#here[this.#optionalWords + (bit >> 5)]! >>> (bit & 31)) & 1) === 1;
  }

  /**
   * Applies an operation to the current configuration (`#here`, stored as entry `from`). The search moves to the
   * resulting configuration unless it has visited it before.
   */
  #place(from: number, operation: number): void {
    this.#placements++;
    const state = this.#here[1]!;
    const after = this.#transitions.next(state, this.#action[operation]!);
    const isOptional = this.#required[operation] === 0;
    if (after === noState || (isOptional && after === state)) return;
    this.#there.set(this.#here);
    this.#there[1] = after;
    if (isOptional) {
      const bit = this.#optionalBit[operation]!;
      const word = this.#optionalWords + (bit >> 5);
      this.#there[word] = this.#there[word]! | (1 << (bit & 31));
    } else {
      this.#constraint.place(this.#there, operation);
    }
    this.#visit(from, operation);
  }

  /** Moves to the configuration `#there` unless it was already visited. */
  #visit(from: number, operation: number): void {
    const entry = this.#table.add(this.#there);
    if (entry < 0) return;
    [this.#here, this.#there] = [this.#there, this.#here];
    if (entry === this.#parents.length) this.#grow();
    this.#parents[entry] = from;
    this.#placed[entry] = operation;
    this.#noteLongest(entry);
    this.#node = entry;
    if (this.#here[0]! < this.#constraint.goal) {
      this.#forced = this.#forcedMove();
      this.#cursors[entry] = this.#forced < 0 ? 0 : -1;
    } else if (this.#finalStates === undefined) {
      this.#result = "found";
    } else {
      this.#finalStates.add(this.#here[1]!);
      this.#cursors[entry] = -1;
    }
  }

  /** A read-only operation that is legal now, or -1. */
  #forcedMove(): number {
    const state = this.#here[1]!;
    let position = this.#constraint.seek(this.#here, 0);
    while (position >= 0) {
      const operation = this.#constraint.operationAt(this.#here, position);
      if (this.#readOnly[operation] === 1 && !this.#constraint.isRedundant(this.#here, operation)) {
        if (this.#transitions.next(state, this.#action[operation]!) !== noState) return operation;
      }
      position = this.#constraint.seek(this.#here, position + 1);
    }
    return -1;
  }

  #noteLongest(entry: number): void {
    const more = this.#here[0]! - this.#table.word(this.#longest, 0);
    if (more < 0) return;
    const optional = this.#countOptional();
    if (more === 0 && optional >= this.#longestOptional) return;
    this.#longest = entry;
    this.#longestOptional = optional;
    this.#stallSteps = stallStepsMin;
    this.#suspendAt = this.steps + stallStepsMin;
  }

  #countOptional(): number {
    let count = 0;
    for (let at = this.#optionalWords; at < this.#here.length; at++) {
      for (let word = this.#here[at]!; word !== 0; word &= word - 1) count++;
    }
    return count;
  }

  #grow(): void {
    this.#parents = grown(this.#parents);
    this.#placed = grown(this.#placed);
    this.#cursors = grown(this.#cursors);
  }
}

/**
 * A priority queue of the configurations that the search has set aside. The one that got furthest comes first; ties are
 * first in, first out.
 */
class WaitingEntries {
  readonly #levels: number[][] = [];
  readonly #taken: Int32Array;
  #top = -1;

  constructor(goal: number) {
    this.#taken = new Int32Array(goal + 1);
  }

  push(entry: number, level: number): void {
    const entries = this.#levels[level];
    if (entries === undefined) this.#levels[level] = [entry];
    else entries.push(entry);
    this.#top = Math.max(this.#top, level);
  }

  get isEmpty(): boolean {
    while (this.#top >= 0 && this.#taken[this.#top] === (this.#levels[this.#top]?.length ?? 0)) this.#top--;
    return this.#top < 0;
  }

  /** Call only after `isEmpty` returned false, which also updates `#top`. */
  pop(): number {
    const taken = this.#taken[this.#top]!;
    this.#taken[this.#top] = taken + 1;
    return this.#levels[this.#top]![taken]!;
  }
}
