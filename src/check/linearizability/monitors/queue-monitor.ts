import { describe } from "../../../model/plain/plain.ts";
import { never } from "../../endpoint-order.ts";
import type { QueueInput } from "../../specifications/queue.ts";
import {
  contradiction,
  type Monitor,
  type MonitorVerdict,
  type ObservedOperations,
  type SequentialObject,
  undecided,
} from "./monitor.ts";
import { atTheEnd, none, orderOfValues, type QueueValue, sortedBy, take } from "./queue-values.ts";

type Observed<V> = ObservedOperations<QueueInput<V>, V | null>;

/** Names the drain that a dequeue is part of: one call whose dequeues keep their order. */
type DrainOf<V> = (input: QueueInput<V>) => number | undefined;

/**
 * Decides a queue into which every value is put once: whether there is an order of the values that keeps the real time of
 * their enqueues and of their dequeues (Henzinger, Sezgin and Vafeiadis 2013; Bouajjani, Emmi, Enea and Hamza 2015). A
 * dequeue that found the queue empty counts as a value that was enqueued and dequeued at one moment, at which no other
 * value is certain to be in the queue. A value that is overtaken was taken by a dequeue without an answer.
 */
class DistinctValues<V extends string | number | boolean> {
  readonly #observed: Observed<V>;
  readonly #values: QueueValue[] = [];
  readonly #valueOf = new Map<V, QueueValue>();
  /** Dequeues that found the queue empty, and those without an answer. */
  readonly #empties: number[] = [];
  readonly #lost: number[] = [];
  readonly #drainOf: DrainOf<V>;
  /** By drain: the last value that it took, and the one whose enqueue was called last. */
  readonly #drains = new Map<number | undefined, { readonly last: QueueValue; readonly newest: QueueValue }>();

  constructor(observed: Observed<V>, initial: readonly V[], drainOf: DrainOf<V>) {
    this.#drainOf = drainOf;
    this.#observed = observed;
    for (const [place, value] of initial.entries())
      this.#add(value, none, place - initial.length, place - initial.length);
  }

  verdict(): MonitorVerdict {
    const { inputs, outputs, invoked, returned } = this.#observed;
    if (this.#valueOf.size < this.#values.length) return undecided;
    for (let at = 0; at < inputs.length; at++) {
      const input = inputs[at]!;
      if (input.kind !== "enqueue") continue;
      if (this.#valueOf.has(input.value)) return undecided;
      this.#add(input.value, at, invoked[at]!, returned[at]!);
    }
    for (let at = 0; at < inputs.length; at++) {
      if (inputs[at]!.kind !== "dequeue") continue;
      const output = outputs[at];
      if (returned[at] === never) this.#lost.push(at);
      else if (output === undefined) return undecided;
      else if (output === null) this.#empties.push(at);
      else {
        const fault = this.#taken(output, at);
        if (fault !== undefined) return fault;
      }
    }
    return this.#overtaken() ?? this.#ordered();
  }

  #add(value: V, enqueue: number, enqueuedAfter: number, enqueuedBefore: number): void {
    const added = {
      enqueue,
      dequeue: none,
      enqueuedAfter,
      enqueuedBefore,
      dequeuedAfter: atTheEnd,
      dequeuedBefore: atTheEnd,
      relations: 0,
    };
    this.#values.push(added);
    this.#valueOf.set(value, added);
  }

  #taken(output: V, dequeue: number): MonitorVerdict | undefined {
    const value = this.#valueOf.get(output);
    const told = `dequeue → ${describe(output)}`;
    if (value === undefined) return contradiction([dequeue], `${told}: no client enqueued it`);
    if (value.dequeue !== none) {
      return contradiction(this.#operationsOf([value], dequeue), `${told} was answered twice, and enqueued once`);
    }
    if (this.#observed.returned[dequeue]! < value.enqueuedAfter) {
      return contradiction([dequeue, value.enqueue], `${told} had returned before the value was enqueued`);
    }
    take(value, dequeue, this.#observed);
    return this.#drained(value);
  }

  #drained(value: QueueValue): MonitorVerdict | undefined {
    const drain = this.#drainOf(this.#observed.inputs[value.dequeue]!);
    if (drain === undefined) return undefined;
    const newest = this.#drains.get(drain)?.newest ?? value;
    if (value.enqueuedBefore < newest.enqueuedAfter) {
      return contradiction(this.#operationsOf([value, newest]), "a drain returns a value before an older one");
    }
    this.#follow(value);
    this.#drains.set(drain, { last: value, newest: value.enqueuedAfter > newest.enqueuedAfter ? value : newest });
    return undefined;
  }

  /** Puts a value after the one that its drain took before, if there is one. */
  #follow(value: QueueValue): void {
    const last = this.#drains.get(this.#drainOf(this.#observed.inputs[value.dequeue]!))?.last;
    if (last === undefined) return;
    last.successor = value;
    value.relations = -1;
    value.dequeuedAfter = Math.max(value.dequeuedAfter, last.dequeuedAfter);
  }

  #operationsOf(values: readonly QueueValue[], ...others: readonly number[]): readonly number[] {
    return [...values.flatMap(({ enqueue, dequeue }) => [enqueue, dequeue]), ...others].filter((at) => at !== none);
  }

  /** Gives the values that were overtaken to the dequeues without an answer, the most urgent one to the earliest call. */
  #overtaken(): MonitorVerdict | undefined {
    const { invoked } = this.#observed;
    const overtaken = this.#urgent();
    for (const [place, { value, by }] of overtaken.entries()) {
      const lost = this.#lost[place];
      if (lost !== undefined && invoked[lost]! < by.dequeuedBefore) {
        take(value, lost, this.#observed);
        continue;
      }
      const all = overtaken.slice(0, place + 1).flatMap((each) => [each.value, each.by]);
      const calls = place === 0 ? "no dequeue without an answer" : `only ${place} dequeues without an answer`;
      const sentence = `${place + 1} enqueued values were overtaken by later ones, and ${calls} can have taken them`;
      return contradiction(this.#operationsOf(all, ...this.#lost.slice(0, place)), sentence);
    }
    return undefined;
  }

  /** The values that no known dequeue took although a later one was, or the queue was empty: by when that was over. */
  #urgent(): readonly { readonly value: QueueValue; readonly by: QueueValue }[] {
    const takers = sortedBy(
      [...this.#values.filter(({ dequeue }) => dequeue !== none), ...this.#emptied()],
      "enqueuedAfter",
    );
    const left = sortedBy(
      this.#values.filter(({ dequeue }) => dequeue === none),
      "enqueuedBefore",
    );
    const urgent: { value: QueueValue; by: QueueValue }[] = [];
    let next = takers.length - 1;
    let by: QueueValue | undefined;
    for (let at = left.length - 1; at >= 0; at--) {
      const value = left[at]!;
      for (; next >= 0 && takers[next]!.enqueuedAfter > value.enqueuedBefore; next--) {
        if (by === undefined || takers[next]!.dequeuedBefore < by.dequeuedBefore) by = takers[next]!;
      }
      if (by !== undefined) urgent.push({ value, by });
    }
    return urgent.reverse().sort((a, b) => a.by.dequeuedBefore - b.by.dequeuedBefore);
  }

  /** Dequeues that found the queue empty, as values that were there for no time. */
  #emptied(): readonly QueueValue[] {
    const { invoked, returned } = this.#observed;
    return this.#empties.map((at) => ({
      enqueue: at,
      dequeue: at,
      enqueuedAfter: invoked[at]!,
      enqueuedBefore: returned[at]!,
      dequeuedAfter: invoked[at]!,
      dequeuedBefore: returned[at]!,
      relations: 0,
    }));
  }

  #ordered(): MonitorVerdict {
    const { returned } = this.#observed;
    // An enqueue without an answer whose value never came out need not have happened.
    const kept = this.#values.filter(
      ({ enqueue, dequeue }) => dequeue !== none || enqueue === none || returned[enqueue] !== never,
    );
    const gaps = new Gaps(kept);
    const emptied = this.#emptied();
    for (const value of emptied) {
      this.#follow(value);
      const moment = gaps.firstAfter(value.dequeuedAfter);
      if (moment > value.dequeuedBefore) {
        const cover = gaps.cover(value.dequeuedAfter, value.dequeuedBefore);
        // A dequeue without an answer may have taken another value than the one it was given.
        if (this.#lost.length > 0 && cover.some(({ dequeue }) => dequeue === none || returned[dequeue] === never))
          return undecided;
        return contradiction(
          this.#operationsOf([value, ...cover]),
          "dequeue → empty, while some value was in the queue all the time",
        );
      }
      value.enqueuedAfter = value.enqueuedBefore = value.dequeuedAfter = value.dequeuedBefore = moment;
    }
    const order = orderOfValues([...kept, ...emptied]);
    if ("first" in order) {
      const { first, second } = order;
      const isClash = first.enqueuedBefore < second.enqueuedAfter && second.dequeuedBefore < first.dequeuedAfter;
      // With drains a cycle can be longer than two values.
      if (this.#drains.size > 0 && !isClash) return undecided;
      const sentence =
        "of two values each has to come out before the other: one was enqueued first, and the other dequeued first";
      return contradiction(this.#operationsOf([order.first, order.second]), sentence);
    }
    return { kind: "holds", order: operationsInOrder(order) };
  }
}

/** When no value is certain to be in the queue. */
class Gaps {
  /** Certain to be there from `enqueuedBefore` to `dequeuedAfter`, by the former. */
  readonly #certain: readonly QueueValue[];
  /** By place: the one of those up to it that is there longest. */
  readonly #longest: QueueValue[] = [];

  constructor(values: readonly QueueValue[]) {
    this.#certain = sortedBy(
      values.filter(({ enqueuedBefore, dequeuedAfter }) => enqueuedBefore < dequeuedAfter),
      "enqueuedBefore",
    );
    for (const value of this.#certain) {
      const before = this.#longest.at(-1);
      this.#longest.push(before === undefined || before.dequeuedAfter < value.dequeuedAfter ? value : before);
    }
  }

  /** The value that is there at a moment, and longest from then on. */
  #at(moment: number): QueueValue | undefined {
    let [low, high] = [0, this.#certain.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#certain[middle]!.enqueuedBefore < moment) low = middle + 1;
      else high = middle;
    }
    const longest = this.#longest[low - 1];
    return longest !== undefined && longest.dequeuedAfter > moment ? longest : undefined;
  }

  /** The first moment after a rank at which the queue may be empty: between two ranks. */
  firstAfter(rank: number): number {
    let moment = rank + 0.5;
    for (let value = this.#at(moment); value !== undefined; value = this.#at(moment))
      moment = value.dequeuedAfter + 0.5;
    return moment;
  }

  /** Values that are there one after the other from one rank to another. */
  cover(from: number, to: number): readonly QueueValue[] {
    const values: QueueValue[] = [];
    for (let moment = from + 0.5; moment < to; moment = values.at(-1)!.dequeuedAfter + 0.5)
      values.push(this.#at(moment)!);
    return values;
  }
}

/** Each value is enqueued, and later dequeued, as early as those before it allow. */
const operationsInOrder = (values: readonly QueueValue[]): readonly number[] => {
  const enqueued = new Float64Array(values.length);
  const dequeued = new Float64Array(values.length);
  let [enqueue, dequeue] = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const [at, { enqueuedAfter, dequeuedAfter }] of values.entries()) {
    enqueued[at] = enqueue = Math.max(enqueue, enqueuedAfter);
    dequeued[at] = dequeue = Math.max(dequeue, dequeuedAfter, enqueue);
  }
  const order: number[] = [];
  let out = 0;
  const takeUntil = (place: number): void => {
    for (; out < place && (place === values.length || dequeued[out]! <= enqueued[place]!); out++) {
      if (values[out]!.dequeue !== none) order.push(values[out]!.dequeue);
    }
  };
  for (const [place, { enqueue: operation, dequeue: taker }] of values.entries()) {
    takeUntil(place);
    if (operation !== none && operation !== taker) order.push(operation);
  }
  takeUntil(values.length);
  return order;
};

const replay = <V>(initial: readonly V[]): SequentialObject<QueueInput<V>, V | null> => {
  const values = initial.slice();
  let head = 0;
  return {
    next: (input, output) => {
      if (input.kind === "enqueue") return values.push(input.value) > 0;
      const due = head < values.length ? values[head++]! : null;
      return output === undefined || output === due;
    },
  };
};

/** Decides queues of values that are enqueued once. */
export const queueMonitor = <V extends string | number | boolean>(
  initial: readonly V[],
  drainOf: DrainOf<V> = () => undefined,
): Monitor<QueueInput<V>, V | null> => ({
  decide: (observed) => new DistinctValues(observed, initial, drainOf).verdict(),
  replay: () => replay(initial),
});
