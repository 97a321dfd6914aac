import type { IO, Links, Module, NodeId, Port } from "../../../../model/index.ts";
import { type ClockCorrection, correctionOf, ntpEstimate, slewPartsPerMillion } from "./clock-estimate.ts";
import type { TimeMessage } from "./time-server.ts";

/** A time of day synchronised with a server, and durations measured on it. All in milliseconds. */
export interface DisciplinedTime extends Port {
  readonly requests: {
    /** Requests the current time of the disciplined clock. */
    readonly read: () => void;
    /** Waits for `milliseconds` on the monotonic clock, and measures that period on the disciplined one. */
    readonly measure: (name: string, milliseconds: number) => void;
  };
  readonly indications: {
    /** The clock's reading in milliseconds, and whether it is being slewed. */
    readonly time: (reading: number, isSlewing: boolean) => void;
    /** The measured duration in milliseconds by the disciplined clock, and by the monotonic one. */
    readonly elapsed: (name: string, milliseconds: number, byMonotonicClock: number) => void;
    /** The clock starts to slew away a small offset. */
    readonly slewing: (byMs: number) => void;
    /** The clock was set to `reading`. The exchange had the delay δ and took `tookMs` in total. */
    readonly stepped: (byMs: number, reading: number, delayMs: number, tookMs: number) => void;
    /** The offset is so large that an operator must intervene. The clock is no longer corrected. */
    readonly panicked: (byMs: number) => void;
  };
}

/** The rules of a disciplined clock. */
export interface DisciplineRules {
  /** The reaction to an estimated offset: slew, step or panic. */
  readonly correctionOf: (offsetMs: number) => ClockCorrection;
  /**
   * Whether an exchange is usable, given the time that passed on both clocks. If the time of day is set between request
   * and reply, t1 and t4 come from different time scales, and the estimate is off by half of the change.
   */
  readonly isUndisturbed: (wallMs: number, monotonicMs: number) => boolean;
}

/** The rules of the correct clock. */
const disciplineRules: DisciplineRules = {
  correctionOf,
  isUndisturbed: (wallMs, monotonicMs) => Math.abs(wallMs - monotonicMs) < 0.5,
};

/** The server to ask, and the polling interval. */
export interface DisciplineOptions {
  readonly server: NodeId;
  /** Milliseconds between requests. NTP polls every 64 to 1,024 s. */
  readonly pollMs?: number;
  /** Number of requests after a boot. */
  readonly pollsMax?: number;
  readonly rules?: Partial<DisciplineRules>;
}

interface DisciplineState {
  /** Milliseconds added to the time of day. */
  correction: number;
  /** Remaining slew in milliseconds; negative if the clock has to lose time. */
  slewLeft: number;
  /** The monotonic time up to which slewing is included in `correction`. */
  slewedUntil: number;
  asked: { readonly wall: number; readonly monotonic: number } | null;
  polls: number;
  readonly started: Map<string, { readonly reading: number; readonly monotonic: number }>;
}

type DisciplineSpec = {
  provides: DisciplinedTime;
  uses: { links: Links<TimeMessage> };
  state: DisciplineState;
  timers: { poll: []; done: [name: string] };
};

type Io = IO<DisciplineSpec>;

/** Adds the slew since the last update: at most 500 millionths of the elapsed time, and at most the remainder. */
const slew = (s: DisciplineState, io: Io): void => {
  const now = io.clock("monotonic");
  const mostMs = ((now - s.slewedUntil) * slewPartsPerMillion) / 1_000_000;
  const byMs = Math.max(-mostMs, Math.min(mostMs, s.slewLeft));
  s.correction += byMs;
  s.slewLeft -= byMs;
  s.slewedUntil = now;
};

const readingOf = (s: DisciplineState, io: Io): number => {
  slew(s, io);
  return io.clock("wall") + s.correction;
};

/**
 * A clock disciplined by a server: the local time of day plus a correction. A small offset is slewed away by running up
 * to 500 millionths faster or slower, so the clock never goes back. A large offset is corrected in one step, which
 * distorts durations being measured on this clock. From 1,000 s on, the clock reports a panic and stops correcting,
 * because then a fault elsewhere is more likely than a wrong clock.
 *
 * A reply is matched with its request by t1. If the time of day is set back by exactly the time between two requests,
 * a late reply to the first passes for a reply to the second, and the clock is off by that time until the next exchange.
 *
 * Source: Mills 1991, Internet Time Synchronization; Kleppmann, Distributed Systems, lecture 3.
 */
export const disciplinedClock = ({
  server,
  pollMs = 64_000,
  pollsMax = 1_000,
  rules = {},
}: DisciplineOptions): Module<DisciplineSpec> => {
  const { correctionOf: judge, isUndisturbed } = { ...disciplineRules, ...rules };

  const correct = (s: DisciplineState, io: Io, offsetMs: number, delayMs: number, tookMs: number): void => {
    switch (judge(offsetMs)) {
      case "slew":
        s.slewLeft = offsetMs;
        return io.up.slewing(offsetMs);
      case "step":
        s.slewLeft = 0;
        s.correction += offsetMs;
        return io.up.stepped(offsetMs, readingOf(s, io), delayMs, tookMs);
      case "panic":
        s.slewLeft = 0;
        io.timers.poll.cancel();
        return io.up.panicked(offsetMs);
    }
  };

  return {
    name: "disciplined clock",
    source: "Mills 1991; Kleppmann, Distributed Systems, lecture 3",
    init: () => ({ correction: 0, slewLeft: 0, slewedUntil: 0, asked: null, polls: 0, started: new Map() }),
    start(s, io) {
      s.slewedUntil = io.clock("monotonic");
      io.timers.poll.set({ from: 0, to: pollMs });
    },
    upon: {
      request: {
        read(s, io) {
          const reading = readingOf(s, io);
          io.up.time(reading, s.slewLeft !== 0);
        },
        measure(s, io, name, milliseconds) {
          s.started.set(name, { reading: readingOf(s, io), monotonic: io.clock("monotonic") });
          io.timers.done.set(milliseconds, name);
        },
      },
      links: {
        deliver(s, io, from, message) {
          if (message.kind !== "tell" || from !== server) return io.note("not for a client");
          const { asked } = s;
          if (asked === null || asked.wall !== message.t1) return io.note("the answer to an earlier request");
          s.asked = null;
          const wall = io.clock("wall");
          const tookMs = io.clock("monotonic") - asked.monotonic;
          if (!isUndisturbed(wall - asked.wall, tookMs)) return io.note("the clock was set during the exchange");
          slew(s, io);
          // The times are those of the uncorrected clock, so slewing between t1 and t4 doesn't matter.
          const { offset, delay } = ntpEstimate(message.t1, message.t2, message.t3, wall);
          correct(s, io, offset - s.correction, delay, tookMs);
        },
      },
      timer: {
        poll(s, io) {
          s.asked = { wall: io.clock("wall"), monotonic: io.clock("monotonic") };
          io.links.send(server, { kind: "ask", t1: s.asked.wall });
          s.polls++;
          if (s.polls < pollsMax) io.timers.poll.set(pollMs);
        },
        done(s, io, name) {
          const { reading, monotonic } = s.started.get(name)!;
          s.started.delete(name);
          io.up.elapsed(name, readingOf(s, io) - reading, io.clock("monotonic") - monotonic);
        },
      },
    },
  };
};
