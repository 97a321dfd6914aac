import type { Links, Module, NodeId } from "../../../../model/index.ts";
import type { Broadcast } from "../../broadcast/broadcast.ts";
import type { PerfectFailureDetector } from "../../detectors/failure-detector.ts";
import type { Consensus } from "../consensus.ts";

const decide = <V>(s: { decided: boolean }, up: Consensus<V>["indications"], value: V): void => {
  if (!s.decided) up.decide(value);
  s.decided = true;
};

/**
 * Uniform consensus by rank: the first process that is alive leads. It decides only after every live process has its
 * proposal, so each later leader proposes the same value.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 5.4, "Hierarchical Uniform Consensus".
 */
export const uniformHierarchicalConsensus = <V>({
  bug,
}: {
  readonly bug?: "decides-without-acks";
} = {}): Module<{
  provides: Consensus<V>;
  uses: {
    links: Links<{ readonly kind: "proposal"; readonly value: V } | { readonly kind: "ack" }>;
    reliable: Broadcast<V>;
    detector: PerfectFailureDetector;
  };
  state: {
    /** The position of the leader among the processes. */
    round: number;
    phase: "waiting" | "proposed" | "announced";
    decided: boolean;
    proposal: { readonly value: V } | null;
    proposed: Map<NodeId, { readonly value: V }>;
    crashed: NodeId[];
    acks: NodeId[];
  };
}> => ({
  name: "hierarchical uniform consensus",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 5.4",
  init: () => ({
    round: 0,
    phase: "waiting",
    decided: false,
    proposal: null,
    proposed: new Map(),
    crashed: [],
    acks: [],
  }),
  whenever(s, io) {
    for (; s.crashed.includes(io.nodes[s.round]!); s.round++)
      s.proposal = s.proposed.get(io.nodes[s.round]!) ?? s.proposal;
    if (io.nodes[s.round] !== io.self || s.proposal === null) return;
    const { value } = s.proposal;
    if (s.phase === "waiting" && !s.decided) {
      s.phase = "proposed";
      if (bug === "decides-without-acks") decide(s, io.up, value);
      for (const node of io.nodes) io.links.send(node, { kind: "proposal", value });
    }
    const allHaveIt = io.nodes.every((node) => s.acks.includes(node) || s.crashed.includes(node));
    if (s.phase === "proposed" && allHaveIt) {
      s.phase = "announced";
      io.reliable.broadcast(value);
    }
  },
  upon: {
    request: {
      propose(s, _io, value) {
        s.proposal ??= { value };
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "ack") s.acks.push(from);
        else if (from >= io.nodes[s.round]!) {
          s.proposed.set(from, { value: m.value });
          io.links.send(from, { kind: "ack" });
        }
      },
    },
    reliable: {
      deliver(s, io, _leader, value) {
        decide(s, io.up, value);
      },
    },
    detector: {
      crash(s, io, node) {
        if (node !== io.self) s.crashed.push(node);
      },
    },
  },
});
