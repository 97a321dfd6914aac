import { type Bound, type Module, type NodeId, type Sessions, stack } from "../../../model/index.ts";
import type { Principal } from "../access-control.ts";
import type { ToClient, ToReplica } from "../service-messages.ts";
import type { Restore } from "../timeline.ts";

/*
 * A client that cannot reach the leader may ask a follower to forward its requests. The follower numbers each request
 * and relays the leader's reply. The leader treats each forwarded request as a temporary client, a guest, that gets
 * exactly one reply. Commands keep their session and sequence numbers, so duplicates are detected whichever way they
 * arrive.
 */

/** The requests that need the leader. A follower answers all queries itself, including linearizable ones. */
export type Forwardable = Extract<ToReplica<never>, { readonly kind: "open" | "execute" | "close" }>;

/** A replica's report of its disk space to the other members. */
export interface SpaceReport {
  readonly isLow: boolean;
  /** The bytes of the reserve that commands may use, after room for a snapshot is set aside. */
  readonly spareBytes: number;
  /** The bytes that the log can still take if no room is set aside for a snapshot or for the state machine's files. */
  readonly logBytes: number;
}

/** A message between replicas on behalf of a client that reaches a follower, but not the leader. */
export type ForwardMessage<Answer, Result> =
  /** The sender accepts forwarded requests. Sent when a session opens. `version` is that of its transactions. */
  | { readonly kind: "ready"; readonly version?: number }
  /** A client's request. The reply repeats `life`, the follower's incarnation, and `id`. */
  | {
      readonly kind: "request";
      readonly life: number;
      readonly id: number;
      readonly message: Forwardable;
      readonly principal?: Principal;
    }
  /** A restore that was declared at the follower. */
  | { readonly kind: "restore"; readonly restore: Restore }
  /** The sender's disk space. It holds until the next report, or the end of the session. */
  | { readonly kind: "space"; readonly isLow: boolean; readonly spareBytes: number; readonly logBytes: number }
  /** The reply to a forwarded request. */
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

/** The state of forwarding, in both directions. */
export interface Forwarding {
  /** Connected replicas that accept forwarded requests. */
  ready: NodeId[];
  /** Clients that asked for their requests to be forwarded. */
  readonly clients: Set<number>;
  readonly pending: Map<number, Forwarded>;
  /** Bytes of commands in `pending`. */
  bytes: number;
  lastId: number;
  /**
   * The requests that other replicas have forwarded, by temporary client number. These numbers are negative, so they
   * never clash with those of direct clients.
   */
  readonly guests: Map<number, Guest>;
  lastGuest: number;
}

export const noForwarding = (): Forwarding => ({
  ready: [],
  clients: new Set(),
  pending: new Map(),
  bytes: 0,
  lastId: 0,
  guests: new Map(),
  lastGuest: 0,
});

/** Limits a follower's pending forwarded requests, because they share a connection with Raft. */
export interface ForwardingLimits {
  readonly requestsMax: number;
  /** Bytes of the commands in these requests. */
  readonly bytesMax: number;
}

/** The default limits for forwarded requests. */
export const forwardingLimits: ForwardingLimits = { requestsMax: 4_096, bytesMax: 16_777_216 };

/** Whether the leader is known and accepts forwarded requests. */
export const canForward = ({ ready }: Forwarding, leader: NodeId | null): leader is NodeId =>
  leader !== null && ready.includes(leader);

const bytesOf = (message: Forwardable): number => (message.kind === "execute" ? message.run.commands.length : 0);

/** Records a request as pending and returns the message that forwards it. Returns null if a limit is reached. */
export const addForwarded = (
  f: Forwarding,
  { requestsMax, bytesMax }: ForwardingLimits,
  client: number,
  leader: NodeId,
  life: number,
  message: Forwardable,
  principal?: Principal,
): ForwardMessage<never, never> | null => {
  const bytes = bytesOf(message);
  if (f.pending.size >= requestsMax || f.bytes + bytes > bytesMax) return null;
  const id = ++f.lastId;
  // `close` gets no reply.
  if (message.kind !== "close") {
    f.pending.set(id, { client, leader, bytes });
    f.bytes += bytes;
  }
  return { kind: "request", life, id, message, ...(principal !== undefined && { principal }) };
};

const drop = (f: Forwarding, id: number): Forwarded | undefined => {
  const one = f.pending.get(id);
  if (one === undefined) return undefined;
  f.pending.delete(id);
  f.bytes -= one.bytes;
  return one;
};

/** Ends a pending request and returns its client. Undefined if the client has disconnected or was redirected. */
export const clientOfReply = (f: Forwarding, id: number): number | undefined => drop(f, id)?.client;

/** Drops the pending requests of a client that has disconnected. */
export const forgetForwarded = (f: Forwarding, client: number): void => {
  if (!f.clients.delete(client)) return;
  for (const [id, one] of f.pending) if (one.client === client) drop(f, id);
};

/** Drops the pending requests to `leader`, or all pending requests if `leader` is null. Returns their clients. */
export const takeForwarded = (f: Forwarding, leader: NodeId | null = null): ReadonlySet<number> => {
  const clients = new Set<number>();
  for (const [id, one] of f.pending)
    if (leader === null || one.leader === leader) {
      clients.add(one.client);
      drop(f, id);
    }
  return clients;
};

/** Assigns a temporary client number to a forwarded request. The number is valid for one reply. */
export const guestOf = (
  f: Forwarding,
  from: NodeId,
  { life, id, message }: ForwardMessage<never, never> & { readonly kind: "request" },
): number => {
  const client = --f.lastGuest;
  if (message.kind !== "close") f.guests.set(client, { from, life, id });
  return client;
};

/** Removes a guest and returns it, to address its reply. */
export const takeGuest = (f: Forwarding, client: number): Guest | undefined => {
  const guest = f.guests.get(client);
  f.guests.delete(client);
  return guest;
};

/**
 * If a reply names a leader that this replica can reach, adds the offer to forward the client's requests to that
 * leader.
 */
export const withForwardOffer = <A, R>(f: Forwarding, message: ToClient<A, R>): ToClient<A, R> =>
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

/** A stand-in for the connections between replicas, used if forwarding is off. It never connects. */
export const noSessions = <M>(): Bound<Sessions<M>> => stack(withoutSessions, {}) as unknown as Bound<Sessions<M>>;
