import { applyMove, type BankProblem, type Effort, type Move } from "./bank-problem.ts";

/**
 * A group of transfers with the same accounts and amount. They are interchangeable, so the search always takes the
 * earliest unused one.
 */
interface Kind extends Move {
  readonly members: number[];
  used: number;
  /** Set while the search tries the sets that contain no further transfer of this kind. */
  isExcluded: boolean;
}

/** Limits on the sets of transfers that `explain` visits. */
export interface Choice {
  readonly countMax: number;
  /** Only transfers that were invoked before this rank may be taken. */
  readonly before: number;
  /**
   * The kinds to try, as returned by `TransferPool.latest`. The last transfer of a set is not restricted to these
   * kinds.
   */
  readonly kinds: readonly Kind[];
  /** Receives each set. It returns true to end the search. */
  readonly visit: (transfers: readonly number[]) => boolean;
}

const keyOf = ({ from, to, amount }: Move): string => `${from} ${to} ${amount}`;

/** Holds transfers that may or may not have taken effect, and finds sets of them that explain a change of balances. */
export class TransferPool {
  readonly #problem: BankProblem;
  readonly #effort: Effort;
  readonly #members: readonly number[];
  readonly #kinds = new Map<string, Kind>();
  readonly #kindOf = new Map<number, Kind>();

  /** @param members In invocation order. */
  constructor(problem: BankProblem, members: readonly number[], effort: Effort) {
    this.#problem = problem;
    this.#effort = effort;
    this.#members = members.filter((at) => problem.moves[at]!.amount > 0);
    for (const at of this.#members) {
      const move = problem.moves[at]!;
      const kind = this.#kinds.getOrInsertComputed(keyOf(move), () => ({
        ...move,
        members: [],
        used: 0,
        isExcluded: false,
      }));
      kind.members.push(at);
      this.#kindOf.set(at, kind);
    }
  }

  /** Marks a transfer as used if `change` is 1, or as unused if it is -1. */
  use(transfer: number, change: 1 | -1): void {
    this.#kindOf.get(transfer)!.used += change;
  }

  /** The number of transfers, used or not, that were invoked before a rank. */
  countBefore(before: number): number {
    let low = 0;
    let high = this.#members.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#problem.invoked[this.#members[middle]!]! < before) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * The kinds that have an unused transfer invoked before the rank `before`. Returns at most `countMax` kinds, the most
   * recent first.
   */
  latest(before: number, countMax: number): readonly Kind[] {
    const kinds = new Set<Kind>();
    for (let at = this.countBefore(before) - 1; at >= 0 && kinds.size < countMax && this.#effort.spend(); at--) {
      const kind = this.#kindOf.get(this.#members[at]!)!;
      if (this.#isAvailable(kind, before)) kinds.add(kind);
    }
    return [...kinds];
  }

  /**
   * Calls `choice.visit` for sets of unused transfers whose net effect is `change`. If `countMax` is infinite, the
   * search is complete: for every such set, it visits the set itself or one of its subsets. Returns true if `visit` or
   * the step limit ended the search.
   */
  explain(change: number[], choice: Choice, taken: number[] = []): boolean {
    if (!this.#effort.spend()) return true;
    const changed = change.reduce((count, amount) => count + (amount === 0 ? 0 : 1), 0);
    if (changed === 0) return choice.visit(taken);
    const left = choice.countMax - taken.length;
    if (changed > 2 * left) return false;
    const kinds = left === 1 ? this.#matching(change) : this.#needed(change, choice);
    const tried: Kind[] = [];
    let isEnded = false;
    for (const kind of kinds) {
      if (isEnded || !this.#isAvailable(kind, choice.before)) continue;
      taken.push(kind.members[kind.used++]!);
      applyMove(change, kind, -1);
      isEnded = this.explain(change, choice, taken);
      applyMove(change, kind, 1);
      kind.used--;
      taken.pop();
      kind.isExcluded = true;
      tried.push(kind);
    }
    for (const kind of tried) kind.isExcluded = false;
    return isEnded;
  }

  #isAvailable({ members, used, isExcluded }: Kind, before: number): boolean {
    return !isExcluded && used < members.length && this.#problem.invoked[members[used]!]! < before;
  }

  #matching(change: readonly number[]): readonly Kind[] {
    const to = change.findIndex((amount) => amount > 0);
    const kind = this.#kinds.get(keyOf({ from: change.findIndex((amount) => amount < 0), to, amount: change[to]! }));
    return kind === undefined ? [] : [kind];
  }

  /**
   * Chooses the kinds to try next. Each account with a nonzero change needs a transfer in the direction of that change.
   * This returns the suitable kinds for the account that has the fewest.
   */
  #needed(change: readonly number[], { kinds, before, countMax }: Choice): readonly Kind[] {
    this.#effort.spend(kinds.length >> 2);
    const counts = change.map(() => 0);
    const lacking = change.map(Math.abs);
    const count = (account: number, { amount, members, used }: Kind): void => {
      counts[account]!++;
      lacking[account]! -= amount * (members.length - used);
    };
    for (const kind of kinds) {
      if (!this.#isAvailable(kind, before)) continue;
      if (change[kind.to]! > 0) count(kind.to, kind);
      if (change[kind.from]! < 0) count(kind.from, kind);
    }
    if (countMax === Number.POSITIVE_INFINITY && lacking.some((amount) => amount > 0)) return [];
    let best = -1;
    for (const [account, found] of counts.entries())
      if (found > 0 && (best < 0 || found < counts[best]!)) best = account;
    return kinds.filter((kind) => (change[best]! > 0 ? kind.to : kind.from) === best);
  }
}

/**
 * Finds a read near `read` that contradicts it: no choice of transfers explains the difference between the two reads'
 * balances.
 */
export const contradictingNeighbour = (problem: BankProblem, read: number, effort: Effort): number | undefined => {
  const { reads, moves, invoked, returned } = problem;
  const all = [...reads.keys()].filter((at) => reads[at] !== undefined);
  const earlier = all
    .filter((at) => returned[at]! < invoked[read]!)
    .slice(-neighboursMax)
    .reverse();
  const later = all.filter((at) => invoked[at]! > returned[read]!).slice(0, neighboursMax);
  return [...earlier, ...later].find((neighbour) => {
    const first = Math.min(neighbour, read);
    const second = Math.max(neighbour, read);
    const change = reads[second]!.map((balance, account) => balance - reads[first]![account]!);
    const optional: number[] = [];
    for (let at = 0; at < moves.length && invoked[at]! < returned[second]!; at++) {
      if (invoked[at]! > returned[first]! && returned[at]! < invoked[second]!) applyMove(change, moves[at]!, -1);
      else if (returned[at]! > invoked[first]!) optional.push(at);
    }
    effort.stepsMax = effort.steps + stepsPerNeighbourMax;
    const pool = new TransferPool(problem, optional, effort);
    const before = returned[second]!;
    const countMax = Number.POSITIVE_INFINITY;
    const kinds = pool.latest(before, countMax);
    return optional.length <= poolMax && !pool.explain(change, { countMax, before, kinds, visit: () => true });
  });
};

const neighboursMax = 4;
const stepsPerNeighbourMax = 500_000;
/**
 * The maximum number of transfers to choose from. `explain` recurses once per transfer, so more could overflow the call
 * stack.
 */
export const poolMax = 2_000;
