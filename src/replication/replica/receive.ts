import type { NodeId } from "../../model/index.ts";
import type { ToReplica } from "../service-messages.ts";
import { closeSession, openSession, takeCommands } from "./commands.ts";
import { forwardRestore, takeRestore } from "./epochs.ts";
import {
  canForward,
  clientOfReply,
  type Forwardable,
  type ForwardMessage,
  forgetForwarded,
  forwarded,
  guestOf,
} from "./forwarding.ts";
import { dropQueries, takeQueries } from "./queries.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { refuseRun, refuseSession, reply } from "./replies.ts";

const seeksLeader = (message: ToReplica<unknown>): boolean =>
  message.kind !== "close" && (message.kind !== "query" || message.consistency === "linearizable");

/** Forwards what only the leader can do, for a client that cannot reach it. False if this replica has to reply. */
const forward = (s: Replica, io: ReplicaIO, settings: Settings, client: number, message: Forwardable): boolean => {
  const { rules, forwarding: limits } = settings;
  const { forwarding, leader } = s;
  if (!forwarding.clients.has(client) || !canForward(forwarding, leader)) return false;
  const whole = message.kind === "execute" ? { ...message, run: rules.forwardedAs(message.run) } : message;
  const request = forwarded(forwarding, limits, client, leader, io.incarnation, whole);
  if (request !== null) {
    io.mark("a forwarded request");
    io.forwards.send(leader, request);
  } else if (message.kind === "execute") refuseRun(s, io, { client, run: message.run }, "overloaded", null);
  else if (message.kind === "open") refuseSession(s, io, client, message.token, "overloaded", null);
  return true;
};

/** A message of a client, or of a replica that forwards it. */
const take = (s: Replica, io: ReplicaIO, settings: Settings, client: number, message: ToReplica<unknown>): void => {
  if (message.kind === "execute") takeCommands(s, io, settings, client, message.run);
  else if (message.kind === "query") {
    const { ids, queries, consistency } = message;
    takeQueries(s, io, settings, { client, ids, queries }, consistency === "linearizable");
  } else if (message.kind === "open") openSession(s, io, settings, client, message.token);
  else if (message.kind === "close") closeSession(s, io, settings, message.session);
};

/** A message of a client of this replica. */
export const receive = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  client: number,
  message: ToReplica<unknown>,
): void => {
  if (message.kind === "forward") return void s.forwarding.clients.add(client);
  if (s.role !== "leader") {
    if (seeksLeader(message)) s.seeking.add(client);
    if (message.kind !== "query" && forward(s, io, settings, client, message)) return;
  }
  take(s, io, settings, client, message);
};

/** A client left: it gets no more replies. */
export const onLeft = (s: Replica, io: ReplicaIO, client: number): void => {
  s.seeking.delete(client);
  forgetForwarded(s.forwarding, client);
  dropQueries(s, io, client);
};

/** The leader's reply to a forwarded request goes to the client. */
const passOn = (
  s: Replica,
  io: ReplicaIO,
  { life, id, message }: ForwardMessage<unknown, unknown> & { kind: "reply" },
): void => {
  // After a restart the numbers belong to other requests.
  const client = life === io.incarnation ? clientOfReply(s.forwarding, id) : undefined;
  if (client === undefined) io.note("a reply that no client waits for");
  else reply(s, io, client, message);
};

/** A message of a replica that forwards requests, or to which this one does. */
export const onForwardMessage = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  peer: NodeId,
  message: ForwardMessage<unknown, unknown>,
): void => {
  if (message.kind === "ready") {
    if (!s.forwarding.ready.includes(peer)) s.forwarding.ready.push(peer);
    forwardRestore(s, io);
  } else if (message.kind === "restore") takeRestore(s, io, settings, message.restore);
  else if (message.kind === "request") take(s, io, settings, guestOf(s.forwarding, peer, message), message.message);
  else passOn(s, io, message);
};
