const requestsPerTurnMax = 500;

/**
 * Shares each turn of the event loop among the requests of streams. One read from a socket may hold thousands of them, and
 * Raft would miss its heartbeats until all are handled.
 */
export class RequestPacer {
  /** One for each stream at most, oldest first. */
  readonly #waiting: (() => void)[] = [];
  #requests = 0;

  async *pace<Request>(requests: AsyncIterable<Request>): AsyncGenerator<Request, void> {
    for await (const request of requests) {
      if (this.#requests >= requestsPerTurnMax) await new Promise<void>((resolve) => this.#waiting.push(resolve));
      else if (this.#requests++ === 0) setImmediate(() => this.#onTurn());
      yield request;
    }
  }

  #onTurn(): void {
    const resumed = this.#waiting.splice(0, requestsPerTurnMax);
    this.#requests = resumed.length;
    if (resumed.length > 0) setImmediate(() => this.#onTurn());
    for (const resume of resumed) resume();
  }
}
