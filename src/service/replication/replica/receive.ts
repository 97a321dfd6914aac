import type { NodeId } from "../../../model/index.ts";
import type { Principal } from "../access-control.ts";
import type { ToReplica } from "../service-messages.ts";
import { unfollow } from "./answering.ts";
import { closeSession, openSession, queueCommands } from "./commands.ts";
import { forwardRestore, takeRestore } from "./epochs.ts";
import { askProgress } from "./feeds.ts";
import {
  addForwarded,
  canForward,
  clientOfReply,
  type Forwardable,
  type ForwardMessage,
  forgetForwarded,
  guestOf,
} from "./forwarding.ts";
import { dropQueries, queueQueries } from "./queries.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { refuseRun, refuseSession, reply } from "./replies.ts";
import { onSpaceReport, weighReports } from "./space.ts";

const seeksLeader = (message: ToReplica<unknown>): boolean =>
  message.kind !== "close" && (message.kind !== "query" || message.consistency === "linearizable");

/**
 * Forwards a request to the leader, or rejects it as "overloaded". Returns false if forwarding is off or impossible.
 */
const forward = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  client: number,
  message: Forwardable,
  principal: Principal | undefined,
): boolean => {
  const { rules, forwarding: limits } = settings;
  const { forwarding, leader } = s;
  if (!forwarding.clients.has(client) || !canForward(forwarding, leader)) return false;
  const whole = message.kind === "execute" ? { ...message, run: rules.forwardedAs(message.run) } : message;
  const request = addForwarded(forwarding, limits, client, leader, io.incarnation, whole, principal);
  if (request !== null) {
    io.mark("a forwarded request");
    io.forwards.send(leader, request);
  } else if (message.kind === "execute") refuseRun(s, io, { client, run: message.run }, "overloaded", null);
  else if (message.kind === "open") refuseSession(s, io, client, message.token, "overloaded", null);
  return true;
};

/** Dispatches a request, direct or forwarded. */
const dispatch = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  client: number,
  message: ToReplica<unknown>,
  principal: Principal | undefined,
): void => {
  const stamp = principal === undefined ? undefined : { principal };
  if (message.kind === "execute")
    queueCommands(s, io, settings, client, stamp ? { ...message.run, ...stamp } : message.run);
  else if (message.kind === "query") {
    const { ids, queries, consistency } = message;
    const asked = { client, ids, queries, ...(message.follows === true && { follows: true as const }), ...stamp };
    queueQueries(s, io, settings, asked, consistency === "linearizable");
  } else if (message.kind === "open") openSession(s, io, settings, client, message.token, principal);
  else if (message.kind === "close") closeSession(s, io, settings, message.session, principal);
};

/** Handles a message from a directly connected client. */
export const receive = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  client: number,
  message: ToReplica<unknown>,
  principal?: Principal,
): void => {
  if (message.kind === "forward") return void s.forwarding.clients.add(client);
  if (message.kind === "unfollow") return unfollow(s, io, client, message.ids);
  if (message.kind === "ask progress") return askProgress(s, client);
  if (s.role !== "leader") {
    if (seeksLeader(message)) s.seeking.add(client);
    if (message.kind !== "query" && forward(s, io, settings, client, message, principal)) return;
  }
  dispatch(s, io, settings, client, message, principal);
};

/** Forgets a client that has disconnected. */
export const onLeft = (s: Replica, io: ReplicaIO, client: number): void => {
  s.seeking.delete(client);
  forgetForwarded(s.forwarding, client);
  dropQueries(s, io, client);
};

/** Relays the leader's reply to the client. */
const relayReply = (
  s: Replica,
  io: ReplicaIO,
  { life, id, message }: ForwardMessage<unknown, unknown> & { kind: "reply" },
): void => {
  // Request ids start over after a restart, so ignore replies to an earlier incarnation.
  const client = life === io.incarnation ? clientOfReply(s.forwarding, id) : undefined;
  if (client === undefined) io.note("a reply that no client waits for");
  else reply(s, io, client, message);
};

/** Handles a forwarding message from another replica. */
export const onForwardMessage = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  peer: NodeId,
  message: ForwardMessage<unknown, unknown>,
): void => {
  if (message.kind === "ready") {
    if (!s.forwarding.ready.includes(peer)) s.forwarding.ready.push(peer);
    if (message.version !== undefined) s.versions = (s.versions ?? new Map()).set(peer, message.version);
    forwardRestore(s, io);
    weighReports(s, io, settings);
  } else if (message.kind === "space") onSpaceReport(s, io, settings, peer, message);
  else if (message.kind === "restore") takeRestore(s, io, settings, message.restore);
  else if (message.kind === "request")
    dispatch(s, io, settings, guestOf(s.forwarding, peer, message), message.message, message.principal);
  else relayReply(s, io, message);
};
