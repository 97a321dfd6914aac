import type { DelayDistribution } from "../scenario/settings.ts";

/*
 * Delays are sampled by inverse transform: a run draws one of `delaySteps` equally likely integers and looks it up in a
 * table of the distribution's quantiles. The table's unit is the span from `delayMsMin` to `delayMsMax`, so 0 is the
 * minimum delay and 1 the maximum. Only unbounded timing has values above 1.
 */

/** Number of quantiles in a table. */
export const delaySteps = 1024;

/** The natural logarithm, using only basic arithmetic, because `Math.log` may differ between JavaScript engines. */
const logarithm = (value: number): number => {
  let halvings = 0;
  let left = value;
  for (; left > 2; left /= 2) halvings++;
  // ln x = 2 artanh((x - 1) / (x + 1)). For x ≤ 2, each term of the series is at most a ninth of the previous one.
  const z = (left - 1) / (left + 1);
  let power = z;
  let sum = 0;
  for (let odd = 1; odd < 40; odd += 2) {
    sum += power / odd;
    power *= z * z;
  }
  return 2 * sum + halvings * Math.LN2;
};

/** The mean of the exponential distribution, in spans. */
const exponentialMean = 0.25;

const quantile = (distribution: Exclude<DelayDistribution, "by timing">, q: number): number => {
  if (distribution === "uniform") return q / delaySteps;
  if (distribution === "exponential") return exponentialMean * logarithm(delaySteps / (delaySteps - q));
  // Seven in eight delays are uniform within the span; the rest follow a Pareto tail.
  const usual = (delaySteps * 7) / 8;
  return q < usual ? q / usual : 1 + (4 * (q - usual)) / (delaySteps - q);
};

const tables = new Map<string, Float64Array>();

/** The quantile table of a distribution. If `isBounded`, delays are capped at the maximum. */
export const delayQuantiles = (distribution: DelayDistribution, isBounded: boolean): Float64Array => {
  const kind = distribution === "by timing" ? (isBounded ? "uniform" : "heavy-tailed") : distribution;
  const name = `${kind} ${isBounded}`;
  let table = tables.get(name);
  if (table === undefined) {
    table = Float64Array.from({ length: delaySteps }, (_, q) => {
      const spans = quantile(kind, q);
      return isBounded ? Math.min(spans, 1) : spans;
    });
    tables.set(name, table);
  }
  return table;
};
