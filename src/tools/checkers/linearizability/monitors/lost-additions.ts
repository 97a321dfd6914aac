/**
 * `LostAdditions` tracks every subset sum of its additions, up to this many sums. Beyond that, it tracks only the
 * smallest and the largest sum.
 */
const sumsMax = 4_096;
/** `use` combines at most `partsMax` additions into one amount, and gives up after `triedMax` steps. */
const partsMax = 8;
const triedMax = 20_000;

/**
 * The indeterminate ("lost") additions to a counter. Each may take effect at any time after its invocation, or never.
 */
export class LostAdditions {
  /** For each delta: its additions in invocation order, and how many of them are used. */
  readonly #byDelta = new Map<number, { readonly operations: number[]; readonly calls: number[]; used: number }>();
  #sums: Set<number> | undefined = new Set([0]);
  #least = 0;
  #greatest = 0;

  add(operation: number, delta: number, rank: number): void {
    const known = this.#byDelta.get(delta);
    if (known === undefined) this.#byDelta.set(delta, { operations: [operation], calls: [rank], used: 0 });
    else {
      known.operations.push(operation);
      known.calls.push(rank);
    }
    this.#least += Math.min(0, delta);
    this.#greatest += Math.max(0, delta);
    for (const sum of this.#sums === undefined ? [] : [...this.#sums]) this.#sums!.add(sum + delta);
    if (this.#sums !== undefined && this.#sums.size > sumsMax) this.#sums = undefined;
  }

  /** Whether one unused addition equals `amount`. */
  hasSingle(amount: number): boolean {
    const known = this.#byDelta.get(amount);
    return known !== undefined && known.used < known.calls.length;
  }

  /** Whether two unused additions may sum to `amount`. */
  hasPair(amount: number): boolean {
    for (const delta of this.#byDelta.keys()) if (this.hasSingle(delta) && this.hasSingle(amount - delta)) return true;
    return false;
  }

  /**
   * Whether some subset of the additions may sum to `amount`. False positives are possible, but false negatives are
   * not.
   */
  hasSum(amount: number): boolean {
    if (this.#sums !== undefined) return this.#sums.has(amount);
    return amount >= this.#least && amount <= this.#greatest;
  }

  /**
   * Finds unused additions that were invoked before `rank` and sum to `amount`, and marks them as used. Returns
   * `undefined` if it finds none.
   */
  use(amount: number, rank: number): readonly number[] | undefined {
    const deltas = this.#byDelta.has(amount) ? [amount] : [];
    const others = [...this.#byDelta.keys()].filter((delta) => delta !== amount).sort((a, b) => b - a);
    const used: number[] = [];
    let tried = 0;
    const fill = (left: number, from: number, all: readonly number[]): boolean => {
      if (left === 0) return true;
      for (let at = from; at < all.length && used.length < partsMax; at++) {
        tried++;
        if (tried >= triedMax) return false;
        const known = this.#byDelta.get(all[at]!)!;
        if (known.used === known.calls.length || known.calls[known.used]! >= rank) continue;
        if (all.at(-1)! > 0 && all[at]! > left) continue;
        used.push(known.operations[known.used++]!);
        if (fill(left - all[at]!, at, all)) return true;
        known.used--;
        used.pop();
      }
      return false;
    };
    return fill(amount, 0, [...deltas, ...others]) ? used : undefined;
  }
}
