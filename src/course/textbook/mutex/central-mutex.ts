import type { Links, Module, NodeId } from "../../../model/index.ts";
import type { MutualExclusion } from "./mutual-exclusion.ts";

/** The coordinator's rule. */
export interface CentralMutexRules {
  /** The queue after a request. The coordinator keeps every request, because clients ask only once. */
  readonly enqueued: (queue: readonly NodeId[], client: NodeId) => readonly NodeId[];
}

const centralMutexRules: CentralMutexRules = { enqueued: (queue, client) => [...queue, client] };

/**
 * A central lock: the first process grants it in the order in which requests arrive. Three messages per entry.
 *
 * Source: van Steen and Tanenbaum, Distributed Systems, "A centralized algorithm".
 */
export const centralMutex = ({
  rules,
}: {
  readonly rules?: Partial<CentralMutexRules>;
} = {}): Module<{
  provides: MutualExclusion;
  uses: { links: Links<{ readonly kind: "request" | "grant" | "release" }> };
  state: { isHeld: boolean; queue: readonly NodeId[] };
}> => {
  const { enqueued } = { ...centralMutexRules, ...rules };
  return {
    name: "central lock",
    source: "van Steen and Tanenbaum, Distributed Systems",
    init: () => ({ isHeld: false, queue: [] }),
    upon: {
      request: {
        acquire: (_s, io) => io.links.send(io.nodes[0]!, { kind: "request" }),
        release: (_s, io) => io.links.send(io.nodes[0]!, { kind: "release" }),
      },
      links: {
        deliver(s, io, from, { kind }) {
          if (kind === "request") s.queue = enqueued(s.queue, from);
          else if (kind === "release") s.isHeld = false;
          else io.up.enter();
        },
      },
    },
    whenever(s, io) {
      const [next, ...rest] = s.queue;
      if (s.isHeld || next === undefined) return;
      s.isHeld = true;
      s.queue = rest;
      io.links.send(next, { kind: "grant" });
    },
  };
};
