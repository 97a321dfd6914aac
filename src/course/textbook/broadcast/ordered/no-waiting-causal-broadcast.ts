import type { Module } from "../../../../model/index.ts";
import { perNode } from "../../../../model/index.ts";
import { addNumber, emptyNumberSet, hasNumber, type NumberSet } from "../../links/number-set.ts";
import type { Broadcast } from "../broadcast.ts";
import type { Relayed } from "../reliable/eager-reliable-broadcast.ts";

/** A message with its whole causal past, oldest first. */
export interface WithPast<M> {
  readonly past: readonly Relayed<M>[];
  readonly relayed: Relayed<M>;
}

/** The broadcast's rule, which a known bug can change. */
export interface NoWaitingCausalRules {
  /** What to deliver when a message arrives, before duplicates are filtered out. */
  readonly deliverable: <M>(past: readonly Relayed<M>[], relayed: Relayed<M>) => readonly Relayed<M>[];
}

/** The textbook rule: deliver the past first. */
const noWaitingCausalRules: NoWaitingCausalRules = { deliverable: (past, relayed) => [...past, relayed] };

/**
 * Causal-order broadcast without waiting: every message carries its causal past, so a process delivers missing messages
 * immediately (CRB5). Messages grow without bound; see the garbage-collecting variant.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.13, "No-Waiting Causal Broadcast".
 */
export const noWaitingCausalBroadcast = <M>({
  rules,
}: {
  readonly rules?: Partial<NoWaitingCausalRules>;
} = {}): Module<{
  provides: Broadcast<M>;
  uses: { reliable: Broadcast<WithPast<M>> };
  state: { sent: number; delivered: NumberSet[]; past: Relayed<M>[] };
}> => {
  const { deliverable } = { ...noWaitingCausalRules, ...rules };
  return {
    name: "no-waiting causal broadcast",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.13",
    init: ({ nodes }) => ({ sent: 0, delivered: perNode(nodes, emptyNumberSet), past: [] }),
    upon: {
      request: {
        broadcast(s, io, message) {
          const relayed = { origin: io.self, sequence: s.sent++, message };
          io.reliable.broadcast({ past: s.past.slice(), relayed });
          s.past.push(relayed);
        },
      },
      reliable: {
        deliver(s, io, _origin, { past, relayed }) {
          for (const one of deliverable(past, relayed)) {
            if (hasNumber(s.delivered[one.origin]!, one.sequence)) continue;
            addNumber(s.delivered[one.origin]!, one.sequence);
            io.up.deliver(one.origin, one.message);
            // This process added its own messages to the past when it broadcast them.
            if (one.origin !== io.self) s.past.push(one);
          }
        },
      },
    },
  };
};
