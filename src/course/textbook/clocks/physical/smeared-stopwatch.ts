import type { Module } from "../../../../model/index.ts";
import { type LeapSecond, smearedTime } from "./leap-smear.ts";
import type { Stopwatch } from "./stopwatch.ts";

/**
 * Measures on a time of day that smears a leap second announced in advance. From its start reading, it advances with
 * the monotonic clock, slower during the smear, and repeats no second. A measured duration is too short by the fraction
 * of the leap second that was smeared during it.
 *
 * Source: Kleppmann, Distributed Systems, lecture 3; Pascoe 2011, Time, technology and leaping seconds.
 */
export const smearedStopwatch = (
  leap: LeapSecond,
): Module<{
  provides: Stopwatch;
  uses: Record<never, never>;
  state: { bootedAt: number; started: Map<string, number> };
  timers: { done: [name: string] };
}> => ({
  name: "smeared stopwatch",
  source: "Kleppmann, Distributed Systems, lecture 3",
  init: () => ({ bootedAt: 0, started: new Map() }),
  start(s, io) {
    s.bootedAt = io.clock("wall") - io.clock("monotonic");
  },
  upon: {
    request: {
      measure(s, io, name, milliseconds) {
        s.started.set(name, smearedTime(s.bootedAt + io.clock("monotonic"), leap));
        io.timers.done.set(milliseconds, name);
      },
    },
    timer: {
      done(s, io, name) {
        const started = s.started.get(name)!;
        s.started.delete(name);
        io.up.elapsed(name, smearedTime(s.bootedAt + io.clock("monotonic"), leap) - started);
      },
    },
  },
});
