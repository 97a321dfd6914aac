import { heading, sample } from "./metric-format.ts";

/**
 * The upper bounds of the buckets, in milliseconds. They include the thresholds of etcd's alerts (150, 500 and 1,000),
 * so that these alerts don't depend on interpolation.
 */
const boundsMs: readonly number[] = [0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 150, 250, 500, 1_000, 2_500, 5_000, 10_000];

/** A histogram of durations. Recording allocates nothing. */
export class Histogram {
  /** The last bucket has no upper bound. */
  readonly #counts = new Float64Array(boundsMs.length + 1);
  #sumMs = 0;

  record(ms: number, count = 1): void {
    let bucket = 0;
    while (bucket < boundsMs.length && ms > boundsMs[bucket]!) bucket++;
    this.#counts[bucket]! += count;
    this.#sumMs += ms * count;
  }

  /** The samples, in seconds. */
  samples(name: string, labels: string): string {
    let text = "";
    let total = 0;
    for (const [bucket, count] of this.#counts.entries()) {
      const bound = bucket < boundsMs.length ? boundsMs[bucket]! / 1_000 : "+Inf";
      total += count;
      text += sample(`${name}_bucket`, `${labels}${labels === "" ? "" : ","}le="${bound}"`, total);
    }
    return text + sample(`${name}_sum`, labels, this.#sumMs / 1_000) + sample(`${name}_count`, labels, total);
  }
}

/** A metric with one histogram for each set of labels. */
export const histogramMetric = (
  name: string,
  help: string,
  series: readonly (readonly [labels: string, histogram: Histogram])[],
): string => heading(name, help, "histogram") + series.map(([labels, one]) => one.samples(name, labels)).join("");
