import type { AddressInfo, Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { descriptorShortage } from "../../../host/descriptors.ts";
import type { Address } from "../../../host/index.ts";
import { timerMs } from "../../../host/timers/timer-limit.ts";
import { featureNames } from "../../../host/transport/features.ts";
import { handshakeFailureText } from "../../../host/transport/handshake-failure.ts";
import { listenErrorOf } from "../../../host/transport/listen-error.ts";
import { supportsProtocol } from "../../../host/transport/wire.ts";
import type { Shape } from "../../../model/index.ts";
import type { ToClient, ToReplica } from "../../../replication/index.ts";
import {
  type ClientHello,
  clientHelloShape,
  clientProtocol,
  type OperatorAnswer,
  type OperatorRequest,
  requestShape,
} from "../../../wire/client-protocol.ts";
import { FrameSocket, livenessCheckMs } from "../../../wire/frame-socket.ts";
import { detectHttp } from "../http/detect-http.ts";
import type { ClientSocketServer } from "../socket-server.ts";

/** Limits for clients. */
export interface ClientLimits {
  readonly connectionsMax: number;
  /** Milliseconds for a new connection to send its greeting. */
  readonly helloMsMax: number;
  /** Maximum size of a message from a client. */
  readonly messageBytesMax: number;
  /** Maximum number of bytes waiting for a slow client. Beyond it, the client is disconnected. */
  readonly queueBytesMax: number;
}

/** The default limits. */
export const defaultClientLimits: ClientLimits = {
  connectionsMax: 10_000,
  helloMsMax: 5_000,
  messageBytesMax: 4 * 1024 * 1024,
  queueBytesMax: 64 * 1024 * 1024,
};

const helloBytesMax = 1_024;
/** With more bytes waiting than this, a client counts as slow, and further parts of a long result are held back. */
const slowBytes = 1024 * 1024;
/** Time for a slow client to read everything that is waiting. Its unfinished result keeps an old state in memory. */
const slowMsMax = 10 * 60 * 1_000;
/** Interval between two reports of connections closed because there were too many. */
const dropReportMs = 10_000;

/** Receives the events of clients. Each client has a number, which is never reused. */
export interface ClientListenerEvents {
  /** A connection has exchanged greetings. */
  readonly onWelcome?: (client: number, socket: Socket) => void;
  readonly onMessage: (client: number, message: ToReplica<unknown>) => void;
  readonly onOperator: (client: number, request: OperatorRequest) => void;
  /** Takes over a paused connection that speaks HTTP. */
  readonly onHttp?: (socket: Socket) => void;
  readonly onLeft: (client: number) => void;
  /** Reports when a client starts or stops keeping up with its responses. */
  readonly onKeepsUp?: (client: number, keepsUp: boolean) => void;
  /** A connection was refused, or sent an invalid message. `count` is the number of connections, 1 by default. */
  readonly onRefused: (error: Error, count?: number) => void;
}

/** How this replica identifies itself to clients. */
export interface ClientListenerOptions {
  readonly cluster: string;
  readonly member: number;
  /** The messages of clients, if the cluster has others than those of Raft. */
  readonly messages?: Shape | undefined;
}

const isDisconnect = (error: Error): boolean =>
  ["ECONNRESET", "EPIPE", "ETIMEDOUT", "EHOSTUNREACH", "ENETUNREACH"].includes(
    (error as NodeJS.ErrnoException).code ?? "",
  );

const operatorKinds: Record<OperatorRequest["kind"], true> = {
  status: true,
  transfer: true,
  "change members": true,
  address: true,
  enable: true,
  restore: true,
};

/** Accepts connections of clients, exchanges greetings, and passes on their messages. */
export class ClientListener {
  readonly #socketServer: ClientSocketServer;
  readonly #options: ClientListenerOptions;
  readonly #events: ClientListenerEvents;
  readonly #limits: ClientLimits;
  readonly #clients = new Map<number, FrameSocket>();
  /** Slow clients, until everything was sent to them, with the timer that disconnects them. */
  readonly #slow = new Map<number, NodeJS.Timeout>();
  #livenessTimer: NodeJS.Timeout | undefined;
  /** Connections that were closed since the last report because there were too many. */
  #dropped = 0;
  #whyDropped = "";
  #dropsReportedAt = Number.NEGATIVE_INFINITY;
  #last = 0;

  constructor(
    socketServer: ClientSocketServer,
    options: ClientListenerOptions,
    events: ClientListenerEvents,
    limits: Partial<ClientLimits> = {},
  ) {
    this.#socketServer = socketServer;
    this.#options = options;
    this.#events = events;
    this.#limits = { ...defaultClientLimits, ...limits };
  }

  /** Number of connected clients. */
  get clients(): number {
    return this.#clients.size;
  }

  /** @throws ListenError if it cannot listen on the address. */
  listen(address: Address): Promise<Address> {
    const { server, whyNot } = this.#socketServer;
    this.#livenessTimer = setInterval(() => this.#checkLiveness(), livenessCheckMs).unref();
    server.maxConnections = this.#limits.connectionsMax;
    server.on("connection", (socket: Socket) => {
      const why = descriptorShortage(socket, "client");
      if (why === null) return;
      socket.destroy();
      this.#drop(why);
    });
    const isSecure = "setSecureContext" in server;
    server.on(isSecure ? "secureConnection" : "connection", (socket: Socket) => {
      if (socket.destroyed) return;
      const why = whyNot(socket);
      if (why === null) return this.#accept(socket);
      socket.destroy();
      this.#events.onRefused(new Error(why));
    });
    server.on("tlsClientError", (cause: Error, socket: TLSSocket) =>
      this.#events.onRefused(new Error(handshakeFailureText(cause, socket), { cause })),
    );
    server.on("drop", () => this.#drop(`limit of ${this.#limits.connectionsMax} connections reached`));
    return new Promise((resolve, reject) => {
      server.once("error", (cause) => reject(listenErrorOf(address, cause)));
      server.listen(address.port, address.host, () => {
        server.on("error", (error) => this.#events.onRefused(error));
        resolve({ host: address.host, port: (server.address() as AddressInfo).port });
      });
    });
  }

  /** Sends a message to a client, if it is still connected. */
  send(client: number, message: ToClient<unknown, unknown> | OperatorAnswer): void {
    this.#clients.get(client)?.send(message);
    // Sending may have ended the connection.
    const waitingBytes = this.#clients.get(client)?.waitingBytes ?? 0;
    if (waitingBytes < slowBytes || this.#slow.has(client)) return;
    const late = setTimeout(() => {
      this.#clients.get(client)?.destroy(new Error("it has not read its responses for 10 minutes"));
    }, slowMsMax);
    this.#slow.set(client, late.unref());
    this.#events.onKeepsUp?.(client, false);
  }

  /** Closes all connections after sending what is waiting. */
  async close(): Promise<void> {
    clearInterval(this.#livenessTimer);
    const closed = new Promise<void>((resolve) => this.#socketServer.server.close(() => resolve()));
    for (const socket of this.#clients.values()) socket.close();
    setTimeout(() => {
      for (const socket of this.#clients.values()) socket.destroy();
    }, 500).unref();
    await closed;
  }

  #forgetSlow(client: number): boolean {
    clearTimeout(this.#slow.get(client));
    return this.#slow.delete(client);
  }

  #checkLiveness(): void {
    for (const socket of this.#clients.values()) socket.checkLiveness();
    this.#reportDrops();
  }

  #drop(why: string): void {
    this.#dropped++;
    this.#whyDropped = why;
    this.#reportDrops();
  }

  /** Reports the first refusal at once, later ones in intervals, since refused clients keep retrying. */
  #reportDrops(): void {
    const now = performance.now();
    if (this.#dropped === 0 || now - this.#dropsReportedAt < dropReportMs) return;
    this.#events.onRefused(new Error(this.#whyDropped), this.#dropped);
    this.#dropped = 0;
    this.#dropsReportedAt = now;
  }

  #accept(socket: Socket): void {
    const { onHttp, onRefused } = this.#events;
    const late = setTimeout(() => socket.destroy(new Error("no greeting in time")), timerMs(this.#limits.helloMsMax));
    if (onHttp === undefined) return this.#greet(socket, late);
    socket.once("close", () => clearTimeout(late)).on("error", onRefused);
    detectHttp(socket, (isHttp) => {
      socket.off("error", onRefused);
      if (!isHttp) return this.#greet(socket.resume(), late);
      clearTimeout(late);
      onHttp(socket.on("error", () => undefined));
    });
  }

  #greet(socket: Socket, late: NodeJS.Timeout): void {
    const client = ++this.#last;
    let isWelcome = false;
    const { messageBytesMax, queueBytesMax } = this.#limits;
    const frames = new FrameSocket(
      socket,
      { frameBytesMax: helloBytesMax, queueBytesMax },
      {
        onValue: (value) => {
          if (isWelcome) return this.#onRequest(client, value);
          clearTimeout(late);
          isWelcome = this.#welcome(client, frames, value);
          if (isWelcome) this.#events.onWelcome?.(client, socket);
          frames.limits = { frameBytesMax: messageBytesMax, queueBytesMax };
        },
        onDrained: () => {
          if (this.#forgetSlow(client)) this.#events.onKeepsUp?.(client, true);
        },
        onEnd: (error) => {
          clearTimeout(late);
          this.#forgetSlow(client);
          const wasClient = this.#clients.delete(client);
          if (wasClient) this.#events.onLeft(client);
          // A client that crashed or disconnected was not refused.
          if (error !== null && !(wasClient && isDisconnect(error))) this.#events.onRefused(error);
        },
      },
      true,
    );
  }

  #welcome(client: number, frames: FrameSocket, hello: unknown): boolean {
    const why = this.#whyNot(hello);
    if (why !== null) {
      frames.greet({ kind: "refused", why });
      frames.close();
      this.#events.onRefused(new Error(why));
      return false;
    }
    this.#clients.set(client, frames);
    frames.allowHeartbeats();
    const { member } = this.#options;
    frames.greet({ kind: "welcome", protocol: clientProtocol, member, features: featureNames });
    return true;
  }

  #whyNot(hello: unknown): string | null {
    if (!clientHelloShape(hello)) return "this is not a client of quorate";
    const { protocol, cluster } = hello as ClientHello;
    if (!supportsProtocol(clientProtocol, hello as ClientHello))
      return `the client uses protocol version ${protocol}, this replica version ${clientProtocol}: use the same release`;
    if (cluster !== this.#options.cluster)
      return `this replica belongs to cluster ${this.#options.cluster}, not to ${cluster}`;
    return null;
  }

  #onRequest(client: number, value: unknown): void {
    const { messages } = this.#options;
    if (messages?.(value) === true) return this.#events.onMessage(client, value as ToReplica<unknown>);
    if (!requestShape(value)) throw new Error("invalid message");
    const message = value as ToReplica<unknown> | OperatorRequest;
    if (message.kind === "query" && message.ids.length !== message.queries.length)
      throw new Error("the number of queries and ids differs");
    if (Object.hasOwn(operatorKinds, message.kind)) this.#events.onOperator(client, message as OperatorRequest);
    else if (messages === undefined) this.#events.onMessage(client, message as ToReplica<unknown>);
    else throw new Error("this cluster uses PBFT: read its cluster file with the same release of quorate");
  }
}
