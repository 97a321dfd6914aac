import { RoundRobinQueue } from "../../in-process/round-robin-queue.ts";
import type { Call } from "../call.ts";
import { streamWindowBytes } from "../http2/limits.ts";
import { timedOut, tooManyRequests } from "../statuses.ts";
import { idleMsMax } from "../timeouts.ts";

/** No further permit is granted while the requests that hold one add up to this many bytes. */
const permittedBytesMax = 6 * 1024 * 1024;
/** An upload that takes longer than this loses its permit. It continues, but doesn't keep other uploads waiting. */
const uploadMsMax = 500;
/**
 * A call whose answer takes longer than this loses its permit too, since the call may be throttled or waiting for a
 * lock.
 */
const answerMsMax = 2_000;
/**
 * The most uploads that may wait for a permit. Each holds one flow-control window of bytes, and together they must stay
 * below the limit of `CallMemory`.
 */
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
  /** The time from which the call has less than half of its timeout left. */
  readonly staleMs: number;
  readonly late: NodeJS.Timeout;
}

/**
 * Picks the oldest upload that still has half of its timeout left, or else the newest. Under overload, the oldest call
 * is always about to reach its client's deadline, so a permit would be wasted on it.
 */
const choiceOf = (waiters: ReadonlySet<Waiter>, nowMs: number): Waiter => {
  let choice: Waiter | undefined;
  for (choice of waiters) if (choice.staleMs > nowMs) break;
  return choice!;
};

/**
 * Limits how many large requests are read at a time. Reading one needs a permit, and
 * permits go to the connections in round-robin order. HTTP/2's flow control holds back the other requests, so the
 * replica spends little time and memory on requests that would time out. A request keeps its permit until it is
 * answered, so requests are read as fast as they are committed.
 */
export class UploadPermits {
  readonly #waiting = new RoundRobinQueue<Waiter>();
  /** The uploads that hold a permit, each with the timer that revokes the permit. */
  readonly #permits = new Map<Upload, NodeJS.Timeout>();
  #permittedBytes = 0;

  /**
   * Calls the upload's `start` when it gets a permit, which may be at once. Aborts its call if the wait or the queue is
   * too long.
   */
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

  /**
   * Call this when the request has been read. If the upload was too slow and lost its permit, it gets the permit back.
   */
  onUploaded(upload: Upload): void {
    if (!upload.call.isOver) this.#count(upload, answerMsMax);
  }

  /** Returns the upload's permit, if it holds one. */
  end(upload: Upload): void {
    clearTimeout(this.#permits.get(upload));
    if (this.#permits.delete(upload)) this.#permittedBytes -= upload.bytes;
    this.#advance();
  }

  #count(upload: Upload, ms: number): void {
    if (this.#permits.has(upload)) clearTimeout(this.#permits.get(upload));
    else this.#permittedBytes += upload.bytes;
    this.#permits.set(upload, setTimeout(() => this.end(upload), ms).unref());
  }

  #advance(): void {
    while (this.#waiting.size > 0 && this.#permittedBytes < permittedBytesMax) {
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
