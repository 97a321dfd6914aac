import type { NodeId } from "../../../model/index.ts";
import type { ToClient } from "../service-messages.ts";
import type { Client, ClientIO, Settings } from "./client-options.ts";
import type { ClientFeed } from "./client-state.ts";

/*
 * A followed query is pending, and is retried like any other, until some server pushes its first result. From then on
 * the query belongs to that server's feed and is never retried, because only the caller can tell where to resume.
 *
 * If a server pushes results of a query that is not in its feed, the client sends `unfollow` to that server. So only
 * servers that have pushed a result get this message, and their release is new enough to know it.
 */

type Reply<Kind> = ToClient<unknown, unknown> & { readonly kind: Kind };

/**
 * The client leaves a feed that was silent for this many intervals of `holdMs`. One is too few, since an election may
 * suppress a progress report.
 */
const silentIntervalsMax = 3;
const unfollowedMax = 16_384;

const unfollow = (io: ClientIO, server: NodeId, ids: readonly number[]): void => {
  for (let at = 0; at < ids.length; at += unfollowedMax)
    io.servers.send(server, { kind: "unfollow", ids: ids.slice(at, at + unfollowedMax) });
};

const endCall = (s: Client, io: ClientIO, server: NodeId, call: number, why: "timeout" | "cancelled"): void => {
  const feed = s.feeds?.get(server);
  if (feed?.calls.delete(call) !== true) return;
  if (feed.calls.size === 0) s.feeds!.delete(server);
  io.up.result(call, { kind: "failed", why });
};

/** Ends all queries that a server pushes. */
export const endFeed = (s: Client, io: ClientIO, server: NodeId, why: "timeout" | "cancelled"): void => {
  const calls = [...(s.feeds?.get(server)?.calls ?? [])];
  if (s.connected.includes(server)) unfollow(io, server, calls);
  for (const call of calls) endCall(s, io, server, call, why);
};

/** Ends a query, if it belongs to a feed. */
export const cancelFollowed = (s: Client, io: ClientIO, call: number): void => {
  for (const [server, { calls }] of s.feeds ?? []) {
    if (!calls.has(call)) continue;
    unfollow(io, server, [call]);
    endCall(s, io, server, call, "cancelled");
  }
};

/** Ends the feeds of servers that are unreachable or cut off from the leader. */
export const timeOutFeeds = (s: Client, io: ClientIO): void => {
  for (const [server, { heardAt, silentTicksMax }] of s.feeds ?? [])
    if (s.ticks - heardAt > silentTicksMax) endFeed(s, io, server, "timeout");
};

/**
 * Ends the feeds of all servers but the target, so that their callers resume at the target. The target is the presumed
 * leader, so it learns of changes first.
 */
export const preferTarget = (s: Client, io: ClientIO): void => {
  for (const server of s.feeds?.keys() ?? []) if (server !== s.target) endFeed(s, io, server, "cancelled");
};

/** Requests a progress report from each feed. */
export const askProgress = (s: Client, io: ClientIO): void => {
  for (const server of s.feeds?.keys() ?? []) io.servers.send(server, { kind: "ask progress" });
};

const feedOf = (s: Client, { tickMs }: Settings, server: NodeId, holdMs: number): ClientFeed => {
  const silentTicksMax = Math.ceil((silentIntervalsMax * holdMs) / tickMs);
  s.feeds ??= new Map();
  const feed = s.feeds.get(server) ?? { calls: new Set(), heardAt: s.ticks, silentTicksMax, position: 0 };
  s.feeds.set(server, feed);
  return feed;
};

/** Delivers pushed results. Returns whether one of them answered a pending query. */
export const onPushed = (
  s: Client,
  io: ClientIO,
  settings: Settings,
  from: NodeId,
  { index, ids, results, holdMs }: Reply<"pushed">,
): boolean => {
  const pending = s.queries.size;
  const unwanted: number[] = [];
  for (const [at, call] of ids.entries()) {
    if (s.queries.delete(call)) feedOf(s, settings, from, holdMs).calls.add(call);
    const feed = s.feeds?.get(from);
    if (feed?.calls.has(call) === true) {
      feed.heardAt = s.ticks;
      io.up.result(call, { kind: "answer", result: results[at], index }, from);
    } else unwanted.push(call);
  }
  unfollow(io, from, unwanted);
  return s.queries.size < pending;
};

/** Delivers a progress report, unless it repeats the last one. */
export const onProgress = (s: Client, io: ClientIO, from: NodeId, { position, behind }: Reply<"progress">): void => {
  const feed = s.feeds?.get(from);
  if (feed === undefined) return;
  feed.heardAt = s.ticks;
  // Skipping a repeated position loses nothing. A query that was behind at the last report, or has joined since,
  // reaches this position through its own results.
  if (position === feed.position) return;
  feed.position = position;
  const excluded = new Set(behind);
  const current = [...feed.calls].filter((call) => !excluded.has(call));
  io.up.progressed!(current, position);
};

/**
 * The server has ended a followed query. The call ends as `cancelled`, and the caller learns the reason by asking
 * again.
 */
export const onUnfollowed = (s: Client, io: ClientIO, from: NodeId, { id }: Reply<"unfollowed">): void =>
  endCall(s, io, from, id, "cancelled");
