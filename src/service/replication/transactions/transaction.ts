/* A transaction lends the draft to user code, and always leaves it equal to the state. Only changes change the state. */
import { pathOf } from "./addresses.ts";
import { sizeOf } from "./containers.ts";
import { type Difference, differenceOf } from "./difference.ts";
import { draftOf } from "./draft.ts";
import { reach } from "./reach.ts";
import { type Draft, refillCollection, type Twin } from "./twin.ts";
import { differs, undo } from "./undo.ts";

/** What a host adds to transactions, outside the replicated state. */
export interface Supervisor {
  /** Runs user code, and handles the rejections of the promises that it makes. */
  readonly during: <T>(run: () => T) => T;
  /** Receives the faults that user code doesn't throw itself. */
  readonly onFault: (error: Error) => void;
  /** Receives the path of an array or object that is large enough to slow down every transaction that reaches it. */
  readonly onLarge: (path: string) => void;
}

/** Comparing a container takes about as long as reading this many bytes. */
const workOfTwin = 32;

const endRound = (draft: Draft, changed: readonly Twin[]): void => {
  for (const twin of changed) undo(twin);
  draft.reached = [];
  draft.large = null;
  draft.round++;
};

/** Undoes what callbacks have done to Maps and Sets since the last transaction, and puts all keys in order. */
const tidy = (draft: Draft): void => {
  const { reached, disordered } = draft;
  if (reached.length > 0) {
    // Decisions may have added keys after the late ones, so only a refill restores the order.
    for (const { collection } of reached) if (collection?.written) collection.isCleared = true;
    endRound(draft, reached.filter(differs));
  }
  if (disordered.size === 0) return;
  // Built-in functions such as `structuredClone` read a Map without its methods, so this can't wait until one is called.
  for (const twin of disordered) if (twin.collection!.misplaced?.size) refillCollection(twin);
  disordered.clear();
};

/** The root of a draft that equals the state. */
const reachRoot = (state: object): Twin => {
  const root = draftOf(state);
  tidy(root.draft);
  reach(root, null, null);
  return root.draft.isDiscarded ? reachRoot(state) : root;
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
    const transaction = new Transaction(reachRoot(state as object), supervisor);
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

  /** What it costs to repair the order of Maps and Sets, if another transaction comes before these changes. */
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
    endRound(draft, this.#findChanged());
  }
}
