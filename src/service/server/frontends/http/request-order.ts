import type { IncomingMessage, ServerResponse } from "node:http";

/**
 * Orders the pipelined requests of one connection, so that only reads overlap (RFC 9112, section 9.3.2). Node sends
 * responses in order, so once a response is sent, all earlier requests are done. If the connection ends first, the
 * waiting requests never start.
 */
export class RequestOrder {
  #last: IncomingMessage | null = null;
  #lastSent: Promise<unknown> = Promise.resolve();
  #previousSent: Promise<unknown> = this.#lastSent;
  #writeSent: Promise<unknown> = this.#lastSent;

  /** Adds a request. Resolves when it may start. */
  add(request: IncomingMessage, response: ServerResponse, isWrite: boolean): Promise<unknown> {
    this.#last = request;
    this.#previousSent = this.#lastSent;
    this.#lastSent = new Promise((resolve) => response.once("finish", resolve));
    if (!isWrite) return this.#writeSent;
    this.#writeSent = this.#lastSent;
    return this.#previousSent;
  }

  /** Resolves when every request that has arrived completely is answered. */
  answered(): Promise<unknown> {
    return this.#last?.complete === false ? this.#previousSent : this.#lastSent;
  }
}
