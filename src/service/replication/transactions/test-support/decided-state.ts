import type { Loose } from "../../../../../test/support/loose.ts";
import { decode, encodeCompact } from "../../../../model/index.ts";
import { applyChanges, type Changes, handlesOf, noHandles } from "../changes.ts";
import { decisionBytesMax } from "../difference.ts";
import { buildWithDraft, mirror } from "../draft.ts";
import { isComplete, preserve, type StateView, sliceOf, viewOf } from "../state-view.ts";
import { type Supervisor, Transaction } from "../transaction.ts";

const stored = (changes: Changes): Changes => decode(encodeCompact(changes)) as Changes;

/** Builds a state from the rest of a view, as a replica restores a snapshot. `between` runs after each slice. */
export const restored = (view: StateView, between: () => void = () => undefined): Loose => {
  const handles = noHandles();
  do {
    buildWithDraft(handles, stored(sliceOf(view)));
    between();
  } while (!isComplete(view));
  return handles.found[0];
};

/** A replicated state, without a log. */
export class DecidedState {
  readonly state: Loose;
  readonly views: StateView[] = [];
  supervisor: Supervisor | undefined;

  constructor(initial: object) {
    this.state = restored(viewOf(initial, true));
  }

  /** The changes that `work` makes. The state stays as it is. */
  decide(work: (state: Loose) => unknown): Changes {
    return Transaction.run(this.state, this.supervisor, (transaction) => {
      work(transaction.lend());
      return stored(transaction.difference(decisionBytesMax).changes);
    });
  }

  apply(changes: Changes): void {
    const before = (container: object): void => {
      for (const view of this.views) preserve(view, container);
    };
    applyChanges(handlesOf(this.state), changes, { before, after: mirror });
  }

  execute(work: (state: Loose) => unknown): Changes {
    const changes = this.decide(work);
    this.apply(changes);
    return changes;
  }

  query<T>(read: (state: Loose) => T): T {
    return Transaction.run(this.state, this.supervisor, (transaction) => read(transaction.lend()));
  }
}
