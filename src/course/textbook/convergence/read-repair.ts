import type { Channel, IO, Module, NodeId, Port } from "../../../model/index.ts";
import type { Register } from "../registers/register.ts";
import { isLater, latestOf, unwritten, type Versioned } from "../registers/timestamp.ts";

/** A request to a replica. `call` numbers the operations of a client. */
export type RepairRequest<V> = { readonly call: number } & (
  | { readonly kind: "get" }
  | ({ readonly kind: "put" | "repair" } & Versioned<V>)
);

/** The reply to every request: what the replica has now. */
export type RepairReply<V> = { readonly kind: "has"; readonly call: number } & Versioned<V>;

/** A replica that only serves its clients. */
export interface RepairedReplica<V> extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** The replica has a new version. */
    readonly stored: (version: Versioned<V>) => void;
  };
}

/** Options of a client with read repair. */
export interface ReadRepairOptions {
  readonly replicas: readonly NodeId[];
  /** Replies that complete a read and a write. */
  readonly R: number;
  readonly W: number;
  /** Whether reads repair stale replicas; true when absent. */
  readonly repairs?: boolean;
  readonly retryMs?: number;
}

/** A replica keeps the version with the latest timestamp. `bug` injects a known bug. */
export const repairedReplica = <V>({
  bug,
}: {
  readonly bug?: "repair-overwrites";
} = {}): Module<{
  provides: RepairedReplica<V>;
  uses: { clients: Channel<RepairReply<V>, RepairRequest<V>> };
  state: { stored: Versioned<V> };
}> => ({
  name: "replica",
  source: "DeCandia and others 2007",
  init: () => ({ stored: unwritten }),
  upon: {
    request: {},
    clients: {
      deliver(s, io, client, m) {
        if (m.kind !== "get") {
          const isNewer = isLater(m.timestamp, s.stored.timestamp);
          const replaces = bug === "repair-overwrites" ? isNewer || m.kind === "repair" : isNewer;
          if (replaces) {
            s.stored = { value: m.value, timestamp: m.timestamp };
            io.up.stored(s.stored);
          }
        }
        io.clients.send(client, { kind: "has", call: m.call, ...s.stored });
      },
    },
  },
});

interface ClientSpec<V> {
  provides: Register<V>;
  uses: { replicas: Channel<RepairRequest<V>, RepairReply<V>> };
  state: {
    calls: number;
    clock: number;
    pending: RepairRequest<V> | null;
    replies: Map<NodeId, Versioned<V>>;
    /** The latest version that a read returned, and the replicas that may lack it. */
    read: Versioned<V>;
    stale: readonly NodeId[];
  };
  timers: { retry: [] };
}

/** The call number of repairs. Operations count from 1, so the reply to a repair never counts towards a quorum. */
const repairCall = 0;

/**
 * A client of a leaderless store. A write ends after W replies, so the other replicas may miss it. A read returns the
 * latest of R replies, and then sends it to the replicas that were stale or silent. Unlike ABD, the read does not wait
 * for this repair.
 *
 * Source: DeCandia and others 2007, Dynamo; Kleppmann, Distributed Systems, lecture 5.
 */
export const readRepairClient = <V>({
  replicas,
  R,
  W,
  repairs = true,
  retryMs = 100,
}: ReadRepairOptions): Module<ClientSpec<V>> => {
  type S = ClientSpec<V>;
  const repair = (s: S["state"], io: IO<S>): void => {
    for (const replica of s.stale) io.replicas.send(replica, { kind: "repair", call: repairCall, ...s.read });
  };
  const ask = (s: S["state"], io: IO<S>, request: RepairRequest<V>): void => {
    s.pending = request;
    for (const replica of replicas) if (!s.replies.has(replica)) io.replicas.send(replica, request);
    io.timers.retry.set(retryMs);
  };
  const endRead = (s: S["state"], io: IO<S>): void => {
    const { value, timestamp } = latestOf([...s.replies.values()]);
    io.up.readReturn(value);
    if (!repairs || !isLater(timestamp, s.read.timestamp)) return;
    s.read = { value, timestamp };
    s.stale = replicas.filter((replica) => isLater(timestamp, (s.replies.get(replica) ?? unwritten).timestamp));
    repair(s, io);
  };
  return {
    name: "client with read repair",
    source: "DeCandia and others 2007",
    init: () => ({ calls: 0, clock: 0, pending: null, replies: new Map(), read: unwritten, stale: [] }),
    upon: {
      request: {
        read: (s, io) => ask(s, io, { kind: "get", call: ++s.calls }),
        write: (s, io, value) =>
          ask(s, io, { kind: "put", call: ++s.calls, value, timestamp: { counter: ++s.clock, writer: io.self } }),
      },
      replicas: {
        deliver(s, io, replica, reply) {
          s.clock = Math.max(s.clock, reply.timestamp.counter);
          if (!isLater(s.read.timestamp, reply.timestamp)) s.stale = s.stale.filter((one) => one !== replica);
          if (reply.call !== s.pending?.call) return;
          s.replies.set(replica, reply);
          if (s.replies.size < (s.pending.kind === "get" ? R : W)) return;
          if (s.pending.kind === "get") endRead(s, io);
          else io.up.writeReturn();
          s.pending = null;
          s.replies.clear();
        },
      },
      timer: {
        retry(s, io) {
          repair(s, io);
          if (s.pending !== null) ask(s, io, s.pending);
          else if (s.stale.length > 0) io.timers.retry.set(retryMs);
        },
      },
    },
  };
};
