import { equal, type Instance, type NodeId } from "../../../model/index.ts";
import type { Verdict } from "../../checkers/index.ts";
import { undecided } from "../../checkers/properties/verdict.ts";
import { fieldsOf } from "../../trace/view/envelopes.ts";
import { type Counts, changeKey, count, type Occurrences } from "./occurrences.ts";

type Fields = { readonly [name: string]: unknown };

const stateFieldsOf = (state: unknown): Fields => fieldsOf(state) ?? { "its state": state };

/** Finds the fields of an invariant's module that ever differ from what `init` gives. */
export class StateChanges {
  readonly path: string;
  readonly #property: string;
  readonly #initial = new Map<NodeId, Fields>();
  readonly #changed = new Set<string>();

  constructor(property: string, path: string) {
    this.#property = property;
    this.path = path;
  }

  see(instance: Instance): void {
    const initial = this.#initialOf(instance);
    const now = stateFieldsOf(instance.state);
    try {
      for (const name in now) if (!this.#changed.has(name) && !equal(initial[name], now[name])) this.#changed.add(name);
      for (const name in initial) if (!(name in now)) this.#changed.add(name);
    } catch {
      // The run itself reports a state that is not plain data.
      this.#changed.add("its state");
    }
  }

  #initialOf({ module, nodes, io }: Instance): Fields {
    const { self } = io as { readonly self: NodeId };
    const initial = this.#initial.get(self) ?? stateFieldsOf(module.init({ self, nodes }));
    this.#initial.set(self, initial);
    return initial;
  }

  addTo(counts: Counts): void {
    count(counts, `state ${this.#property}`, Math.min(1, this.#changed.size));
    for (const field of this.#changed) count(counts, changeKey(field, this.#property), 1);
  }
}

/** An invariant over states that never change has checked only how they start. */
export const unlessUnchanged = (verdict: Verdict, occurrences: Occurrences): Verdict => {
  const isUnchanged = occurrences.some(([key, times]) => times === 0 && key === `state ${verdict.property}`);
  if (verdict.verdict !== "holds" || !isUnchanged) return verdict;
  return undecided(verdict, "no state of its module ever changed, so it had nothing to check");
};
