import type { Consistency, QueryFailure } from "../../../../replication/index.ts";
import type { Caller } from "../../../requests/caller.ts";
import type { FrontEndHandler, LocalConnection, ReplicaResponse } from "../../../requests/request-handler.ts";
import { canceled, ownStatus, type Status, statusOfRefusal, timedOut, tooManyRequests } from "../statuses.ts";

/** How long a request may wait for a leader, or in a queue. etcd has the same default. */
export const requestMsMax = 7_000;
const tickMs = 25;
/**
 * Reads are repeated at this interval, since a request for a read index may be lost with the connection to the leader.
 */
const resendMs = 1_000;

export interface Read<Result> {
  readonly query: unknown;
  readonly consistency: Consistency;
  /** The read is dropped soon after its origin is over. */
  readonly origin?: { readonly isOver?: boolean };
  /** Receives each part of the result. */
  readonly onPart: (result: Result, isLast: boolean) => void;
  readonly onFailure: (status: Status) => void;
}

interface Pending<Result> {
  readonly read: Read<Result>;
  readonly untilMs: number;
  /** The ids of the read's attempts. The first attempt that is answered ends the others. */
  ids: number[];
  resendAtMs: number;
}

const statusOfFailure = (why: QueryFailure): Status => {
  if (why === "too large") return statusOfRefusal({ why });
  return why === "overloaded" ? tooManyRequests : ownStatus("internal", `the read failed: ${why}`);
};

/**
 * Sends the queries of one caller to one replica. Every replica answers queries itself, even linearizable ones, so they
 * need neither a session nor an in-process client.
 */
export class LocalReads<Result> {
  readonly #handler: FrontEndHandler;
  readonly #connection: LocalConnection;
  readonly #onIdle: () => void;
  readonly #onTurnedAway: () => void;
  readonly #attempts = new Map<number, Pending<Result>>();
  /** The reads that have not received any part of their result yet. */
  readonly #waiting = new Set<Pending<Result>>();
  readonly #timer = setInterval(() => this.#tick(), tickMs).unref();
  #unsent: Pending<Result>[] = [];
  #lastId = 0;
  /** The highest id that was answered, and whether it has grown since the last tick. */
  #answeredId = 0;
  #hasAdvanced = false;
  #isClosed = false;

  /** `onIdle` is called from time to time while no read is pending, and `onTurnedAway` before a refused read is repeated. */
  constructor(
    handler: FrontEndHandler,
    caller: Caller,
    onIdle: () => void,
    onTurnedAway: () => void = () => undefined,
  ) {
    this.#onTurnedAway = onTurnedAway;
    this.#handler = handler;
    this.#onIdle = onIdle;
    this.#connection = handler.open(caller, (response) => this.#onResponse(response));
  }

  add(read: Read<Result>): void {
    const nowMs = performance.now();
    const pending = { read, untilMs: nowMs + requestMsMax, ids: [], resendAtMs: nowMs + resendMs };
    this.#waiting.add(pending);
    this.#sendSoon(pending);
  }

  /** Holds back further parts, or lets them continue. */
  setKeepsUp(keepsUp: boolean): void {
    if (!this.#isClosed) this.#handler.setKeepsUp(this.#connection, keepsUp);
  }

  /** Fails the pending reads. */
  close(status: Status): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#handler.close(this.#connection);
    for (const pending of new Set([...this.#waiting, ...this.#attempts.values()])) this.#fail(pending, status);
  }

  /** Batches the reads of one iteration of the event loop, so that the replica handles them in one step. */
  #sendSoon(pending: Pending<Result>): void {
    this.#unsent.push(pending);
    if (this.#unsent.length === 1) setImmediate(() => this.#send());
  }

  #send(): void {
    const unsent = this.#unsent;
    this.#unsent = [];
    for (const consistency of ["linearizable", "serializable"] as const) {
      const ids: number[] = [];
      const queries: unknown[] = [];
      for (const pending of unsent) {
        if (pending.read.consistency !== consistency || !this.#waiting.has(pending)) continue;
        ids.push(++this.#lastId);
        queries.push(pending.read.query);
        pending.ids.push(this.#lastId);
        this.#attempts.set(this.#lastId, pending);
      }
      if (ids.length > 0) this.#handler.handle(this.#connection, { kind: "query", consistency, ids, queries });
    }
  }

  #onResponse(response: ReplicaResponse): void {
    if (response.kind === "results")
      for (const [at, id] of response.ids.entries()) this.#onPart(id, response.results[at] as Result, true);
    else if (response.kind === "part") this.#onPart(response.id, response.result as Result, response.isLast);
    else if (response.kind === "redirect") for (const pending of this.#waiting) this.#resend(pending);
    else if (response.kind === "queries refused") for (const id of response.ids) this.#onRefused(id, response.why);
  }

  #onPart(id: number, result: Result, isLast: boolean): void {
    const pending = this.#attempts.get(id);
    if (pending === undefined) return;
    this.#hasAdvanced ||= id > this.#answeredId;
    this.#answeredId = Math.max(this.#answeredId, id);
    this.#forget(pending);
    if (!isLast) {
      pending.ids = [id];
      this.#attempts.set(id, pending);
    }
    pending.read.onPart(result, isLast);
  }

  #onRefused(id: number, why: QueryFailure | "not leader"): void {
    const pending = this.#attempts.get(id);
    if (pending === undefined) return;
    if (why !== "not leader") return this.#fail(pending, statusOfFailure(why));
    pending.resendAtMs = 0;
    this.#onTurnedAway();
  }

  #resend(pending: Pending<Result>): void {
    pending.resendAtMs = performance.now() + resendMs;
    this.#sendSoon(pending);
  }

  #tick(): void {
    if (this.#waiting.size === 0 && this.#attempts.size === 0) return this.#onIdle();
    const nowMs = performance.now();
    for (const pending of this.#waiting)
      if (pending.read.origin?.isOver === true) this.#fail(pending, canceled);
      else if (nowMs > pending.untilMs) this.#fail(pending, timedOut);
      else if (nowMs > pending.resendAtMs) this.#resend(pending);
      else if (this.#isQueued(pending)) pending.resendAtMs = nowMs + resendMs;
    this.#hasAdvanced = false;
  }

  /** A read that waits behind others is not lost, and a repetition would only lengthen the queue. */
  #isQueued({ ids }: Pending<Result>): boolean {
    return this.#hasAdvanced && (ids.at(-1) ?? 0) > this.#answeredId;
  }

  #forget(pending: Pending<Result>): void {
    this.#waiting.delete(pending);
    for (const id of pending.ids) this.#attempts.delete(id);
  }

  #fail(pending: Pending<Result>, status: Status): void {
    this.#forget(pending);
    pending.read.onFailure(status);
  }
}
