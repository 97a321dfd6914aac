import type { NodeId } from "../../model/index.ts";
import type { LeaderHint } from "../service-messages.ts";
import type { Client, ClientIO, Settings } from "./client-options.ts";
import { isReachable, nextServer, noteSilence } from "./client-state.ts";
import { sendCommandsAgain, sendRefusedCommands } from "./commands.ts";
import { ask, askAgain, askRefused, endPartialAnswers, isOnlyHeld } from "./queries.ts";
import { openSession, send } from "./session.ts";

/** Sends everything that is pending to the target. */
const sendAll = (s: Client, io: ClientIO, settings: Settings): void => {
  if (s.target === null) return;
  if (s.session === null && s.unsent.length > 0) openSession(s, io);
  sendCommandsAgain(s, io, settings);
  askAgain(s);
};

/** The client turns to another server, or begins anew with the same one. */
export const retarget = (s: Client, io: ClientIO, settings: Settings, target: NodeId | null): void => {
  s.target = target;
  s.heard = true;
  s.forwarding = null;
  sendAll(s, io, settings);
};

/** Has the target forward to the leader what was refused, and all that comes. */
const forward = (s: Client, io: ClientIO, settings: Settings, leader: NodeId): void => {
  // Refusals of what was sent before it was asked; at the next tick they mean that it does not forward any more.
  if (s.forwarding?.leader === leader && s.forwarding.tick === s.ticks) return;
  io.mark("a follower is asked to forward");
  s.forwarding = { leader, tick: s.ticks };
  send(s, io, { kind: "forward" });
  sendAll(s, io, settings);
};

/** A server refused to act as the leader, and may know who is. */
export const follow = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  from: NodeId,
  { leader, forwards = false }: LeaderHint,
): void => {
  // Servers that the client has left often say so; only the target counts.
  if (from !== s.target) return;
  if (leader !== null && leader !== from && isReachable(s, leader)) retarget(s, io, settings, leader);
  else if (leader !== null && forwards) forward(s, io, settings, leader);
  // Without a leader that can be reached, the next tick tries another server.
  else s.heard = false;
};

/** A server can be reached. */
export const onSession = (s: Client, io: ClientIO, settings: Settings, server: NodeId): void => {
  if (!settings.servers.includes(server)) return;
  if (!s.connected.includes(server)) s.connected.push(server);
  s.silentSince.delete(server);
  const isLeader = s.forwarding?.leader === server;
  if (s.target === null || s.target === server || isLeader) retarget(s, io, settings, server);
};

/** A server can no longer be reached. */
export const onSessionEnd = (s: Client, io: ClientIO, settings: Settings, server: NodeId): void => {
  s.connected = s.connected.filter((other) => other !== server);
  endPartialAnswers(s, io, server);
  if (s.target === server) retarget(s, io, settings, nextServer(s, settings.servers));
  for (const asked of s.queries.values()) if (asked.server === server) ask(s, asked, s.target);
};

/** Starts the timer for retries and timeouts. */
export const startTicking = (s: Client, io: ClientIO, { retryMs }: Settings): void => {
  if (s.ticking) return;
  s.ticking = true;
  io.timers.tick.set(retryMs);
};

/** A tick passed with calls pending: a silent target is left for another server. */
export const retry = (s: Client, io: ClientIO, settings: Settings): void => {
  if (isOnlyHeld(s)) {
    // No reply is due. A call that is made just before the next tick must not count as unanswered.
    s.heard = true;
    return;
  }
  if (s.heard) {
    sendRefusedCommands(s, io);
    askRefused(s);
  } else {
    io.mark("another server is asked");
    noteSilence(s);
    retarget(s, io, settings, nextServer(s, settings.servers));
  }
  s.heard = false;
};
