import { describe } from "../../../../model/plain/plain.ts";
import { never } from "../../endpoint-order.ts";
import type { SetInput, SetOutput } from "../../specifications/collection-operations.ts";
import { contradiction, type MonitorVerdict, type ObservedOperations, undecided, withFree } from "./monitor.ts";
import { orderByPrecedence } from "./precedence.ts";
import { type Lifetime, none, type Observation, SetLifetimes } from "./set-lifetimes.ts";

type Observed<V> = ObservedOperations<SetInput<V>, SetOutput<V>>;

/** An add or remove, as a node of the precedence graph. */
interface Change<V> {
  readonly node: number;
  readonly lifetime: Lifetime<V>;
}
interface Read<V> {
  readonly node: number;
  readonly members: ReadonlySet<V>;
}

/** The operations still in progress during a sweep through time. Finished ones are removed in occasional batches. */
class ActiveOperations<Item extends { readonly node: number }> {
  readonly #before: readonly number[];
  #items: Item[] = [];
  #pruneAt = 32;

  constructor(before: readonly number[]) {
    this.#before = before;
  }

  add(item: Item, now: number): void {
    if (this.#items.length >= this.#pruneAt) {
      this.#items = this.#items.filter(({ node }) => this.#before[node]! >= now);
      this.#pruneAt = 2 * this.#items.length + 32;
    }
    this.#items.push(item);
  }

  *at(now: number): Iterable<Item> {
    for (const item of this.#items) if (this.#before[item.node]! >= now) yield item;
  }
}

/**
 * Checks a set in which each element is added at most once and removed at most once. An operation that saw an element
 * must come after its add and before its remove. An operation that did not see it must come before the add or after the
 * remove. A topological sort of these constraints and real-time order yields a linearization, and a cycle is a
 * violation.
 *
 * If an operation could come either before the add or after the remove, the monitor guesses. A contradiction that
 * involves a guess leaves the history undecided.
 */
export class ChangingSet<V extends string | number> {
  readonly #observed: Observed<V>;
  readonly #lifetimes: SetLifetimes<V>;
  /**
   * Indexed by graph node: the node's operation, and the start and end of the interval in which it must take effect.
   */
  readonly #operations: number[] = [];
  readonly #after: number[] = [];
  readonly #before: number[] = [];
  readonly #pairs: number[] = [];
  /**
   * Both maps are keyed by graph node. The first holds the element that an add or remove changes. The second holds the
   * result of a membership test.
   */
  readonly #changes = new Map<number, Lifetime<V>>();
  readonly #observations = new Map<number, Observation<V>>();
  readonly #adders = new Map<V, number>();
  readonly #removers = new Map<V, number>();

  constructor(observed: Observed<V>, initial: readonly V[]) {
    this.#observed = observed;
    this.#lifetimes = new SetLifetimes(observed, initial);
  }

  verdict(initial: readonly V[]): MonitorVerdict {
    if (!this.#lifetimes.build()) return undecided;
    const { invoked, returned } = this.#observed;
    for (const lifetime of this.#lifetimes.of.values()) this.#addChanges(lifetime);
    for (const observation of this.#lifetimes.observations) {
      const lifetime = this.#lifetimes.of.get(observation.value);
      const { operation } = observation;
      const node = this.#node(operation, invoked[operation]!, returned[operation]!);
      this.#observations.set(node, observation);
      if (lifetime !== undefined) this.#relate(node, lifetime, observation.isPresent);
    }
    for (const read of this.#lifetimes.reads) this.#node(read, invoked[read]!, returned[read]!);
    this.#relateReads();
    const found = orderByPrecedence({
      after: Float64Array.from(this.#after),
      before: Float64Array.from(this.#before),
      pairs: this.#pairs,
    });
    if (found.kind === "cycle") return this.#contradicting(found.cycle);
    const order = found.order.map((node) => this.#operations[node]!);
    return (
      this.#firstWrongResult(found.order, initial) ?? {
        kind: "holds",
        order: withFree(order, this.#lifetimes.free, this.#observed),
      }
    );
  }

  #node(operation: number, after: number, before: number): number {
    this.#after.push(after);
    this.#before.push(before);
    return this.#operations.push(operation) - 1;
  }

  #addChanges(lifetime: Lifetime<V>): void {
    const { value, adder, remover, addedAfter, addedBefore, removedAfter, removedBefore } = lifetime;
    if (adder !== none) {
      const node = this.#node(adder, addedAfter, addedBefore);
      this.#changes.set(node, lifetime);
      this.#adders.set(value, node);
    }
    if (remover === none) return;
    const node = this.#node(remover, removedAfter, removedBefore);
    this.#changes.set(node, lifetime);
    this.#removers.set(value, node);
    if (adder !== none) this.#pairs.push(this.#adders.get(value)!, node);
  }

  /**
   * Adds the edges for an operation that tested an element. If the element was present, the operation goes between its
   * add and its remove. Otherwise it goes before the add or after the remove.
   */
  #relate(node: number, lifetime: Lifetime<V>, isPresent: boolean): void {
    const adder = this.#adders.get(lifetime.value);
    const remover = this.#removers.get(lifetime.value);
    if (isPresent) {
      if (adder !== undefined) this.#pairs.push(adder, node);
      if (remover !== undefined) this.#pairs.push(node, remover);
    } else if (this.#isBefore(node, lifetime)) {
      if (adder !== undefined) this.#pairs.push(node, adder);
    } else this.#pairs.push(remover!, node);
  }

  #isBefore(node: number, lifetime: Lifetime<V>): boolean {
    if (lifetime.remover === none || this.#before[node]! < lifetime.removedAfter) return true;
    if (lifetime.addedBefore < this.#after[node]!) return false;
    // The operation overlaps both the add and the remove, so it could come before both or after both. Guess one.
    lifetime.isGuessed = true;
    return this.#after[node]! <= lifetime.addedAfter;
  }

  /**
   * Adds edges between each read of the whole set and the adds and removes concurrent with it. All other adds and
   * removes are already ordered with the read by real time.
   */
  #relateReads(): void {
    const changes = new ActiveOperations<Change<V>>(this.#before);
    const reads = new ActiveOperations<Read<V>>(this.#before);
    const { inputs, outputs } = this.#observed;
    const nodes = Int32Array.from(this.#operations.keys()).sort((a, b) => this.#after[a]! - this.#after[b]!);
    for (const node of nodes) {
      const now = this.#after[node]!;
      const lifetime = this.#changes.get(node);
      if (lifetime !== undefined) {
        for (const read of reads.at(now)) this.#relate(read.node, lifetime, read.members.has(lifetime.value));
        changes.add({ node, lifetime }, now);
      } else if (inputs[this.#operations[node]!]!.kind === "read") {
        const members = new Set(outputs[this.#operations[node]!] as readonly V[]);
        for (const change of changes.at(now)) this.#relate(node, change.lifetime, members.has(change.lifetime.value));
        reads.add({ node, members }, now);
      }
    }
  }

  #contradicting(cycle: readonly number[]): MonitorVerdict {
    const lifetimes = cycle.map((node) => this.#changes.get(node)).filter((lifetime) => lifetime !== undefined);
    if (lifetimes.some(({ isGuessed }) => isGuessed)) return undecided;
    const operations = cycle.map((node) => this.#operations[node]!);
    const sentence = `${operations.length} operations form a cycle: real-time order and the observed results require each to precede another`;
    return contradiction([...operations, ...lifetimes.flatMap((lifetime) => this.#evidence(lifetime))], sentence);
  }

  /**
   * The operations that added and removed an element. If either is indeterminate, the result also includes the
   * operation that proves it took effect.
   */
  #evidence({ adder, remover, firstSeen, missed }: Lifetime<V>): readonly number[] {
    const { returned } = this.#observed;
    const isIndeterminate = (operation: number): boolean => operation !== none && returned[operation] === never;
    return [
      adder,
      remover,
      ...(isIndeterminate(adder) ? [firstSeen] : []),
      ...(isIndeterminate(remover) ? [missed] : []),
    ].filter((operation) => operation !== none);
  }

  /**
   * Replays an order and reports the first wrong result. The graph alone is not enough, because it only checks each
   * read against concurrent adds and removes.
   */
  #firstWrongResult(order: readonly number[], initial: readonly V[]): MonitorVerdict | undefined {
    const members = new Set(initial);
    for (const node of order) {
      const lifetime = this.#changes.get(node);
      const operation = this.#operations[node]!;
      if (lifetime !== undefined) {
        if (operation === lifetime.adder) members.add(lifetime.value);
        else members.delete(lifetime.value);
        continue;
      }
      const observation = this.#observations.get(node);
      const wrong = observation === undefined ? this.#wrongIn(operation, members) : observation.value;
      if (
        wrong === undefined ||
        (observation !== undefined && members.has(observation.value) === observation.isPresent)
      )
        continue;
      return this.#wrong(operation, wrong, !members.has(wrong));
    }
    return undefined;
  }

  /** A value that a read wrongly includes, omits or repeats. */
  #wrongIn(read: number, members: ReadonlySet<V>): V | undefined {
    const shown = this.#observed.outputs[read] as readonly V[];
    const unexpected = shown.find((value) => !members.has(value));
    if (unexpected !== undefined || shown.length === members.size) {
      if (unexpected !== undefined || new Set(shown).size === shown.length) return unexpected;
    }
    const once = new Set(shown);
    return [...members].find((value) => !once.has(value)) ?? shown.find((value, at) => shown.indexOf(value) !== at);
  }

  #wrong(operation: number, value: V, isShown: boolean): MonitorVerdict {
    const { invoked, returned } = this.#observed;
    const lifetime = this.#lifetimes.of.get(value);
    const what = `${this.#observed.inputs[operation]!.kind} ${isShown ? "shows" : "misses"} ${describe(value)}`;
    if (lifetime === undefined) return contradiction([operation], `a ${what}, which no client added`);
    const all = [operation, ...this.#evidence(lifetime)];
    if (lifetime.isGuessed) return undecided;
    if (isShown) {
      if (returned[operation]! < lifetime.addedAfter) return contradiction(all, `a ${what} before it was added`);
      if (lifetime.removedBefore < invoked[operation]!) return contradiction(all, `a ${what} after it was removed`);
      return undecided;
    }
    const isPresent = lifetime.addedBefore < invoked[operation]! && returned[operation]! < lifetime.removedAfter;
    return isPresent ? contradiction(all, `a ${what}, which was in the set`) : undecided;
  }
}
