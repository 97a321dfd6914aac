import { never } from "../../endpoint-order.ts";
import type { SetInput, SetOutput } from "../../specifications/collection-operations.ts";
import type { ObservedOperations } from "./monitor.ts";

/** Stands for a missing operation. For example, no operation added an initial element. */
export const none = -1;

/** Bounds on when an element was added and removed. Operations are indices, and times are ranks. */
export interface Lifetime<V> {
  readonly value: V;
  adder: number;
  remover: number;
  addedAfter: number;
  addedBefore: number;
  removedAfter: number;
  removedBefore: number;
  /** The first and last operations, in invocation order, that observed the element. */
  firstSeen: number;
  lastSeen: number;
  /** The first operation that found the element absent after it was added. */
  missed: number;
  /**
   * True if the monitor had to guess the order of this element's operations. A contradiction that involves the element
   * then does not prove a violation.
   */
  isGuessed: boolean;
}

/** An operation that revealed whether one element is present. */
export interface Observation<V> {
  readonly operation: number;
  readonly value: V;
  readonly isPresent: boolean;
}

type Observed<V> = ObservedOperations<SetInput<V>, SetOutput<V>>;

const endOfTime = Number.POSITIVE_INFINITY;

/** Derives each element's lifetime, for a set whose elements are added at most once and removed at most once. */
export class SetLifetimes<V extends string | number> {
  readonly #observed: Observed<V>;
  readonly #removers = new Map<V, number>();
  readonly of: Map<V, Lifetime<V>> = new Map();
  /** The reads of the whole set whose result is known, in invocation order. */
  readonly reads: number[] = [];
  readonly observations: Observation<V>[] = [];
  /** Completed operations that neither change nor observe the set, and so fit anywhere. */
  readonly free: number[] = [];

  constructor(observed: Observed<V>, initial: readonly V[]) {
    this.#observed = observed;
    for (const value of initial) this.#begin(value, none);
  }

  /** Computes the lifetimes. Returns false if an element is added twice or removed twice. */
  build(): boolean {
    const { inputs } = this.#observed;
    for (let at = 0; at < inputs.length; at++) if (!this.#classify(inputs[at]!, at)) return false;
    for (const [value, remover] of this.#removers) {
      const lifetime = this.of.get(value);
      if (lifetime !== undefined) lifetime.remover = remover;
      else if (this.#hasReturned(remover)) this.#withoutAdder(value, remover);
    }
    for (const { operation, value, isPresent } of this.observations) if (isPresent) this.#seen(value, operation);
    for (const read of this.reads) {
      for (const value of this.#observed.outputs[read] as readonly V[]) this.#seen(value, read);
    }
    for (const lifetime of this.of.values()) this.#boundAddition(lifetime);
    for (const observation of this.observations) this.#missed(observation);
    const missed = this.#missedReads();
    for (const lifetime of this.of.values()) this.#boundRemoval(lifetime, missed.get(lifetime.value));
    this.free.sort((a, b) => a - b);
    return true;
  }

  #begin(value: V, adder: number): void {
    const isInitial = adder === none;
    this.of.set(value, {
      value,
      adder,
      remover: none,
      addedAfter: isInitial ? -1 : this.#observed.invoked[adder]!,
      addedBefore: isInitial ? -1 : this.#observed.returned[adder]!,
      removedAfter: endOfTime,
      removedBefore: endOfTime,
      firstSeen: none,
      lastSeen: none,
      missed: none,
      isGuessed: false,
    });
  }

  #hasReturned(operation: number): boolean {
    return this.#observed.returned[operation] !== never;
  }

  #classify(input: SetInput<V>, at: number): boolean {
    const output = this.#hasReturned(at) ? this.#observed.outputs[at] : undefined;
    if (input.kind === "read" || input.kind === "contains") {
      if (output === undefined) {
        if (this.#hasReturned(at)) this.free.push(at);
      } else if (input.kind === "read") this.reads.push(at);
      else this.observations.push({ operation: at, value: input.value, isPresent: output === true });
      return true;
    }
    const { kind, value } = input;
    if (output === false) {
      this.observations.push({ operation: at, value, isPresent: kind === "add" });
      return true;
    }
    if (kind === "remove") {
      if (this.#removers.has(value)) return false;
      this.#removers.set(value, at);
      return true;
    }
    if (this.of.has(value)) return false;
    this.#begin(value, at);
    return true;
  }

  /**
   * Handles a remove of an element that was never added. If the remove returned true, it claims that the element was
   * present, which is later reported as a violation. Otherwise the remove is legal at any point.
   */
  #withoutAdder(value: V, remover: number): void {
    if (this.#observed.outputs[remover] === true)
      this.observations.push({ operation: remover, value, isPresent: true });
    else this.free.push(remover);
  }

  #seen(value: V, operation: number): void {
    const lifetime = this.of.get(value);
    if (lifetime === undefined) return;
    if (lifetime.firstSeen === none || operation < lifetime.firstSeen) lifetime.firstSeen = operation;
    lifetime.lastSeen = Math.max(lifetime.lastSeen, operation);
  }

  #missed({ operation, value, isPresent }: Observation<V>): void {
    const lifetime = this.of.get(value);
    if (isPresent || lifetime === undefined || lifetime.missed !== none) return;
    if (this.#observed.invoked[operation]! > lifetime.addedBefore) lifetime.missed = operation;
  }

  #boundAddition(lifetime: Lifetime<V>): void {
    const { adder, remover, value, firstSeen } = lifetime;
    if (adder === none || this.#hasReturned(adder)) return;
    const isRemoved = remover !== none && this.#observed.outputs[remover] === true;
    if (firstSeen === none && !isRemoved) {
      // The element was never observed, so assume that the indeterminate add did not happen.
      if (remover !== none && this.#hasReturned(remover)) this.free.push(remover);
      this.of.delete(value);
      return;
    }
    lifetime.firstSeen = firstSeen === none ? remover : firstSeen;
    lifetime.addedBefore = this.#observed.returned[lifetime.firstSeen]!;
  }

  /**
   * For each element with an indeterminate remove, finds the first read that started after the element was added and
   * does not contain it. Each result is an index into `reads`, or `reads.length` if there is no such read.
   */
  #missedReads(): ReadonlyMap<V, number> {
    const missed = new Map<V, number>();
    for (const { value, remover, addedBefore } of this.of.values()) {
      if (remover !== none && !this.#hasReturned(remover)) missed.set(value, this.#firstReadAfter(addedBefore));
    }
    if (missed.size === 0) return missed;
    for (const [place, read] of this.reads.entries()) {
      for (const value of this.#observed.outputs[read] as readonly V[]) {
        if (missed.get(value) === place) missed.set(value, place + 1);
      }
    }
    return missed;
  }

  #boundRemoval(lifetime: Lifetime<V>, missedRead: number | undefined): void {
    const { invoked, returned, outputs } = this.#observed;
    const { remover } = lifetime;
    if (remover === none) return;
    if (this.#hasReturned(remover)) {
      const isBefore = returned[remover]! < lifetime.addedAfter;
      const isAfter = invoked[remover]! > lifetime.addedBefore;
      if (outputs[remover] !== true && !isAfter) {
        const isSeenLater = lifetime.lastSeen !== none && invoked[lifetime.lastSeen]! > returned[remover]!;
        lifetime.isGuessed = !isBefore;
        if (isBefore || isSeenLater) {
          lifetime.remover = none;
          this.observations.push({ operation: remover, value: lifetime.value, isPresent: false });
          return;
        }
      }
    } else {
      const read = this.reads[missedRead ?? this.reads.length] ?? none;
      if (lifetime.missed === none || (read !== none && read < lifetime.missed)) lifetime.missed = read;
      if (lifetime.missed === none) {
        // No later operation found the element absent, so assume that the indeterminate remove did not happen. This is
        // a guess: a read that overlaps the add may have taken effect after both the add and the remove.
        lifetime.remover = none;
        lifetime.isGuessed = true;
        return;
      }
    }
    const end = this.#hasReturned(remover) ? remover : lifetime.missed;
    lifetime.removedAfter = Math.max(invoked[remover]!, lifetime.addedAfter);
    lifetime.removedBefore = returned[end]!;
    lifetime.addedBefore = Math.min(lifetime.addedBefore, lifetime.removedBefore);
  }

  /** The position in `reads` of the first read invoked after `rank`. */
  #firstReadAfter(rank: number): number {
    const { invoked } = this.#observed;
    let low = 0;
    let high = this.reads.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (invoked[this.reads[middle]!]! < rank) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
