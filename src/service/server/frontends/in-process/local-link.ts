import { decode, decodeWithin, encodeCompact } from "../../../../model/index.ts";
import type { LinkEvents, ReplicaLink } from "../../../client/connection/replica-link.ts";
import { featureNames } from "../../../host/transport/features.ts";
import type { Caller } from "../../requests/caller.ts";
import type {
  FrontEndHandler,
  LocalConnection,
  ReplicaRequest,
  ReplicaResponse,
} from "../../requests/request-handler.ts";
import { slowBytes } from "../client-limits.ts";

/** A run's commands are encoded for this one message, and no side changes them. So they need no further copy. */
const copyOf = (request: ReplicaRequest): ReplicaRequest =>
  request.kind === "execute"
    ? { ...request, run: { ...request.run } }
    : (decode(encodeCompact(request, "message", true)) as ReplicaRequest);

/**
 * A link from a client in this process to this replica's request handler. Like a socket, the link copies messages, so
 * that neither side sees the other's later changes. It delivers responses in a later iteration of the event loop, so
 * that neither side is entered recursively.
 */
export class LocalLink implements ReplicaLink {
  readonly #handler: FrontEndHandler;
  readonly #events: LinkEvents;
  readonly #connection: LocalConnection;
  readonly #responses: Uint8Array[] = [];
  #queuedBytes = 0;
  #delivery: NodeJS.Immediate | null = null;
  #state: "opening" | "open" | "ended" = "opening";
  #isPaused = false;
  #isSlow = false;

  constructor(handler: FrontEndHandler, caller: Caller, events: LinkEvents) {
    this.#handler = handler;
    this.#events = events;
    this.#connection = handler.open(caller, (response) => this.#enqueue(response));
    this.#deliverSoon();
  }

  send(message: unknown): void {
    if (this.#state === "ended") return;
    this.#handler.handle(this.#connection, copyOf(message as ReplicaRequest));
  }

  /** Requests are not buffered. */
  flush(): void {}

  /** The replica is in this process, so it cannot be unreachable. */
  checkLiveness(): void {}

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#responses.length > 0) this.#deliverSoon();
  }

  close(): void {
    this.destroy();
  }

  destroy(error?: Error): void {
    if (this.#state === "ended") return;
    this.#state = "ended";
    this.#responses.length = 0;
    this.#handler.close(this.#connection);
    this.#events.onEnd(error ?? null);
  }

  #enqueue(response: ReplicaResponse): void {
    const bytes = encodeCompact(response, "message", true);
    this.#responses.push(bytes);
    this.#queuedBytes += bytes.length;
    this.#deliverSoon();
    if (this.#queuedBytes >= slowBytes) this.#setSlow(true);
  }

  #setSlow(isSlow: boolean): void {
    if (isSlow === this.#isSlow || this.#state === "ended") return;
    this.#isSlow = isSlow;
    this.#handler.setKeepsUp(this.#connection, !isSlow);
  }

  #deliverSoon(): void {
    this.#delivery ??= setImmediate(() => {
      this.#delivery = null;
      try {
        this.#deliver();
      } catch (error) {
        this.destroy(error as Error);
      }
    });
  }

  #deliver(): void {
    if (this.#state === "opening") {
      this.#state = "open";
      this.#events.onOpen(featureNames);
    }
    // Responses that arrive during this loop wait for the next iteration of the event loop, so that other input is
    // handled in between.
    for (let left = this.#responses.length; left > 0 && this.#state === "open" && !this.#isPaused; left--) {
      const bytes = this.#responses.shift()!;
      this.#queuedBytes -= bytes.length;
      // The encoding is a copy already, so byte arrays can be views of it.
      this.#events.onMessage(decodeWithin(bytes, 0, bytes.length, true));
    }
    if (this.#responses.length === 0) this.#setSlow(false);
  }
}
