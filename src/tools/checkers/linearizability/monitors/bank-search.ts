/*
 * A specialized search for a linearization of a bank history. The general search tries every subset of the
 * indeterminate transfers. This search instead moves from one read to the next, and looks for transfers that explain
 * the difference between their balances.
 *
 * It is a best-first search: it always extends the position that has used the fewest indeterminate transfers relative
 * to the number of reads placed. Positions are postponed rather than discarded, so running out of positions proves that
 * there is no linearization.
 *
 * Benchmark: the rows "bank" of `npm run bench -- histories`.
 */

import type { Deadline } from "../../deadline.ts";
import { never } from "../../endpoint-order.ts";
import { RankQueue } from "../../transactions/rank-queue.ts";
import { applyMove, type BankProblem, Effort } from "./bank-problem.ts";
import { fundedOrder } from "./funded-order.ts";
import { contradictingNeighbour, poolMax, TransferPool } from "./transfer-pool.ts";

/**
 * For `impossible`, `read` is the read that cannot be linearized, and `neighbour` is a read shortly before or after it.
 */
export type BankResult =
  | { readonly kind: "found"; readonly order: readonly number[] }
  | { readonly kind: "impossible"; readonly read: number; readonly neighbour: number | undefined }
  | { readonly kind: "undecided" };

/**
 * The indeterminate transfers used so far, as a linked list from the latest backwards. Positions share the tails of
 * their lists.
 */
interface Used {
  readonly transfer: number;
  readonly count: number;
  readonly rest: Used | undefined;
}

/** The state of the search right after placing a read. */
interface Position {
  readonly parent: Position | undefined;
  /** The transfers placed since the previous read, followed by this read. */
  readonly placed: readonly number[];
  /** The number of reads placed. */
  readonly depth: number;
  readonly balances: readonly number[] | undefined;
  /**
   * The number of operations that were invoked before `horizon`. `horizon` is the rank of the earliest response among
   * the reads that are not placed yet.
   */
  readonly called: number;
  readonly horizon: number;
  /** The operations among the first `called` that have a response but are not placed yet, sorted by response. */
  readonly open: readonly number[];
  readonly used: Used | undefined;
  /** The index of the next entry of `stages` to try. */
  stage: number;
}

/** A position is extended in stages, each of which allows more indeterminate transfers before the next read. */
const stages: readonly { readonly countMax: number; readonly kindsMax: number; readonly cost: number }[] = [
  { countMax: 0, kindsMax: 0, cost: 0 },
  { countMax: 1, kindsMax: 0, cost: 1 },
  { countMax: 2, kindsMax: 32, cost: 2 },
  { countMax: 3, kindsMax: 16, cost: 3 },
  { countMax: 5, kindsMax: 16, cost: 5 },
  { countMax: 3, kindsMax: 512, cost: 7 },
  { countMax: 8, kindsMax: 32, cost: 10 },
  { countMax: Number.POSITIVE_INFINITY, kindsMax: Number.POSITIVE_INFINITY, cost: 16 },
];

/**
 * After this many steps without progress, the search tests whether the read at which it is stuck directly contradicts a
 * nearby read.
 */
const stepsBeforeComparing = 100_000;
const stepsWithoutProgressMax = 30_000_000;
const positionsPerReadMax = 4;
const positionsExtraMax = 500_000;

const countOf = (used: Used | undefined): number => used?.count ?? 0;

/** Takes two linked lists that share a tail, and returns the transfers that each list has in front of that tail. */
const ownParts = (first: Used | undefined, second: Used | undefined): readonly [number[], number[]] => {
  const parts: [number[], number[]] = [[], []];
  const lists = [first, second];
  while (lists[0] !== lists[1]) {
    const side = countOf(lists[0]) >= countOf(lists[1]) ? 0 : 1;
    parts[side].push(lists[side]!.transfer);
    lists[side] = lists[side]!.rest;
  }
  return parts;
};

const isSame = (a: readonly number[] = [], b: readonly number[] = []): boolean =>
  a.length === b.length && a.every((item, at) => item === b[at]);

/**
 * Whether `known` makes `position` redundant: it has placed the same completed operations and has the same balances,
 * but has used only a subset of the indeterminate transfers.
 */
const dominates = (known: Position, position: Position): boolean => {
  if (known.called !== position.called || countOf(known.used) > countOf(position.used)) return false;
  if (!isSame(known.open, position.open) || !isSame(known.balances, position.balances)) return false;
  const [own, others] = ownParts(known.used, position.used);
  return own.every((transfer) => others.includes(transfer));
};

class BankSearch {
  readonly #problem: BankProblem;
  readonly #deadline: Deadline;
  readonly #effort: Effort;
  readonly #pool: TransferPool;
  readonly #readCount: number;
  /**
   * The number of indeterminate transfers that a position may use per placed read without losing priority. It is more
   * than a correct history needs per read on average.
   */
  readonly #credit: number;
  readonly #positions: Position[] = [];
  readonly #ranks: number[] = [];
  readonly #queue = new RankQueue(this.#ranks);
  readonly #seen = new Map<number, Position[]>();
  /** The transfers that are currently marked as used in `#pool`. */
  #used: Used | undefined;
  /** Becomes false once the search skips a position that might have led to a linearization. */
  #isExhaustive = true;

  constructor(problem: BankProblem, deadline: Deadline) {
    const { moves, reads, returned } = problem;
    const indeterminate = [...moves.keys()].filter((at) => returned[at] === never);
    this.#problem = problem;
    this.#deadline = deadline;
    this.#effort = new Effort(deadline, stepsWithoutProgressMax);
    this.#pool = new TransferPool(problem, indeterminate, this.#effort);
    this.#readCount = reads.filter((read) => read !== undefined).length;
    this.#credit = Math.max(0.25, (3 * this.#pool.countBefore(never)) / Math.max(1, this.#readCount));
  }

  run(): BankResult {
    this.#add(undefined, [], undefined);
    let deepest = this.#positions[0]!;
    let compareAt = stepsBeforeComparing;
    const positionsMax = positionsExtraMax + positionsPerReadMax * this.#readCount;
    while (this.#queue.size > 0 && !this.#effort.isSpent && this.#positions.length < positionsMax) {
      const index = this.#queue.pop();
      const position = this.#positions[index]!;
      this.#restore(position.used);
      const order = position.depth === this.#readCount ? this.#finish(position) : this.#extend(position, index);
      if (order !== undefined) return { kind: "found", order };
      if (position.depth > deepest.depth) {
        deepest = position;
        compareAt = this.#effort.steps + stepsBeforeComparing;
        this.#effort.stepsMax = this.#effort.steps + stepsWithoutProgressMax;
      } else if (this.#effort.steps > compareAt) {
        compareAt = Number.POSITIVE_INFINITY;
        const result = this.#compared(deepest);
        if (result !== undefined) return result;
      }
    }
    const isExhausted = this.#queue.size === 0 && !this.#effort.isSpent && this.#isExhaustive;
    const read = this.#openReads(deepest)[0]!;
    return (
      this.#compared(deepest) ??
      (isExhausted ? { kind: "impossible", read, neighbour: deepest.placed.at(-1) } : { kind: "undecided" })
    );
  }

  #openReads({ open }: Position): readonly number[] {
    return open.filter((at) => this.#problem.reads[at] !== undefined);
  }

  #compared(position: Position): BankResult | undefined {
    const [read] = this.#openReads(position);
    if (read === undefined) return undefined;
    const neighbour = contradictingNeighbour(this.#problem, read, new Effort(this.#deadline, 0));
    return neighbour === undefined ? undefined : { kind: "impossible", read, neighbour };
  }

  #restore(used: Used | undefined): void {
    if (used === this.#used) return;
    const [dropped, taken] = ownParts(this.#used, used);
    for (const transfer of dropped) this.#pool.use(transfer, -1);
    for (const transfer of taken) this.#pool.use(transfer, 1);
    this.#effort.spend(dropped.length + taken.length);
    this.#used = used;
  }

  #add(parent: Position | undefined, placed: readonly number[], used: Used | undefined): void {
    const { reads, invoked, returned, initial } = this.#problem;
    const open = parent?.open.filter((at) => !placed.includes(at)) ?? [];
    let horizon = returned[open.find((at) => reads[at] !== undefined) ?? -1] ?? never;
    let called = parent?.called ?? 0;
    for (; called < invoked.length && invoked[called]! < horizon; called++) {
      if (reads[called] !== undefined) horizon = Math.min(horizon, returned[called]!);
      if (returned[called] !== never) open.push(called);
    }
    open.sort((a, b) => returned[a]! - returned[b]!);
    const balances = parent === undefined ? initial : reads[placed.at(-1)!];
    const position = {
      parent,
      placed,
      depth: (parent?.depth ?? -1) + 1,
      balances,
      called,
      horizon,
      open,
      used,
      stage: 0,
    };
    const hash = open.reduce((sum, at) => Math.imul(sum, 31) + at, called) & 0x3fffffff;
    const similar = this.#seen.get(hash);
    this.#effort.spend(open.length + (similar?.length ?? 0));
    if (similar?.some((known) => dominates(known, position)) === true) return;
    if (similar === undefined) this.#seen.set(hash, [position]);
    else similar.push(position);
    this.#enqueue(this.#positions.push(position) - 1);
  }

  #enqueue(index: number): void {
    const { used, stage, depth } = this.#positions[index]!;
    this.#ranks[index] = countOf(used) + stages[stage]!.cost - this.#credit * depth;
    this.#queue.push(index);
  }

  /**
   * Places one more read after `position`, in every way that the position's current stage allows, and queues the
   * resulting positions.
   */
  #extend(position: Position, index: number): undefined {
    const { reads, invoked, returned } = this.#problem;
    const { open, balances, horizon, used } = position;
    const candidates = this.#openReads(position);
    // If a read shows the current balances and no unplaced operation must precede it, placing it first loses no
    // solution.
    const free = candidates.find((at) => isSame(reads[at], balances) && invoked[at]! < returned[open[0]!]!);
    if (free !== undefined) return void this.#add(position, [free], used);
    const unused = this.#pool.countBefore(horizon) - countOf(used);
    const { countMax, kindsMax } = stages[position.stage]!;
    if (countMax > poolMax && unused > poolMax) this.#isExhaustive = false;
    else for (const read of candidates) this.#reach(position, read, countMax, this.#pool.latest(horizon, kindsMax));
    const isComplete = balances === undefined || (unused <= countMax && unused <= Math.max(1, kindsMax));
    if (isComplete) return undefined;
    position.stage++;
    if (position.stage < stages.length) this.#enqueue(index);
    return undefined;
  }

  /**
   * Tries to place `read` next. For each set of completed transfers that may precede the read, it asks the pool for
   * indeterminate transfers that explain the remaining difference.
   */
  #reach(position: Position, read: number, countMax: number, kinds: ReturnType<TransferPool["latest"]>): void {
    const { moves, reads, invoked, returned } = this.#problem;
    const { balances, open, horizon } = position;
    const transfers = open.filter((at) => reads[at] === undefined);
    const chosen = transfers.filter((at) => returned[at]! < invoked[read]!);
    const lowerOf = (at: number): number => Math.min(moves[at]!.from, moves[at]!.to);
    const optional = transfers.slice(chosen.length).sort((a, b) => lowerOf(a) - lowerOf(b));
    const change = reads[read]!.map((balance, account) => balance - (balances?.[account] ?? 0));
    for (const at of chosen) applyMove(change, moves[at]!, -1);
    // For each account, the index of the last transfer in `optional` that touches it. Beyond that index, only
    // indeterminate transfers from the pool can still change the account's balance.
    const lastOf = change.map(() => -1);
    for (const [index, at] of optional.entries()) {
      lastOf[moves[at]!.from] = index;
      lastOf[moves[at]!.to] = index;
    }
    const visit = (taken: readonly number[]): boolean => {
      this.#place(position, chosen, taken, read);
      return false;
    };
    const choose = (index: number, latestCall: number, before: number): void => {
      if (latestCall > before || !this.#effort.spend()) return;
      let unsettled = 0;
      for (let account = 0; account < change.length; account++)
        if (change[account] !== 0 && lastOf[account]! < index) unsettled++;
      if (balances !== undefined && unsettled > 2 * countMax) return;
      const at = optional[index];
      if (at === undefined)
        return void (balances === undefined
          ? visit([])
          : this.#pool.explain(change, { countMax, before, kinds, visit }));
      choose(index + 1, latestCall, Math.min(before, returned[at]!));
      applyMove(change, moves[at]!, -1);
      chosen.push(at);
      choose(index + 1, Math.max(latestCall, invoked[at]!), before);
      chosen.pop();
      applyMove(change, moves[at]!, 1);
    };
    if (optional.length > poolMax) this.#isExhaustive = false;
    else choose(0, -1, horizon);
  }

  #place(position: Position, completed: readonly number[], indeterminate: readonly number[], read: number): void {
    const transfers = [...completed, ...indeterminate];
    let { balances, used } = position;
    if (balances === undefined) {
      const implied = [...this.#problem.reads[read]!];
      for (const at of transfers) applyMove(implied, this.#problem.moves[at]!, -1);
      balances = implied;
    }
    const order = fundedOrder(this.#problem, balances, transfers, this.#effort);
    for (const transfer of indeterminate) used = { transfer, count: countOf(used) + 1, rest: used };
    if (order === undefined) this.#isExhaustive = false;
    else this.#add(position, [...order, read], used);
  }

  /**
   * Orders the transfers that follow the last read, and returns the complete order. Returns undefined if that fails.
   */
  #finish(last: Position): readonly number[] | undefined {
    const { balances, open } = last;
    const spare = this.#pool.latest(never, poolMax / 4).map(({ members, used }) => members[used]!);
    const rest =
      balances === undefined
        ? open.toSorted((a, b) => a - b)
        : fundedOrder(this.#problem, balances, open, this.#effort, spare);
    if (rest === undefined) {
      this.#isExhaustive = false;
      return undefined;
    }
    const parts = [rest];
    for (let position: Position | undefined = last; position !== undefined; position = position.parent)
      parts.push(position.placed);
    return parts.reverse().flat();
  }
}

/** Finds a linearization of a bank history whose reads all have the right total, or shows that there is none. */
export const searchBank = (problem: BankProblem, deadline: Deadline): BankResult => {
  const result = new BankSearch(problem, deadline).run();
  if (result.kind !== "undecided" || problem.floors === undefined) return result;
  // If overdrafts are forbidden, the search may miss an order. But if no order exists even with overdrafts allowed, the
  // history is certainly violated.
  const lenient = new BankSearch({ ...problem, floors: undefined }, deadline).run();
  return lenient.kind === "impossible" ? lenient : result;
};
