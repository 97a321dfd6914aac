import type { IO, Module, NodeId } from "../../../../model/index.ts";
import { perNode } from "../../../../model/index.ts";
import type { PerfectFailureDetector } from "../../detectors/failure-detector.ts";
import { addNumber, emptyNumberSet, hasNumber, type NumberSet } from "../../links/number-set.ts";
import type { Broadcast } from "../broadcast.ts";
import type { Relayed } from "../reliable/eager-reliable-broadcast.ts";
import type { WithPast } from "./no-waiting-causal-broadcast.ts";

/** A message with its causal past, or an acknowledgement that the sender delivered a message. */
export type PastOrAcknowledgement<M> =
  | ({ readonly kind: "message" } & WithPast<M>)
  | { readonly kind: "acknowledgement"; readonly origin: NodeId; readonly sequence: number };

interface GarbageCollectingCausal<M> {
  provides: Broadcast<M>;
  uses: { reliable: Broadcast<PastOrAcknowledgement<M>>; detector: PerfectFailureDetector };
  state: {
    sent: number;
    crashed: boolean[];
    delivered: NumberSet[];
    past: Relayed<M>[];
    /** What each process (outer index) has acknowledged from each origin (inner index). */
    acknowledged: NumberSet[][];
  };
}

const deliver = <M>(
  s: GarbageCollectingCausal<M>["state"],
  io: IO<GarbageCollectingCausal<M>>,
  relayed: Relayed<M>,
): void => {
  const { origin, sequence, message } = relayed;
  if (hasNumber(s.delivered[origin]!, sequence)) return;
  addNumber(s.delivered[origin]!, sequence);
  io.up.deliver(origin, message);
  if (origin !== io.self) s.past.push(relayed);
  io.reliable.broadcast({ kind: "acknowledgement", origin, sequence });
};

/**
 * Causal-order broadcast without waiting, with small messages: every process acknowledges what it delivers, and a
 * message that all live processes have acknowledged is removed from the past. The failure detector must be accurate. If
 * it reports a correct process as crashed, the past which that process still needs is discarded, and it delivers a
 * reply before the question (CRB5).
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.14, "Garbage-Collection of Causal Past".
 */
export const garbageCollectingCausalBroadcast = <M>(): Module<GarbageCollectingCausal<M>> => ({
  name: "garbage-collecting causal broadcast",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithms 3.13 and 3.14",
  init: ({ nodes }) => ({
    sent: 0,
    crashed: perNode(nodes, () => false),
    delivered: perNode(nodes, emptyNumberSet),
    past: [],
    acknowledged: perNode(nodes, () => perNode(nodes, emptyNumberSet)),
  }),
  /** Messages that every live process has delivered are removed from the past: no process needs them again. */
  whenever(s, io) {
    const correct = io.nodes.filter((node) => !s.crashed[node]);
    s.past = s.past.filter(
      ({ origin, sequence }) => !correct.every((node) => hasNumber(s.acknowledged[node]![origin]!, sequence)),
    );
  },
  upon: {
    request: {
      broadcast(s, io, message) {
        const relayed = { origin: io.self, sequence: s.sent++, message };
        io.reliable.broadcast({ kind: "message", past: s.past.slice(), relayed });
        s.past.push(relayed);
      },
    },
    reliable: {
      deliver(s, io, from, news) {
        if (news.kind === "message") {
          for (const one of news.past) deliver(s, io, one);
          deliver(s, io, news.relayed);
        } else addNumber(s.acknowledged[from]![news.origin]!, news.sequence);
      },
    },
    detector: {
      crash(s, _io, node) {
        s.crashed[node] = true;
      },
    },
  },
});
