import type { NodeId } from "../../../model/index.ts";
import type { Atoms } from "../states/atoms.ts";

/** How many faults of each kind one run may contain. Null means unlimited. */
export interface Budgets {
  readonly crashes: number;
  readonly losses: number;
  readonly duplicates: number;
  readonly timeouts: number | null;
  readonly partitions: number;
  /** Messages sent by traitors. */
  readonly lies: number | null;
  /** Messages forged by the network. */
  readonly forgeries: number;
}

/** The remaining budgets, the current partition (0 for none) and the traitors. */
interface BudgetState extends Budgets {
  readonly cut: number;
  readonly traitors: readonly NodeId[];
  /** The process that took the last step. Only set when the search counts preemptions. */
  readonly turn?: NodeId;
}

/** Budget kinds. Each is an index into `names`. */
export const spendCrash = 1;
export const spendTimeout = 2;
export const spendLoss = 3;
export const spendDuplicate = 4;
export const spendLie = 5;
export const spendForgery = 6;

const names = ["", "crashes", "timeouts", "losses", "duplicates", "lies", "forgeries"] as const;

/** Interns the remaining fault budgets as one atom of the global state, and caches the updates of that atom. */
export class BudgetTable {
  readonly #atoms: Atoms;
  readonly #after = new Map<number, readonly number[]>();
  readonly #withLastProcess = new Map<number, NodeId[]>();
  readonly #lastProcesses = new Map<number, NodeId>();
  readonly #partitions = new Map<number, number>();
  readonly #traitors = new Map<number, readonly NodeId[]>();

  constructor(atoms: Atoms) {
    this.#atoms = atoms;
  }

  /** The atom of the initial budgets, with no partition. */
  of(budgets: Budgets, traitors: readonly NodeId[] = []): number {
    return this.#of({ ...budgets, cut: 0, traitors });
  }

  /**
   * The budget atom after spending one fault of `kind` from the budget atom `left`. Returns 0 if no such fault is left.
   * Kind 0 costs nothing.
   */
  after(left: number, kind: number): number {
    if (kind === 0) return left;
    let row = this.#after.get(left);
    if (row === undefined) {
      const budgets = this.#atoms.valueOf(left) as BudgetState;
      row = names.map((name) => {
        const value = name === "" ? null : budgets[name];
        if (value === null) return left;
        return value === 0 ? 0 : this.#of({ ...budgets, [name]: value - 1 });
      });
      this.#after.set(left, row);
    }
    return row[kind]!;
  }

  /** The same budgets, with `node` recorded as the process that took the last step. */
  withLastProcess(left: number, node: NodeId): number {
    const row = this.#withLastProcess.getOrInsert(left, []);
    row[node] ??= this.#of({ ...(this.#atoms.valueOf(left) as BudgetState), turn: node });
    return row[node];
  }

  /** The process that took the last step, or -1 before the first step. */
  lastProcessOf(left: number): NodeId {
    let turn = this.#lastProcesses.get(left);
    if (turn === undefined) {
      turn = (this.#atoms.valueOf(left) as BudgetState).turn ?? -1;
      this.#lastProcesses.set(left, turn);
    }
    return turn;
  }

  /** The number of the current partition, or 0 for none. */
  partitionOf(left: number): number {
    let cut = this.#partitions.get(left);
    if (cut === undefined) {
      ({ cut } = this.#atoms.valueOf(left) as BudgetState);
      this.#partitions.set(left, cut);
    }
    return cut;
  }

  traitorsOf(left: number): readonly NodeId[] {
    let traitors = this.#traitors.get(left);
    if (traitors === undefined) {
      ({ traitors } = this.#atoms.valueOf(left) as BudgetState);
      this.#traitors.set(left, traitors);
    }
    return traitors;
  }

  /**
   * The budget atom after starting the partition `cut`, or 0 if the budget allows no more partitions. Healing
   * (partition 0) costs nothing.
   */
  withPartition(left: number, cut: number): number {
    const budgets = this.#atoms.valueOf(left) as BudgetState;
    if (cut === 0) return this.#of({ ...budgets, cut });
    return budgets.partitions === 0 ? 0 : this.#of({ ...budgets, cut, partitions: budgets.partitions - 1 });
  }

  #of(left: BudgetState): number {
    return this.#atoms.idOf("budgets", left);
  }
}
