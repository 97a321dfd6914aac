import type { Deadline } from "../../deadline.ts";

/** A transfer between numbered accounts. Its amount is a safe integer, and not negative. */
export interface Move {
  readonly from: number;
  readonly to: number;
  readonly amount: number;
}

/** A bank history in integers, as parallel arrays in invocation order. */
export interface BankProblem {
  /** The transfer of each operation. For a read, the amount is 0. */
  readonly moves: readonly Move[];
  /** The balances that each operation read, if it read any. */
  readonly reads: readonly (readonly number[] | undefined)[];
  readonly initial: readonly number[] | undefined;
  /** The lowest allowed balance of each account; undefined if overdrafts are allowed. */
  readonly floors: readonly number[] | undefined;
  readonly invoked: Int32Array;
  readonly returned: Int32Array;
}

/** Applies a transfer to the balances. If `sign` is -1, it undoes the transfer instead. */
export const applyMove = (balances: number[], { from, to, amount }: Move, sign: 1 | -1): void => {
  balances[from]! -= sign * amount;
  balances[to]! += sign * amount;
};

/** Counts the steps of a search against a limit, which the search raises while it makes progress. */
export class Effort {
  readonly #deadline: Deadline;
  steps = 0;
  stepsMax: number;

  constructor(deadline: Deadline, stepsMax: number) {
    this.#deadline = deadline;
    this.stepsMax = stepsMax;
  }

  get isSpent(): boolean {
    return this.steps > this.stepsMax;
  }

  /** Returns false once the limit is exceeded. */
  spend(steps = 1): boolean {
    this.#deadline.spend(steps);
    this.steps += steps;
    return !this.isSpent;
  }
}
