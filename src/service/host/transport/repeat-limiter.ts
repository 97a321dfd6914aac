const pauseMsMin = 1_000;
const pauseMsMax = 60 * 60 * 1_000;
/** A text that was not repeated for this long counts as new. */
const forgetMs = 10 * 60 * 1_000;
const textsMax = 256;

/**
 * Limits how often the same text is logged: the interval between repetitions doubles, up to an hour. Otherwise a
 * persistent failure would fill the log with each reconnection.
 */
export class RepeatLimiter {
  readonly #texts = new Map<string, { pauseMs: number; loggedMs: number; triedMs: number }>();

  /** Whether this text may be logged now. */
  allows(text: string, nowMs: number = performance.now()): boolean {
    const known = this.#texts.get(text);
    if (known === undefined || nowMs - known.triedMs > forgetMs) {
      if (this.#texts.size >= textsMax) this.#texts.clear();
      this.#texts.set(text, { pauseMs: pauseMsMin, loggedMs: nowMs, triedMs: nowMs });
      return true;
    }
    known.triedMs = nowMs;
    if (nowMs - known.loggedMs < known.pauseMs) return false;
    known.pauseMs = Math.min(2 * known.pauseMs, pauseMsMax);
    known.loggedMs = nowMs;
    return true;
  }
}
