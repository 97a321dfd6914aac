import type { AddressInfo, Server, Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { descriptorShortage } from "../../host/descriptors.ts";
import type { Address } from "../../host/index.ts";
import { handshakeFailureText } from "../../host/transport/handshake-failure.ts";
import { listenErrorOf } from "../../host/transport/listen-error.ts";

/** Interval between two reports of connections closed because there were too many. */
const dropReportMs = 10_000;

/**
 * A client hangs up if the certificate names another member than it expects. The other replicas do so as long as they
 * have a dead member whose address this replica has taken over.
 */
const hangUpText =
  "it closed the connection during the TLS handshake: it may look for another member at this address, such as a replaced member that is not removed yet, or it may trust another CA";

export interface ConnectionGateOptions {
  readonly connectionsMax: number;
  /** If several gates share the limit, the number of all their connections, including a new one. */
  readonly sharedConnections?: () => number;
  /** If true, a client that disconnects during its handshake does not count as refused. */
  readonly ignoresHangUps?: boolean;
  /** Called for each connection that is within the limits, after its TLS handshake if it has one. */
  readonly onConnection: (socket: Socket) => void;
  /** `count` is the number of connections, 1 by default. */
  readonly onRefused: (error: Error, count?: number) => void;
}

/** Accepts the connections of a server, within the limits of connections and file descriptors. */
export class ConnectionGate {
  readonly #server: Server;
  readonly #options: ConnectionGateOptions;
  /** Connections that were closed since the last report because there were too many. */
  #dropped = 0;
  #whyDropped = "";
  /** Set while reports are held back. */
  #quiet: NodeJS.Timeout | undefined;

  constructor(server: Server, options: ConnectionGateOptions) {
    this.#server = server;
    this.#options = options;
  }

  /** Returns the address with the actual port. @throws ListenError. */
  listen(address: Address): Promise<Address> {
    const server = this.#server;
    const { connectionsMax, sharedConnections, ignoresHangUps = false, onConnection, onRefused } = this.#options;
    const limitReached = `limit of ${connectionsMax} connections reached`;
    server.maxConnections = connectionsMax;
    server.on("connection", (socket: Socket) => {
      const why = (sharedConnections?.() ?? 0) > connectionsMax ? limitReached : descriptorShortage(socket, "client");
      if (why === null) return;
      socket.destroy();
      this.#drop(why);
    });
    server.on("setSecureContext" in server ? "secureConnection" : "connection", (socket: Socket) => {
      if (!socket.destroyed) onConnection(socket);
    });
    server.on("tlsClientError", (cause: NodeJS.ErrnoException, socket: TLSSocket) => {
      const hasHungUp = cause.code === "ECONNRESET" && !socket.authorizationError;
      const why = hasHungUp ? hangUpText : handshakeFailureText(cause, socket);
      if (!(hasHungUp && ignoresHangUps)) onRefused(new Error(why, { cause }));
      // Node leaves a connection open after its handshake has timed out.
      socket.destroy();
    });
    server.on("drop", () => this.#drop(limitReached));
    return new Promise((resolve, reject) => {
      server.once("error", (cause) => reject(listenErrorOf(address, cause)));
      server.listen(address.port, address.host, () => {
        server.on("error", (error) => onRefused(error));
        resolve({ host: address.host, port: (server.address() as AddressInfo).port });
      });
    });
  }

  /** Stops listening. Resolves when all connections have ended. */
  close(): Promise<void> {
    clearTimeout(this.#quiet);
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }

  #drop(why: string): void {
    this.#dropped++;
    this.#whyDropped = why;
    if (this.#quiet === undefined) this.#reportDrops();
  }

  /** Reports the first refusal at once and later refusals at intervals, since refused clients keep retrying. */
  #reportDrops(): void {
    this.#quiet = undefined;
    if (this.#dropped === 0) return;
    this.#options.onRefused(new Error(this.#whyDropped), this.#dropped);
    this.#dropped = 0;
    this.#quiet = setTimeout(() => this.#reportDrops(), dropReportMs).unref();
  }
}
