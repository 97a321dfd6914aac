import { isMap, isSet } from "../../../model/plain/realm.ts";
import type { Configuration, Configurations } from "./configuration.ts";

/** A counter that increases between two configurations: for example, every `ballot` field by 3. */
export interface Raised {
  readonly name: string;
  readonly by: number;
}

/** Compares two values that may differ in numbers. */
class Comparison {
  readonly raised = new Map<string, number>();
  #isSame = true;

  /** Whether the values are equal, except that all numbers with the same field name may increase by the same amount. */
  compare(before: unknown, after: unknown, name: string): boolean {
    this.#walk(before, after, name);
    return this.#isSame;
  }

  #walk(before: unknown, after: unknown, name: string): void {
    if (!this.#isSame || Object.is(before, after)) {
      if (typeof before === "number") this.#note(name, before, 0);
      return;
    }
    if (typeof before === "number" && typeof after === "number") return this.#note(name, before, after - before);
    if (isMap(before) && isMap(after)) return this.#entries([...before], [...after], name);
    if (isSet(before) && isSet(after)) return this.#walk([...before], [...after], name);
    if (typeof before !== "object" || typeof after !== "object" || before === null || after === null) {
      this.#isSame = false;
      return;
    }
    this.#entries(Object.entries(before), Object.entries(after), name);
  }

  #entries(
    before: readonly (readonly [unknown, unknown])[],
    after: readonly (readonly [unknown, unknown])[],
    name: string,
  ): void {
    const isAlike = before.length === after.length && before.every(([key], at) => key === after[at]![0]);
    if (!isAlike) this.#isSame = false;
    else
      for (const [at, [key, value]] of before.entries())
        this.#walk(value, after[at]![1], typeof key === "string" && !/^\d+$/.test(key) ? key : name);
  }

  /**
   * Records by how much a number increased. All numbers with the same name must increase equally. Numbers that stay at
   * 0 or below are exempt: a negative number means "none", such as the ballot of a process that has not proposed, and 0
   * is a counter that is not in use.
   */
  #note(name: string, before: number, by: number): void {
    if (before <= 0 && by === 0) return;
    const known = this.raised.get(name);
    if (by < 0 || (known !== undefined && known !== by)) this.#isSame = false;
    this.raised.set(name, by);
  }
}

/**
 * The counters that increased between two configurations, or null if the processes or the pending events differ in
 * anything else. A counter may stay constant in one process while it increases in others, because not every process
 * proposes.
 */
export const raisedBetween = (
  { exploration: { atoms } }: Configurations,
  before: Configuration,
  after: Configuration,
): readonly Raised[] | null => {
  if (before.pending.length !== after.pending.length || before.crashed.join() !== after.crashed.join()) return null;
  const raised = new Map<string, number>();
  const later = [...after.pending, ...after.locals];
  for (const [at, atom] of [...before.pending, ...before.locals].entries()) {
    const comparison = new Comparison();
    if (!comparison.compare(atoms.valueOf(atom), atoms.valueOf(later[at]!), "")) return null;
    for (const [name, by] of comparison.raised) {
      if (by === 0) continue;
      if ((raised.get(name) ?? by) !== by) return null;
      raised.set(name, by);
    }
  }
  return [...raised].map(([name, by]) => ({ name, by }));
};
