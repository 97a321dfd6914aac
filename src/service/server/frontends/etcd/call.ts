import type { Instant } from "../../admin/metric-stopwatch.ts";
import type { Caller } from "../../requests/caller.ts";
import type { CallMemory } from "./call-memory.ts";
import type { MethodName } from "./schema/methods.ts";
import { canceled, type Status, withoutRetry } from "./statuses.ts";

/** Requests and unary responses below this size don't count towards `CallMemory`. The limit on calls bounds their total. */
export const countedBytesMin = 4_096;

/** Aborts a call at a time, unless it is lifted before. */
export class TimeLimit {
  readonly status: Status;
  /** The next limit of the same call. */
  readonly next: TimeLimit | null;
  atMs: number;

  constructor(atMs: number, status: Status, next: TimeLimit | null) {
    this.atMs = atMs;
    this.status = status;
    this.next = next;
  }

  lift(): void {
    this.atMs = Number.POSITIVE_INFINITY;
  }
}

/** One call of a method, over gRPC or JSON. */
export class Call {
  /** Set before the method runs. */
  caller!: Caller;
  /** Set by the dispatcher, for the metrics. Both stay null for a page such as `/health`. */
  method: MethodName | null = null;
  start: Instant | null = null;
  /** The size of the last request on the wire. */
  requestBytes = 0;
  /** Once this is set, an abort has the status `Unknown`, which clients don't retry. */
  mayHaveWritten = false;
  /** The call may cause the removal of this replica, and must still report its result. */
  outlivesRemoval = false;
  /** The call has no end of its own, or waits for other clients. A planned stop does not wait for it. */
  isOpenEnded = false;
  /** The call has ended, or its client has left. */
  isOver = false;
  /** The time that the client has given the call. */
  timeoutMs: number = Number.POSITIVE_INFINITY;
  /** These three belong to `PendingCalls`. */
  older: Call | null = null;
  newer: Call | null = null;
  limits: TimeLimit | null = null;
  /** Ends the call from outside its method, and frees what its transport holds. */
  readonly abort: (status: Status) => void;
  /** Identifies the connection of the client. */
  readonly connection: object;
  readonly #memory: CallMemory;
  #inputBytes = 0;
  #endActions: Set<() => void> | undefined;

  constructor(memory: CallMemory, connection: object, abort: (status: Status) => void) {
    this.#memory = memory;
    this.connection = connection;
    this.abort = (status) => abort(this.mayHaveWritten ? withoutRetry(status) : status);
  }

  /** Runs an action when the call is over. Returns a function that cancels the action. */
  onEnd(action: () => void): () => void {
    this.#endActions ??= new Set();
    if (this.isOver) action();
    else this.#endActions.add(action);
    return () => this.#endActions!.delete(action);
  }

  /** Settles as the promise does, but rejects when the call ends. So a wait that many calls share keeps no request alive. */
  waitFor<T>(shared: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      void shared.then(resolve, reject).then(this.onEnd(() => reject(canceled)));
    });
  }

  /**
   * Counts the size of the input by its peak, until the call ends. Decoded requests are views of the input's buffers,
   * and a method that waits for its next request may still refer to an earlier one.
   */
  holdInput(bytes: number): void {
    const growth = bytes - this.#inputBytes;
    if (growth <= 0 || bytes < countedBytesMin) return;
    this.#inputBytes = bytes;
    this.hold(growth);
  }

  /**
   * Counts bytes that the call holds in memory; a negative number releases them. Exceeding the limit may abort the
   * call.
   */
  hold(bytes: number): void {
    if (!this.isOver) this.#memory.add(this, bytes);
  }

  /** Releases the call's memory, and runs its `onEnd` actions. The transport calls this through the dispatcher. */
  end(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.#memory.release(this);
    if (this.#endActions !== undefined) for (const action of this.#endActions) action();
  }
}
