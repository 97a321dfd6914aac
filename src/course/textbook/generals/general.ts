import type { Links, Module, Port } from "../../../model/index.ts";
import type { AnyFiniteProtocol, FiniteProtocol } from "./finite-protocol.ts";

/** A general's decision at the agreed time. */
export interface Campaign extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** The general attacks, possibly alone. */
    readonly attack: () => void;
    /** The general doesn't attack. */
    readonly stay: () => void;
  };
}

/** A messenger with the round in which he left. */
export interface Messenger {
  readonly round: number;
  readonly message: unknown;
}

/** Generals come in pairs: 0 and 1, 2 and 3. So one run can show two fates of the same plan. */
const allyOf = (self: number): number => (self % 2 === 0 ? self + 1 : self - 1);

/**
 * A general who follows a finite protocol, with one round per `roundMs`. A round must exceed the longest message delay,
 * because late messengers are ignored.
 *
 * Source: Gray 1978, Notes on Data Base Operating Systems, section 5.8.3.3.1.
 */
export const general = (
  finite: AnyFiniteProtocol,
  { roundMs = 20 }: { readonly roundMs?: number } = {},
): Module<{
  provides: Campaign;
  uses: { messengers: Links<Messenger> };
  state: { state: unknown; round: number; heard: unknown };
  timers: { sunset: [] };
}> => {
  const protocol = finite as FiniteProtocol<unknown, unknown>;
  return {
    name: "general",
    source: "Gray 1978, 5.8.3.3.1",
    init: ({ self }) => ({ state: protocol.init(self % 2 === 0 ? 0 : 1), round: 0, heard: null }),
    start(s, io) {
      const message = protocol.send(s.state, 0);
      if (message !== null) io.messengers.send(allyOf(io.self), { round: 0, message });
      io.timers.sunset.set(roundMs);
    },
    upon: {
      request: {},
      messengers: {
        deliver(s, io, _from, { round, message }) {
          if (round !== s.round) return io.note("too late for its round", round);
          s.heard = message;
        },
      },
      timer: {
        sunset(s, io) {
          s.state = protocol.receive(s.state, s.round, s.heard);
          s.heard = null;
          s.round++;
          if (s.round === protocol.rounds) return protocol.attacks(s.state) ? io.up.attack() : io.up.stay();
          const message = protocol.send(s.state, s.round);
          if (message !== null) io.messengers.send(allyOf(io.self), { round: s.round, message });
          io.timers.sunset.set(roundMs);
        },
      },
    },
  };
};
