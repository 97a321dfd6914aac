import { FairQueue, type Ticket } from "./fair-queue.ts";

const requestsPerIterationMax = 500;

/** A call whose requests are paced. */
interface Paced {
  readonly connection: object;
  /** Runs an action when the call ends. Returns a function that unregisters the action. */
  onEnd(action: () => void): () => void;
}

/**
 * Limits the work for requests in one iteration of the event loop. One frame may hold thousands of requests, or inflate
 * to megabytes, and Raft would miss its heartbeats while all that is handled.
 */
export class RequestPacer {
  readonly #queue = new FairQueue({ fits: (requests) => requests <= requestsPerIterationMax });
  readonly #ofIteration: Ticket[] = [];

  /** Resolves to true when the work may be done, or to false if the call ends first. `requests` is its cost, in small requests. */
  async awaitTurn(call: Paced, requests: number): Promise<boolean> {
    const ticket = this.#queue.claim(call.connection, requests);
    if (ticket.turn !== null && !(await ticket.turn.finally(call.onEnd(() => ticket.end())))) return false;
    this.#ofIteration.push(ticket);
    if (this.#ofIteration.length === 1) setImmediate(() => this.#endIteration());
    return true;
  }

  async *pace<Request>(call: Paced, requests: AsyncIterable<Request>): AsyncGenerator<Request, void> {
    for await (const request of requests) {
      if (!(await this.awaitTurn(call, 1))) return;
      yield request;
    }
  }

  #endIteration(): void {
    for (const ticket of this.#ofIteration.splice(0)) ticket.end();
  }
}
