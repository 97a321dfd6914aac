import { never } from "../../endpoint-order.ts";
import type { Patience } from "../../patience.ts";
import type { CounterInput } from "../../specifications/counter.ts";
import {
  CounterFrontier,
  type CounterState,
  effortMax,
  type FrontierLimits,
  lostAddition,
  type OpenOperation,
  type Trail,
} from "./counter-frontier.ts";
import { LostAdditions } from "./lost-additions.ts";
import type { ObservedOperations } from "./monitor.ts";

/** Calls and answers of a counter. */
export type ObservedCounter = ObservedOperations<CounterInput, number>;

/** Open operations have a bit each. */
const openMax = 24;
/** Steps at the end of a trail that may still turn out to be wrong. */
const settledBehind = 512;
/** Endpoints between two states that are remembered, to begin again from the last but one. */
const stride = 128;
/** The right state may be missing from a checkpoint too, so earlier ones are kept. They lie within `settledBehind`. */
const checkpointsKept = 5;

type Limits = Omit<FrontierLimits, "isGrowing">;
const quick: Limits = { statesMax: 8, triedMax: 512, costMargin: 2 };
const patient: Limits = { statesMax: 384, triedMax: 4_096, costMargin: 8 };
const thorough: Limits = { statesMax: 8_192, triedMax: 8_192, costMargin: Number.POSITIVE_INFINITY };
/** What it costs to explain an amount by more than two lost additions. */
const manyLost = 6;

/** An order was found, or the operation that returned finds no place, whatever came before; or neither. */
export type Walked =
  | { readonly kind: "found"; readonly order: readonly number[] }
  | { readonly kind: "impossible"; readonly operation: number }
  | { readonly kind: "undecided" };

interface Checkpoint {
  readonly index: number;
  readonly states: readonly CounterState[];
  readonly open: readonly (OpenOperation | undefined)[];
}

/** The calls and returns by rank: an operation, or, for a return, its complement. */
const endpointsOf = ({ invoked, returned }: ObservedCounter): Int32Array => {
  const ranks = new Float64Array(2 * invoked.length).fill(Number.POSITIVE_INFINITY);
  // Rank and operation in one number sort quickly.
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

/** Goes through a history with a frontier: quickly where that is enough, and thoroughly around the places where it is not. */
export class CounterWalk {
  readonly #observed: ObservedCounter;
  readonly #endpoints: Int32Array;
  /** By operation: its bit while it is open. */
  readonly #placeOf: Int8Array;
  readonly #lost = new LostAdditions();
  /** By step of a trail: the lost additions that it stands for; and up to which length of trails that is settled. */
  readonly #used = new Map<Trail, readonly number[]>();
  #settled = 0;
  #lostUntil = 0;
  readonly #patience: Patience;
  readonly #isGrowing: boolean;

  constructor(observed: ObservedCounter, patience: Patience) {
    this.#observed = observed;
    this.#patience = patience;
    this.#endpoints = endpointsOf(observed);
    this.#isGrowing = observed.inputs.every((input) => input.kind === "read" || input.delta >= 0);
    this.#placeOf = new Int8Array(observed.inputs.length).fill(-1);
  }

  run(initial: number): Walked {
    if (!this.#givePlaces()) return { kind: "undecided" };
    let frontier = this.#frontier([{ placed: 0, sum: initial, cost: 0, trail: undefined }], [], quick);
    let checkpoints: readonly Checkpoint[] = [];
    for (let index = 0; index < this.#endpoints.length; index++) {
      if (index % stride === 0) {
        this.#settle(frontier.states[0]!.trail, settledBehind);
        checkpoints = [
          ...checkpoints.slice(1 - checkpointsKept),
          { index, states: frontier.states, open: frontier.open.slice() },
        ];
      }
      this.#step(frontier, index, 1);
      if (frontier.states.length > 0) continue;
      const checkpoint = checkpoints.at(-2) ?? checkpoints[0]!;
      let again = this.#again(checkpoint, index);
      if (again.states.length === 0) {
        if (this.#isImpossible(checkpoint, index, initial))
          return { kind: "impossible", operation: ~this.#endpoints[index]! };
        again = this.#again(checkpoints[0]!, index);
        if (again.states.length === 0) return { kind: "undecided" };
      }
      frontier = this.#frontier(again.states, again.open, quick);
    }
    const order = this.#orderOf(frontier.states[0]!.trail);
    return order === undefined ? { kind: "undecided" } : { kind: "found", order };
  }

  /**
   * Uses up the lost additions that a trail needs, but for its last steps: what they add is then no longer there for
   * others. All good trails have the same beginning, nearly always; where not, the order is found to be none.
   */
  #settle(trail: Trail | undefined, behind: number): void {
    const until = (trail?.length ?? 0) - behind;
    const needed: Trail[] = [];
    for (let step = trail; step !== undefined && step.length > this.#settled; step = step.before) {
      if (step.length <= until && step.operation === lostAddition) needed.push(step);
    }
    for (const step of needed.reverse()) {
      const used = this.#lost.use(step.amount, step.rank);
      if (used !== undefined) this.#used.set(step, used);
    }
    this.#settled = Math.max(this.#settled, until);
  }

  /** The operations of a trail; `undefined` where some lost additions that it needs are not found. */
  #orderOf(trail: Trail | undefined): readonly number[] | undefined {
    this.#settle(trail, 0);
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
    open: readonly (OpenOperation | undefined)[],
    limits: Limits,
  ): CounterFrontier {
    return new CounterFrontier(states, open, { ...limits, isGrowing: this.#isGrowing }, (amount, effort) => {
      if (this.#lost.hasSingle(amount)) return 1;
      if (effort === 1) return undefined;
      if (this.#lost.hasPair(amount)) return 2;
      return effort > 2 && this.#lost.hasSum(amount) ? manyLost : undefined;
    });
  }

  /** False where too many operations are open at once. */
  #givePlaces(): boolean {
    const free = Array.from({ length: openMax }, (_, place) => openMax - 1 - place);
    for (const endpoint of this.#endpoints) {
      if (endpoint < 0) {
        if (this.#placeOf[~endpoint]! >= 0) free.push(this.#placeOf[~endpoint]!);
      } else if (this.#isTold(endpoint)) {
        const place = free.pop();
        if (place === undefined) return false;
        this.#placeOf[endpoint] = place;
      }
    }
    return true;
  }

  /** A read without an answer says nothing, and an addition without one need not have happened. */
  #isTold(at: number): boolean {
    const { inputs, outputs, returned } = this.#observed;
    return returned[at] !== never && (inputs[at]!.kind === "add" || outputs[at] !== undefined);
  }

  #step(frontier: CounterFrontier, index: number, effort: number): void {
    const endpoint = this.#endpoints[index]!;
    this.#patience.tick();
    if (endpoint < 0) {
      const place = this.#placeOf[~endpoint]!;
      if (place >= 0) frontier.return(place, effort);
      return;
    }
    const { inputs, outputs, returned, invoked } = this.#observed;
    const input = inputs[endpoint]!;
    const delta = input.kind === "add" ? input.delta : undefined;
    if (this.#isTold(endpoint)) {
      const value = delta === undefined ? outputs[endpoint] : undefined;
      frontier.call(this.#placeOf[endpoint]!, { operation: endpoint, delta, value, returned: returned[endpoint]! });
    } else if (index >= this.#lostUntil) {
      this.#lostUntil = index + 1;
      if (delta !== undefined && delta !== 0) this.#lost.add(endpoint, delta, invoked[endpoint]!);
    }
  }

  /** Goes from a checkpoint to an endpoint once more, with a larger budget. */
  #again({ index, states, open }: Checkpoint, to: number): CounterFrontier {
    for (let effort = 1; ; effort++) {
      const frontier = this.#frontier(states, open, patient);
      this.#stepTo(frontier, index, to, effort);
      if (frontier.states.length > 0 || effort === effortMax) return frontier;
    }
  }

  /** Goes on up to and with an endpoint. */
  #stepTo(frontier: CounterFrontier, from: number, to: number, effort: number): void {
    for (let index = from; index <= to && frontier.states.length > 0; index++) {
      this.#patience.look();
      this.#step(frontier, index, effort);
    }
  }

  /** Whether a return finds no place, whatever the counter showed at a checkpoint and whatever was open had done. */
  #isImpossible({ index, open }: Checkpoint, to: number, initial: number): boolean {
    const states: CounterState[] = [];
    const bits = open.reduce((all, one, place) => (one === undefined ? all : all | (1 << place)), 0);
    const sum = index === 0 ? initial : Number.NaN;
    // Every subset of the bits, from all of them to none.
    for (let placed = bits; ; placed = (placed - 1) & bits) {
      states.push({ placed, sum, cost: 0, trail: undefined });
      if (placed === 0 || states.length > thorough.statesMax) break;
    }
    if (states.length > thorough.statesMax) return false;
    const frontier = this.#frontier(states, open, thorough);
    this.#stepTo(frontier, index, to, effortMax);
    return frontier.states.length === 0 && !frontier.isCut;
  }
}
