/**
 * Operation histories as clients observe them. A consistency checker sees only the inputs, the outputs and the order of
 * invocations and responses (Herlihy and Wing 1990, section 2).
 */

/** One operation of one client process on a shared object. Plain data. */
export interface Operation<Input, Output> {
  /** The client that invoked the operation. The sequence of a client's operations is its program order. */
  readonly process: number;
  readonly input: Input;
  /** Time of the invocation in milliseconds. All operations of a history must use the same clock. */
  readonly invokedAt: number;
  /** The result. Absent if there is none or it is unknown; any output is then allowed. */
  readonly output?: Output;
  /**
   * Time of the response. If absent, the operation is indeterminate: it may take effect at any later time, or never.
   */
  readonly returnedAt?: number;
  /**
   * The trace event of the invocation. If all operations carry events, the events order the history instead of times.
   */
  readonly invokeEvent?: number;
  /** The trace event of the response. */
  readonly returnEvent?: number;
}

/** A list of operations, in any order. The real-time order comes from their timestamps or event numbers. */
export type History<Input, Output> = readonly Operation<Input, Output>[];

/**
 * A malformed history: two pending operations of one process, a response without an invocation, or time going
 * backwards.
 */
export class HistoryError extends Error {
  override readonly name: string = "HistoryError";
  /** Identifies the error where `instanceof` does not work, such as across workers. */
  readonly code: "HISTORY" = "HISTORY";
}

/** Whether the operation has a response. An operation without one is indeterminate. */
export const isDetermined = (operation: Operation<unknown, unknown>): boolean => operation.returnedAt !== undefined;

/**
 * Whether every invocation and response has a trace event id. If so, the history is ordered by these ids instead of by
 * time.
 */
export const orderedByEvents = (history: History<unknown, unknown>): boolean =>
  history.every(
    ({ invokeEvent, returnedAt, returnEvent }) =>
      invokeEvent !== undefined && (returnedAt === undefined || returnEvent !== undefined),
  );

interface Pending<Input> {
  readonly position: number;
  readonly input: Input;
  readonly invokedAt: number;
  readonly invokeEvent: number;
}

/**
 * Builds a history from invocations and responses in the order they happen. Event numbers preserve that order even when
 * virtual times are equal. Throws `HistoryError` if the sequence is malformed.
 */
export class HistoryBuilder<Input, Output> {
  readonly #operations: (Operation<Input, Output> | undefined)[] = [];
  readonly #pending = new Map<number, Pending<Input>>();
  #lastEvent = -1;
  #lastAt = Number.NEGATIVE_INFINITY;

  /**
   * Records an invocation. `event` is the id of the trace event and defaults to the next number; pass it in every call
   * or in none. Invocations and responses of different processes in the same event are concurrent.
   */
  invoke(process: number, input: Input, at: number, event: number = this.#lastEvent + 1): void {
    if (this.#pending.has(process)) {
      throw new HistoryError(
        `process ${process} invokes an operation while its previous one is pending: complete it, or crash the process, first`,
      );
    }
    this.#advance(at, event);
    this.#pending.set(process, { position: this.#operations.length, input, invokedAt: at, invokeEvent: event });
    this.#operations.push({ process, input, invokedAt: at, invokeEvent: event });
  }

  /** Records the response to the process's pending operation. Pass `undefined` if the output is unknown or absent. */
  complete(process: number, output: Output | undefined, at: number, event: number = this.#lastEvent + 1): void {
    const { position, input, invokedAt, invokeEvent } = this.#close(process, "a response");
    this.#advance(at, event);
    this.#operations[position] =
      output === undefined
        ? { process, input, invokedAt, returnedAt: at, invokeEvent, returnEvent: event }
        : { process, input, output, invokedAt, returnedAt: at, invokeEvent, returnEvent: event };
  }

  /**
   * Leaves the process's pending operation, if any, indeterminate forever (after a crash or a timeout). The process may
   * then invoke again.
   */
  crash(process: number): void {
    this.#pending.delete(process);
  }

  /**
   * Removes the process's pending operation from the history, because it definitely failed and will never take effect.
   */
  discard(process: number): void {
    this.#operations[this.#close(process, "a rejection").position] = undefined;
  }

  /** The history so far, in invocation order. Pending operations appear as indeterminate. */
  history(): History<Input, Output> {
    return this.#operations.filter((operation) => operation !== undefined);
  }

  #close(process: number, what: string): Pending<Input> {
    const pending = this.#pending.get(process);
    if (pending === undefined) throw new HistoryError(`process ${process} gets ${what} but has no pending operation`);
    this.#pending.delete(process);
    return pending;
  }

  #advance(at: number, event: number): void {
    if (!(at >= this.#lastAt)) throw new HistoryError(`time goes backwards from ${this.#lastAt} to ${at}`);
    if (!(event >= this.#lastEvent)) throw new HistoryError(`event ${event} comes after event ${this.#lastEvent}`);
    this.#lastAt = at;
    this.#lastEvent = event;
  }
}
