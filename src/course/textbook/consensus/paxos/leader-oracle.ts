import type { Module, NodeId } from "../../../../model/index.ts";
import type { EventualLeaderDetector } from "../../election/leader.ts";

/**
 * Ω as an oracle: it is given, not computed from messages. At first it tells each process to trust itself. Later, at a
 * time unknown to the processes, it names the same correct process to all.
 *
 * Source: Chandra, Hadzilacos, Toueg 1996, The Weakest Failure Detector for Solving Consensus.
 */
export const leaderOracle = ({
  leader,
  afterMs,
}: {
  /** A process that does not crash. */
  readonly leader: NodeId;
  readonly afterMs: number;
}): Module<{
  provides: EventualLeaderDetector;
  uses: Record<never, never>;
  state: Record<never, never>;
  timers: { agrees: [] };
}> => ({
  name: "leader oracle",
  source: "Chandra, Hadzilacos, Toueg 1996",
  init: () => ({}),
  start(_s, io) {
    io.up.trust(io.self);
    io.timers.agrees.set(afterMs);
  },
  upon: {
    request: {},
    timer: {
      agrees(_s, io) {
        io.up.trust(leader);
      },
    },
  },
});
