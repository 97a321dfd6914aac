import type { NodeId } from "../../../model/index.ts";
import type { LeaderHint } from "../service-messages.ts";
import type { Client, ClientIO, Settings } from "./client-options.ts";
import { isReachable, nextServer, recordSilence } from "./client-state.ts";
import { retryCommands, retryMissingCommands } from "./commands.ts";
import { forgetCopies } from "./copies.ts";
import { endFeed } from "./feeds.ts";
import { ask, endPartialAnswers, isOnlyHeld, retryQueries, retryRefusedQueries } from "./queries.ts";
import { openSession, retryOpening, send } from "./session.ts";

/** Resends all pending requests to `s.target`, the server that the client currently uses. */
const sendAll = (s: Client, io: ClientIO, settings: Settings, isProbe = false): void => {
  if (s.target === null) return;
  if (s.session === null && s.unsent.length > 0) openSession(s, io);
  retryCommands(s, io, settings, isProbe);
  retryQueries(s);
};

/** Records whether the target is, or can reach, a leader. */
export const recordLeader = (s: Client, hasLeader: boolean): void => {
  s.isLeaderless = !hasLeader;
};

/** Switches to the server `target`, which may be the current one, and resends all pending requests to it. */
export const retarget = (s: Client, io: ClientIO, settings: Settings, target: NodeId | null, isProbe = false): void => {
  s.target = target;
  s.heard = true;
  s.forwarding = null;
  recordLeader(s, true);
  sendAll(s, io, settings, isProbe);
};

/**
 * Whether the client asked the target to forward during this tick. If so, a rejection is probably for a request that
 * was sent before the client asked. A rejection in a later tick means that the target has stopped forwarding.
 */
export const hasJustAskedToForward = (s: Client, leader: NodeId | null): boolean =>
  s.forwarding?.leader === leader && s.forwarding.tick === s.ticks;

/** Asks the target to forward requests to the leader, and retries the pending ones. */
const forward = (s: Client, io: ClientIO, settings: Settings, leader: NodeId): void => {
  recordLeader(s, true);
  if (hasJustAskedToForward(s, leader)) return;
  io.mark("a follower is asked to forward");
  s.forwarding = { leader, tick: s.ticks };
  send(s, io, { kind: "forward" });
  // The target rejects the commands that it received before this request.
  forgetCopies(s, s.target!);
  sendAll(s, io, settings);
};

/** Follows the leader hint of a server that is not the leader. */
export const followHint = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  from: NodeId,
  { leader, forwards = false }: LeaderHint,
): void => {
  // Ignore a hint from a server that the client no longer uses, since it may be out of date.
  if (from !== s.target) return;
  if (leader !== null && leader !== from && isReachable(s, leader)) retarget(s, io, settings, leader);
  else if (leader !== null && forwards) forward(s, io, settings, leader);
  else {
    // No leader is reachable, so the next tick tries another server.
    s.heard = false;
    recordLeader(s, false);
  }
};

/** A connection to a server has opened. */
export const onSession = (s: Client, io: ClientIO, settings: Settings, server: NodeId): void => {
  if (!settings.servers.includes(server)) return;
  if (!s.connected.includes(server)) s.connected.push(server);
  s.silentSince.delete(server);
  forgetCopies(s, server);
  const isLeader = s.forwarding?.leader === server;
  if (s.target === null || s.target === server || isLeader) retarget(s, io, settings, server);
};

/** A connection to a server has closed. */
export const onSessionEnd = (s: Client, io: ClientIO, settings: Settings, server: NodeId): void => {
  s.connected = s.connected.filter((other) => other !== server);
  endPartialAnswers(s, io, server);
  endFeed(s, io, server, "timeout");
  if (s.target === server) retarget(s, io, settings, nextServer(s, settings.servers));
  for (const asked of s.queries.values()) if (asked.server === server) ask(s, asked, s.target);
};

/** Starts the timer for retries and timeouts. */
export const startTicking = (s: Client, io: ClientIO, { retryMs }: Settings): void => {
  if (s.ticking) return;
  s.ticking = true;
  io.timers.tick.set(retryMs);
};

/**
 * Runs on each tick with pending calls. Retries rejected requests, or switches to the next server if the target was
 * silent or has no leader.
 */
export const retry = (s: Client, io: ClientIO, settings: Settings): void => {
  if (isOnlyHeld(s)) {
    // All pending calls are long polls or followed, so the server's silence is expected. Treat it as responsive. Otherwise a call
    // made just before the next tick would make the client switch servers at once.
    s.heard = true;
    return;
  }
  if (s.heard && !s.isLeaderless) {
    retryOpening(s, io);
    retryMissingCommands(s, io, settings);
    retryRefusedQueries(s);
  } else {
    io.mark("another server is asked");
    recordSilence(s);
    retarget(s, io, settings, nextServer(s, settings.servers), true);
  }
  s.heard = false;
};
