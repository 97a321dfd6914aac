import type { EtcdMetrics } from "../../admin/metrics.ts";
import type { EtcdSeries } from "../../admin/metrics-etcd.ts";
import type { RequestLog } from "../../log/request-log.ts";
import { type Admission, waitShare } from "../admission/admission.ts";
import { greediestFirst } from "../admission/greediest-first.ts";
import { RequestPacer } from "../admission/request-pacer.ts";
import type { LocalReplica } from "./backend/local-replica.ts";
import { Call, type TimeLimit } from "./call.ts";
import { writesUntracked } from "./call-effects.ts";
import { logCall } from "./call-log.ts";
import { CallMemory } from "./call-memory.ts";
import { CallMetrics } from "./call-metrics.ts";
import type { CallerClaim, Callers } from "./callers.ts";
import { PendingCalls } from "./pending-calls.ts";
import type { MethodName } from "./schema/methods.ts";
import type { Output, Service, StreamingMethod, UnaryMethod } from "./service.ts";
import {
  canceled,
  codes,
  noLeader,
  outcomeUnknown,
  ownStatus,
  removed,
  type Status,
  stopped,
  timedOut,
  tooManyRequests,
} from "./statuses.ts";
import { deadlineExceeded, idleMsMax } from "./timeouts.ts";

/** The largest request that is read. As in etcd, writes have a lower limit. */
export const messageBytesMax: number = 2 * 1024 * 1024;

const callsMax = 50_000;
const heldBytesMax = 512 * 1024 * 1024;

/** A client's timer starts before the call arrives. A call that is canceled after this share of its timeout has timed out. */
const timedOutShare = 0.9;

/** Methods that run until the client leaves. */
const openEndedMethods: ReadonlySet<MethodName> = new Set(["Watch", "HealthWatch", "Observe"]);

/** What a transport has read from the headers of a call. */
export interface CallHead extends CallerClaim {
  /** The metadata `hasleader`: the call fails while this replica knows no leader. */
  readonly requiresLeader: boolean;
}

interface DispatcherOptions {
  readonly admission: Admission;
  readonly isRemoved: () => boolean;
  readonly log?: RequestLog;
}

/** The metrics of the etcd listener, apart from those of its connections. */
type DispatcherMetrics = Omit<EtcdMetrics, "etcdConnections" | "etcd"> & {
  readonly etcd: Omit<EtcdSeries, "bytesReceived" | "bytesSent">;
};

/** Runs the calls of both transports, gRPC and JSON. */
export class Dispatcher {
  readonly #service: Service;
  readonly #callers: Callers;
  readonly #replica: LocalReplica;
  readonly #memory = new CallMemory(heldBytesMax);
  readonly #pacer = new RequestPacer();
  readonly #options: DispatcherOptions;
  readonly #calls = new PendingCalls();
  readonly #metrics = new CallMetrics();
  #started = 0;

  constructor(service: Service, callers: Callers, replica: LocalReplica, options: DispatcherOptions) {
    this.#options = options;
    this.#service = service;
    this.#callers = callers;
    this.#replica = replica;
  }

  get isIdle(): boolean {
    return this.#calls.size === 0;
  }

  get metrics(): DispatcherMetrics {
    const { bytes, aborted } = this.#memory;
    return {
      etcdCalls: this.#started,
      etcdCallsPending: this.#calls.size,
      etcdCallsAborted: aborted,
      etcdPendingBytes: bytes,
      etcd: {
        calls: this.#metrics.text(),
        proposalsFailed: this.#metrics.proposalsFailed,
        memberIdOf: (member) => this.#replica.memberIdOf(member).toString(16),
      },
    };
  }

  /**
   * Registers a new call. The transport must later pass the call to `end`, also when `abort` is called. The method is
   * null for a page such as `/health`.
   */
  begin(method: MethodName | null, connection: object, abort: (status: Status) => void): Call {
    if (this.#calls.size >= callsMax) this.#shed();
    this.#started++;
    const call = new Call(this.#memory, connection, abort);
    call.method = method;
    call.start = method === null ? null : this.#metrics.begin(method);
    this.#calls.add(call);
    return call;
  }

  /** Counts a call that was refused before it began. */
  onRefused(method: MethodName, { code }: Status): void {
    this.#metrics.end(method, this.#metrics.begin(method), code, false);
  }

  /** Aborts a call after a time, unless it is over by then. */
  abortAfter(call: Call, ms: number, status: Status): TimeLimit {
    return this.#calls.abortAfter(call, ms, status);
  }

  /** Applies the timeout of a call's client, if it has one. The call is aborted `graceMs` later. */
  setTimeout(call: Call, timeoutMs: number | undefined, graceMs = 0): void {
    if (timeoutMs === undefined) return;
    call.timeoutMs = timeoutMs;
    this.abortAfter(call, timeoutMs + graceMs, deadlineExceeded);
  }

  /** `code` is the status code with which the call ended: `codes.canceled` if the client left before that. */
  end(call: Call, code: number): void {
    if (call.isOver) return;
    this.#calls.delete(call);
    const { method, start, timeoutMs, mayHaveWritten } = call;
    if (method !== null) {
      const ms = performance.now() - start!.ms;
      const outcome = code === codes.canceled && ms >= timedOutShare * timeoutMs ? codes.deadlineExceeded : code;
      this.#metrics.end(method, start!, outcome, mayHaveWritten);
      if (this.#options.log !== undefined) logCall(this.#options.log, call, method, ms, outcome);
    }
    call.end();
  }

  /** Ends the pending calls, so that their clients turn to another replica. */
  onRemoved(): void {
    for (const call of this.#calls.list())
      if (!call.outlivesRemoval) call.abort(call.mayHaveWritten ? outcomeUnknown : removed);
  }

  /** In a planned stop, ends the calls that would not end by themselves. Their clients resume them elsewhere. */
  endOpenEnded(): void {
    for (const call of this.#calls.list()) if (call.isOpenEnded) call.abort(stopped);
  }

  /** Resolves when a long request may be read, or its call is over. A call that waits too long is aborted. */
  async awaitUpload(call: Call, bytes: number): Promise<void> {
    const ticket = this.#options.admission.uploads.claim(call.connection, bytes);
    call.onEnd(() => ticket.end());
    if (ticket.turn === null || call.isOver) return;
    const leftMs = call.start!.ms + waitShare * call.timeoutMs - performance.now();
    const late = this.abortAfter(call, Math.min(idleMsMax, leftMs), timedOut);
    await ticket.turn;
    late.lift();
  }

  /** Resolves to true when a call may do work that costs as much as some small requests, or to false if it ends first. */
  awaitTurn(call: Call, requests: number): Promise<boolean> {
    return this.#pacer.awaitTurn(call, requests);
  }

  /** Runs a unary method. If it throws, or its promise rejects, pass the error to `statusOf`. */
  unary(head: CallHead, request: object, call: Call, addPiece: (piece: object) => void): Promise<object> {
    const admitted = this.#admit(head, request, call);
    if (admitted === undefined) return this.#run(head.method, request, call, addPiece);
    return admitted.then(() => this.#run(head.method, request, call, addPiece));
  }

  /** `input` is the request of a `stream`, or the requests of a `duplex`. */
  async streaming(head: CallHead, input: object, output: Output<object>, call: Call): Promise<void> {
    await this.#admit(head, input, call);
    if (head.requiresLeader) call.onEnd(this.#replica.onLeaderless(() => call.abort(noLeader)));
    const isDuplex = Symbol.asyncIterator in input;
    call.isOpenEnded = openEndedMethods.has(head.method);
    const paced = isDuplex ? this.#pacer.pace(call, input as AsyncIterable<object>) : input;
    await (this.#service[head.method] as StreamingMethod<object, object>)(paced, output, call);
  }

  #run(method: MethodName, request: object, call: Call, addPiece: (piece: object) => void): Promise<object> {
    call.mayHaveWritten = writesUntracked(method);
    call.outlivesRemoval = method === "MemberRemove";
    return (this.#service[method] as UnaryMethod<object, object>)(request, call, addPiece);
  }

  /** Frees a tenth of the limit on calls, at the cost of the connections that have the most. */
  #shed(): void {
    for (const call of greediestFirst(this.#calls.list(), () => 1).slice(0, callsMax / 10)) call.abort(tooManyRequests);
  }

  /** Checks that the call may run, and sets its caller. Returns a promise only if that needs a wait or a look-up. */
  #admit(head: CallHead, request: object, call: Call): Promise<void> | undefined {
    if (this.#options.isRemoved()) throw removed;
    if (this.#service[head.method] === undefined) throw ownStatus("unimplemented", `${head.method} is not offered`);
    if (!head.requiresLeader || this.#replica.hasLeader) return this.#identify(head, request, call);
    return call.waitFor(this.#replica.awaitLeader()).then(() => {
      if (call.isOver) throw canceled;
      if (!this.#replica.hasLeader) throw noLeader;
      return this.#identify(head, request, call);
    });
  }

  #identify(head: CallHead, request: object, call: Call): Promise<void> | undefined {
    const caller = this.#callers.identify(head, request);
    if (caller instanceof Promise)
      return call.waitFor(caller).then((known) => {
        if (call.isOver) throw canceled;
        call.caller = known;
      });
    call.caller = caller;
    return undefined;
  }
}
