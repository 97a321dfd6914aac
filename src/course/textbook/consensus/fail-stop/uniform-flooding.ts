import type { Module, NodeId } from "../../../../model/index.ts";
import type { Broadcast } from "../../broadcast/broadcast.ts";
import type { PerfectFailureDetector } from "../../detectors/failure-detector.ts";
import type { Consensus } from "../consensus.ts";
import { type ProposalSet, type ReceivedSet, sendersIn, valuesIn } from "./proposal-sets.ts";

/**
 * Uniform consensus by flooding: no process decides early. Hiding a value from some process takes one crash in each
 * round, so f + 1 `rounds` tolerate f crashes. The default is one round for each process.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 5.3, "Flooding Uniform Consensus".
 */
export const uniformFloodingConsensus = <V extends string | number>({
  rounds,
  bug,
}: {
  readonly rounds?: number;
  readonly bug?: "floods-own-value";
} = {}): Module<{
  provides: Consensus<V>;
  uses: { bestEffort: Broadcast<ProposalSet<V>>; detector: PerfectFailureDetector };
  state: { crashed: NodeId[]; round: number; received: ReceivedSet<V>[] };
}> => ({
  name: "flooding uniform consensus",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 5.3",
  init: () => ({ crashed: [], round: 1, received: [] }),
  whenever(s, io) {
    // Ignore the sets that crashed processes have sent. Such a process's message may arrive although its previous
    // message was lost. If that message counted, a single crash could hide a value in two rounds.
    const sets = s.received.filter(({ from }) => !s.crashed.includes(from));
    if (sendersIn(sets, s.round).length + s.crashed.length < io.nodes.length) return;
    let values = valuesIn(sets, s.round);
    if (++s.round > (rounds ?? io.nodes.length)) return io.up.decide(values[0]!);
    if (bug === "floods-own-value") values = sets.find(({ from }) => from === io.self)!.values;
    io.bestEffort.broadcast({ kind: "proposal", round: s.round, values });
  },
  upon: {
    request: {
      propose: (_s, io, value) => io.bestEffort.broadcast({ kind: "proposal", round: 1, values: [value] }),
    },
    bestEffort: {
      deliver(s, _io, from, set) {
        s.received.push({ ...set, from });
      },
    },
    detector: {
      crash(s, io, node) {
        if (node !== io.self) s.crashed.push(node);
      },
    },
  },
});
