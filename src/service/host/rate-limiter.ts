/** A rate limit for log events that outsiders can trigger, so that they cannot fill the log. */
export class RateLimiter {
  readonly #perSecondMax: number;
  #since = Number.NEGATIVE_INFINITY;
  #count = 0;

  constructor(perSecondMax: number) {
    this.#perSecondMax = perSecondMax;
  }

  /** Whether the next event may be logged. */
  allows(): boolean {
    const now = performance.now();
    if (now - this.#since > 1_000) {
      this.#since = now;
      this.#count = 0;
    }
    return this.#count++ < this.#perSecondMax;
  }
}
