import type { Links, Module, NodeId } from "../../../model/index.ts";
import { peersOf } from "../peers.ts";
import type { MutualExclusion, SectionStatus, TimedRequest } from "./mutual-exclusion.ts";

/** The rule that known bugs change. */
export interface RicartAgrawalaRules {
  /** Of two requests, exactly one has priority: the earlier one or, in a tie, the one from the lower id. */
  readonly hasPriority: (own: TimedRequest, other: TimedRequest) => boolean;
}

const ricartAgrawalaRules: RicartAgrawalaRules = {
  hasPriority: (own, other) => own.time < other.time || (own.time === other.time && own.node < other.node),
};

/**
 * A process enters once all others have replied to its request. A process with priority defers its reply until it has
 * left the critical section, so the reply also serves as the release. Each entry takes 2 (n − 1) messages, which may
 * arrive in any order.
 *
 * Source: Ricart and Agrawala 1981, An Optimal Algorithm for Mutual Exclusion in Computer Networks.
 */
export const ricartAgrawala = ({
  rules,
}: {
  readonly rules?: Partial<RicartAgrawalaRules>;
} = {}): Module<{
  provides: MutualExclusion;
  uses: { links: Links<{ readonly kind: "request" | "reply"; readonly time: number }> };
  state: { status: SectionStatus; clock: number; requested: number; missing: readonly NodeId[]; deferred: NodeId[] };
}> => {
  const { hasPriority } = { ...ricartAgrawalaRules, ...rules };
  return {
    name: "Ricart–Agrawala",
    source: "Ricart and Agrawala 1981",
    init: () => ({ status: "idle", clock: 0, requested: 0, missing: [], deferred: [] }),
    upon: {
      request: {
        acquire(s, io) {
          s.status = "waiting";
          s.requested = ++s.clock;
          s.missing = peersOf(io);
          for (const peer of s.missing) io.links.send(peer, { kind: "request", time: s.requested });
        },
        release(s, io) {
          s.status = "idle";
          for (const peer of s.deferred.splice(0)) io.links.send(peer, { kind: "reply", time: s.clock });
        },
      },
      links: {
        deliver(s, io, from, { kind, time }) {
          s.clock = Math.max(s.clock, time);
          const own = { time: s.requested, node: io.self };
          if (kind === "reply") s.missing = s.missing.filter((peer) => peer !== from);
          else if (s.status === "inside" || (s.status === "waiting" && hasPriority(own, { time, node: from }))) {
            s.deferred.push(from);
            io.note("defers its reply");
          } else io.links.send(from, { kind: "reply", time: s.clock });
        },
      },
    },
    whenever(s, io) {
      if (s.status !== "waiting" || s.missing.length > 0) return;
      s.status = "inside";
      io.up.enter();
    },
  };
};
