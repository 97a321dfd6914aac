import { type Links, type Module, type NodeId, perNode } from "../../../model/index.ts";
import { peersOf } from "../peers.ts";
import type { MutualExclusion, SectionStatus } from "./mutual-exclusion.ts";

interface Privilege {
  readonly kind: "token";
  /** LN in the paper: the number of each process's last completed request. */
  readonly served: readonly number[];
  readonly queue: readonly NodeId[];
}

/** The rule that a known bug changes. */
export interface SuzukiKasamiRules {
  /** RN in the paper. It never decreases, because an old request may arrive after a newer one. */
  readonly latestRequest: (known: number, received: number) => number;
}

const suzukiKasamiRules: SuzukiKasamiRules = { latestRequest: (known, received) => Math.max(known, received) };

/**
 * A token that moves on demand: n messages per entry, and none if the process has the token already.
 *
 * Source: Suzuki and Kasami 1985, A Distributed Mutual Exclusion Algorithm.
 */
export const suzukiKasami = ({
  rules,
}: {
  readonly rules?: Partial<SuzukiKasamiRules>;
} = {}): Module<{
  provides: MutualExclusion;
  uses: { links: Links<Privilege | { readonly kind: "request"; readonly number: number }> };
  state: { status: SectionStatus; requested: number[]; token: Privilege | null };
}> => {
  const { latestRequest } = { ...suzukiKasamiRules, ...rules };
  return {
    name: "Suzuki–Kasami",
    source: "Suzuki and Kasami 1985",
    init: ({ nodes, self }) => ({
      status: "idle",
      requested: perNode(nodes, () => 0),
      token: self === nodes[0] ? { kind: "token", served: perNode(nodes, () => 0), queue: [] } : null,
    }),
    upon: {
      request: {
        acquire(s, io) {
          s.status = "waiting";
          if (s.token !== null) return;
          const number = ++s.requested[io.self]!;
          for (const peer of peersOf(io)) io.links.send(peer, { kind: "request", number });
        },
        release(s) {
          s.status = "idle";
        },
      },
      links: {
        deliver(s, _io, from, message) {
          if (message.kind === "token") s.token = message;
          else s.requested[from] = latestRequest(s.requested[from]!, message.number);
        },
      },
    },
    whenever(s, io) {
      if (s.token === null || s.status === "inside") return;
      if (s.status === "waiting") {
        s.status = "inside";
        return io.up.enter();
      }
      const served = s.token.served.with(io.self, s.requested[io.self]!);
      const outstanding = io.nodes.filter((node) => s.requested[node] === served[node]! + 1);
      const [next, ...queue] = new Set([...s.token.queue, ...outstanding]);
      if (next === undefined) return;
      s.token = null;
      io.links.send(next, { kind: "token", served, queue });
    },
  };
};
