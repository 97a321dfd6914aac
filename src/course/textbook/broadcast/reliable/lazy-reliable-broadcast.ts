import type { Module } from "../../../../model/index.ts";
import { perNode } from "../../../../model/index.ts";
import type { PerfectFailureDetector } from "../../detectors/failure-detector.ts";
import { addNumber, emptyNumberSet, hasNumber, type NumberSet } from "../../links/number-set.ts";
import type { Broadcast } from "../broadcast.ts";
import type { Relayed } from "./eager-reliable-broadcast.ts";

/** The broadcast's rule, which a known bug can change. */
export interface LazyReliableRules {
  /** Whether messages of a crashed process are relayed: they may have reached only some processes. */
  readonly relaysForCrashed: boolean;
}

/** The textbook rule. */
const lazyReliableRules: LazyReliableRules = { relaysForCrashed: true };

/**
 * Lazy reliable broadcast: relay a process's messages only once that process is detected as crashed. Without crashes it
 * costs no more than best-effort broadcast. The failure detector only has to be complete: an undetected crash leaves
 * some processes without the message (RB4), while a false detection only costs extra messages.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.2, "Lazy Reliable Broadcast".
 */
export const lazyReliableBroadcast = <M>({
  rules,
}: {
  readonly rules?: Partial<LazyReliableRules>;
} = {}): Module<{
  provides: Broadcast<M>;
  uses: { bestEffort: Broadcast<Relayed<M>>; detector: PerfectFailureDetector };
  state: { sent: number; crashed: boolean[]; delivered: NumberSet[]; from: Relayed<M>[][] };
}> => {
  const { relaysForCrashed } = { ...lazyReliableRules, ...rules };
  return {
    name: "lazy reliable broadcast",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.2",
    init: ({ nodes }) => ({
      sent: 0,
      crashed: perNode(nodes, () => false),
      delivered: perNode(nodes, emptyNumberSet),
      from: perNode(nodes, () => []),
    }),
    upon: {
      request: {
        broadcast(s, io, message) {
          io.bestEffort.broadcast({ origin: io.self, sequence: s.sent++, message });
        },
      },
      bestEffort: {
        deliver(s, io, _from, relayed) {
          const { origin, sequence, message } = relayed;
          if (hasNumber(s.delivered[origin]!, sequence)) return;
          addNumber(s.delivered[origin]!, sequence);
          s.from[origin]!.push(relayed);
          io.up.deliver(origin, message);
          if (s.crashed[origin] && relaysForCrashed) io.bestEffort.broadcast(relayed);
        },
      },
      detector: {
        crash(s, io, node) {
          s.crashed[node] = true;
          if (relaysForCrashed) for (const relayed of s.from[node]!) io.bestEffort.broadcast(relayed);
        },
      },
    },
  };
};
