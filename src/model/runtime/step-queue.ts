import type { HandlerWitness } from "./handler-witness.ts";
import type { Instance } from "./instance.ts";
import { refusePromiseOf } from "./refuse-promise.ts";
import { thrownBy } from "./thrower.ts";

/** A handler without its types. */
export type Handler = (s: object, io: object, a?: unknown, b?: unknown, c?: unknown, d?: unknown, e?: unknown) => void;

/** Maximum number of handlers per step. Beyond it, the step counts as an endless loop. */
const handlersPerStepMax = 1_000_000;

/** A call of a handler that waits for its turn. */
interface Entry {
  readonly handler: Handler;
  readonly instance: Instance;
  readonly early: Instance | null;
  readonly a: unknown;
  readonly b: unknown;
  readonly c: unknown;
  readonly d: unknown;
  readonly e: unknown;
  next: Entry | null;
}

/**
 * The local events of one step, in FIFO order. Each handler runs to completion before the next one starts. Without the
 * queue, a handler that emits an indication would be interrupted by its user's reaction. For example, if the user of a
 * causal broadcast replies to a message, the reply would be stamped too early, and be delivered before that message.
 *
 * The queue is a linked list, because stores into a new object need no write barrier, unlike stores into a long-lived
 * array.
 */
export class StepQueue {
  #head: Entry | null = null;
  #tail: Entry | null = null;
  /** The module for which the running handler sends early, or null. */
  early: Instance | null = null;
  readonly #refusesPromises: boolean;
  readonly #witness: HandlerWitness | undefined;

  constructor(refusesPromises: boolean, witness: HandlerWitness | undefined) {
    this.#witness = witness;
    this.#refusesPromises = refusesPromises;
  }

  push(
    handler: Handler,
    instance: Instance,
    early: Instance | null,
    a?: unknown,
    b?: unknown,
    c?: unknown,
    d?: unknown,
    e?: unknown,
  ): void {
    const entry: Entry = { handler, instance, early, a, b, c, d, e, next: null };
    if (this.#tail === null) this.#head = entry;
    else this.#tail.next = entry;
    this.#tail = entry;
  }

  /** Runs one handler (without queueing it if the queue is empty) and all that it adds. */
  run(handler: Handler, instance: Instance, a?: unknown, b?: unknown, c?: unknown, d?: unknown, e?: unknown): void {
    if (this.#tail !== null) {
      this.push(handler, instance, null, a, b, c, d, e);
      return this.drain();
    }
    try {
      this.#call(handler, instance, a, b, c, d, e);
      this.#runAll();
    } finally {
      this.#clear();
    }
  }

  /** Runs all entries, including those added meanwhile. */
  drain(): void {
    try {
      this.#runAll();
    } finally {
      this.#clear();
    }
  }

  #clear(): void {
    this.#head = null;
    this.#tail = null;
    this.early = null;
  }

  #runAll(): void {
    let count = 0;
    for (let entry = this.#head; entry !== null; entry = entry.next) {
      count++;
      if (count > handlersPerStepMax)
        throw new Error(
          `one step ran ${handlersPerStepMax} handlers and has more: modules send each other requests in an endless loop`,
        );
      const { handler, instance, a, b, c, d, e } = entry;
      // Skip an instance that was dropped earlier in this step. If its handler wrote a record, that record would
      // restore the family member at the next boot.
      if (instance.dropped) continue;
      this.early = entry.early;
      this.#call(handler, instance, a, b, c, d, e);
    }
  }

  #call(handler: Handler, instance: Instance, a: unknown, b: unknown, c: unknown, d: unknown, e: unknown): void {
    instance.touched = true;
    try {
      this.#check(handler(instance.state, instance.io, a, b, c, d, e), handler, instance, a, b, c);
      this.#follow(instance);
    } catch (thrown) {
      throw thrownBy(thrown, instance.module);
    }
  }

  #follow(instance: Instance): void {
    if (instance.whenever === undefined) return;
    this.early = null;
    this.#check(instance.whenever(instance.state, instance.io), instance.whenever, instance);
  }

  #check(result: unknown, handler: Handler, instance: Instance, a?: unknown, b?: unknown, c?: unknown): void {
    if (result !== undefined && this.#refusesPromises) refusePromiseOf(result, handler, instance.module.name);
    this.#witness?.ran(handler, instance, result, a, b, c);
  }
}
