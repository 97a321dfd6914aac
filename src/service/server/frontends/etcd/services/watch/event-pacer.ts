// The rows "watch fan-out" of `npm run bench -- etcd-api` measure the effect of this pacing.

/**
 * The sustained rate of responses. It is limited because a separate response costs the replica and the client far more
 * than another event in an existing response.
 */
const responsesPerMs = 10;
const burstResponses = 500;
const pauseMsMax = 50;

/** A watch is busy if its responses follow each other within this time. */
export const busyMs: number = 2 * pauseMsMax;

/**
 * Limits the rate of responses to busy watches. Above that rate, their streams pause briefly, so that each response
 * carries more events. Otherwise every write would wait until a response had been sent to each watch of its key.
 */
export class EventPacer {
  /** The time at which the responses so far would have been sent at the sustained rate. */
  #paidAtMs = 0;

  /** Counts a response to a busy watch. Returns how long its stream should pause. */
  pauseMsAfter(nowMs: number): number {
    const fromMs = Math.max(this.#paidAtMs, nowMs - burstResponses / responsesPerMs);
    this.#paidAtMs = Math.min(fromMs + 1 / responsesPerMs, nowMs + pauseMsMax);
    return Math.max(0, this.#paidAtMs - nowMs);
  }
}
