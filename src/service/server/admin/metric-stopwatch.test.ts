import { setImmediate as iterationEnd } from "node:timers/promises";
import { afterEach, expect, it, vi } from "vitest";
import { Histogram } from "./metric-histogram.ts";
import { Stopwatch } from "./metric-stopwatch.ts";

afterEach(() => vi.restoreAllMocks());

it("a thousand requests of one iteration read the clock twice, and their durations include the iteration's work", async () => {
  const clock = vi.spyOn(performance, "now").mockReturnValueOnce(1_000).mockReturnValue(1_150);
  const stopwatch = new Stopwatch();
  const histogram = new Histogram();
  for (let count = 0; count < 1_000; count++) stopwatch.stop(stopwatch.start(), histogram);
  await iterationEnd();
  expect(clock).toHaveBeenCalledTimes(2);
  expect(stopwatch.start().ms).toBe(1_150);
  const samples = histogram.samples("t", "");
  expect(samples).toContain('t_bucket{le="0.1"} 0\nt_bucket{le="0.15"} 1000\n');
  expect(samples).toContain('t_bucket{le="+Inf"} 1000\nt_sum 150\nt_count 1000\n');
});
