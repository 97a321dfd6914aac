/** What a message exchange reveals about another clock, in milliseconds or the unit of the readings. */
export interface ClockEstimate {
  /** θ: how far the other clock is ahead. */
  readonly offset: number;
  /** δ: the total network delay of both messages. */
  readonly delay: number;
}

/**
 * NTP: by the client's clock, the client sends at `t1` and receives at `t4`. By the server's clock, the server receives
 * at `t2` and answers at `t3`. The offset is exact if both messages took equally long. Its error never exceeds δ/2
 * (NTP1).
 *
 * Source: Mills 1991, Internet Time Synchronization; Kleppmann, Distributed Systems, lecture 3.
 */
export const ntpEstimate = (t1: number, t2: number, t3: number, t4: number): ClockEstimate => {
  const delay = t4 - t1 - (t3 - t2);
  return { offset: t3 + delay / 2 - t4, delay };
};

/**
 * Cristian: the server reports a single time, so its processing time counts as delay.
 *
 * Source: Cristian 1989, Probabilistic Clock Synchronization.
 */
export const cristianEstimate = (t1: number, _t2: number, t3: number, t4: number): ClockEstimate =>
  ntpEstimate(t1, t3, t3, t4);

/**
 * From this offset on, a clock is stepped instead of slewed, in milliseconds. Kleppmann's value; the default of ntpd is
 * 128 (RFC 5905, STEPT).
 */
const stepThresholdMs = 125;
/** From this offset on, an operator must intervene, in milliseconds. */
const panicThresholdMs = 1_000_000;

/** The client's reaction to an estimate: adjust the clock rate, set the clock, or refuse to correct it. */
export type ClockCorrection = "slew" | "step" | "panic";

/** Chosen by the size of the offset. Source: Kleppmann, Distributed Systems, lecture 3. */
export const correctionOf = (offsetMs: number): ClockCorrection => {
  const distanceMs = Math.abs(offsetMs);
  if (distanceMs < stepThresholdMs) return "slew";
  return distanceMs < panicThresholdMs ? "step" : "panic";
};

/** How much faster or slower a slewed clock runs, in parts per million. */
export const slewPartsPerMillion = 500;

/** Clock error in milliseconds after `elapsedMs` with this drift. 50 parts per million are 4.32 seconds a day. */
export const driftMs = (partsPerMillion: number, elapsedMs: number): number =>
  (elapsedMs * partsPerMillion) / 1_000_000;
