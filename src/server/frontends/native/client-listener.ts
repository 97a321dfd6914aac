import type { AddressInfo, Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { descriptorShortage } from "../../../host/descriptors.ts";
import type { Address } from "../../../host/index.ts";
import { timerMs } from "../../../host/timers/timer-limit.ts";
import { handshakeFailureText } from "../../../host/transport/handshake-failure.ts";
import { listenErrorOf } from "../../../host/transport/listen-error.ts";
import { type FrameSocket, livenessCheckMs } from "../../../wire/frame-socket.ts";
import type { Identity } from "../../requests/caller.ts";
import type { FrontEndHandler } from "../../requests/request-handler.ts";
import { type ClientLimits, defaultClientLimits } from "../client-limits.ts";
import { detectHttp } from "../http/detect-http.ts";
import type { ClientSocketServer } from "../socket-server.ts";
import { NativeConnection, type NativeProtocolOptions } from "./native-connection.ts";

/** Interval between two reports of connections closed because there were too many. */
const dropReportMs = 10_000;

export interface ClientListenerOptions extends NativeProtocolOptions {
  readonly handler: FrontEndHandler;
  readonly limits?: Partial<ClientLimits> | undefined;
  /** Takes over a paused connection that speaks HTTP. */
  readonly onHttp?: (socket: Socket, identity: Identity) => void;
  /** A connection was refused, or sent an invalid message. `count` is the number of connections, 1 by default. */
  readonly onRefused: (error: Error, count?: number) => void;
}

/** Listens on the client address. Authenticates each connection, and serves it in the native protocol unless it speaks HTTP. */
export class ClientListener {
  readonly #socketServer: ClientSocketServer;
  readonly #options: ClientListenerOptions;
  readonly #limits: ClientLimits;
  /** The native clients whose greeting was accepted. */
  readonly #clients = new Set<FrameSocket>();
  #livenessTimer: NodeJS.Timeout | undefined;
  /** Connections that were closed since the last report because there were too many. */
  #dropped = 0;
  #whyDropped = "";
  #dropsReportedAt = Number.NEGATIVE_INFINITY;

  constructor(socketServer: ClientSocketServer, options: ClientListenerOptions) {
    this.#socketServer = socketServer;
    this.#options = options;
    this.#limits = { ...defaultClientLimits, ...options.limits };
  }

  /** @throws ListenError if it cannot listen on the address. */
  listen(address: Address): Promise<Address> {
    const { server, identify } = this.#socketServer;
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
      const identity = identify(socket);
      if (identity.kind !== "refused") return this.#accept(socket, identity);
      socket.destroy();
      this.#options.onRefused(new Error(identity.why));
    });
    server.on("tlsClientError", (cause: Error, socket: TLSSocket) =>
      this.#options.onRefused(new Error(handshakeFailureText(cause, socket), { cause })),
    );
    server.on("drop", () => this.#drop(`limit of ${this.#limits.connectionsMax} connections reached`));
    return new Promise((resolve, reject) => {
      server.once("error", (cause) => reject(listenErrorOf(address, cause)));
      server.listen(address.port, address.host, () => {
        server.on("error", (error) => this.#options.onRefused(error));
        resolve({ host: address.host, port: (server.address() as AddressInfo).port });
      });
    });
  }

  /** Closes all connections after sending what is waiting. */
  async close(): Promise<void> {
    clearInterval(this.#livenessTimer);
    const closed = new Promise<void>((resolve) => this.#socketServer.server.close(() => resolve()));
    for (const socket of this.#clients) socket.close();
    setTimeout(() => {
      for (const socket of this.#clients) socket.destroy();
    }, 500).unref();
    await closed;
  }

  #checkLiveness(): void {
    for (const socket of this.#clients) socket.checkLiveness();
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
    this.#options.onRefused(new Error(this.#whyDropped), this.#dropped);
    this.#dropped = 0;
    this.#dropsReportedAt = now;
  }

  #accept(socket: Socket, identity: Identity): void {
    const { onHttp, onRefused } = this.#options;
    const late = setTimeout(() => socket.destroy(new Error("no greeting in time")), timerMs(this.#limits.helloMsMax));
    if (onHttp === undefined) return this.#serveNative(socket, identity, late);
    socket.once("close", () => clearTimeout(late)).on("error", onRefused);
    detectHttp(socket, (isHttp) => {
      socket.off("error", onRefused);
      if (!isHttp) return this.#serveNative(socket.resume(), identity, late);
      clearTimeout(late);
      onHttp(
        socket.on("error", () => undefined),
        identity,
      );
    });
  }

  #serveNative(socket: Socket, identity: Identity, helloTimer: NodeJS.Timeout): void {
    const { frames } = new NativeConnection(socket, identity, {
      ...this.#options,
      limits: this.#limits,
      onGreeting: (isAccepted) => {
        clearTimeout(helloTimer);
        if (isAccepted) this.#clients.add(frames);
      },
      onEnd: () => {
        clearTimeout(helloTimer);
        this.#clients.delete(frames);
      },
    });
  }
}
