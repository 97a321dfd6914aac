import type { EventClock } from "./stamped-links.ts";

/** A hybrid timestamp: the largest known time of day, and a counter for events that share it. */
export interface HybridStamp {
  /** Milliseconds. */
  readonly time: number;
  readonly counter: number;
}

/** The rule that makes it a logical clock. */
export interface HybridRules {
  /** The new time on receipt, from the local stamp, the message's stamp and the time of day. */
  latest(own: number, theirs: number, wall: number): number;
}

/** The new time is at least as large as every known time. */
const hybridRules: HybridRules = { latest: (own, theirs, wall) => Math.max(own, theirs, wall) };

/**
 * The hybrid logical clock: a → b implies HLC(a) < HLC(b) (HLC1), and its time differs from the time of day by at most
 * the difference between two clocks (HLC2). So it can be read like a clock, and orders events like a Lamport clock.
 *
 * Source: Kulkarni, Demirbas, Madappa, Avva, Leone 2014, Logical Physical Clocks, figure 5.
 */
export const hybridClock = ({
  rules: changed = {},
}: {
  readonly rules?: Partial<HybridRules>;
} = {}): EventClock<{ time: number; counter: number }, HybridStamp> => {
  const rules: HybridRules = { ...hybridRules, ...changed };
  return {
    name: "hybrid logical clock",
    source: "Kulkarni, Demirbas, Madappa, Avva, Leone 2014, figure 5",
    init: () => ({ time: 0, counter: 0 }),
    tick(s, { clock }) {
      const before = s.time;
      s.time = Math.max(before, Math.floor(clock("wall")));
      s.counter = s.time === before ? s.counter + 1 : 0;
      return { time: s.time, counter: s.counter };
    },
    receive(s, theirs, _from, { clock }) {
      const before = s.time;
      s.time = rules.latest(before, theirs.time, Math.floor(clock("wall")));
      if (s.time === before && s.time === theirs.time) s.counter = Math.max(s.counter, theirs.counter) + 1;
      else if (s.time === before) s.counter++;
      else if (s.time === theirs.time) s.counter = theirs.counter + 1;
      else s.counter = 0;
      return { time: s.time, counter: s.counter };
    },
  };
};

/** Orders by time, then by counter. */
export const compareHybrid = (a: HybridStamp, b: HybridStamp): number => a.time - b.time || a.counter - b.counter;
