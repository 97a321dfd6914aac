import { never } from "../../endpoint-order.ts";
import type { ObservedOperations } from "./monitor.ts";

/** No operation: a value that was there from the beginning, or that no known dequeue took. */
export const none = -1;

/** When a value was in a queue, as far as its two operations tell. Times are ranks. */
export interface QueueValue {
  /** The operation that put it in, or `none`. */
  readonly enqueue: number;
  /** The operation that took it out, or `none`. A dequeue that found the queue empty is its own enqueue. */
  dequeue: number;
  enqueuedAfter: number;
  enqueuedBefore: number;
  dequeuedAfter: number;
  dequeuedBefore: number;
  /** Of the two relations that order the values: by how many it may come next. It is 3 once it has its place. */
  relations: number;
  /** The value that the same drain took next. That one begins with -1 relations: it also waits for this one. */
  successor?: QueueValue;
}

const placed = 3;

/** After every return, and after every operation without one. */
export const atTheEnd: number = never + 1;

/** A value and the operation that took it out. It was in the queue by then, and not before it was enqueued. */
export const take = (
  value: QueueValue,
  dequeue: number,
  { invoked, returned }: Pick<ObservedOperations<unknown, unknown>, "invoked" | "returned">,
): void => {
  value.dequeue = dequeue;
  value.dequeuedAfter = Math.max(invoked[dequeue]!, value.enqueuedAfter);
  value.dequeuedBefore = returned[dequeue]!;
  value.enqueuedBefore = Math.min(value.enqueuedBefore, value.dequeuedBefore);
};

/** The values by one of their times. */
export const sortedBy = (
  values: readonly QueueValue[],
  time: "enqueuedAfter" | "enqueuedBefore" | "dequeuedAfter" | "dequeuedBefore",
): readonly QueueValue[] => values.slice().sort((a, b) => a[time] - b[time]);

/** Two values, each of which has to come before the other. */
export interface Clash {
  readonly first: QueueValue;
  readonly second: QueueValue;
}

/**
 * An order of the values in which none comes after one that was enqueued, or dequeued, later in real time; or two values
 * of which there is no order. Both relations are orders of intervals, so two values are enough for every circle: of any
 * two pairs a < b and c < d, a < d or c < b (Fishburn 1970).
 */
export const orderOfValues = (values: readonly QueueValue[]): readonly QueueValue[] | Clash => {
  const ready: QueueValue[] = [];
  const order: QueueValue[] = [];
  const enqueues = new Frontier(values, "enqueuedAfter", "enqueuedBefore");
  const dequeues = new Frontier(values, "dequeuedAfter", "dequeuedBefore");
  const meet = (value: QueueValue): void => {
    if (++value.relations === 2) ready.push(value);
  };
  while (order.length < values.length) {
    enqueues.advance(meet);
    dequeues.advance(meet);
    const next = ready.pop();
    if (next === undefined) return { first: enqueues.earliest(), second: dequeues.earliest() };
    next.relations = placed;
    order.push(next);
    if (next.successor !== undefined) meet(next.successor);
  }
  return order;
};

/** Which values may come next by one relation: those that began before any that is left was over. */
class Frontier {
  readonly #begins: readonly QueueValue[];
  readonly #ends: readonly QueueValue[];
  readonly #begin: "enqueuedAfter" | "dequeuedAfter";
  readonly #end: "enqueuedBefore" | "dequeuedBefore";
  #begun = 0;
  #over = 0;

  constructor(
    values: readonly QueueValue[],
    begin: "enqueuedAfter" | "dequeuedAfter",
    end: "enqueuedBefore" | "dequeuedBefore",
  ) {
    this.#begins = sortedBy(values, begin);
    this.#ends = sortedBy(values, end);
    this.#begin = begin;
    this.#end = end;
  }

  /** Of the values that are left, the one that was over first. */
  earliest(): QueueValue {
    while (this.#ends[this.#over]!.relations === placed) this.#over++;
    return this.#ends[this.#over]!;
  }

  advance(meet: (value: QueueValue) => void): void {
    const until = this.earliest()[this.#end];
    while (this.#begun < this.#begins.length && this.#begins[this.#begun]![this.#begin] <= until) {
      meet(this.#begins[this.#begun++]!);
    }
  }
}
