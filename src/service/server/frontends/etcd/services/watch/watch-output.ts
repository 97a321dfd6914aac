import { setImmediate as nextIteration } from "node:timers/promises";
import type { EtcdEvent } from "../../../../../store/etcd/etcd-types.ts";
import type { Call } from "../../call.ts";
import type { Encodable } from "../../schema/message-types.ts";
import type { Output } from "../../service.ts";
import { statusOf } from "../../statuses.ts";
import { bodiesOf, bytesOfEvents, eventOf, fragmentsOf } from "./events.ts";

type Response = Encodable<"WatchResponse">;

/**
 * Events of more than this many bytes are encoded over several iterations of the event loop. A single result of the
 * store is always smaller.
 */
const atOnceBytesMax = 8 * 1024 * 1024;

/** Sends the responses of a watch stream in their order, also while a large one is being encoded. */
export class WatchOutput {
  readonly #output: Output<Response>;
  readonly #call: Call;
  /** Settles when the last queued response has been sent. Null if no response is queued. */
  #sending: Promise<void> | null = null;

  constructor(output: Output<Response>, call: Call) {
    this.#output = output;
    this.#call = call;
  }

  /** Resolves when the stream has room for further responses. */
  async drained(): Promise<void> {
    await this.#sending;
    await this.#output.drained();
  }

  send(response: Response): void {
    if (this.#sending === null) this.#output.send(response);
    else void this.#enqueue(() => this.#output.send(response));
  }

  /**
   * Sends events. If they can't be sent at once, returns a promise that resolves when they are sent, and never rejects.
   */
  sendEvents(head: Response, events: readonly EtcdEvent[], allowsFragments: boolean): Promise<void> | undefined {
    const bytes = bytesOfEvents(events);
    if (this.#sending === null && bytes <= atOnceBytesMax) {
      for (const body of bodiesOf(events, allowsFragments)) this.#output.send(head, body);
      return undefined;
    }
    this.#call.hold(bytes);
    const pieces = fragmentsOf(events);
    return this.#enqueue(() => this.#sendInPieces(head, pieces, allowsFragments));
  }

  /**
   * Removes each piece from `pieces` as it is encoded. From then on, the output holds the piece's bytes and counts
   * them.
   */
  async #sendInPieces(head: Response, pieces: EtcdEvent[][], allowsFragments: boolean): Promise<void> {
    while (pieces.length > 0) {
      await nextIteration();
      if (this.#call.isOver) return;
      const piece = pieces.shift()!;
      this.#call.hold(-bytesOfEvents(piece));
      const body = { events: piece.map(eventOf) };
      const isLast = pieces.length === 0;
      if (allowsFragments || isLast) this.#output.send({ ...head, ...body, fragment: !isLast });
      else this.#output.addPiece(body);
    }
  }

  #enqueue(send: () => Promise<void> | void): Promise<void> {
    const sending: Promise<void> = (this.#sending ?? Promise.resolve())
      .then(send)
      .catch((error: unknown) => this.#call.abort(statusOf(error)))
      .then(() => {
        if (this.#sending === sending) this.#sending = null;
      });
    this.#sending = sending;
    return sending;
  }
}
