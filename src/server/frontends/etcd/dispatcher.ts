import type { EtcdMetrics } from "../../admin/metrics.ts";
import type { LocalReplica } from "./backend/local-replica.ts";
import { Call } from "./call.ts";
import { writesUntracked } from "./call-effects.ts";
import { CallMemory } from "./call-memory.ts";
import type { CallerClaim, Callers } from "./callers.ts";
import { RequestPacer } from "./request-pacer.ts";
import type { MethodName } from "./schema/methods.ts";
import type { Output, Service, StreamingMethod, UnaryMethod } from "./service.ts";
import { canceled, noLeader, outcomeUnknown, ownStatus, removed, type Status, tooManyRequests } from "./statuses.ts";

/** The largest request that is read. As in etcd, writes have a lower limit. */
export const messageBytesMax: number = 2 * 1024 * 1024;

const callsMax = 50_000;
/** Above this number of calls, the remaining room is kept for connections that have few calls. */
const crowdedCalls = 0.8 * callsMax;
const heldBytesMax = 512 * 1024 * 1024;

/** What a transport has read from the headers of a call. */
export interface CallHead extends CallerClaim {
  /** The metadata `hasleader`: the call fails while this replica knows no leader. */
  readonly requiresLeader: boolean;
}

/** Runs the calls of both transports, gRPC and JSON. */
export class Dispatcher {
  readonly #service: Service;
  readonly #callers: Callers;
  readonly #replica: LocalReplica;
  readonly #memory = new CallMemory(heldBytesMax);
  readonly #pacer = new RequestPacer();
  readonly #isRemoved: () => boolean;
  readonly #calls = new Set<Call>();
  #started = 0;

  constructor(service: Service, callers: Callers, replica: LocalReplica, isRemoved: () => boolean) {
    this.#isRemoved = isRemoved;
    this.#service = service;
    this.#callers = callers;
    this.#replica = replica;
  }

  get isCrowded(): boolean {
    return this.#calls.size >= crowdedCalls;
  }

  get metrics(): Omit<EtcdMetrics, "etcdConnections"> {
    const { bytes, aborted } = this.#memory;
    return {
      etcdCalls: this.#started,
      etcdCallsPending: this.#calls.size,
      etcdCallsAborted: aborted,
      etcdPendingBytes: bytes,
    };
  }

  /**
   * Registers a new call. The transport must later pass the call to `end`, also when `abort` is called. The method is
   * null for a page such as `/health`. @throws Status.
   */
  begin(_method: MethodName | null, connection: object, abort: (status: Status) => void): Call {
    if (this.#calls.size >= callsMax) throw tooManyRequests;
    this.#started++;
    const call = new Call(this.#memory, connection, abort);
    this.#calls.add(call);
    return call;
  }

  /** `code` is the status code with which the call ended: `codes.canceled` if the client left before that. */
  end(call: Call, _code: number): void {
    if (call.isOver) return;
    this.#calls.delete(call);
    call.end();
  }

  /** Ends the pending calls, so that their clients turn to another replica. */
  onRemoved(): void {
    for (const call of this.#calls)
      if (!call.outlivesRemoval) call.abort(call.mayHaveWritten ? outcomeUnknown : removed);
  }

  /** Runs a unary method. If the promise rejects, pass the error to `statusOf`. */
  async unary(head: CallHead, request: object, call: Call, addPiece: (piece: object) => void): Promise<object> {
    const admitted = this.#admit(head, request, call);
    if (admitted !== undefined) await admitted;
    call.mayHaveWritten = writesUntracked(head.method);
    call.outlivesRemoval = head.method === "MemberRemove";
    return await (this.#service[head.method] as UnaryMethod<object, object>)(request, call, addPiece);
  }

  /** `input` is the request of a `stream`, or the requests of a `duplex`. */
  async streaming(head: CallHead, input: object, output: Output<object>, call: Call): Promise<void> {
    await this.#admit(head, input, call);
    if (head.requiresLeader) call.onEnd(this.#replica.onLeaderless(() => call.abort(noLeader)));
    const paced = Symbol.asyncIterator in input ? this.#pacer.pace(input as AsyncIterable<object>) : input;
    await (this.#service[head.method] as StreamingMethod<object, object>)(paced, output, call);
  }

  /**
   * Checks that the call may run, and sets its caller. Returns a promise only if identifying the caller needs a
   * look-up.
   */
  #admit(head: CallHead, request: object, call: Call): Promise<void> | undefined {
    if (this.#isRemoved()) throw removed;
    if (this.#service[head.method] === undefined) throw ownStatus("unimplemented", `${head.method} is not offered`);
    if (head.requiresLeader && !this.#replica.hasLeader) throw noLeader;
    const caller = this.#callers.identify(head, request);
    if (caller instanceof Promise)
      return caller.then((known) => {
        if (call.isOver) throw canceled;
        call.caller = known;
      });
    call.caller = caller;
    return undefined;
  }
}
