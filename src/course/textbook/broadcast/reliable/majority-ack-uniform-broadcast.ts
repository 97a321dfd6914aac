import type { Module, NodeId } from "../../../../model/index.ts";
import { majorityOf } from "../../../../model/index.ts";
import { type Acknowledged, acknowledge, takeReady } from "../acknowledged.ts";
import type { Broadcast } from "../broadcast.ts";
import type { Relayed } from "./eager-reliable-broadcast.ts";

/** The broadcast's rule, which a known bug can change. */
export interface MajorityAckUniformRules {
  /** Whether a message may be delivered, given the processes that relayed it and the number of processes. */
  readonly canDeliver: (acknowledgedBy: readonly NodeId[], n: number) => boolean;
}

/** The textbook rule: every majority contains a correct process, and correct processes relay to all. */
const majorityAckUniformRules: MajorityAckUniformRules = {
  canDeliver: (acknowledgedBy, n) => acknowledgedBy.length >= majorityOf(n),
};

/**
 * Uniform reliable broadcast without a failure detector: deliver once a majority has relayed the message. Tolerates
 * crashes of fewer than half of the processes. If more crash, it blocks, but it never delivers a message that the
 * others won't (unlike the all-ack algorithm).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.5, "Majority-Ack Uniform Reliable Broadcast".
 */
export const majorityAckUniformBroadcast = <M>({
  rules,
}: {
  readonly rules?: Partial<MajorityAckUniformRules>;
} = {}): Module<{
  provides: Broadcast<M>;
  uses: { bestEffort: Broadcast<Relayed<M>> };
  state: { sent: number; pending: Acknowledged<M>[] };
}> => {
  const { canDeliver } = { ...majorityAckUniformRules, ...rules };
  return {
    name: "majority-ack uniform reliable broadcast",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.5",
    init: () => ({ sent: 0, pending: [] }),
    whenever(s, io) {
      const n = io.nodes.length;
      for (const { origin, message } of takeReady(s.pending, (by) => canDeliver(by, n))) io.up.deliver(origin, message);
    },
    upon: {
      request: {
        broadcast(s, io, message) {
          io.bestEffort.broadcast({ origin: io.self, sequence: s.sent++, message });
        },
      },
      bestEffort: {
        deliver(s, io, from, relayed) {
          const isNew = acknowledge(s.pending, from, relayed);
          if (isNew && relayed.origin !== io.self) io.bestEffort.broadcast(relayed);
        },
      },
    },
  };
};
