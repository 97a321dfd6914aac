/* A transaction lends the draft to user code, and always leaves it equal to the state. Only changes change the state. */
import { pathOf } from "./addresses.ts";
import { sizeOf } from "./containers.ts";
import { type Difference, differenceOf } from "./difference.ts";
import { draftOf } from "./draft.ts";
import { type Draft, reach, type Twin } from "./twin.ts";
import { differs, undo } from "./undo.ts";

/** What a host adds to transactions, outside the replicated state. */
export interface Supervisor {
  /** Runs user code, and handles the rejections of the promises that it makes. */
  readonly during: <T>(run: () => T) => T;
  /** Whether any such promise is pending. */
  readonly hasPromises: () => boolean;
  /** Receives the faults that user code doesn't throw itself. */
  readonly onFault: (error: Error) => void;
  /** Receives the path of an array or object that is large enough to slow down every transaction that reaches it. */
  readonly onLarge: (path: string) => void;
}

/** Comparing a container takes about as long as reading this many bytes. */
const workOfTwin = 32;

const endRound = (draft: Draft, changed: () => Iterable<Twin>): void => {
  try {
    for (const twin of changed()) undo(twin);
  } catch {
    draft.isDiscarded = true;
  }
  draft.reached = [];
  draft.large = null;
  draft.round++;
};

/** Undoes what callbacks have done to the draft since the last transaction. */
const undoLateWrites = (draft: Draft, supervisor: Supervisor | undefined): void => {
  const { reached, exposed } = draft;
  if (reached.length === 0 && exposed.size === 0) return;
  for (const twin of reached) {
    exposed.add(twin);
    // Decisions may have added keys after the late ones, so only a refill restores the order.
    if (twin.collection?.written) twin.collection.isCleared = true;
  }
  endRound(draft, () => exposed.values().filter(differs));
  if (supervisor?.hasPromises() !== true) exposed.clear();
};

export class Transaction {
  readonly #root: Twin;
  readonly #supervisor: Supervisor | undefined;
  /** The twins that differ, unless user code has run since they were found. */
  #changed: readonly Twin[] | null = null;

  private constructor(root: Twin, supervisor: Supervisor | undefined) {
    this.#root = root;
    this.#supervisor = supervisor;
  }

  static run<T>(state: unknown, supervisor: Supervisor | undefined, work: (transaction: Transaction) => T): T {
    undoLateWrites(draftOf(state as object).draft, supervisor);
    const transaction = new Transaction(draftOf(state as object), supervisor);
    reach(transaction.#root, null, null);
    try {
      return supervisor === undefined ? work(transaction) : supervisor.during(() => work(transaction));
    } finally {
      transaction.#end();
    }
  }

  /** The draft. Get it anew for each call of user code. */
  lend(): unknown {
    this.#changed = null;
    return this.#root.copy;
  }

  /** What the transaction has cost so far, in the unit of `work.ts`. */
  get work(): number {
    return workOfTwin * this.#root.draft.reached.length;
  }

  /** The changes so far. @throws MachineStateError if they can't be stored. */
  difference(bytesMax: number): Difference {
    return differenceOf(this.#root, this.#findChanged(), bytesMax);
  }

  /** What it costs to repair the order of Maps and Sets, if a transaction reaches them before these changes do. */
  get disorderWork(): number {
    let size = 0;
    for (const { collection, original, kind } of this.#findChanged())
      if (collection?.written?.values().some(Boolean)) size += sizeOf(original, kind);
    return workOfTwin * size;
  }

  #findChanged(): readonly Twin[] {
    this.#changed ??= this.#root.draft.reached.filter(differs);
    return this.#changed;
  }

  #end(): void {
    const { draft } = this.#root;
    if (draft.large !== null) this.#supervisor?.onLarge(pathOf(draft.large));
    if (this.#supervisor?.hasPromises() === true) for (const twin of draft.reached) draft.exposed.add(twin);
    endRound(draft, () => this.#findChanged());
  }
}
