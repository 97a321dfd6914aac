import type { AddressInfo, Server, Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { descriptorShortage } from "../../host/descriptors.ts";
import type { Address } from "../../host/index.ts";
import { listenOptionsOf } from "../../host/listen-options.ts";
import { handshakeFailureText } from "../../host/transport/handshake-failure.ts";
import { listenErrorOf } from "../../host/transport/listen-error.ts";
import { remoteAddressOf, remoteError } from "../../host/transport/remote-address.ts";

/**
 * A client hangs up if the certificate names another member than it expects. The other replicas do so as long as they
 * have a dead member whose address this replica has taken over.
 */
const hangUpText =
  "it closed the connection during the TLS handshake: it may have ended, it may look for another member at this address, such as a replaced member that is not removed yet, or it may trust another CA";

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

  constructor(server: Server, options: ConnectionGateOptions) {
    this.#server = server;
    this.#options = options;
  }

  /** Returns the address with the actual port. @throws ListenError. */
  listen(address: Address): Promise<Address> {
    const server = this.#server;
    const { connectionsMax, sharedConnections, ignoresHangUps = false, onConnection, onRefused } = this.#options;
    const limitReached = `limit of ${connectionsMax} connections reached`;
    const refuse = (why: string, address: string | undefined, options?: ErrorOptions): void =>
      onRefused(remoteError(why, address, options));
    server.maxConnections = connectionsMax;
    server.on("connection", (socket: Socket) => {
      // Read the address now, since it is gone when a failed handshake is reported.
      const address = remoteAddressOf(socket);
      const why = (sharedConnections?.() ?? 0) > connectionsMax ? limitReached : descriptorShortage(socket, "client");
      if (why === null) return;
      socket.destroy();
      refuse(why, address);
    });
    server.on("setSecureContext" in server ? "secureConnection" : "connection", (socket: Socket) => {
      if (!socket.destroyed) onConnection(socket);
    });
    server.on("tlsClientError", (cause: NodeJS.ErrnoException, socket: TLSSocket) => {
      const hasHungUp = cause.code === "ECONNRESET" && !socket.authorizationError;
      const why = hasHungUp ? hangUpText : handshakeFailureText(cause, socket);
      if (!(hasHungUp && ignoresHangUps)) refuse(why, remoteAddressOf(socket), { cause });
      // Node leaves a connection open after its handshake has timed out.
      socket.destroy();
    });
    server.on("drop", (dropped) => refuse(limitReached, remoteAddressOf(dropped ?? {})));
    return new Promise((resolve, reject) => {
      server.once("error", (cause) => reject(listenErrorOf(address, cause)));
      server.listen(listenOptionsOf(address), () => {
        server.on("error", (error) => onRefused(error));
        resolve({ host: address.host, port: (server.address() as AddressInfo).port });
      });
    });
  }

  /** Stops listening. Resolves when all connections have ended. */
  close(): Promise<void> {
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }
}
