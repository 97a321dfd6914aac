import { type History, HistoryError, type Operation } from "../history.ts";
import { constraintWords, type OrderConstraint } from "../linearizability/order-search.ts";

/**
 * The program-order constraint (Lamport 1979): each process's operations must appear in the order it executed them, and
 * different processes may interleave freely. An indeterminate operation may appear at any point after the earlier
 * operations of its process, or not at all.
 *
 * A search configuration stores, for each process, how many of its required operations are in the order. Index 0 holds
 * the total.
 */
export class ProgramOrder implements OrderConstraint {
  readonly width: number;
  readonly goal: number;
  readonly twin: Int32Array;
  /** The required operations of each process, in order. Processes are renumbered from 0. */
  readonly #chains: readonly (readonly number[])[];
  /** The renumbered process of each operation. */
  readonly #process: Int32Array;
  /** For each optional operation, the number of required operations that precede it in its process. */
  readonly #predecessors: Int32Array;

  /**
   * @param operations In invocation order.
   * @param required For each operation, 1 if it must be placed.
   * @param action The action id of each operation.
   */
  constructor(operations: History<unknown, unknown>, required: Uint8Array, action: Int32Array) {
    const dense = new Map<number, number>();
    const chains: number[][] = [];
    const last = new Map<string, number>();
    this.#process = new Int32Array(operations.length);
    this.#predecessors = new Int32Array(operations.length);
    this.twin = new Int32Array(operations.length).fill(-1);
    for (let at = 0; at < operations.length; at++) {
      const { process } = operations[at]!;
      const number = dense.getOrInsertComputed(process, () => chains.push([]) - 1) as number;
      const chain = chains[number]!;
      this.#process[at] = number;
      if (required[at] === 1) {
        if (chain.length > 0) checkSequential(operations[chain.at(-1)!]!, operations[at]!);
        chain.push(at);
      } else {
        this.#predecessors[at] = chain.length;
        const same = `${number} ${action[at]}`;
        this.twin[at] = last.get(same) ?? -1;
        last.set(same, at);
      }
    }
    this.#chains = chains;
    this.width = chains.length;
    this.goal = chains.reduce((sum, chain) => sum + chain.length, 0);
  }

  /**
   * For this constraint, a position is simply an operation index. The search thus tries operations in invocation order.
   */
  seek(configuration: Int32Array, from: number): number {
    let first = -1;
    for (let process = 0; process < this.#chains.length; process++) {
      const operation = this.#chains[process]![configuration[constraintWords + process]!];
      if (operation !== undefined && operation >= from && (first < 0 || operation < first)) first = operation;
    }
    return first;
  }

  operationAt(_configuration: Int32Array, position: number): number {
    return position;
  }

  place(configuration: Int32Array, operation: number): void {
    const word = constraintWords + this.#process[operation]!;
    configuration[word] = configuration[word]! + 1;
    configuration[0] = configuration[0]! + 1;
  }

  allows(configuration: Int32Array, operation: number): boolean {
    return configuration[constraintWords + this.#process[operation]!]! >= this.#predecessors[operation]!;
  }

  urgent(): number {
    return -1;
  }

  isRedundant(): boolean {
    return false;
  }

  /** For each process, its first required operation that is not in the order yet. */
  next(configuration: Int32Array): readonly number[] {
    return this.#chains
      .map((chain, process) => chain[configuration[constraintWords + process]!])
      .filter((operation) => operation !== undefined);
  }
}

const checkSequential = (first: Operation<unknown, unknown>, second: Operation<unknown, unknown>): void => {
  if (first.returnedAt !== undefined && first.returnedAt <= second.invokedAt) return;
  throw new HistoryError(
    `process ${first.process} has two overlapping operations at ${second.invokedAt}, so its program order is undefined`,
  );
};
