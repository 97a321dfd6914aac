import type { IO, Links, Module, NodeId } from "../../../model/index.ts";

/** The server that owns a key, in a cluster with this many servers. A key is given by its hash. */
export type OwnerOf = (key: number, servers: number) => NodeId;

export type RoutingMessage =
  | { readonly kind: "get"; readonly key: number; readonly servers: number; readonly client: NodeId }
  | { readonly kind: "found" | "missing" | "move"; readonly key: number }
  | { readonly kind: "resized"; readonly servers: number };

type Get = Extract<RoutingMessage, { readonly kind: "get" }>;

export interface KeyRouting {
  provides: {
    readonly requests: { readonly get: (key: number) => void; readonly resize: (servers: number) => void };
    readonly indications: { readonly found: (key: number) => void; readonly missing: (key: number) => void };
  };
  uses: { links: Links<RoutingMessage> };
  /** `waiting` holds the lookups of keys that are on their way to this server. */
  state: { servers: number; keys: number[]; waiting: Get[] };
}

export interface KeyRoutingOptions {
  /** The servers at the start: the processes from 0 on. */
  readonly servers: number;
  /** The stored keys. Clients look up no others. */
  readonly keys: readonly number[];
  readonly ownerOf: OwnerOf;
  /** Whether keys move to their new owners when a server joins or leaves. */
  readonly rebalances: boolean;
  /** Whether the lookup of a moving key follows that key and waits for it. */
  readonly followsKeys: boolean;
}

/**
 * Servers that each store the keys that they own, and a client that computes where to look. It shows placement alone:
 * keys have no values and no replicas, and the number of servers may change once.
 *
 * Source: Karger et al. 1997, Consistent Hashing and Random Trees.
 */
export const keyRouting = ({
  servers,
  keys,
  ownerOf,
  rebalances,
  followsKeys,
}: KeyRoutingOptions): Module<KeyRouting> => {
  const lookUp = (s: KeyRouting["state"], io: IO<KeyRouting>, get: Get): void => {
    const { key, client } = get;
    const owner = ownerOf(key, s.servers === servers ? get.servers : s.servers);
    if (s.keys.includes(key)) io.links.send(client, { kind: "found", key });
    else if (!rebalances || !followsKeys) io.links.send(client, { kind: "missing", key });
    else if (owner === io.self) s.waiting.push(get);
    else io.links.send(owner, { ...get, servers: s.servers });
  };

  const rebalance = (s: KeyRouting["state"], io: IO<KeyRouting>): void => {
    const leaving = s.keys.filter((key) => ownerOf(key, s.servers) !== io.self);
    s.keys = s.keys.filter((key) => !leaving.includes(key));
    for (const key of leaving) io.links.send(ownerOf(key, s.servers), { kind: "move", key });
  };

  return {
    name: "key routing",
    source: "Karger et al. 1997",
    init: () => ({ servers, keys: [], waiting: [] }),
    start(s, io) {
      s.keys = keys.filter((key) => ownerOf(key, servers) === io.self);
    },
    upon: {
      request: {
        get(s, io, key) {
          io.links.send(ownerOf(key, s.servers), { kind: "get", key, servers: s.servers, client: io.self });
        },
        resize(s, io, count) {
          s.servers = count;
          if (!rebalances) return;
          for (let node = 0; node < servers; node++) io.links.send(node, { kind: "resized", servers: s.servers });
        },
      },
      links: {
        deliver(s, io, _from, m) {
          if (m.kind === "get") lookUp(s, io, m);
          else if (m.kind === "resized") {
            s.servers = m.servers;
            rebalance(s, io);
          } else if (m.kind === "move") {
            s.keys.push(m.key);
            for (const get of s.waiting.splice(0)) lookUp(s, io, get);
          } else io.up[m.kind](m.key);
        },
      },
    },
  };
};
