import type { Channel, Links, Module, NodeId, Nothing, Port } from "../../../../model/index.ts";
import { isLater, type Timestamp, unwritten, type Versioned } from "../../registers/timestamp.ts";
import { dominates, joinVectors, sizeOf, type VersionVector, vectorOf } from "../version-vector.ts";

/** What a client can demand although it changes servers. All four together give it causal consistency. */
export type SessionGuarantee = "read-your-writes" | "monotonic-reads" | "monotonic-writes" | "writes-follow-reads";

/** A client's operations, one at a time, each at the server that is nearest then. */
export interface RoamingSession<V> extends Port {
  readonly requests: {
    /** Starts a read, which ends with `readReturn`. */
    readonly read: (server: NodeId, key: string) => void;
    /** Starts a write, which ends with `writeReturn`. */
    readonly write: (server: NodeId, key: string, value: V) => void;
  };
  readonly indications: {
    /** Null if the server has no write of the key. */
    readonly readReturn: (value: V | null) => void;
    /** All servers order the writes of a key by this timestamp. */
    readonly writeReturn: (timestamp: Timestamp) => void;
  };
}

/** An operation, and the writes that the server must have first. */
export type SessionRequest<V> = { readonly key: string; readonly needs: VersionVector } & (
  | { readonly kind: "read" }
  | { readonly kind: "write"; readonly value: V }
);

/** A result, and the writes that it depends on. */
export type SessionReply<V> = { readonly vector: VersionVector } & (
  | { readonly kind: "value"; readonly value: V | null }
  | { readonly kind: "written"; readonly timestamp: Timestamp }
);

/** Options of a session's client and servers. */
export interface SessionOptions {
  /** A known bug to inject. */
  readonly bug?:
    | "remembers-last-write"
    | "compares-write-counts"
    | "clock-ignores-peers"
    | "remembers-last-read"
    | undefined;
}

/**
 * The client keeps two version vectors: one for the writes that it has read, and one for the writes that it has made.
 * Each guarantee makes either reads or writes wait until the server has the writes of one of these vectors.
 *
 * Source: Terry and others 1994, Session Guarantees for Weakly Consistent Replicated Data.
 */
export const sessionClient = <V>(
  guarantees: readonly SessionGuarantee[],
  { bug }: SessionOptions = {},
): Module<{
  provides: RoamingSession<V>;
  uses: { servers: Channel<SessionRequest<V>, SessionReply<V>> };
  state: { read: VersionVector; written: VersionVector };
}> => {
  const under = (guarantee: SessionGuarantee, vector: VersionVector): VersionVector =>
    guarantees.includes(guarantee) ? vector : [];
  return {
    name: "session client",
    source: "Terry and others 1994",
    init: () => ({ read: [], written: [] }),
    upon: {
      request: {
        read(s, io, server, key) {
          const needs = joinVectors(under("read-your-writes", s.written), under("monotonic-reads", s.read));
          io.servers.send(server, { kind: "read", key, needs });
        },
        write(s, io, server, key, value) {
          const needs = joinVectors(under("monotonic-writes", s.written), under("writes-follow-reads", s.read));
          io.servers.send(server, { kind: "write", key, value, needs });
        },
      },
      servers: {
        deliver(s, io, _server, reply) {
          if (reply.kind === "value") {
            s.read = bug === "remembers-last-read" ? reply.vector : joinVectors(s.read, reply.vector);
            io.up.readReturn(reply.value);
          } else {
            s.written = bug === "remembers-last-write" ? reply.vector : joinVectors(s.written, reply.vector);
            io.up.writeReturn(reply.timestamp);
          }
        },
      },
    },
  };
};

/** A server's data, and the writes that it includes. */
export interface SessionDatabase<V> {
  vector: VersionVector;
  data: Map<string, Versioned<V>>;
}

/**
 * A server that accepts writes without asking other servers, and propagates them lazily. It holds a request back until
 * it has the writes that the request needs. A new write is ordered after all writes that the server has, and is
 * propagated together with them.
 */
export const sessionServer = <V>({
  bug,
}: SessionOptions = {}): Module<{
  provides: Nothing;
  uses: { clients: Channel<SessionReply<V>, SessionRequest<V>>; peers: Links<SessionDatabase<V>> };
  state: SessionDatabase<V> & { waiting: Map<NodeId, SessionRequest<V>> };
  timers: { propagate: [write: number] };
}> => ({
  name: "session server",
  source: "Terry and others 1994",
  init: () => ({ vector: [], data: new Map(), waiting: new Map() }),
  upon: {
    request: {},
    clients: { deliver: (s, _io, client, request) => void s.waiting.set(client, request) },
    peers: {
      deliver(s, _io, _peer, { vector, data }) {
        s.vector = joinVectors(s.vector, vector);
        for (const [key, version] of data)
          if (isLater(version.timestamp, (s.data.get(key) ?? unwritten).timestamp)) s.data.set(key, version);
      },
    },
    timer: {
      propagate(s, io) {
        for (const peer of io.nodes)
          if (peer !== io.self) io.peers.send(peer, { vector: s.vector, data: new Map(s.data) });
      },
    },
  },
  whenever(s, io) {
    for (const [client, request] of s.waiting) {
      const { key, needs } = request;
      const isReady = bug === "compares-write-counts" ? sizeOf(s.vector) >= sizeOf(needs) : dominates(s.vector, needs);
      if (!isReady) continue;
      s.waiting.delete(client);
      if (request.kind === "read") {
        io.clients.send(client, { kind: "value", value: s.data.get(key)?.value ?? null, vector: s.vector });
        continue;
      }
      const ownWrites = (s.vector[io.self] ?? 0) + 1;
      const vector = vectorOf(io.self, ownWrites);
      s.vector = joinVectors(s.vector, vector);
      const timestamp = { counter: bug === "clock-ignores-peers" ? ownWrites : sizeOf(s.vector), writer: io.self };
      s.data.set(key, { value: request.value, timestamp });
      io.clients.send(client, { kind: "written", timestamp, vector });
      io.timers.propagate.set({ from: 20, to: 200 }, ownWrites);
    }
  },
});
