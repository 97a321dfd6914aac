export interface LoadResult {
  readonly outstanding: number;
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The total number of calls, including the warm-up. */
  readonly calls: number;
  readonly failed: number;
  /** The error of the first call that failed. */
  readonly failure?: unknown;
}

const quantile = (sorted: Float64Array, share: number): number =>
  sorted.length === 0 ? Number.NaN : sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))]!;

/**
 * Runs a closed loop: each of `outstanding` callers sends its next request as soon as the previous one completes.
 * Measures throughput and latency for `seconds`, after a warm-up of a fifth of that time.
 */
export const load = async (
  outstanding: number,
  seconds: number,
  request: (count: number, caller: number) => Promise<unknown>,
): Promise<LoadResult> => {
  const took: number[] = [];
  let count = 0;
  let failed = 0;
  let failure: unknown;
  const from = performance.now() + seconds * 200;
  const until = from + seconds * 1_000;
  const one = async (caller: number): Promise<void> => {
    for (;;) {
      const start = performance.now();
      if (start >= until) return;
      try {
        await request(count++, caller);
      } catch (error) {
        failure ??= error;
        failed++;
        continue;
      }
      const end = performance.now();
      if (end >= from && end < until) took.push(end - start);
    }
  };
  await Promise.all(Array.from({ length: outstanding }, (_, caller) => one(caller)));
  const sorted = Float64Array.from(took).sort();
  return {
    outstanding,
    perSecond: took.length / seconds,
    p50Ms: quantile(sorted, 0.5),
    p99Ms: quantile(sorted, 0.99),
    calls: count,
    failed,
    failure,
  };
};
