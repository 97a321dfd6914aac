import { FairQueue, type Ticket } from "./fair-queue.ts";

const requestsPerIterationMax = 500;

/**
 * Limits the work for requests in one iteration of the event loop. One frame may hold thousands of requests, or inflate
 * to megabytes, and Raft would miss its heartbeats while all that is handled.
 */
export class RequestPacer {
  readonly #queue = new FairQueue({ fits: (requests) => requests <= requestsPerIterationMax });
  readonly #ofIteration: Ticket[] = [];

  /** Resolves when the work may be done. `requests` is its cost, in small requests. */
  async awaitTurn(connection: object, requests: number): Promise<void> {
    const ticket = this.#queue.claim(connection, requests);
    if (ticket.turn !== null) await ticket.turn;
    if (this.#ofIteration.push(ticket) === 1) setImmediate(() => this.#endIteration());
  }

  async *pace<Request>(connection: object, requests: AsyncIterable<Request>): AsyncGenerator<Request, void> {
    for await (const request of requests) {
      await this.awaitTurn(connection, 1);
      yield request;
    }
  }

  #endIteration(): void {
    for (const ticket of this.#ofIteration.splice(0)) ticket.end();
  }
}
