import type { Invocations } from "../../consensus/pbft/index.ts";
import type { IO, Module } from "../../model/index.ts";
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
  /** Calls of the request that is under way, in its order. */
  sent: readonly Call[];
  /** Those among them that still wait for their answer. */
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

/** The calls for the next request, which no longer wait. */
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

/** Sends everything that waits as one request, once the last one has its answer. */
const sendNext = (s: ClientState, io: ClientIO): void => {
  while (s.sent.length === 0 && s.waiting.size > 0) {
    const calls = takeCalls(s);
    const bytes = bytesOfOperation({ commands: contentsOf(calls, "command"), queries: contentsOf(calls, "query") });
    // Replicas close a connection that sends more. Only a single call can be so large.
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

/** The result was not kept. Commands may have taken effect; queries are asked again. */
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

/** Ends a call whose user waits no longer. The request with it stays under way: it may be executed all the same. */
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
 * The key-value store as its user sees it, on a client of PBFT. One request is under way at a time; what is asked in the
 * meantime goes with the next one.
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
