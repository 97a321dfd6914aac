/** A positive leap second, and the period over which it is smeared, in milliseconds since the epoch. */
export interface LeapSecond {
  /** The end of the day that has an extra second. */
  readonly at: number;
  /** Duration of the smear, which ends at the leap second. */
  readonly smearMs: number;
}

/** Milliseconds of a leap second. */
export const leapSecondMs = 1_000;

/**
 * The reading of an unsmeared clock: it repeats the last second of the day. `elapsed` is the true elapsed time on the
 * same scale.
 */
export const leapingTime = (elapsed: number, { at }: LeapSecond): number =>
  elapsed < at ? elapsed : elapsed - leapSecondMs;

/**
 * The reading of a smeared clock: it runs slower during the smear, so that no second repeats and no duration is
 * negative. A duration measured on it is too short by at most the fraction of the leap second that was smeared during
 * it.
 *
 * Source: Kleppmann, Distributed Systems, lecture 3; Pascoe 2011, Time, technology and leaping seconds.
 */
export const smearedTime = (elapsed: number, { at, smearMs }: LeapSecond): number => {
  const into = elapsed - (at - smearMs);
  if (into <= 0) return elapsed;
  return into >= smearMs ? elapsed - leapSecondMs : elapsed - (leapSecondMs * into) / smearMs;
};
