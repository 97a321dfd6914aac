import { atIterationEnd } from "../../host/timers/iteration-end.ts";
import type { Histogram } from "./metric-histogram.ts";

/** A reading of the clock. Requests share one object, since V8 would allocate a fractional number for each of them. */
export interface Instant {
  readonly ms: number;
}

/**
 * Times requests with at most two readings of the clock for each iteration of the event loop, however many requests it
 * has. A request counts from the first start in its iteration to the end of the iteration that answers it, which is when
 * its response is written. So a duration is never too short.
 */
export class Stopwatch {
  #now: Instant | null = null;
  #isScheduled = false;
  /** The first `#stopped` entries of these arrays wait for the end of the iteration. The arrays are reused. */
  readonly #histograms: Histogram[] = [];
  readonly #startsMs: number[] = [];
  readonly #counts: number[] = [];
  #stopped = 0;

  start(): Instant {
    this.#schedule();
    this.#now ??= { ms: performance.now() };
    return this.#now;
  }

  /** Records the duration of `count` requests that started together. */
  stop(start: Instant, histogram: Histogram, count = 1): void {
    this.#schedule();
    const at = this.#stopped++;
    this.#histograms[at] = histogram;
    this.#startsMs[at] = start.ms;
    this.#counts[at] = count;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    atIterationEnd(this.#endIteration);
  }

  readonly #endIteration = (): void => {
    this.#isScheduled = false;
    this.#now = null;
    if (this.#stopped === 0) return;
    const nowMs = performance.now();
    for (let at = 0; at < this.#stopped; at++)
      this.#histograms[at]!.record(nowMs - this.#startsMs[at]!, this.#counts[at]!);
    this.#stopped = 0;
  };
}
