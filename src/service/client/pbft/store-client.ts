import type { IO, Module } from "../../../model/index.ts";
import type { Invocations } from "../../consensus/pbft/index.ts";
import {
  type CommandFailure,
  type CommandOutcome,
  commandBytesMax,
  type QueryFailure,
  type QueryOutcome,
  type Service,
} from "../../replication/index.ts";
import { plainBytes } from "../../replication/plain-bytes.ts";
import { bytesOfOperation, type End, type OperationResult, resultIn } from "../../wire/pbft/operation.ts";

/** A command or query without an answer. */
interface Call {
  readonly id: number;
  readonly kind: "command" | "query";
  readonly content: unknown;
  readonly bytes: number;
  readonly dueMs: number;
}

interface ClientState {
  /** Calls for the next request, in the order in which they came. */
  waiting: Map<number, Call>;
  /** The calls of the request that is in flight, in their order. */
  sent: readonly Call[];
  /** The ids of the sent calls that still wait for their answer. */
  open: Set<number>;
  isTicking: boolean;
}

type ClientSpec = {
  provides: Service<unknown, unknown, unknown, unknown>;
  uses: { replicas: Invocations<Uint8Array, Uint8Array> };
  state: ClientState;
  timers: { tick: [] };
};
type ClientIO = IO<ClientSpec>;

/** Interval between two checks for calls that have timed out. */
const tickMs = 100;
/** Limits of one request, unless a single call has more bytes. */
const callsMax = 1_024;
const bytesMax = 262_144;

const commandEnd = (end: End): CommandOutcome<unknown> =>
  end.kind === "answer" ? end : { kind: "failed", why: "machine failed", happened: "maybe" };

const queryEnd = (end: End, index: number): QueryOutcome<unknown> =>
  end.kind === "answer" ? { kind: "answer", result: end.answer, index } : { kind: "failed", why: "machine failed" };

const fail = (io: ClientIO, { id, kind }: Call, why: CommandFailure & QueryFailure, wasSent: boolean): void => {
  if (kind === "query") io.up.result(id, { kind: "failed", why });
  else io.up.outcome(id, { kind: "failed", why, happened: wasSent ? "maybe" : "no" });
};

/** Removes the calls for the next request from the waiting calls, and returns them. */
const takeCalls = (s: ClientState): readonly Call[] => {
  const calls: Call[] = [];
  let bytes = 0;
  for (const call of s.waiting.values()) {
    bytes += call.bytes;
    if (calls.length === callsMax || (calls.length > 0 && bytes > bytesMax)) break;
    calls.push(call);
  }
  for (const { id } of calls) s.waiting.delete(id);
  return calls;
};

const contentsOf = (calls: readonly Call[], kind: Call["kind"]): readonly unknown[] =>
  calls.filter((call) => call.kind === kind).map(({ content }) => content);

/** Sends the waiting calls as one request, once the previous request has its answer. */
const sendNext = (s: ClientState, io: ClientIO): void => {
  while (s.sent.length === 0 && s.waiting.size > 0) {
    const calls = takeCalls(s);
    const bytes = bytesOfOperation({ commands: contentsOf(calls, "command"), queries: contentsOf(calls, "query") });
    // Fail an oversized request here, since replicas would close the connection. Only a request with a single call can
    // be this large.
    if (bytes.length > commandBytesMax) for (const call of calls) fail(io, call, "too large", false);
    else {
      s.sent = calls;
      s.open = new Set(calls.map(({ id }) => id));
      io.replicas.invoke(bytes);
    }
  }
};

const onReturned = (s: ClientState, io: ClientIO, { sequence, commands, queries }: OperationResult): void => {
  let command = 0;
  let query = 0;
  const deferred = new Map<number, Call>();
  for (const call of s.sent) {
    const { id, kind } = call;
    const end = kind === "command" ? commands[command++]! : queries[query++]!;
    if (!s.open.has(id)) continue;
    if (kind === "command") io.up.outcome(id, commandEnd(end));
    else if (end.kind === "deferred") deferred.set(id, call);
    else io.up.result(id, queryEnd(end, sequence));
  }
  if (deferred.size > 0) s.waiting = new Map([...deferred, ...s.waiting]);
  s.sent = [];
  sendNext(s, io);
};

/**
 * Handles a request whose result the replicas did not keep. Its commands may have taken effect, and its queries are
 * sent again.
 */
const onForgotten = (s: ClientState, io: ClientIO): void => {
  const before = s.waiting;
  s.waiting = new Map();
  for (const call of s.sent) {
    if (!s.open.has(call.id)) continue;
    if (call.kind === "query") s.waiting.set(call.id, call);
    else io.up.outcome(call.id, { kind: "failed", why: "session expired", happened: "maybe" });
  }
  for (const [id, call] of before) s.waiting.set(id, call);
  s.sent = [];
  sendNext(s, io);
};

/**
 * Fails a call that the user has stopped waiting for. If the call was sent, its request stays in flight and may still
 * be executed.
 */
const end = (s: ClientState, io: ClientIO, call: Call, why: CommandFailure & QueryFailure): void => {
  const wasSent = !s.waiting.delete(call.id);
  s.open.delete(call.id);
  fail(io, call, why, wasSent);
};

const pendingCalls = (s: ClientState): readonly Call[] => [
  ...s.sent.filter(({ id }) => s.open.has(id)),
  ...s.waiting.values(),
];

/**
 * Provides the key-value store's interface on top of a PBFT client. One request is in flight at a time, and calls that
 * arrive in the meantime are batched into the next request.
 */
export const storeClient = (timeoutMs: number): Module<ClientSpec> => {
  const add = (s: ClientState, io: ClientIO, kind: Call["kind"], id: number, content: unknown): void => {
    const dueMs = io.clock("monotonic") + timeoutMs;
    s.waiting.set(id, { id, kind, content, bytes: plainBytes(content), dueMs });
    if (s.isTicking) return;
    s.isTicking = true;
    io.timers.tick.set(tickMs);
  };
  return {
    name: "client of the store",
    source: "Castro and Liskov 1999, section 4.1",
    init: () => ({ waiting: new Map(), sent: [], open: new Set(), isTicking: false }),
    settled: sendNext,
    upon: {
      request: {
        execute: (s, io, id, command) => add(s, io, "command", id, command),
        // A single replica may lie, so a serializable query goes to all of them too.
        query: (s, io, id, query) => add(s, io, "query", id, query),
        cancel(s, io, id) {
          const call = pendingCalls(s).find((one) => one.id === id);
          if (call !== undefined) end(s, io, call, "cancelled");
        },
        leave: () => undefined,
      },
      replicas: {
        returned: (s, io, bytes) => onReturned(s, io, resultIn(bytes)),
        forgotten: onForgotten,
      },
      timer: {
        tick(s, io) {
          const nowMs = io.clock("monotonic");
          for (const call of pendingCalls(s)) if (call.dueMs <= nowMs) end(s, io, call, "timeout");
          s.isTicking = pendingCalls(s).length > 0;
          if (s.isTicking) io.timers.tick.set(tickMs);
        },
      },
    },
  };
};
