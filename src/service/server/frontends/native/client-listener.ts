import type { Socket } from "node:net";
import type { Address } from "../../../host/index.ts";
import { timerMs } from "../../../host/timers/timer-limit.ts";
import { remoteAddressOf, remoteError } from "../../../host/transport/remote-address.ts";
import { type FrameSocket, livenessCheckMs } from "../../../wire/frame-socket.ts";
import type { Identity } from "../../requests/caller.ts";
import type { FrontEndHandler } from "../../requests/request-handler.ts";
import { type ClientLimits, defaultClientLimits } from "../client-limits.ts";
import { ConnectionGate } from "../connection-gate.ts";
import { isDisconnect } from "../disconnect.ts";
import { detectHttp } from "../http/detect-http.ts";
import type { ClientSocketServer } from "../socket-server.ts";
import { NativeConnection, type NativeProtocolOptions } from "./native-connection.ts";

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
  readonly #gate: ConnectionGate;
  readonly #options: ClientListenerOptions;
  readonly #limits: ClientLimits;
  /** The native clients whose greeting was accepted. */
  readonly #clients = new Set<FrameSocket>();
  #livenessTimer: NodeJS.Timeout | undefined;

  constructor({ server, identify }: ClientSocketServer, options: ClientListenerOptions) {
    this.#options = options;
    this.#limits = { ...defaultClientLimits, ...options.limits };
    this.#gate = new ConnectionGate(server, {
      connectionsMax: this.#limits.connectionsMax,
      onConnection: (socket) => {
        const identity = identify(socket);
        const address = remoteAddressOf(socket);
        const onRefused = (error: Error): void =>
          options.onRefused(Object.assign(remoteError(error.message, address, { cause: error }), error));
        if (identity.kind !== "refused") return this.#accept(socket, identity, onRefused);
        socket.destroy();
        onRefused(new Error(identity.why));
      },
      onRefused: options.onRefused,
    });
  }

  /** @throws ListenError if it cannot listen on the address. */
  listen(address: Address): Promise<Address> {
    this.#livenessTimer = setInterval(() => {
      for (const socket of this.#clients) socket.checkLiveness();
    }, livenessCheckMs).unref();
    return this.#gate.listen(address);
  }

  /** Closes all connections after sending what is waiting. */
  async close(): Promise<void> {
    clearInterval(this.#livenessTimer);
    const closed = this.#gate.close();
    for (const socket of this.#clients) socket.close();
    setTimeout(() => {
      for (const socket of this.#clients) socket.destroy();
    }, 500).unref();
    await closed;
  }

  #accept(socket: Socket, identity: Identity, onRefused: (error: Error) => void): void {
    const { onHttp } = this.#options;
    const late = setTimeout(() => socket.destroy(new Error("no greeting in time")), timerMs(this.#limits.helloMsMax));
    if (onHttp === undefined) return this.#serveNative(socket, identity, late, onRefused);
    const onError = (error: Error): void => void (isDisconnect(error) || onRefused(error));
    socket.once("close", () => clearTimeout(late)).on("error", onError);
    detectHttp(socket, (isHttp) => {
      socket.off("error", onError);
      if (!isHttp) return this.#serveNative(socket.resume(), identity, late, onRefused);
      clearTimeout(late);
      onHttp(
        socket.on("error", () => undefined),
        identity,
      );
    });
  }

  #serveNative(
    socket: Socket,
    identity: Identity,
    helloTimer: NodeJS.Timeout,
    onRefused: (error: Error) => void,
  ): void {
    const { frames } = new NativeConnection(socket, identity, {
      ...this.#options,
      limits: this.#limits,
      onRefused,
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
