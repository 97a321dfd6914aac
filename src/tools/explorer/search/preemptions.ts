import type { NodeId } from "../../../model/index.ts";
import { atBudget, atNodes } from "../states/state-layout.ts";
import type { SearchInput } from "./search-input.ts";

/**
 * Detects preemptions for the order "few interruptions first". A step is a preemption if it switches away from a
 * process that still has a message to handle, and that message would have an effect. The frontier defers the successors
 * of such steps, so runs are explored in order of their number of preemptions. Most bugs need only a few preemptions,
 * so deep bugs are found early. No state is skipped.
 *
 * Source: Qadeer, Rehof 2005, Context-bounded model checking of concurrent software; Musuvathi, Qadeer 2007, Iterative
 * context bounding. A process corresponds to a thread, and an empty inbox to a blocked thread.
 */
export class Preemptions {
  readonly #in: SearchInput;
  readonly #messageOf: (item: number) => number;
  /** Whether the process that took the last step still has a message that would have an effect. */
  #isBusy = false;

  constructor(input: SearchInput, messageOf: (item: number) => number) {
    this.#in = input;
    this.#messageOf = messageOf;
  }

  /** Must be called before a state is expanded. */
  begin(state: Int32Array): void {
    const last = this.#in.budgets.lastProcessOf(state[atBudget]!);
    this.#isBusy = last >= 0 && this.#hasWork(state, last);
  }

  /**
   * Whether a step is a preemption. `budget` is the budget atom after the step, which records the process that moved.
   */
  isPreemption(state: Int32Array, budget: number): boolean {
    const { budgets } = this.#in;
    return this.#isBusy && budgets.lastProcessOf(budget) !== budgets.lastProcessOf(state[atBudget]!);
  }

  #hasWork(state: Int32Array, node: NodeId): boolean {
    const { nodes, local } = this.#in;
    const first = atNodes + nodes + 1;
    for (let at = first; at < first + state[first - 1]!; at++) {
      const message = this.#messageOf(state[at]!);
      if (local.receiver.data[message] === node + 1 && this.#doesSomething(state[atNodes + node]!, message))
        return true;
    }
    return false;
  }

  #doesSomething(state: number, message: number): boolean {
    const { rowFirst, rowCount, to, sendsCount, observed, thrown } = this.#in.local;
    const row = this.#in.local.row(state, message);
    const first = rowFirst.data[row]!;
    for (let at = first; at < first + rowCount.data[row]!; at++)
      if (to.data[at] !== state || sendsCount.data[at]! + observed.data[at]! + thrown.data[at]! > 0) return true;
    return false;
  }
}
