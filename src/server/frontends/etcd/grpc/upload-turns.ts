import { TurnQueue } from "../../in-process/turn-queue.ts";
import type { Call } from "../call.ts";
import { timedOut, tooManyRequests } from "../statuses.ts";
import { streamWindowBytes } from "../stream-input.ts";
import { idleMsMax } from "../timeouts.ts";

/** No further turn begins while the requests that have one are this large together. */
const turnBytesMax = 6 * 1024 * 1024;
/** A slower upload continues, but no longer keeps others waiting. */
const uploadMsMax = 500;
/** The same for a slow answer: a call may be throttled, or wait for a lock. */
const answerMsMax = 2_000;
/** Each keeps a window of bytes. Together they stay below the limit for the memory of calls. */
const waitingUploadsMax = 1_024;

export interface Upload {
  readonly call: Call;
  /** The size that the request has announced. */
  readonly bytes: number;
  /** The call's `grpc-timeout`. */
  readonly timeoutMs: number | undefined;
  /** Reads the rest of the request. */
  readonly start: () => void;
}

interface Waiter {
  readonly upload: Upload;
  /** From then on, the call has less than half of its time left. */
  readonly staleMs: number;
  readonly late: NodeJS.Timeout;
}

/** Under overload, the oldest call is always about to reach its client's deadline, and its turn would be wasted. */
const choiceOf = (waiters: ReadonlySet<Waiter>, nowMs: number): Waiter => {
  let choice: Waiter | undefined;
  for (choice of waiters) if (choice.staleMs > nowMs) break;
  return choice!;
};

/**
 * Lets a few large requests be read at a time, and connections take turns. HTTP/2's flow control holds back the others, so
 * the replica spends little time and memory on requests that would time out. A turn lasts until the answer, so requests
 * are read as fast as they are committed.
 */
export class UploadTurns {
  readonly #waiting = new TurnQueue<Waiter>();
  /** Each with the timer that ends it. */
  readonly #turns = new Map<Upload, NodeJS.Timeout>();
  #turnBytes = 0;

  /** Calls `start` at the upload's turn, which may be at once, or aborts its call. */
  add(upload: Upload): void {
    const { call, timeoutMs = Number.POSITIVE_INFINITY } = upload;
    const waiter = { upload, staleMs: performance.now() + timeoutMs / 2, late: call.abortAfter(idleMsMax, timedOut) };
    this.#waiting.add(call.connection, waiter);
    call.onEnd(() => {
      if (!this.#waiting.delete(call.connection, waiter)) this.end(upload);
    });
    call.hold(streamWindowBytes);
    this.#advance();
    if (this.#waiting.size > waitingUploadsMax) [...this.#waiting.longest!].at(-1)!.upload.call.abort(tooManyRequests);
  }

  /** The request is complete. If it was too slow to keep its turn, it counts again. */
  onUploaded(upload: Upload): void {
    if (!upload.call.isOver) this.#count(upload, answerMsMax);
  }

  /** Ends the upload's turn, if it has one. */
  end(upload: Upload): void {
    clearTimeout(this.#turns.get(upload));
    if (this.#turns.delete(upload)) this.#turnBytes -= upload.bytes;
    this.#advance();
  }

  #count(upload: Upload, ms: number): void {
    if (this.#turns.has(upload)) clearTimeout(this.#turns.get(upload));
    else this.#turnBytes += upload.bytes;
    this.#turns.set(upload, setTimeout(() => this.end(upload), ms).unref());
  }

  #advance(): void {
    while (this.#waiting.size > 0 && this.#turnBytes < turnBytesMax) {
      const waiter = choiceOf(this.#waiting.next!, performance.now());
      const { upload } = waiter;
      this.#waiting.take(upload.call.connection, waiter);
      clearTimeout(waiter.late);
      this.#count(upload, uploadMsMax);
      upload.call.hold(-streamWindowBytes);
      upload.start();
    }
  }
}
