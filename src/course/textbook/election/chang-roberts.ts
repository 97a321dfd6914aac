import type { IO, Links, Module, NodeId } from "../../../model/index.ts";
import { successorIn } from "../peers.ts";
import type { Election } from "./election.ts";

/** The rule that known bugs change. */
export interface ChangRobertsRules {
  /** A process forwards exactly the ids above its own, so only the highest id gets all the way round. */
  readonly forwardsCandidate: (candidate: NodeId, self: NodeId, participates: boolean) => boolean;
}

const changRobertsRules: ChangRobertsRules = { forwardsCandidate: (candidate, self) => candidate > self };

/** Options of the ring election. */
export interface ChangRobertsOptions {
  /** All processes, in the direction in which messages travel. Default: ascending. */
  readonly ring?: readonly NodeId[];
  readonly rules?: Partial<ChangRobertsRules>;
}

interface ChangRoberts {
  provides: Election;
  uses: { links: Links<{ readonly kind: "election" | "elected"; readonly candidate: NodeId }> };
  state: { participates: boolean };
}

/**
 * One election on a ring: a process whose id returns to it has the highest one, and sends the result round.
 *
 * Source: Chang and Roberts 1979, An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of
 * Processes.
 */
export const changRoberts = ({ ring, rules }: ChangRobertsOptions = {}): Module<ChangRoberts> => {
  const { forwardsCandidate } = { ...changRobertsRules, ...rules };
  const pass = (io: IO<ChangRoberts>, kind: "election" | "elected", candidate: NodeId): void =>
    io.links.send(successorIn(ring ?? io.nodes, io.self), { kind, candidate });
  return {
    name: "Chang–Roberts",
    source: "Chang and Roberts 1979",
    init: () => ({ participates: false }),
    upon: {
      request: {
        elect(s, io) {
          if (!s.participates) pass(io, "election", io.self);
          s.participates = true;
        },
      },
      links: {
        deliver(s, io, _from, { kind, candidate }) {
          if (kind === "elected" && candidate === io.self) return;
          if (kind === "elected" || candidate === io.self) {
            io.up.elected(candidate);
            pass(io, "elected", candidate);
          } else if (forwardsCandidate(candidate, io.self, s.participates)) pass(io, "election", candidate);
          else if (s.participates) io.note("discards", candidate);
          else pass(io, "election", io.self);
          s.participates = true;
        },
      },
    },
  };
};
