import type { Module, NodeId } from "../../../../model/index.ts";
import type { Broadcast } from "../../broadcast/broadcast.ts";
import type { PerfectFailureDetector } from "../../detectors/failure-detector.ts";
import type { Consensus } from "../consensus.ts";

/**
 * Regular consensus by rank: each process waits until all before it have decided or crashed, and adopts the latest
 * decision. The first process decides at once, so its decision may be lost with it.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 5.2, "Hierarchical Consensus".
 */
export const hierarchicalConsensus = <V>({
  bug,
}: {
  readonly bug?: "keeps-first-decision";
} = {}): Module<{
  provides: Consensus<V>;
  uses: { bestEffort: Broadcast<{ readonly kind: "decided"; readonly value: V }>; detector: PerfectFailureDetector };
  state: {
    /** Processes that have decided or crashed: their rounds are over. */
    over: NodeId[];
    proposal: { readonly value: V } | null;
    /** The process whose decision was adopted, or -1. */
    proposer: number;
    decided: boolean;
  };
}> => ({
  name: "hierarchical consensus",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 5.2",
  init: () => ({ over: [], proposal: null, proposer: -1, decided: false }),
  whenever(s, io) {
    const isOwnRound = io.nodes.every((node) => node >= io.self || s.over.includes(node));
    if (!isOwnRound || s.proposal === null || s.decided) return;
    s.decided = true;
    io.bestEffort.broadcast({ kind: "decided", value: s.proposal.value });
    io.up.decide(s.proposal.value);
  },
  upon: {
    request: {
      propose(s, _io, value) {
        s.proposal ??= { value };
      },
    },
    bestEffort: {
      deliver(s, io, from, { value }) {
        const adopts = bug === "keeps-first-decision" ? s.proposer < 0 : from > s.proposer;
        if (from < io.self && adopts) {
          s.proposal = { value };
          s.proposer = from;
        }
        s.over.push(from);
      },
    },
    detector: {
      crash(s, _io, node) {
        s.over.push(node);
      },
    },
  },
});
