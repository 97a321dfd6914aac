import type { Links, Module } from "../../../model/index.ts";
import { successorIn } from "../peers.ts";
import type { MutualExclusion, SectionStatus } from "./mutual-exclusion.ts";

/** The rule that a known bug changes. */
export interface TokenRingRules {
  /** When its pause ends, a process passes the token on, unless it has entered meanwhile. */
  readonly passesToken: (status: SectionStatus) => boolean;
}

const tokenRingRules: TokenRingRules = { passesToken: (status) => status === "idle" };

/** Options of a token ring. */
export interface TokenRingOptions {
  /** Milliseconds for which an idle process keeps the token, so that an idle ring does not flood the network. */
  readonly pauseMs?: number;
  readonly rules?: Partial<TokenRingRules>;
}

/**
 * One token circulates, and only its holder may enter, once per visit.
 *
 * Source: Le Lann 1977, Distributed Systems: Towards a Formal Approach.
 */
export const tokenRing = ({
  pauseMs = 10,
  rules,
}: TokenRingOptions = {}): Module<{
  provides: MutualExclusion;
  uses: { links: Links<{ readonly kind: "token" }> };
  state: { status: SectionStatus; hasToken: boolean };
  timers: { pause: [] };
}> => {
  const { passesToken } = { ...tokenRingRules, ...rules };
  return {
    name: "token ring",
    source: "Le Lann 1977",
    init: ({ nodes, self }) => ({ status: "idle", hasToken: self === nodes[0] }),
    start(s, io) {
      if (s.hasToken) io.timers.pause.set(pauseMs);
    },
    upon: {
      request: {
        acquire(s) {
          s.status = "waiting";
        },
        release(s, io) {
          s.status = "idle";
          s.hasToken = false;
          io.timers.pause.cancel();
          io.links.send(successorIn(io.nodes, io.self), { kind: "token" });
        },
      },
      links: {
        deliver(s, io) {
          s.hasToken = true;
          if (s.status === "idle") io.timers.pause.set(pauseMs);
        },
      },
      timer: {
        pause(s, io) {
          if (!passesToken(s.status)) return;
          s.hasToken = false;
          io.links.send(successorIn(io.nodes, io.self), { kind: "token" });
        },
      },
    },
    whenever(s, io) {
      if (s.status !== "waiting" || !s.hasToken) return;
      s.status = "inside";
      io.up.enter();
    },
  };
};
