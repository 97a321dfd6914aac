import type { IO, Many, Module } from "../../../../model/index.ts";
import { perNode } from "../../../../model/index.ts";
import type { Consensus } from "../../consensus/consensus.ts";
import { addNumber, emptyNumberSet, hasNumber, type NumberSet } from "../../links/number-set.ts";
import type { Broadcast } from "../broadcast.ts";
import type { Relayed } from "../reliable/eager-reliable-broadcast.ts";

/** A message with its sequence number at its origin. Consensus orders batches of these. */
export interface Proposed<M> {
  readonly sequence: number;
  readonly message: M;
}

interface ConsensusTotalOrder<M> {
  provides: Broadcast<M>;
  uses: { reliable: Broadcast<Proposed<M>>; consensus: Many<Consensus<readonly Relayed<M>[]>> };
  state: {
    sent: number;
    delivered: NumberSet[];
    unordered: Relayed<M>[];
    round: number;
    proposed: boolean;
    /** Decided batches of later rounds: other processes may be ahead. */
    decided: Map<number, readonly Relayed<M>[]>;
  };
}

/** The order inside a batch: any deterministic order works. Here by origin, then by sequence number. */
const sorted = <M>(batch: readonly Relayed<M>[]): readonly Relayed<M>[] =>
  [...batch].sort((a, b) => a.origin - b.origin || a.sequence - b.sequence);

/** Delivers the batch of this round if it is decided, then starts the next round. */
const deliverRound = <M>(s: ConsensusTotalOrder<M>["state"], io: IO<ConsensusTotalOrder<M>>): boolean => {
  const batch = s.decided.get(s.round);
  if (batch === undefined) return false;
  s.decided.delete(s.round);
  for (const { origin, sequence, message } of sorted(batch)) {
    if (hasNumber(s.delivered[origin]!, sequence)) continue;
    addNumber(s.delivered[origin]!, sequence);
    io.up.deliver(origin, message);
  }
  s.unordered = s.unordered.filter(({ origin, sequence }) => !hasNumber(s.delivered[origin]!, sequence));
  s.round++;
  s.proposed = false;
  return true;
};

/**
 * Total-order broadcast from a sequence of consensus instances: messages are spread by reliable broadcast, and each
 * round agrees on the next batch. Total-order broadcast and consensus are equivalent: each can be built from the other
 * (Chandra, Toueg 1996).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 6.1, "Consensus-Based Total-Order Broadcast".
 */
export const consensusTotalOrderBroadcast = <M>(): Module<ConsensusTotalOrder<M>> => ({
  name: "total-order broadcast by consensus",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 6.1",
  init: ({ nodes }) => ({
    sent: 0,
    delivered: perNode(nodes, emptyNumberSet),
    unordered: [],
    round: 0,
    proposed: false,
    decided: new Map(),
  }),
  whenever(s, io) {
    while (deliverRound(s, io));
    if (s.proposed || s.unordered.length === 0) return;
    s.proposed = true;
    io.consensus(s.round).propose(s.unordered.slice());
  },
  upon: {
    request: {
      broadcast(s, io, message) {
        io.reliable.broadcast({ sequence: s.sent++, message });
      },
    },
    reliable: {
      deliver(s, _io, origin, { sequence, message }) {
        if (!hasNumber(s.delivered[origin]!, sequence)) s.unordered.push({ origin, sequence, message });
      },
    },
    consensus: {
      decide(s, _io, round, batch) {
        if (round >= s.round) s.decided.set(round, batch);
      },
    },
  },
});
