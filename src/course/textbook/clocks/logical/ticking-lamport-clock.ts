import type { LamportStamp } from "./lamport-clock.ts";
import type { ClockHost, EventClock } from "./stamped-links.ts";

/** Options of a counter that advances by itself. */
export interface TickingLamportOptions {
  /** By process: how much its counter grows in one unit of its local clock. */
  readonly ticks: readonly number[];
  readonly unitMs: number;
}

interface Ticking {
  /** The counter at the start of `unit`. */
  time: number;
  /** The local clock unit at which the counter was last set, or null before the first reading. */
  unit: number | null;
  last: number;
}

const read = (s: Ticking, host: ClockHost, { ticks, unitMs }: TickingLamportOptions): number => {
  const unit = Math.floor(host.clock("monotonic") / unitMs);
  const passed = unit - (s.unit ?? unit);
  s.time += passed * ticks[host.self]!;
  s.unit = unit;
  return s.time;
};

/**
 * Lamport's rules for clocks that tick at their own rates: if a received message has a later time, the receiver's clock
 * is set forward. Clocks are never set back.
 *
 * Source: Lamport 1978, "Physical Clocks"; van Steen and Tanenbaum, Distributed Systems, 4th edition, figure 5.8.
 */
export const tickingLamportClock = (options: TickingLamportOptions): EventClock<Ticking, LamportStamp> => {
  const stamp = (s: Ticking, { self }: ClockHost, least: number): LamportStamp => {
    s.time = Math.max(s.time, least);
    s.last = s.time;
    return { time: s.time, node: self };
  };
  return {
    name: "ticking Lamport clock",
    source: "Lamport 1978, Physical Clocks",
    init: () => ({ time: 0, unit: null, last: -1 }),
    tick(s, host) {
      read(s, host, options);
      return stamp(s, host, s.last + 1);
    },
    receive(s, theirs, _from, host) {
      read(s, host, options);
      return stamp(s, host, Math.max(s.last, theirs.time) + 1);
    },
  };
};
