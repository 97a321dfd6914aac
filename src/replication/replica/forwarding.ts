import { type Bound, type Module, type NodeId, type Sessions, stack } from "../../model/index.ts";
import type { ToClient, ToReplica } from "../service-messages.ts";
import type { Restore } from "../timeline.ts";

/** What a follower forwards: all else it does itself, linearizable queries too. */
export type Forwardable = Extract<ToReplica<never>, { readonly kind: "open" | "execute" | "close" }>;

/** What replicas tell each other about clients that reach a follower, but not the leader. */
export type ForwardMessage<Answer, Result> =
  /** The sender takes forwarded requests. It says so when a session opens; a release that doesn't know them is silent. */
  | { readonly kind: "ready" }
  /** A client's request. `life` and `id` identify it at the follower, which gets them back with the reply. */
  | { readonly kind: "request"; readonly life: number; readonly id: number; readonly message: Forwardable }
  /** A restore that was declared at the follower. */
  | { readonly kind: "restore"; readonly restore: Restore }
  /** The reply for that client. */
  | { readonly kind: "reply"; readonly life: number; readonly id: number; readonly message: ToClient<Answer, Result> };

/** A request that this replica forwarded and that has no reply yet. */
interface Forwarded {
  readonly client: number;
  readonly leader: NodeId;
  readonly bytes: number;
}

/** A request that another replica forwarded to this one. */
interface Guest {
  readonly from: NodeId;
  readonly life: number;
  readonly id: number;
}

/** What a replica knows of forwarded requests, its own and those of others. */
export interface Forwarding {
  /** Replicas that take forwarded requests, while the session with them lasts. */
  ready: NodeId[];
  /** Clients that asked for their requests to be forwarded. */
  readonly clients: Set<number>;
  readonly pending: Map<number, Forwarded>;
  /** Bytes of commands in `pending`. */
  bytes: number;
  lastId: number;
  /** By a number that stands for the client here. It is negative, so it is none of this replica's own clients. */
  readonly guests: Map<number, Guest>;
  lastGuest: number;
}

/** Before anything was forwarded. */
export const noForwarding = (): Forwarding => ({
  ready: [],
  clients: new Set(),
  pending: new Map(),
  bytes: 0,
  lastId: 0,
  guests: new Map(),
  lastGuest: 0,
});

/** What a follower may have forwarded at a time: it shares a link with Raft. */
export interface ForwardingLimits {
  readonly requestsMax: number;
  /** Bytes of the commands in these requests. */
  readonly bytesMax: number;
}

/** The limits of a real service. */
export const forwardingLimits: ForwardingLimits = { requestsMax: 4_096, bytesMax: 16_777_216 };

/** Whether the leader can be reached for clients that cannot reach it themselves. */
export const canForward = ({ ready }: Forwarding, leader: NodeId | null): leader is NodeId =>
  leader !== null && ready.includes(leader);

const bytesOf = (message: Forwardable): number => (message.kind === "execute" ? message.run.commands.length : 0);

/** Notes a request that is forwarded now. Null if there is no room for it. */
export const forwarded = (
  f: Forwarding,
  { requestsMax, bytesMax }: ForwardingLimits,
  client: number,
  leader: NodeId,
  life: number,
  message: Forwardable,
): ForwardMessage<never, never> | null => {
  const bytes = bytesOf(message);
  if (f.pending.size >= requestsMax || f.bytes + bytes > bytesMax) return null;
  const id = ++f.lastId;
  // Nothing replies to the end of a session.
  if (message.kind !== "close") {
    f.pending.set(id, { client, leader, bytes });
    f.bytes += bytes;
  }
  return { kind: "request", life, id, message };
};

const drop = (f: Forwarding, id: number): Forwarded | undefined => {
  const one = f.pending.get(id);
  if (one === undefined) return undefined;
  f.pending.delete(id);
  f.bytes -= one.bytes;
  return one;
};

/** The client to which a reply goes. Undefined if it left, or was told to ask again. */
export const clientOfReply = (f: Forwarding, id: number): number | undefined => drop(f, id)?.client;

/** A client left: it gets no replies. */
export const forgetForwarded = (f: Forwarding, client: number): void => {
  if (!f.clients.delete(client)) return;
  for (const [id, one] of f.pending) if (one.client === client) drop(f, id);
};

/** The clients whose requests went to this leader, or to any; there will be no replies to these requests. */
export const takeForwarded = (f: Forwarding, leader: NodeId | null = null): ReadonlySet<number> => {
  const clients = new Set<number>();
  for (const [id, one] of f.pending)
    if (leader === null || one.leader === leader) {
      clients.add(one.client);
      drop(f, id);
    }
  return clients;
};

/** The number that stands for the client of a forwarded request. It is forgotten with the one reply. */
export const guestOf = (
  f: Forwarding,
  from: NodeId,
  { life, id, message }: ForwardMessage<never, never> & { readonly kind: "request" },
): number => {
  const client = --f.lastGuest;
  if (message.kind !== "close") f.guests.set(client, { from, life, id });
  return client;
};

/** Where the one reply to a forwarded request goes. */
export const takeGuest = (f: Forwarding, client: number): Guest | undefined => {
  const guest = f.guests.get(client);
  f.guests.delete(client);
  return guest;
};

/** Adds to a refusal that this replica could forward the request to the leader that it names. */
export const offering = <A, R>(f: Forwarding, message: ToClient<A, R>): ToClient<A, R> =>
  "leader" in message && canForward(f, message.leader) ? { ...message, forwards: true } : message;

const withoutSessions: Module<{
  provides: Sessions<never>;
  uses: Record<never, never>;
  state: Record<never, never>;
}> = {
  name: "no sessions",
  source: "the contract",
  init: () => ({}),
  upon: { request: { send: () => undefined } },
};

/** For replicas that forward nothing: sessions that never open. */
export const noSessions = <M>(): Bound<Sessions<M>> => stack(withoutSessions, {}) as unknown as Bound<Sessions<M>>;
