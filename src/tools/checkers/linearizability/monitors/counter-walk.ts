import type { Deadline } from "../../deadline.ts";
import { never } from "../../endpoint-order.ts";
import type { CounterInput } from "../../specifications/collection-operations.ts";
import {
  CounterFrontier,
  type CounterState,
  effortMax,
  type FrontierLimits,
  lostAddition,
  type PendingOperation,
  type Trail,
} from "./counter-frontier.ts";
import { LostAdditions } from "./lost-additions.ts";
import type { ObservedOperations } from "./monitor.ts";

export type ObservedCounter = ObservedOperations<CounterInput, number>;

/** The maximum number of concurrent operations. Each needs a bit in `CounterState.placed`. */
const slotCount = 24;
/**
 * The search may still revise its latest `commitLag` steps. It therefore waits until a step is older than that before
 * it decides which indeterminate additions the step uses.
 */
const commitLag = 512;
/** The number of events (invocations and responses) between two checkpoints of the search. */
const checkpointInterval = 128;
/**
 * The number of checkpoints kept for retries. One is not enough, because the correct state may have been pruned before
 * the latest checkpoint.
 */
const checkpointsKept = 5;

type Limits = Omit<FrontierLimits, "isGrowing">;
const quick: Limits = { statesMax: 8, triedMax: 512, costMargin: 2 };
const wide: Limits = { statesMax: 384, triedMax: 4_096, costMargin: 8 };
const thorough: Limits = { statesMax: 8_192, triedMax: 8_192, costMargin: Number.POSITIVE_INFINITY };
/**
 * A search state's cost estimates how many indeterminate additions it uses. A read that needs three or more of them
 * adds this fixed cost instead of the exact number.
 */
const manyLostCost = 6;

/** `impossible` means that `operation` cannot be linearized, whatever happened before it. */
export type WalkResult =
  | { readonly kind: "found"; readonly order: readonly number[] }
  | { readonly kind: "impossible"; readonly operation: number }
  | { readonly kind: "undecided" };

interface Checkpoint {
  readonly index: number;
  readonly states: readonly CounterState[];
  readonly pending: readonly (PendingOperation | undefined)[];
}

/**
 * All invocations and responses in time order. The invocation of operation `i` is encoded as `i`, and its response as
 * `~i`.
 */
const endpointsOf = ({ invoked, returned }: ObservedCounter): Int32Array => {
  const ranks = new Float64Array(2 * invoked.length).fill(Number.POSITIVE_INFINITY);
  // Packing rank and index into one number allows a native typed-array sort.
  const factor = invoked.length;
  let count = 0;
  for (let at = 0; at < invoked.length; at++) {
    ranks[count++] = invoked[at]! * factor + at;
    if (returned[at] !== never) ranks[count++] = returned[at]! * factor + at;
  }
  const sorted = ranks.subarray(0, count).sort();
  return Int32Array.from(sorted, (both) => {
    const at = both % factor;
    return Math.floor(both / factor) === invoked[at]! ? at : ~at;
  });
};

/**
 * A beam search for a linearization of a counter history. It processes invocations and responses in time order, and
 * keeps only the few states that use the fewest indeterminate additions. If no state is left, it retries from a
 * checkpoint and keeps more states.
 *
 * Pruning can lose the solution. A violation is therefore reported only if a search without pruning also fails,
 * starting from every state that the counter could have had at the checkpoint.
 */
export class CounterWalk {
  readonly #observed: ObservedCounter;
  readonly #endpoints: Int32Array;
  /**
   * For each operation, its index in `CounterFrontier.pending` while it is in progress; -1 if it is not tracked there.
   */
  readonly #slotOf: Int8Array;
  readonly #lost = new LostAdditions();
  /**
   * The indeterminate additions chosen for each `lostAddition` step. The choice is final for the first
   * `#committedLength` steps.
   */
  readonly #used = new Map<Trail, readonly number[]>();
  #committedLength = 0;
  #lostUntil = 0;
  readonly #deadline: Deadline;
  readonly #isGrowing: boolean;

  constructor(observed: ObservedCounter, deadline: Deadline) {
    this.#observed = observed;
    this.#deadline = deadline;
    this.#endpoints = endpointsOf(observed);
    this.#isGrowing = observed.inputs.every((input) => input.kind === "read" || input.delta >= 0);
    this.#slotOf = new Int8Array(observed.inputs.length).fill(-1);
  }

  run(initial: number): WalkResult {
    if (!this.#assignSlots()) return { kind: "undecided" };
    let frontier = this.#frontier([{ placed: 0, sum: initial, cost: 0, trail: undefined }], [], quick);
    let checkpoints: readonly Checkpoint[] = [];
    for (let index = 0; index < this.#endpoints.length; index++) {
      if (index % checkpointInterval === 0) {
        this.#commit(frontier.states[0]!.trail, commitLag);
        checkpoints = [
          ...checkpoints.slice(1 - checkpointsKept),
          { index, states: frontier.states, pending: frontier.pending.slice() },
        ];
      }
      this.#step(frontier, index, 1);
      if (frontier.states.length > 0) continue;
      const checkpoint = checkpoints.at(-2) ?? checkpoints[0]!;
      let retried = this.#retry(checkpoint, index);
      if (retried.states.length === 0) {
        if (this.#isImpossible(checkpoint, index, initial))
          return { kind: "impossible", operation: ~this.#endpoints[index]! };
        retried = this.#retry(checkpoints[0]!, index);
        if (retried.states.length === 0) return { kind: "undecided" };
      }
      frontier = this.#frontier(retried.states, retried.pending, quick);
    }
    const order = this.#orderOf(frontier.states[0]!.trail);
    return order === undefined ? { kind: "undecided" } : { kind: "found", order };
  }

  /**
   * Chooses actual indeterminate additions for each `lostAddition` placeholder in a trail, and marks them as used. It
   * skips the last `behind` steps, which may still change. Older steps almost never change; if they do, the result is
   * undecided.
   */
  #commit(trail: Trail | undefined, behind: number): void {
    const until = (trail?.length ?? 0) - behind;
    const needed: Trail[] = [];
    for (let step = trail; step !== undefined && step.length > this.#committedLength; step = step.before) {
      if (step.length <= until && step.operation === lostAddition) needed.push(step);
    }
    for (const step of needed.reverse()) {
      const used = this.#lost.use(step.amount, step.rank);
      if (used !== undefined) this.#used.set(step, used);
    }
    this.#committedLength = Math.max(this.#committedLength, until);
  }

  /**
   * Converts a trail of search steps to an order of operations. Returns `undefined` if no indeterminate additions were
   * found for one of its `lostAddition` steps.
   */
  #orderOf(trail: Trail | undefined): readonly number[] | undefined {
    this.#commit(trail, 0);
    const steps: Trail[] = [];
    for (let step = trail; step !== undefined; step = step.before) steps.push(step);
    const order: number[] = [];
    for (const step of steps.reverse()) {
      const done = step.operation === lostAddition ? this.#used.get(step) : [step.operation];
      if (done === undefined) return undefined;
      order.push(...done);
    }
    return order;
  }

  #frontier(
    states: readonly CounterState[],
    pending: readonly (PendingOperation | undefined)[],
    limits: Limits,
  ): CounterFrontier {
    return new CounterFrontier(states, pending, { ...limits, isGrowing: this.#isGrowing }, (amount, effort) => {
      if (this.#lost.hasSingle(amount)) return 1;
      if (effort === 1) return undefined;
      if (this.#lost.hasPair(amount)) return 2;
      return effort > 2 && this.#lost.hasSum(amount) ? manyLostCost : undefined;
    });
  }

  /**
   * Gives each required operation a slot number that no overlapping operation has. Returns false if more than
   * `slotCount` operations overlap.
   */
  #assignSlots(): boolean {
    const free = Array.from({ length: slotCount }, (_, slot) => slotCount - 1 - slot);
    for (const endpoint of this.#endpoints) {
      if (endpoint < 0) {
        if (this.#slotOf[~endpoint]! >= 0) free.push(this.#slotOf[~endpoint]!);
      } else if (this.#isRequired(endpoint)) {
        const slot = free.pop();
        if (slot === undefined) return false;
        this.#slotOf[endpoint] = slot;
      }
    }
    return true;
  }

  /** Indeterminate additions are optional, and reads without a result constrain nothing. */
  #isRequired(at: number): boolean {
    const { inputs, outputs, returned } = this.#observed;
    return returned[at] !== never && (inputs[at]!.kind === "add" || outputs[at] !== undefined);
  }

  #step(frontier: CounterFrontier, index: number, effort: number): void {
    const endpoint = this.#endpoints[index]!;
    this.#deadline.tick();
    if (endpoint < 0) {
      const slot = this.#slotOf[~endpoint]!;
      if (slot >= 0) frontier.return(slot, effort);
      return;
    }
    const { inputs, outputs, returned, invoked } = this.#observed;
    const input = inputs[endpoint]!;
    const delta = input.kind === "add" ? input.delta : undefined;
    if (this.#isRequired(endpoint)) {
      const value = delta === undefined ? outputs[endpoint] : undefined;
      frontier.call(this.#slotOf[endpoint]!, { operation: endpoint, delta, value, returned: returned[endpoint]! });
    } else if (index >= this.#lostUntil) {
      this.#lostUntil = index + 1;
      if (delta !== undefined && delta !== 0) this.#lost.add(endpoint, delta, invoked[endpoint]!);
    }
  }

  /**
   * Repeats the search from a checkpoint up to `#endpoints[to]`, keeping more states. Each attempt allows more
   * indeterminate additions per read than the previous one.
   */
  #retry({ index, states, pending }: Checkpoint, to: number): CounterFrontier {
    for (let effort = 1; ; effort++) {
      const frontier = this.#frontier(states, pending, wide);
      this.#stepTo(frontier, index, to, effort);
      if (frontier.states.length > 0 || effort === effortMax) return frontier;
    }
  }

  /** Processes the invocations and responses from `#endpoints[from]` to `#endpoints[to]`, inclusive. */
  #stepTo(frontier: CounterFrontier, from: number, to: number, effort: number): void {
    for (let index = from; index <= to && frontier.states.length > 0; index++) {
      this.#deadline.check();
      this.#step(frontier, index, effort);
    }
  }

  /**
   * Whether the events between the checkpoint and `to` are impossible to linearize. The test covers every state that
   * the counter could have had at the checkpoint: any value, and any subset of the pending operations already applied.
   */
  #isImpossible({ index, pending }: Checkpoint, to: number, initial: number): boolean {
    const states: CounterState[] = [];
    const bits = pending.reduce((all, one, slot) => (one === undefined ? all : all | (1 << slot)), 0);
    const sum = index === 0 ? initial : Number.NaN;
    // Enumerate all subsets of the pending operations.
    for (let placed = bits; ; placed = (placed - 1) & bits) {
      states.push({ placed, sum, cost: 0, trail: undefined });
      if (placed === 0 || states.length > thorough.statesMax) break;
    }
    if (states.length > thorough.statesMax) return false;
    const frontier = this.#frontier(states, pending, thorough);
    this.#stepTo(frontier, index, to, effortMax);
    return frontier.states.length === 0 && !frontier.isTruncated;
  }
}
