import type { NodeId } from "../../../model/index.ts";
import { plainBytes } from "../plain-bytes.ts";
import type { Consistency, ToClient } from "../service-messages.ts";
import type { Client, ClientIO, Settings } from "./client-options.ts";
import { isTooLarge, messagesOf, neverTick, type PendingQuery } from "./client-state.ts";

/**
 * Timeout for the next part of an answer. It is longer than a tick, because another server would have to start over.
 */
const partMs = 1_000;

/** Queues a query for a server, unless its answer is still arriving in parts. */
export const ask = (s: Client, asked: PendingQuery<unknown>, server: NodeId | null): void => {
  if (asked.partial !== null && asked.heldUntil >= s.ticks) return;
  asked.partial = null;
  asked.server = server;
  asked.heldUntil = 0;
  if (server !== null) s.toAsk.push(asked);
};

/** Starts a query. Returns false if the query failed at once. */
export const query = (
  s: Client,
  io: ClientIO,
  { spreadsQueries, timeoutTicks }: Settings,
  call: number,
  content: unknown,
  consistency: Consistency,
  delivery: "whole" | "stream" | "follow",
): boolean => {
  const bytes = plainBytes(content);
  // Fail an oversized query here. Every replica would close the connection on receiving it, which would look like an
  // outage.
  if (isTooLarge(content, bytes)) {
    io.up.result(call, { kind: "failed", why: "too large" });
    return false;
  }
  const dueTick = s.ticks + timeoutTicks;
  const asked: PendingQuery<unknown> = {
    call,
    query: content,
    bytes,
    consistency,
    streams: delivery === "stream",
    dueTick,
    server: null,
    why: "timeout",
    heldUntil: 0,
    partial: null,
  };
  if (delivery === "follow") asked.follows = true;
  s.queries.set(call, asked);
  ask(s, asked, spreadsQueries ? (s.connected[call % s.connected.length] ?? null) : s.target);
  return true;
};

/** Sends the queued queries in batches. */
export const sendQueries = (s: Client, io: ClientIO): void => {
  const toAsk = s.toAsk.filter(({ call }) => s.queries.has(call));
  s.toAsk = [];
  for (const { server, message } of messagesOf(toAsk)) if (server !== null) io.servers.send(server, message);
};

/** Retries all pending queries at the target. */
export const retryQueries = (s: Client): void => {
  s.toAsk = [];
  for (const asked of s.queries.values()) ask(s, asked, s.target);
};

/** Retries at the target the queries that were rejected as "overloaded", or that another server has not answered. */
export const retryRefusedQueries = (s: Client): void => {
  for (const asked of s.queries.values())
    if (asked.why === "overloaded" || asked.server !== s.target) ask(s, asked, s.target);
};

/** Whether the caller has received some parts already, so that no other answer may replace this one. */
const isStreaming = ({ streams, partial }: PendingQuery<unknown>): boolean => streams && partial !== null;

/** Abandons a partial answer. A stream fails, and its reader can resume it with a new query. */
const endPartialAnswer = (s: Client, io: ClientIO, asked: PendingQuery<unknown>): void => {
  if (isStreaming(asked)) {
    s.queries.delete(asked.call);
    io.up.result(asked.call, { kind: "failed", why: "timeout" });
  }
  asked.partial = null;
};

/** Abandons the partial answers of a server whose connection has closed. */
export const endPartialAnswers = (s: Client, io: ClientIO, server: NodeId): void => {
  for (const asked of s.queries.values()) if (asked.server === server) endPartialAnswer(s, io, asked);
};

/** The server is holding these long polls, so the client expects no reply for `holdMs`. */
export const onHeld = (s: Client, { tickMs }: Settings, from: NodeId, ids: readonly number[], holdMs: number): void => {
  for (const id of ids) {
    const asked = s.queries.get(id);
    if (asked?.server !== from) continue;
    asked.why = "timeout";
    asked.heldUntil = s.ticks + 1 + Math.ceil(holdMs / tickMs);
  }
};

/** Whether all pending calls are queries that a server holds. */
export const isOnlyHeld = (s: Client): boolean => {
  if (s.commands.size > 0) return false;
  for (const { heldUntil } of s.queries.values()) if (heldUntil < s.ticks) return false;
  return true;
};

/** Delivers an answer that arrived in one piece. */
export const onResult = (s: Client, io: ClientIO, call: number, result: unknown, index: number): void => {
  const asked = s.queries.get(call);
  if (asked === undefined || isStreaming(asked)) return io.note("an answer that nobody waits for");
  s.queries.delete(call);
  io.up.result(call, { kind: "answer", result, index });
};

/**
 * Receives a part of an answer. A retried query may get several answers, each from a different state. The client stays
 * with the first server that responds. If that server starts a second answer, the client switches to it, because the
 * server has dropped the first.
 */
export const onPart = (
  s: Client,
  io: ClientIO,
  { join, tickMs }: Settings,
  from: NodeId,
  part: ToClient<unknown, unknown> & { readonly kind: "part" },
): void => {
  const asked = s.queries.get(part.id);
  if (asked === undefined) return io.note("an answer that nobody waits for");
  const { id, index, number, result, isLast } = part;
  if (number === 0 && from === asked.server && index !== asked.partial?.index) endPartialAnswer(s, io, asked);
  if (!s.queries.has(id)) return;
  if (number === 0 && asked.partial === null) {
    asked.partial = { index, count: 0, parts: [] };
    asked.server = from;
    asked.why = "timeout";
  }
  const { partial, streams } = asked;
  if (from !== asked.server || partial?.index !== index || number !== partial.count)
    return io.note("a part of another answer", from);
  partial.count++;
  // A streamed answer has no timeout between parts, because the server pauses while the caller reads slowly.
  asked.heldUntil = streams ? neverTick : s.ticks + 1 + Math.ceil(partMs / tickMs);
  if (!streams) partial.parts.push(result);
  if (isLast) {
    s.queries.delete(id);
    io.up.result(id, { kind: "answer", result: streams ? result : join(partial.parts), index });
  } else if (streams) io.up.result(id, { kind: "answer", result, index }, from);
};

/** Fails the queries that have timed out. Deadlines ascend, so the scan stops at the first one in the future. */
export const timeOutQueries = (s: Client, io: ClientIO): void => {
  for (const [call, asked] of s.queries) {
    if (asked.dueTick > s.ticks) break;
    if (isStreaming(asked)) continue;
    s.queries.delete(call);
    io.up.result(call, { kind: "failed", why: asked.why });
  }
};
