import type { NodeId } from "../../model/index.ts";
import { plainBytes } from "../plain-bytes.ts";
import type { Consistency, ToClient } from "../service-messages.ts";
import type { Client, ClientIO, Settings } from "./client-options.ts";
import { type Asked, isTooLarge, messagesOf, neverTick } from "./client-state.ts";

/** Time for the next part of an answer. Another server would have to start again, so this is longer than a tick. */
const partMs = 1_000;

/** The query leaves with the next message to a server, unless the parts of an answer keep coming. */
export const ask = (s: Client, asked: Asked<unknown>, server: NodeId | null): void => {
  if (asked.partial !== null && asked.heldUntil >= s.ticks) return;
  asked.partial = null;
  asked.server = server;
  asked.heldUntil = 0;
  if (server !== null) s.toAsk.push(asked);
};

/** Takes a query of the user. False if it has failed already. */
export const query = (
  s: Client,
  io: ClientIO,
  { spreadsQueries, timeoutTicks }: Settings,
  call: number,
  content: unknown,
  consistency: Consistency,
  streams: boolean,
): boolean => {
  const bytes = plainBytes(content);
  // Replicas close a connection that sends too much, so retrying elsewhere would look like a cluster that is down.
  if (isTooLarge(content, bytes)) {
    io.up.result(call, { kind: "failed", why: "too large" });
    return false;
  }
  const dueTick = s.ticks + timeoutTicks;
  const asked: Asked<unknown> = {
    call,
    query: content,
    bytes,
    consistency,
    streams,
    dueTick,
    server: null,
    why: "timeout",
    heldUntil: 0,
    partial: null,
  };
  s.queries.set(call, asked);
  ask(s, asked, spreadsQueries ? (s.connected[call % s.connected.length] ?? null) : s.target);
  return true;
};

/** Queries that came together go together. */
export const sendQueries = (s: Client, io: ClientIO): void => {
  const toAsk = s.toAsk.filter(({ call }) => s.queries.has(call));
  s.toAsk = [];
  for (const { server, message } of messagesOf(toAsk)) if (server !== null) io.servers.send(server, message);
};

/** Asks the target for everything that is pending. */
export const askAgain = (s: Client): void => {
  s.toAsk = [];
  for (const asked of s.queries.values()) ask(s, asked, s.target);
};

/** Asks again what was refused for lack of room, and what another server than the target left unanswered. */
export const askRefused = (s: Client): void => {
  for (const asked of s.queries.values())
    if (asked.why === "overloaded" || asked.server !== s.target) ask(s, asked, s.target);
};

/** Whether the user has some parts of the answer, so that no other answer can replace it. */
const isStreaming = ({ streams, partial }: Asked<unknown>): boolean => streams && partial !== null;

/** No further part of an answer will come. The reader of a stream can resume it with a new query. */
const endPartialAnswer = (s: Client, io: ClientIO, asked: Asked<unknown>): void => {
  if (isStreaming(asked)) {
    s.queries.delete(asked.call);
    io.up.result(asked.call, { kind: "failed", why: "timeout" });
  }
  asked.partial = null;
};

/** The connection to a server has ended, and with it the answers that it had begun. */
export const endPartialAnswers = (s: Client, io: ClientIO, server: NodeId): void => {
  for (const asked of s.queries.values()) if (asked.server === server) endPartialAnswer(s, io, asked);
};

/** A server holds queries until it has news for them. */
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

/** A whole answer. */
export const takeResult = (s: Client, io: ClientIO, call: number, result: unknown, index: number): void => {
  const asked = s.queries.get(call);
  if (asked === undefined || isStreaming(asked)) return io.note("an answer that nobody waits for");
  s.queries.delete(call);
  io.up.result(call, { kind: "answer", result, index });
};

/**
 * A part of an answer. A query that was retried may get several answers, even from one server, each of another state. The
 * first server to begin counts, with its last answer: a replica drops the earlier one.
 */
export const takePart = (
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
  // A stream may be silent because its reader is slow.
  asked.heldUntil = streams ? neverTick : s.ticks + 1 + Math.ceil(partMs / tickMs);
  if (!streams) partial.parts.push(result);
  if (isLast) {
    s.queries.delete(id);
    io.up.result(id, { kind: "answer", result: streams ? result : join(partial.parts), index });
  } else if (streams) io.up.result(id, { kind: "answer", result, index }, from);
};

/** Ends the queries that have timed out; the oldest are due first. */
export const endLateQueries = (s: Client, io: ClientIO): void => {
  for (const [call, asked] of s.queries) {
    if (asked.dueTick > s.ticks) break;
    if (isStreaming(asked)) continue;
    s.queries.delete(call);
    io.up.result(call, { kind: "failed", why: asked.why });
  }
};
