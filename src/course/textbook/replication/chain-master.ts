import type { Channel, Module, NodeId, Nothing } from "../../../model/index.ts";
import type { Route } from "./list-client.ts";

/** The servers from head to tail. A later chain has a higher number. */
export interface Chain {
  readonly number: number;
  readonly servers: readonly NodeId[];
}

/** Options of chain replication. */
export interface ChainOptions {
  readonly master: NodeId;
  /** The first chain, from head to tail. */
  readonly servers: readonly NodeId[];
  /** After each failure, the next of these joins as the tail. */
  readonly spares: readonly NodeId[];
  /** The servers that answer reads. With "any server" the protocol is CRAQ. */
  readonly readsAt: "tail" | "any server";
  /** Milliseconds between two heartbeats. Must exceed twice the longest message delay. */
  readonly heartbeatMs: number;
  /** A known bug to inject. */
  readonly bug?:
    | "head-acknowledges"
    | "skips-missed-updates"
    | "new-tail-reads-at-once"
    | "reads-dirty-version"
    | "reads-last-clean-version"
    | undefined;
}

/** Updates go to the head. */
export const routeOfChain = ({ number, servers }: Chain, readsAt: ChainOptions["readsAt"]): Route => ({
  number,
  updates: servers[0]!,
  reads: readsAt === "tail" ? servers.slice(-1) : servers,
});

/**
 * The master removes failed servers from the chain. It needs a perfect failure detector: a tail that is removed while it
 * is alive keeps answering reads.
 *
 * Source: van Renesse, Schneider 2004, section 3.
 */
export const chainMaster = ({
  servers,
  spares,
  readsAt,
  heartbeatMs,
}: ChainOptions): Module<{
  provides: Nothing;
  uses: { servers: Channel<Chain, "alive">; clients: Channel<Route, "route?"> };
  state: { chain: Chain; spares: NodeId[] };
  timers: { failed: [server: NodeId] };
}> => {
  const timeoutMs = 1.5 * heartbeatMs;
  return {
    name: "master of a chain",
    source: "van Renesse, Schneider 2004, section 3",
    marks: ["head fails", "middle server fails", "tail fails"],
    init: () => ({ chain: { number: 1, servers }, spares: [...spares] }),
    start(_s, io) {
      for (const server of [...servers, ...spares]) io.timers.failed.set(timeoutMs, server);
    },
    upon: {
      request: {},
      servers: { deliver: (_s, io, server) => io.timers.failed.set(timeoutMs, server) },
      clients: { deliver: (s, io, client) => io.clients.send(client, routeOfChain(s.chain, readsAt)) },
      timer: {
        failed(s, io, failed) {
          s.spares = s.spares.filter((spare) => spare !== failed);
          const position = s.chain.servers.indexOf(failed);
          const rest = s.chain.servers.filter((server) => server !== failed);
          if (position < 0 || rest.length === 0) return;
          io.mark(position === 0 ? "head fails" : position === rest.length ? "tail fails" : "middle server fails");
          s.chain = { number: s.chain.number + 1, servers: [...rest, ...s.spares.splice(0, 1)] };
          for (const server of s.chain.servers) io.servers.send(server, s.chain);
          const clients = io.nodes.filter((node) => ![io.self, ...servers, ...spares].includes(node));
          for (const client of clients) io.clients.send(client, routeOfChain(s.chain, readsAt));
        },
      },
    },
  };
};
