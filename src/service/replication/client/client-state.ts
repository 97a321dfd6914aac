import { encodeCompact, type NodeId, refusalOf } from "../../../model/index.ts";
import type { CommandFailure, QueryFailure } from "../outcome.ts";
import type { Consistency, ToReplica } from "../service-messages.ts";

/** A client session. It survives reconnections, crashes of replicas and changes of leader. */
interface OpenSession {
  readonly id: number;
  readonly commandsMax: number;
  /** The sequence number of the next command. */
  next: number;
}

/** The deadline of a call that has no timeout. */
export const neverTick: number = Number.MAX_SAFE_INTEGER;

/** A pending command. */
export interface Command<C> {
  readonly call: number;
  /**
   * Set to null when the command ends, to free the payload early. V8 may keep this object alive through a discarded
   * hash table of the `commands` map until the next full garbage collection.
   */
  command: C | null;
  /** The tick at which the command times out. */
  readonly dueTick: number;
  /** The session in which the command was numbered `sequence`. Null until then. */
  session: number | null;
  sequence: number;
  /** How many times the command was sent, minus the rejections. Each remaining copy may still be applied. */
  copiesAtLarge: number;
  /** The servers that should still have a copy, and when it was sent. */
  copies: readonly { readonly server: NodeId; readonly tick: number }[];
  /** The reason to report at a timeout: that of the last rejection, if there was one. */
  why: CommandFailure;
}

/** A pending query. */
export interface PendingQuery<Q> {
  readonly call: number;
  readonly query: Q;
  /** Estimated size in a message. */
  readonly bytes: number;
  readonly consistency: Consistency;
  /** Whether each part is delivered to the caller as it arrives. */
  readonly streams: boolean;
  follows?: true;
  readonly dueTick: number;
  /** The server that received the query last, or whose answer is arriving. */
  server: NodeId | null;
  why: QueryFailure;
  /**
   * The server may hold the query until this tick. Until then, a missing reply does not mean that the server failed.
   */
  heldUntil: number;
  /** The answer that is arriving in parts: its log index, the number of parts so far, and the undelivered parts. */
  partial: { readonly index: number; count: number; readonly parts: unknown[] } | null;
}

/** The followed queries whose results one server pushes. */
export interface ClientFeed {
  readonly calls: Set<number>;
  /** The tick of the last result or progress report. */
  heardAt: number;
  readonly silentTicksMax: number;
  /** The position in the last progress report. */
  position: number;
}

/** The state of a client. */
export interface ClientState<C, Q> {
  /** Servers with an open connection. */
  connected: NodeId[];
  /** The server that receives the requests: the presumed leader. */
  target: NodeId | null;
  session: OpenSession | null;
  /** The token of the pending request for a session, or 0. */
  opening: number;
  lastToken: number;
  /** Pending commands by call, oldest first. */
  commands: Map<number, Command<C>>;
  /** Calls whose commands have no sequence number yet, oldest first. Some may have ended since. */
  unsent: number[];
  /** Calls of the numbered commands, by sequence number in the current session. */
  calls: Map<number, number>;
  queries: Map<number, PendingQuery<Q>>;
  /** By server. Absent until a result is pushed. */
  feeds?: Map<NodeId, ClientFeed>;
  /** Queries to send with the next batch. */
  toAsk: PendingQuery<Q>[];
  /** Whether the target has replied since the last tick. */
  heard: boolean;
  /** The tick of the target's last message. */
  heardAt: number;
  /** For each server that left a request unanswered, the tick at which the client gave up on it. */
  silentSince: Map<NodeId, number>;
  /** The leader to which the client asked the target to forward, and the tick of that request. */
  forwarding: { readonly leader: NodeId; readonly tick: number } | null;
  /**
   * Whether the target got only the first of the pending commands. New ones wait, so that they don't overtake the rest.
   * A probe lasts until the next tick at most.
   */
  isProbing: boolean;
  /** Whether the target has failed to name a reachable leader. Answering queries doesn't reset this. */
  isLeaderless: boolean;
  /** The tick of the last request for a session. */
  openingSince: number;
  ticking: boolean;
  /** Ticks so far. The client measures time in ticks, so it needs no clock. */
  ticks: number;
}

export const newClient = <C, Q>(): ClientState<C, Q> => ({
  connected: [],
  target: null,
  session: null,
  opening: 0,
  lastToken: 0,
  commands: new Map(),
  unsent: [],
  calls: new Map(),
  queries: new Map(),
  toAsk: [],
  heard: false,
  heardAt: 0,
  silentSince: new Map(),
  forwarding: null,
  isProbing: false,
  isLeaderless: false,
  openingSince: 0,
  ticking: false,
  ticks: 0,
});

/** Maximum bytes of commands or queries in one message. A larger command or query is sent alone. */
export const runBytesMax: number = 131_072;
/** Maximum bytes of one command or query: a replica's limit for a client message, less room for the envelope. */
export const commandBytesMax: number = 4_193_280;
/** Maximum queries in one message. */
const queriesMax = 1_024;

/** Encodes a value. Returns null if the encoding would exceed the codec's size limit. @throws PlainDataError. */
export const encodingOf = (value: unknown, name: string): Uint8Array | null => {
  try {
    // The host has checked or copied what users pass in.
    return encodeCompact(value, name, true);
  } catch (error) {
    if (refusalOf(value, name) !== undefined) throw error;
    return null;
  }
};

/** Whether a command has the next sequence number after `before`, in the same session. */
const follows = (command: Command<unknown>, before: Command<unknown> | undefined): boolean =>
  before !== undefined && command.session === before.session && command.sequence === before.sequence + 1;

/** Groups commands into runs of consecutive sequence numbers. */
export const runsOf = <C>(commands: readonly Command<C>[]): Command<C>[][] => {
  const runs: Command<C>[][] = [];
  for (const command of commands) {
    const run = runs.at(-1);
    if (run !== undefined && follows(command, run.at(-1))) run.push(command);
    else runs.push([command]);
  }
  return runs;
};

/** An encoding is at most this many times larger than the estimate of `plainBytes`. */
const estimateFactorMax = 3;

/** Whether a query exceeds `commandBytesMax`. Only queries whose estimate is near the limit are encoded to find out. */
export const isTooLarge = (query: unknown, bytes: number): boolean =>
  bytes * estimateFactorMax > commandBytesMax && (encodingOf(query, "query")?.length ?? Infinity) > commandBytesMax;

/** A batch of queries for one server. */
interface QueryMessage<Q> {
  readonly server: NodeId | null;
  readonly message: ToReplica<Q> & { readonly kind: "query" };
}

/** Batches adjacent queries that have the same server, consistency and `follows`. */
export const messagesOf = <Q>(asked: readonly PendingQuery<Q>[]): QueryMessage<Q>[] => {
  const messages: {
    bytes: number;
    server: NodeId | null;
    message: { kind: "query"; consistency: Consistency; ids: number[]; queries: Q[]; follows?: true };
  }[] = [];
  for (const { server, consistency, call, query, bytes, follows } of asked) {
    let last = messages.at(-1);
    const fits =
      last !== undefined &&
      last.server === server &&
      last.message.consistency === consistency &&
      last.message.follows === follows &&
      last.message.ids.length < queriesMax &&
      last.bytes + bytes <= runBytesMax;
    if (last === undefined || !fits) {
      last = {
        bytes: 0,
        server,
        message: { kind: "query", consistency, ids: [], queries: [], ...(follows && { follows }) },
      };
      messages.push(last);
    }
    last.bytes += bytes;
    last.message.ids.push(call);
    last.message.queries.push(query);
  }
  return messages;
};

/**
 * The lowest sequence number of a session that is still pending. It is the first key of `calls`, because numbers are
 * assigned in ascending order. `commands` has a different order if a command has moved here from an expired session.
 */
export const doneBelow = (s: ClientState<unknown, unknown>, session: number): number => {
  if (s.session?.id !== session) return 0;
  const [first] = s.calls.keys();
  return first ?? s.session.next;
};

/** The call of a command, or undefined if the command has ended. */
export const callOf = (s: ClientState<unknown, unknown>, session: number, sequence: number): number | undefined => {
  if (session === s.session?.id) return s.calls.get(sequence);
  for (const [call, command] of s.commands)
    if (command.session === session && command.sequence === sequence) return call;
  return undefined;
};

/** Drops the current session. The next command opens a new one. */
export const forgetSession = (s: ClientState<unknown, unknown>, id: number): void => {
  if (s.session?.id !== id) return;
  s.session = null;
  s.calls.clear();
};

/**
 * After a leader has been silent for this many ticks, the client lets a follower forward its requests, even if the
 * connection to the leader is still open. A leader with a slow disk keeps its clients for this long.
 */
const silentTicksMax = 4;

/**
 * Called before the client switches servers. If the current server has sent nothing for more than a tick, records it as
 * silent. A server that did reply, but knew no leader, is not recorded.
 */
export const recordSilence = ({ target, heardAt, ticks, silentSince }: ClientState<unknown, unknown>): void => {
  if (target !== null && heardAt < ticks - 1 && !silentSince.has(target)) silentSince.set(target, ticks);
};

/** Whether a server is connected and has not been silent for too long. */
export const isReachable = (
  { connected, silentSince, ticks }: ClientState<unknown, unknown>,
  server: NodeId,
): boolean => connected.includes(server) && ticks - (silentSince.get(server) ?? ticks) < silentTicksMax;

/** The next connected server after the target, in round-robin order. */
export const nextServer = (
  { connected, target }: ClientState<unknown, unknown>,
  servers: readonly NodeId[],
): NodeId | null => {
  if (connected.length === 0) return null;
  const order = servers.filter((server) => connected.includes(server));
  return order.find((server) => target !== null && server > target) ?? order[0] ?? null;
};
