/*
 * The view of a counter read is the set of additions that the read includes. The view of a final read must contain the
 * view of every read that returned before it. This search chooses a view for each final read, from the last one
 * backwards. All reads that are not final may be out of date, and are called stale reads.
 */

import type { Deadline } from "../deadline.ts";
import { type Decimal, placesMaxOf, unitsOf } from "../decimals.ts";
import { type EndpointOrder, never } from "../endpoint-order.ts";
import type { ExactCounterInput } from "../specifications/collection-operations.ts";
import { type Budget, choicesOf } from "./addition-choices.ts";
import { type CounterOperation, checkCounterSums } from "./counter-interval.ts";
import { firstWhere } from "./first-where.ts";

/**
 * The search for subset sums may take `stepsBase` steps, plus `stepsPerOperation` for each operation of the history.
 */
const stepsBase = 2_000_000;
const stepsPerOperation = 20;
/**
 * Testing a choice of views may take a pass over the history. The number of passes times the number of operations is
 * limited to this value.
 */
const workMax = 2_000_000;
/** The number of passes that is allowed regardless of `workMax`. */
const passesMin = 8;

/**
 * A group of interchangeable additions: they have the same amount and the same `due` read. Additions that were not
 * acknowledged before the last final read are grouped by amount alone. A view always takes the earliest members of a
 * group, because an earlier addition can explain every read that a later addition can.
 */
interface Group {
  readonly amount: bigint;
  /**
   * The index of the first final read that must include these additions, because they were acknowledged before its
   * invocation.
   */
  readonly due: number;
  readonly members: number[];
}

/**
 * An upper limit on the views of the reads that precede one final read. For each group, it is the number of additions
 * that this final read and all later final reads include. A group without an entry has no limit.
 */
type Ceiling = ReadonlyMap<Group, number>;

interface FinalRead {
  readonly at: number;
  /**
   * The groups that this read may include or omit, largest amounts first. The additions that it includes from them must
   * add up to `rest`.
   */
  readonly optional: readonly Group[];
  readonly rest: bigint;
}

const magnitude = ({ amount }: Group): bigint => (amount < 0n ? -amount : amount);

export class FinalViews {
  readonly #order: EndpointOrder<ExactCounterInput, Decimal>;
  readonly #initial: Decimal;
  readonly #finals: FinalRead[] = [];
  /** The operations that returned a sum and are not final reads, in the order of their responses. */
  readonly #stale: readonly number[];
  readonly #ceilings: Ceiling[] = [];
  readonly #budget: Budget;
  #passes: number;
  #isExhaustive = true;
  /** The earliest final read that the search has reached. */
  #deepest: number;

  /** `finals` lists the final reads that have an answer, in invocation order. It must not be empty. */
  constructor(
    order: EndpointOrder<ExactCounterInput, Decimal>,
    initial: Decimal,
    finals: readonly number[],
    deadline: Deadline,
  ) {
    const { operations, byReturn } = order;
    const isFinal = new Set(finals);
    this.#order = order;
    this.#initial = initial;
    this.#stale = [...byReturn].filter((at) => operations[at]!.output !== undefined && !isFinal.has(at));
    this.#budget = { steps: stepsBase + stepsPerOperation * operations.length, deadline };
    this.#passes = Math.max(passesMin, workMax / operations.length);
    this.#deepest = finals.length - 1;
    this.#group(finals);
  }

  /** Whether the views can be chosen so that they explain all reads. Undefined if the search gave up. */
  exist(): boolean | undefined {
    const { steps } = this.#budget;
    if (steps < 0) return undefined;
    if (this.#isGuessRight()) return true;
    this.#budget.steps = steps;
    this.#isExhaustive = true;
    const last = this.#finals.length - 1;
    const path = [this.#ceilingsOf(last)];
    while (path.length > 0 && this.#budget.steps >= 0 && this.#passes >= 0) {
      const level = last + 1 - path.length;
      const { done, value } = path.at(-1)!.next();
      if (done === true) {
        path.pop();
        continue;
      }
      this.#ceilings[level] = value;
      if (this.#withholdsMore(level) && !this.#explainsStaleReads(level)) continue;
      if (level === 0) return true;
      this.#deepest = Math.min(this.#deepest, level - 1);
      path.push(this.#ceilingsOf(level - 1));
    }
    return this.#isExhaustive && this.#budget.steps >= 0 && this.#passes >= 0 ? false : undefined;
  }

  /**
   * After a failed search: the final reads for which no consistent views exist, and the additions that were optional
   * for those reads.
   */
  get conflict(): { readonly reads: readonly number[]; readonly additions: readonly number[] } {
    const finals = this.#finals.slice(this.#deepest);
    const groups = new Set(finals.flatMap(({ optional }) => optional));
    return { reads: finals.map(({ at }) => at), additions: [...groups].flatMap(({ members }) => members) };
  }

  #spend(steps: number): void {
    this.#budget.steps -= steps;
    this.#budget.deadline.spend(1 + steps);
  }

  #group(finals: readonly number[]): void {
    const { operations, invoked, returned } = this.#order;
    const deltas = operations.map(({ input }) => (input.kind === "add" ? input.delta : 0));
    const places = placesMaxOf([this.#initial, ...deltas, ...finals.map((at) => operations[at]!.output!)]);
    const byKey = new Map<string, Group>();
    for (const [at, delta] of deltas.entries()) {
      if (delta === 0) continue;
      const due = firstWhere(finals, (read) => invoked[read]! > returned[at]!);
      const key = `${due} ${delta}`;
      const group = byKey.get(key);
      if (group === undefined) byKey.set(key, { amount: unitsOf(delta, places), due, members: [at] });
      else group.members.push(at);
    }
    const groups = [...byKey.values()];
    const invokedBefore = (rank: number): number => firstWhere(groups, ({ members }) => invoked[members[0]!]! > rank);
    let required = unitsOf(this.#initial, places);
    let pending: readonly Group[] = [];
    let next = 0;
    for (const [level, at] of finals.entries()) {
      const begun = pending.concat(groups.slice(next, invokedBefore(invoked[at]!)));
      next = invokedBefore(invoked[at]!);
      for (const { amount, due, members } of begun) if (due <= level) required += amount * BigInt(members.length);
      pending = begun.filter(({ due }) => due > level);
      const optional = pending.concat(groups.slice(next, invokedBefore(returned[at]!)));
      // Among equal amounts, prefer the addition that is acknowledged sooner: later reads must include it anyway.
      optional.sort((a, b) => Number(magnitude(b) - magnitude(a)) || a.due - b.due);
      this.#finals.push({ at, optional, rest: unitsOf(operations[at]!.output!, places) - required });
      this.#spend(optional.length);
      if (this.#budget.steps < 0) return;
    }
  }

  /**
   * A quick attempt without backtracking. It takes the first possible view of each final read, and checks the stale
   * reads only once. For the last final read it prefers the earliest additions, because they can explain the most
   * reads.
   */
  #isGuessRight(): boolean {
    const { invoked, returned } = this.#order;
    const last = this.#finals.length - 1;
    const { at, optional, rest } = this.#finals[last]!;
    const singles = optional
      .flatMap((group) => group.members.map((member) => ({ group, member, amount: group.amount, count: 1 })))
      .filter(({ member }) => invoked[member]! < returned[at]!)
      .sort((a, b) => a.member - b.member);
    const [choice] = choicesOf(singles, rest, this.#budget);
    if (choice === undefined) return false;
    const counts = new Map(optional.map((group) => [group, 0]));
    for (const [of, { group }] of singles.entries()) counts.set(group, counts.get(group)! + choice[of]!);
    this.#ceilings[last] = counts;
    let isPassNeeded = this.#withholdsMore(last);
    for (let level = last - 1; level >= 0; level--) {
      const [ceiling] = this.#ceilingsOf(level);
      if (ceiling === undefined || this.#budget.steps < 0) return false;
      this.#ceilings[level] = ceiling;
      isPassNeeded ||= this.#withholdsMore(level);
    }
    return !isPassNeeded || this.#explainsStaleReads(0);
  }

  /**
   * Yields one ceiling for each view that the final read at `level` can have, given the views of the later final reads.
   */
  *#ceilingsOf(level: number): Generator<Ceiling, undefined> {
    const { invoked, returned } = this.#order;
    const { at, optional, rest } = this.#finals[level]!;
    const after = this.#ceilings[firstWhere(this.#finals, (later) => invoked[later.at]! > returned[at]!)];
    const stocks = optional.map((group) => {
      const count = firstWhere(group.members, (member) => invoked[member]! > returned[at]!);
      return { amount: group.amount, count: Math.min(count, after?.get(group) ?? count) };
    });
    const kept = stocks.map(({ count }, of) => Math.min(count, this.#ceilings[level + 1]?.get(optional[of]!) ?? count));
    const ceilingOf = (counts: readonly number[]): Ceiling => {
      this.#spend(optional.length);
      return new Map(optional.map((group, of) => [group, Math.min(counts[of]!, kept[of]!)]));
    };
    this.#spend(optional.length);
    // If this read can include every addition that the later final reads include, that view is the best, so try no
    // other.
    const isKept = stocks.reduce((sum, { amount }, of) => sum + amount * BigInt(kept[of]!), 0n) === rest;
    for (const counts of isKept ? [kept] : choicesOf(stocks, rest, this.#budget)) yield ceilingOf(counts);
    return undefined;
  }

  /**
   * Whether the ceiling at `level` is lower than the next ceiling, so that it excludes an addition that a stale read
   * could have seen. Only then must the stale reads be checked again.
   */
  #withholdsMore(level: number): boolean {
    const { invoked, returned } = this.#order;
    const end = invoked[this.#finals[level]!.at]!;
    const latest = this.#stale[firstWhere(this.#stale, (at) => returned[at]! > end) - 1];
    if (latest === undefined) return false;
    return [...this.#ceilings[level]!].some(
      ([group, count]) =>
        count < (this.#ceilings[level + 1]?.get(group) ?? group.members.length) &&
        invoked[group.members[count]!]! < returned[latest]!,
    );
  }

  /**
   * Whether the stale reads are possible under the ceilings from `level` on. If a final read lacks an addition, no
   * earlier read can have seen that addition. The check models this by delaying the addition's invocation to that of
   * the final read.
   */
  #explainsStaleReads(level: number): boolean {
    const { operations, invoked, returned } = this.#order;
    const delayed = invoked.slice();
    const counts = new Map<Group, number>();
    for (let later = this.#finals.length - 1; later >= level; later--) {
      const from = invoked[this.#finals[later]!.at]!;
      for (const [group, count] of this.#ceilings[later]!) {
        for (const member of group.members.slice(count, counts.get(group)))
          delayed[member] = Math.max(delayed[member]!, from);
        counts.set(group, Math.min(count, counts.get(group) ?? count));
      }
    }
    const isFinal = new Set(this.#finals.map(({ at }) => at));
    const others = operations.flatMap(({ process, input, output }, at): CounterOperation | [] => {
      if (isFinal.has(at)) return [];
      const call = { process, input, invokedAt: delayed[at]! };
      return returned[at] === never
        ? call
        : { ...call, returnedAt: returned[at]!, ...(output === undefined ? {} : { output }) };
    });
    this.#passes--;
    const { verdict } = checkCounterSums(others, this.#initial, () => false, this.#budget.deadline);
    if (verdict === "unknown") this.#isExhaustive = false;
    return verdict === "holds";
  }
}
