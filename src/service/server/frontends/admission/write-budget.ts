import { FairQueue, type Ticket } from "./fair-queue.ts";

/** Sent commands should be committed within this time, because lease renewals and Raft's heartbeats queue behind them. */
const delayMsMax = 100;
/** The time constant of the commit rate's average: after this time, a commit counts less by a factor of e. */
const memoryMs = 1_000;
/** Has room for the largest value, and for small commands beside it. */
const budgetBytesMin = 2 * 1024 * 1024;
const budgetBytesMax = 8 * 1024 * 1024;
/** A command that takes longer is probably throttled, and so delays no other session. */
const holdMsMax = 2_000;

/** A session may always have this many bytes in flight, so its tiny commands never wait for the commands of others. */
export const reservedBytes: number = 4 * 1024;

/**
 * Limits the bytes of the commands that a replica's front ends have sent, and that are not answered. The limit is the
 * amount that they have recently committed per `delayMsMax`. So it grows while commands take less than that time, and
 * shrinks while they take more.
 */
export class WriteBudget {
  readonly #queue = new FairQueue({ fits: (bytes) => bytes <= budgetBytesMin || bytes <= this.#bytesMax, holdMsMax });
  /** A decaying sum of the committed bytes. At a steady rate, it equals the bytes committed in `memoryMs`. */
  #committedBytes = 0;
  #measuredMs = 0;

  claim(session: object, bytes: number): Ticket {
    return this.#queue.claim(session, bytes);
  }

  onCommitted(bytes: number): void {
    const nowMs = performance.now();
    this.#committedBytes = this.#committedAt(nowMs) + bytes;
    this.#measuredMs = nowMs;
  }

  get #bytesMax(): number {
    return Math.min(budgetBytesMax, (this.#committedAt(performance.now()) * delayMsMax) / memoryMs);
  }

  #committedAt(nowMs: number): number {
    return this.#committedBytes * Math.exp((this.#measuredMs - nowMs) / memoryMs);
  }
}
