import type { Links, Module, NodeId } from "../../../../model/index.ts";
import { addNumber, emptyNumberSet, hasNumber, type NumberSet } from "../../links/number-set.ts";
import type { Broadcast } from "../broadcast.ts";
import type { Relayed } from "../reliable/eager-reliable-broadcast.ts";
import { pickTargets } from "./pick-targets.ts";

/** A gossiped message with its remaining rounds. */
export interface PassedOn<M> {
  readonly relayed: Relayed<M>;
  readonly rounds: number;
}

/** How gossip spreads. */
export interface EagerProbabilisticOptions {
  /** Number of processes to which each process forwards a new message. */
  readonly fanOut: number;
  /** Maximum number of times a message is forwarded. */
  readonly rounds: number;
  /** A known bug to inject. */
  readonly bug?: "forgets-own-gossip" | undefined;
}

/** The sets grow on demand: gossip is for large groups, in which few processes broadcast. */
const deliveredOf = (delivered: NumberSet[], origin: NodeId): NumberSet => {
  while (delivered.length <= origin) delivered.push(emptyNumberSet());
  return delivered[origin]!;
};

/**
 * Gossip, "infect and die": on first receipt, a process forwards a message once to a few random processes. The load per
 * process doesn't grow with the group, but delivery to every process isn't guaranteed. In a large group the missed
 * share s solves s = e^(-f(1-s)) for fan-out f: 20 % for f = 2, 0.25 % for f = 6. With f = 1 the gossip dies out.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.9, "Eager Probabilistic Broadcast".
 */
export const eagerProbabilisticBroadcast = <M>({
  fanOut,
  rounds,
  bug,
}: EagerProbabilisticOptions): Module<{
  provides: Broadcast<M>;
  uses: { fairLoss: Links<PassedOn<M>> };
  state: { sent: number; delivered: NumberSet[] };
}> => ({
  name: "eager probabilistic broadcast",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.9",
  init: () => ({ sent: 0, delivered: [] }),
  upon: {
    request: {
      broadcast(s, io, message) {
        const relayed = { origin: io.self, sequence: s.sent++, message };
        addNumber(deliveredOf(s.delivered, io.self), relayed.sequence);
        if (bug === "forgets-own-gossip") s.delivered[io.self] = emptyNumberSet();
        io.up.deliver(io.self, message);
        for (const target of pickTargets(io.nodes, io.self, fanOut, io.random))
          io.fairLoss.send(target, { relayed, rounds });
      },
    },
    fairLoss: {
      deliver(s, io, _from, { relayed, rounds: left }) {
        if (!io.nodes.includes(relayed.origin)) return io.note("no such origin", relayed.origin);
        const delivered = deliveredOf(s.delivered, relayed.origin);
        if (hasNumber(delivered, relayed.sequence)) return;
        addNumber(delivered, relayed.sequence);
        io.up.deliver(relayed.origin, relayed.message);
        if (left <= 1) return;
        for (const target of pickTargets(io.nodes, io.self, fanOut, io.random))
          io.fairLoss.send(target, { relayed, rounds: left - 1 });
      },
    },
  },
});
