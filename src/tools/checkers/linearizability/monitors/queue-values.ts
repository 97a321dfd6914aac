import { never } from "../../endpoint-order.ts";
import type { ObservedOperations } from "./monitor.ts";

/** Stands for a missing operation: an initial value has no enqueue, and a value still in the queue has no dequeue. */
export const none = -1;

/** The operations that enqueued and dequeued a value, and the intervals (in ranks) in which they took effect. */
export interface QueueValue {
  readonly enqueue: number;
  /** A dequeue that found the queue empty is stored as both `enqueue` and `dequeue` of a dummy value. */
  dequeue: number;
  enqueuedAfter: number;
  enqueuedBefore: number;
  dequeuedAfter: number;
  dequeuedBefore: number;
  /**
   * A counter that tells `orderOfValues` when this value may come next. It is incremented once when the real-time order
   * of the enqueues allows the value to come next, and once when the order of the dequeues does. So 2 means ready, and
   * 3 (`placed`) means already in the order.
   */
  satisfied: number;
  /**
   * If a drain dequeued this value, the next value that the drain dequeued. The successor has one more condition to
   * wait for, so its `satisfied` counter starts at -1.
   */
  successor?: QueueValue;
}

const placed = 3;

/** A rank greater than all others, including `never`. */
export const atTheEnd: number = never + 1;

/**
 * Records that `dequeue` removed `value`. A value is enqueued before it is dequeued, so the time intervals of both
 * operations are trimmed to fit that order.
 */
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

export const sortedBy = (
  values: readonly QueueValue[],
  time: "enqueuedAfter" | "enqueuedBefore" | "dequeuedAfter" | "dequeuedBefore",
): readonly QueueValue[] => values.slice().sort((a, b) => a[time] - b[time]);

/** Two values that cannot be ordered, because the history requires each to come before the other. */
export interface Clash {
  readonly first: QueueValue;
  readonly second: QueueValue;
}

/**
 * Sorts values into an order that agrees with the real-time order of their enqueues and of their dequeues. If there is
 * no such order, it returns two values that conflict. Two are always enough: both real-time orders are interval orders
 * (Fishburn 1970), so any longer cycle can be shortened.
 */
export const orderOfValues = (values: readonly QueueValue[]): readonly QueueValue[] | Clash => {
  const ready: QueueValue[] = [];
  const order: QueueValue[] = [];
  const enqueues = new Frontier(values, "enqueuedAfter", "enqueuedBefore");
  const dequeues = new Frontier(values, "dequeuedAfter", "dequeuedBefore");
  const satisfy = (value: QueueValue): void => {
    value.satisfied++;
    if (value.satisfied === 2) ready.push(value);
  };
  while (order.length < values.length) {
    enqueues.advance(satisfy);
    dequeues.advance(satisfy);
    const next = ready.pop();
    if (next === undefined) return { first: enqueues.earliest(), second: dequeues.earliest() };
    next.satisfied = placed;
    order.push(next);
    if (next.successor !== undefined) satisfy(next.successor);
  }
  return order;
};

/**
 * Tracks which values may come next according to the real-time order of either their enqueues or their dequeues. A
 * value may come next if its interval starts no later than the earliest end among the values not yet ordered.
 */
class Frontier {
  readonly #begins: readonly QueueValue[];
  readonly #ends: readonly QueueValue[];
  readonly #begin: "enqueuedAfter" | "dequeuedAfter";
  readonly #end: "enqueuedBefore" | "dequeuedBefore";
  #begun = 0;
  #ended = 0;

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

  /** The unplaced value whose interval ends first. */
  earliest(): QueueValue {
    while (this.#ends[this.#ended]!.satisfied === placed) this.#ended++;
    return this.#ends[this.#ended]!;
  }

  advance(satisfy: (value: QueueValue) => void): void {
    const until = this.earliest()[this.#end];
    while (this.#begun < this.#begins.length && this.#begins[this.#begun]![this.#begin] <= until) {
      satisfy(this.#begins[this.#begun++]!);
    }
  }
}
