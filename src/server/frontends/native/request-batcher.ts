import type { FrontEndHandler, LocalConnection, ReplicaRequest } from "../../requests/request-handler.ts";

/** A client is active if it sent a request in the last complete period of this length. */
const periodMs = 50;
/** Requests wait a millisecond for each this many active clients. With fewer, no request waits. */
const clientsPerWaitMs = 64;
const waitMsMax = 4;
/**
 * A batch is full at this share of the active clients. Clients that await their calls then form three batches: one
 * that is collected, one in consensus, and one that is back at the clients.
 */
const fullShare = 1 / 3;

/** The number of calls in a request that need a round of consensus. */
const callsIn = (request: ReplicaRequest): number => {
  if (request.kind === "execute") return request.run.count;
  return request.kind === "query" && request.consistency === "linearizable" ? request.ids.length : 0;
};

/**
 * Group commit for many clients. A round of consensus costs the replicas as much CPU time as dozens of calls, and a
 * replica that starts one whenever its sockets are empty spends most of its time on rounds. So while many clients are
 * active, their requests wait for each other, and reach the replica in one turn. To the protocol that is network delay.
 */
export class RequestBatcher {
  readonly #handler: Pick<FrontEndHandler, "handle">;
  #held: { readonly connection: LocalConnection; readonly request: ReplicaRequest }[] = [];
  #heldCalls = 0;
  #timer: NodeJS.Timeout | undefined;
  /** The connections that sent a request in the current period. */
  readonly #seen = new Set<number>();
  #periodEndMs = 0;
  #active = 0;

  constructor(handler: Pick<FrontEndHandler, "handle">) {
    this.#handler = handler;
  }

  /** Passes a request on, now or with the next batch. The requests of a connection keep their order. */
  handle(connection: LocalConnection, request: ReplicaRequest): void {
    const calls = callsIn(request);
    if (calls === 0) {
      this.releaseFor(connection);
      return this.#handler.handle(connection, request);
    }
    this.#countActive(connection);
    const waitMs = Math.min(waitMsMax, Math.floor(this.#active / clientsPerWaitMs));
    this.#held.push({ connection, request });
    this.#heldCalls += calls;
    if (waitMs === 0 || this.#heldCalls >= this.#active * fullShare) this.release();
    else this.#timer ??= setTimeout(() => this.release(), waitMs);
  }

  /** Passes the batch on if it has a request of this connection. */
  releaseFor(connection: LocalConnection): void {
    if (this.#held.some((held) => held.connection === connection)) this.release();
  }

  /** Passes the batch on. */
  release(): void {
    const held = this.#held;
    this.#held = [];
    this.#heldCalls = 0;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const { connection, request } of held) this.#handler.handle(connection, request);
  }

  #countActive({ id }: LocalConnection): void {
    const nowMs = performance.now();
    if (nowMs >= this.#periodEndMs) {
      this.#active = nowMs < this.#periodEndMs + periodMs ? this.#seen.size : 0;
      this.#seen.clear();
      this.#periodEndMs = nowMs + periodMs;
    }
    this.#seen.add(id);
  }
}
