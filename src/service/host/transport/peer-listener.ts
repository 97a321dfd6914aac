import { once } from "node:events";
import { createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, TLSSocket, type Server as TlsServer } from "node:tls";
import type { Address } from "../address.ts";
import { HandshakeError } from "../errors.ts";
import { listenOptionsOf } from "../listen-options.ts";
import type { Credentials } from "../tls/credentials.ts";
import type { Handshake, RefusalListener } from "./handshake.ts";
import { handshakeFailureText } from "./handshake-failure.ts";
import { listenErrorOf } from "./listen-error.ts";
import { PendingConnections } from "./pending-connections.ts";
import type { TransportOptions } from "./transport-options.ts";

/** Accepts the connections of other members, and passes them to the handshake. */
export class PeerListener {
  readonly #handshake: Handshake;
  readonly #pending: PendingConnections;
  readonly #server: Server;

  constructor(options: TransportOptions, handshake: Handshake, onRefused: RefusalListener) {
    this.#handshake = handshake;
    this.#pending = new PendingConnections(options.limits, onRefused);
    this.#server = this.#makeServer(options, onRefused);
  }

  /** Starts to listen. Returns the address with the actual port. @throws ListenError. */
  async listen(address: Address): Promise<Address> {
    try {
      this.#server.listen({ ...listenOptionsOf(address), exclusive: true });
      await once(this.#server, "listening");
    } catch (cause) {
      throw listenErrorOf(address, cause);
    }
    this.#server.on("error", () => undefined);
    const bound = this.#server.address() as { readonly address: string; readonly port: number };
    return { host: address.host, port: bound.port };
  }

  /** Sets the credentials for new connections. Only with TLS. */
  setCredentials(credentials: Credentials): void {
    (this.#server as TlsServer).setSecureContext({ ...credentials, minVersion: "TLSv1.3" });
  }

  /** Stops listening and ends unidentified connections. Resolves when the sessions' connections are closed too. */
  async close(): Promise<void> {
    this.#pending.close();
    if (this.#server.listening) await once(this.#server.close(), "close");
  }

  #makeServer({ credentials, limits }: TransportOptions, onRefused: RefusalListener): Server {
    const accept = (socket: Socket): void => this.#accept(socket);
    if (credentials === null) return createServer({ noDelay: true }, accept);
    const server = createTlsServer(
      {
        ...credentials,
        minVersion: "TLSv1.3",
        requestCert: true,
        rejectUnauthorized: true,
        handshakeTimeout: limits.handshakeMsMax,
        noDelay: true,
      },
      accept,
    );
    server.on("tlsClientError", (cause, socket) => {
      const text = `a connection${socket.remoteAddress === undefined ? "" : ` from ${socket.remoteAddress}`} was refused: ${handshakeFailureText(cause, socket)}`;
      onRefused(new HandshakeError("certificate", text), socket);
    });
    // A connection counts even before its TLS handshake.
    server.on("connection", (socket: Socket) => this.#pending.admit(socket));
    return server;
  }

  #accept(socket: Socket): void {
    if (!(socket instanceof TLSSocket) && !this.#pending.admit(socket)) return;
    socket.on("error", () => undefined);
    this.#handshake.respond(socket, () => this.#pending.identified(socket));
  }
}
