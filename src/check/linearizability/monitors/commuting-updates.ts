/*
 * A fast path for objects whose updates commute and whose reads return their sum, such as a bank. The general search
 * tries every subset of the indeterminate updates. This one moves from read to read, and looks for the smallest set of
 * updates that accounts for the difference between them, using a linear hash to compare sums. It can find a
 * linearization, but cannot prove that there is none.
 *
 * Benchmark: the rows "bank" of `npm run bench -- histories`.
 */

import type { Deadline } from "../../deadline.ts";
import { never } from "../../endpoint-order.ts";
import { illegal } from "../../specifications/specification.ts";
import type { ObservedOperations } from "./monitor.ts";

/**
 * An object whose state can be hashed by addition. The hash of a read's result must equal `initialHash` plus the hashes
 * of all earlier updates, modulo 2^32.
 */
export interface Commuting<State, Input, Output> {
  readonly initial: State;
  /** `undefined` if the initial state is unknown. */
  readonly initialHash: number | undefined;
  isRead(input: Input): boolean;
  hashOf(input: Input, output: Output | undefined): number;
  step(state: State, input: Input, output: Output | undefined): State | typeof illegal;
}

/** The state of the search right after placing a read. */
interface Position<State> {
  readonly state: State;
  readonly hash: number | undefined;
  /**
   * Operations with an index below `called` have been invoked. `open` lists those that may be added to the order next.
   */
  readonly called: number;
  readonly open: readonly number[];
  /** The updates placed since the previous read, followed by this read. */
  readonly placed: readonly number[];
}

/**
 * Before each read, the search tries every subset of the latest `pendingCombined` indeterminate updates. It may add one
 * older indeterminate update to the subset.
 */
const pendingCombined = 3;
/** The maximum backtracking depth, in reads. */
const backtrackReadsMax = 64;
const stepsWithoutProgressMax = 500_000;
const stepsPerOperationMax = 1_000;

function* subsets(items: readonly number[], size: number, from = 0): Generator<readonly number[]> {
  if (size === 0) yield [];
  for (let at = from; size > 0 && at + size <= items.length; at++)
    for (const rest of subsets(items, size - 1, at + 1)) yield [items[at]!, ...rest];
}

class ReadToRead<State, Input, Output> {
  readonly #observed: ObservedOperations<Input, Output>;
  readonly #object: Commuting<State, Input, Output>;
  readonly #deadline: Deadline;
  readonly #hashes: Int32Array;
  readonly #isPlaced: Uint8Array;
  readonly #pendingByHash = new Map<number, number[]>();
  #steps = 0;
  #stepsMax = stepsWithoutProgressMax;

  constructor(
    observed: ObservedOperations<Input, Output>,
    object: Commuting<State, Input, Output>,
    deadline: Deadline,
  ) {
    this.#observed = observed;
    this.#object = object;
    this.#deadline = deadline;
    this.#hashes = Int32Array.from(observed.inputs, (input, at) => object.hashOf(input, observed.outputs[at]));
    this.#isPlaced = new Uint8Array(observed.inputs.length);
    this.#hashes.forEach((hash, at) => {
      if (observed.returned[at] !== never || this.#isRead(at)) return;
      const same = this.#pendingByHash.get(hash) ?? [];
      same.push(at);
      this.#pendingByHash.set(hash, same);
    });
  }

  order(): readonly number[] | undefined {
    const { inputs, returned } = this.#observed;
    const reads = returned.filter((rank, at) => rank !== never && this.#isRead(at)).length;
    const { initial: state, initialHash: hash } = this.#object;
    const choices = [this.#next({ state, hash, called: 0, open: [], placed: [] })];
    const path: (readonly number[])[] = [];
    for (let longest = 0; path.length < reads; ) {
      if (choices.length === 0) return undefined;
      const { value: position } = choices.at(-1)!.next();
      if (position === undefined) {
        choices.pop();
        for (const at of path.pop() ?? []) this.#isPlaced[at] = 0;
        continue;
      }
      for (const at of position.placed) this.#isPlaced[at] = 1;
      if (choices.push(this.#next(position)) > backtrackReadsMax) choices.shift();
      if (path.push(position.placed) <= longest) continue;
      longest++;
      this.#stepsMax = stepsWithoutProgressMax + Math.min(this.#steps, stepsPerOperationMax * position.called);
    }
    return path.flat().concat([...inputs.keys()].filter((at) => returned[at] !== never && this.#isPlaced[at] === 0));
  }

  #isRead(at: number): boolean {
    return this.#object.isRead(this.#observed.inputs[at]!);
  }

  /**
   * Adds to `open` every operation invoked before the response of the next read, and sorts the list by response time.
   */
  #widened({ state, hash, called: before, open: left }: Position<State>): Position<State> {
    const { invoked, returned } = this.#observed;
    const open = left.slice();
    let nextReadReturn = open.reduce((first, at) => (this.#isRead(at) ? Math.min(first, returned[at]!) : first), never);
    let called = before;
    for (; called < invoked.length && invoked[called]! < nextReadReturn; called++) {
      if (this.#isRead(called)) nextReadReturn = Math.min(nextReadReturn, returned[called]!);
      if (!this.#isRead(called) || returned[called] !== never) open.push(called);
    }
    open.sort((a, b) => returned[a]! - returned[b]! || b - a);
    const completed = open.filter((at) => returned[at] !== never).length;
    return { state, hash, called, open: open.slice(0, completed + pendingCombined), placed: [] };
  }

  /**
   * Yields each way to extend the order by some updates and then one read. Extensions with fewer updates come first.
   */
  *#next(before: Position<State>): Generator<Position<State>, undefined> {
    const { invoked, returned } = this.#observed;
    const here = this.#widened(before);
    const updates = here.open.filter((at) => !this.#isRead(at));
    const reads = here.open
      .filter((at) => this.#isRead(at))
      .map((read) => {
        const required = updates.filter((at) => returned[at]! < invoked[read]!);
        const difference = required.reduce(
          (sum, at) => sum - this.#hashes[at]!,
          this.#hashes[read]! - (here.hash ?? 0),
        );
        return { read, required, optional: updates.slice(required.length), difference };
      });
    for (let size = 0; size <= updates.length; size++)
      for (const { read, required, optional, difference } of reads)
        for (const some of subsets(optional, size - required.length)) {
          this.#deadline.tick();
          if (++this.#steps > this.#stepsMax) return;
          const more = this.#closeDifference(here, some.reduce((sum, at) => sum - this.#hashes[at]!, difference) | 0);
          const next = more && this.#after(here, [...required, ...some, ...more], read);
          if (next !== undefined) yield next;
        }
  }

  /**
   * Looks for an older, unused indeterminate update whose hash equals `difference`, the gap between a read's hash and
   * the hash of the state. Returns a list with that update, an empty list if there is no gap, or `undefined` if no
   * update matches.
   */
  #closeDifference({ hash, called, open }: Position<State>, difference: number): readonly number[] | undefined {
    if (difference === 0 || hash === undefined) return [];
    const isFree = (at: number): boolean => at < called && this.#isPlaced[at] === 0 && !open.includes(at);
    const found = this.#pendingByHash.get(difference)?.find(isFree);
    return found === undefined ? undefined : [found];
  }

  #after(here: Position<State>, updates: number[], read: number): Position<State> | undefined {
    const { inputs, outputs, invoked, returned } = this.#observed;
    const placed = [...updates.sort((a, b) => a - b), read];
    const taken = new Set(placed);
    const open = here.open.filter((at) => !taken.has(at));
    if (open.some((at) => returned[at]! < invoked[updates.at(-1) ?? read]!)) return undefined;
    let { state } = here;
    for (const at of placed) {
      const after = this.#object.step(state, inputs[at]!, outputs[at]);
      if (after === illegal) return undefined;
      state = after;
    }
    return { state, hash: this.#hashes[read]!, called: here.called, open, placed };
  }
}

/** Finds an order in which every read is legal, or returns `undefined`. Updates after the last read are not checked. */
export const orderOfCommuting = <State, Input, Output>(
  observed: ObservedOperations<Input, Output>,
  object: Commuting<State, Input, Output>,
  deadline: Deadline,
): readonly number[] | undefined => new ReadToRead(observed, object, deadline).order();
