import type { ClockKind, Module, Port } from "../../../../model/index.ts";

/** Measures durations. */
export interface Stopwatch extends Port {
  readonly requests: {
    /** Starts a task that takes this process the given number of milliseconds. */
    readonly measure: (name: string, milliseconds: number) => void;
  };
  readonly indications: {
    /** The duration by the clock. Wrong if the clock was set meanwhile. */
    readonly elapsed: (name: string, milliseconds: number) => void;
  };
}

/**
 * Measures with a selectable clock. The monotonic clock gives the true elapsed time of this process. The time of day
 * adds every change of the clock in between: an NTP step, or a leap second that is shown twice.
 *
 * Source: Kleppmann, Distributed Systems, lecture 3.
 */
export const stopwatch = ({
  clock,
}: {
  readonly clock: ClockKind;
}): Module<{
  provides: Stopwatch;
  uses: Record<never, never>;
  state: { started: Map<string, number> };
  timers: { done: [name: string] };
}> => ({
  name: "stopwatch",
  source: "Kleppmann, Distributed Systems, lecture 3",
  init: () => ({ started: new Map() }),
  upon: {
    request: {
      measure(s, io, name, milliseconds) {
        s.started.set(name, io.clock(clock));
        io.timers.done.set(milliseconds, name);
      },
    },
    timer: {
      done(s, io, name) {
        const started = s.started.get(name)!;
        s.started.delete(name);
        io.up.elapsed(name, io.clock(clock) - started);
      },
    },
  },
});
