// For the rows "watch fan-out" of `npm run bench -- etcd-api`.

/** A response costs the replica and the client far more than a further event in it. */
const responsesPerMs = 10;
const burstResponses = 500;
const pauseMsMax = 50;

/** A watch is busy if its responses follow each other within this time. */
export const busyMs: number = 2 * pauseMsMax;

/**
 * Limits the rate of responses to busy watches. Beyond it their streams pause briefly, so that each response has more
 * events. Otherwise every write would wait for a response to each of its watches.
 */
export class EventPacer {
  /** When the responses so far will be paid for. */
  #paidAtMs = 0;

  /** Counts a response to a busy watch. Returns how long its stream should pause. */
  pauseMsAfter(nowMs: number): number {
    const fromMs = Math.max(this.#paidAtMs, nowMs - burstResponses / responsesPerMs);
    this.#paidAtMs = Math.min(fromMs + 1 / responsesPerMs, nowMs + pauseMsMax);
    return Math.max(0, this.#paidAtMs - nowMs);
  }
}
