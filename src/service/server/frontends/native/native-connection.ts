import type { Socket } from "node:net";
import type { Shape } from "../../../../model/index.ts";
import { featureNames } from "../../../host/transport/features.ts";
import { remoteAddressOf } from "../../../host/transport/remote-address.ts";
import { supportsProtocol } from "../../../host/transport/wire.ts";
import { type ClientHello, clientHelloShape, clientProtocol, requestShape } from "../../../wire/client-protocol.ts";
import { FrameSocket } from "../../../wire/frame-socket.ts";

import type { Caller, Identity } from "../../requests/caller.ts";
import { isOperatorRequest } from "../../requests/operator-requests.ts";
import type {
  FrontEndHandler,
  LocalConnection,
  ReplicaRequest,
  ReplicaResponse,
} from "../../requests/request-handler.ts";
import type { WriteBudget } from "../admission/write-budget.ts";
import { type ClientLimits, slowBytes } from "../client-limits.ts";
import { isDisconnect } from "../disconnect.ts";
import { BudgetedWrites } from "./budgeted-writes.ts";

const helloBytesMax = 1_024;
/**
 * The time within which a slow client must read all waiting responses, since its unfinished result keeps an old state
 * in memory.
 */
const slowMsMax = 10 * 60 * 1_000;

/** What a replica expects of its native clients. */
export interface NativeProtocolOptions {
  readonly cluster: string;
  readonly member: number;
  readonly writes: WriteBudget;
  /** Validates the messages of clients in a cluster that uses PBFT instead of Raft. */
  readonly messages?: Shape | undefined;
  /** The connection of a client that had fallen silent was closed. That is not a refusal. */
  readonly onSilent?: (text: string, address: string | undefined) => void;
}

export interface NativeConnectionOptions extends NativeProtocolOptions {
  readonly handler: FrontEndHandler;
  readonly limits: ClientLimits;
  /** The first frame has arrived. `isAccepted` says whether it was a valid greeting. */
  readonly onGreeting: (isAccepted: boolean) => void;
  /** The client was refused, or sent an invalid message. */
  readonly onRefused: (error: Error) => void;
  readonly onEnd: () => void;
}

/** One client that speaks the native protocol: exchanges greetings, validates requests, and passes them to the handler. */
export class NativeConnection {
  readonly frames: FrameSocket;
  readonly #caller: Caller;
  readonly #options: NativeConnectionOptions;
  /** Null for a member, whose writes have passed its own budget. */
  readonly #writes: BudgetedWrites | null;
  /** Null before the greeting is accepted, and after the end. */
  #connection: LocalConnection | null = null;
  /** Set while the client is slow: the timer that disconnects it. */
  #slowTimer: NodeJS.Timeout | null = null;

  constructor(socket: Socket, identity: Identity, options: NativeConnectionOptions) {
    this.#caller = { identity, frontEnd: "native", address: remoteAddressOf(socket) };
    this.#options = options;
    this.frames = new FrameSocket(
      socket,
      { frameBytesMax: helloBytesMax, queueBytesMax: options.limits.queueBytesMax },
      {
        onValue: (value) => {
          if (this.#connection === null) this.#onHello(value);
          else if (this.#writes === null) this.#pass(this.#validated(value));
          else this.#writes.onRequest(this.#validated(value));
        },
        onDrained: () => {
          if (this.#clearSlow() && this.#connection !== null) options.handler.setKeepsUp(this.#connection, true);
        },
        onEnd: (error) => this.#onEnd(error),
      },
      true,
    );
    const pass = (request: ReplicaRequest): void => this.#pass(request);
    this.#writes = identity.kind === "member" ? null : new BudgetedWrites(options.writes, this.frames, pass);
  }

  /** An exception ends only this connection. */
  #pass(request: ReplicaRequest): void {
    try {
      if (this.#connection !== null) this.#options.handler.handle(this.#connection, request);
    } catch (error) {
      this.frames.destroy(error as Error);
    }
  }

  #onHello(hello: unknown): void {
    const { handler, member, limits, onGreeting, onRefused } = this.#options;
    const why = this.#refusalOf(hello);
    onGreeting(why === null);
    if (why === null) {
      this.#connection = handler.open(this.#caller, (response) => this.#send(response));
      this.frames.allowHeartbeats();
      this.frames.greet({ kind: "welcome", protocol: clientProtocol, member, features: featureNames });
    } else {
      this.frames.greet({ kind: "refused", why });
      this.frames.close();
      onRefused(new Error(why));
    }
    this.frames.limits = { frameBytesMax: limits.messageBytesMax, queueBytesMax: limits.queueBytesMax };
  }

  #refusalOf(hello: unknown): string | null {
    if (!clientHelloShape(hello)) return "this is not a client of quorate";
    const { protocol, cluster } = hello as ClientHello;
    if (!supportsProtocol(clientProtocol, hello as ClientHello))
      return `the client uses protocol version ${protocol}, this replica version ${clientProtocol}: use the same release`;
    if (cluster !== this.#options.cluster)
      return `this replica belongs to cluster ${this.#options.cluster}, not to ${cluster}`;
    return null;
  }

  /** @throws if the value is not a request for this cluster, which ends the connection. */
  #validated(value: unknown): ReplicaRequest {
    const { messages } = this.#options;
    const request = value as ReplicaRequest;
    if (messages?.(value) === true) return request;
    if (!requestShape(value)) throw new Error("invalid message");
    if (request.kind === "query" && request.ids.length !== request.queries.length)
      throw new Error("the number of queries and ids differs");
    if (request.kind === "act for" && this.#caller.identity.kind !== "member")
      throw new Error("only a member may act for another caller");
    if (messages === undefined || isOperatorRequest(request)) return request;
    throw new Error("this cluster uses PBFT: read its cluster file with the same release of quorate");
  }

  #send(response: ReplicaResponse): void {
    this.#writes?.onResponse(response);
    this.frames.send(response);
    // Sending may have ended the connection.
    if (this.#connection === null || this.frames.waitingBytes < slowBytes || this.#slowTimer !== null) return;
    this.#slowTimer = setTimeout(() => {
      this.frames.destroy(new Error("it has not read its responses for 10 minutes"));
    }, slowMsMax).unref();
    this.#options.handler.setKeepsUp(this.#connection, false);
  }

  /** Returns whether the client was slow. */
  #clearSlow(): boolean {
    if (this.#slowTimer === null) return false;
    clearTimeout(this.#slowTimer);
    this.#slowTimer = null;
    return true;
  }

  #onEnd(error: Error | null): void {
    const { handler, onEnd, onRefused, onSilent } = this.#options;
    const connection = this.#connection;
    this.#connection = null;
    this.#clearSlow();
    this.#writes?.close();
    onEnd();
    if (connection !== null) handler.close(connection);
    if (error === null) return;
    // A client that crashed or disconnected was not refused.
    if (!isDisconnect(error)) onRefused(error);
    else if ((error as NodeJS.ErrnoException).code === "ETIMEDOUT")
      onSilent?.(`closed the connection of a silent client: ${error.message}`, this.#caller.address);
  }
}
