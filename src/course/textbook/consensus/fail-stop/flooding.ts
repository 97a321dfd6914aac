import { equal, type Module, type NodeId } from "../../../../model/index.ts";
import type { Broadcast } from "../../broadcast/broadcast.ts";
import type { PerfectFailureDetector } from "../../detectors/failure-detector.ts";
import type { Consensus } from "../consensus.ts";
import { type ProposalSet, type ReceivedSet, sendersIn, valuesIn } from "./proposal-sets.ts";

/**
 * Regular consensus by flooding: in each round every process sends all values that it knows. After a round without a new
 * crash it decides the smallest. A process that decides and then crashes may be the only one to know that value.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 5.1, "Flooding Consensus".
 */
export const floodingConsensus = <V extends string | number>({
  bug,
}: {
  readonly bug?: "decides-despite-crash";
} = {}): Module<{
  provides: Consensus<V>;
  uses: {
    bestEffort: Broadcast<ProposalSet<V> | { readonly kind: "decided"; readonly value: V }>;
    detector: PerfectFailureDetector;
  };
  state: { correct: NodeId[]; round: number; received: ReceivedSet<V>[]; decision: V | null; announced: boolean };
}> => ({
  name: "flooding consensus",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 5.1",
  marks: ["needs another round"],
  init: ({ nodes }) => ({ correct: [...nodes], round: 1, received: [], decision: null, announced: false }),
  whenever(s, io) {
    const senders = sendersIn(s.received, s.round);
    if (s.decision === null && s.correct.every((node) => senders.includes(node))) {
      const before = s.round === 1 ? io.nodes : sendersIn(s.received, s.round - 1);
      const values = valuesIn(s.received, s.round);
      if (equal(senders, before) || bug === "decides-despite-crash") s.decision = values[0]!;
      else {
        io.mark("needs another round");
        io.bestEffort.broadcast({ kind: "proposal", round: ++s.round, values });
      }
    }
    if (s.decision === null || s.announced) return;
    s.announced = true;
    io.bestEffort.broadcast({ kind: "decided", value: s.decision });
    io.up.decide(s.decision);
  },
  upon: {
    request: {
      propose(s, io, value) {
        const values = [...new Set([value, ...valuesIn(s.received, 1)])];
        io.bestEffort.broadcast({ kind: "proposal", round: 1, values });
      },
    },
    bestEffort: {
      deliver(s, _io, from, m) {
        if (m.kind === "proposal") s.received.push({ ...m, from });
        else if (s.correct.includes(from)) s.decision ??= m.value;
      },
    },
    detector: {
      crash(s, io, crashed) {
        if (crashed !== io.self) s.correct = s.correct.filter((node) => node !== crashed);
      },
    },
  },
});
