import type { Socket } from "node:net";
import { descriptorShortage } from "../descriptors.ts";
import { HandshakeError } from "../errors.ts";
import type { TransportLimits } from "../node-host-options.ts";
import { timerMs } from "../timers/timer-limit.ts";
import type { RefusalListener } from "./handshake.ts";

/** Identifies a connection, also after TLS was added to it. */
const keyOf = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

/** Limits the number and duration of connections that are not identified yet. */
export class PendingConnections {
  readonly #limits: TransportLimits;
  readonly #refused: RefusalListener;
  readonly #sockets = new Map<string, { readonly socket: Socket; readonly identified: () => void }>();

  constructor(limits: TransportLimits, refused: RefusalListener) {
    this.#limits = limits;
    this.#refused = refused;
  }

  /** Admits a connection, or destroys it if there are too many. It must identify itself in time. */
  admit(socket: Socket): boolean {
    const { strangersMax, handshakeMsMax } = this.#limits;
    const why =
      this.#sockets.size >= strangersMax
        ? `more than ${strangersMax} connections are waiting to identify themselves`
        : descriptorShortage(socket, "peer");
    if (why !== null) {
      this.#refused(new HandshakeError("full", why), socket);
      socket.destroy();
      return false;
    }
    const key = keyOf(socket);
    const timer = setTimeout(() => {
      this.#refused(
        new HandshakeError("timeout", `a connection did not identify itself within ${handshakeMsMax} ms`),
        socket,
      );
      socket.destroy();
    }, timerMs(handshakeMsMax));
    const identified = (): void => {
      clearTimeout(timer);
      if (this.#sockets.get(key)?.socket === socket) this.#sockets.delete(key);
    };
    this.#sockets.set(key, { socket, identified });
    socket.once("close", identified);
    socket.on("error", () => undefined);
    return true;
  }

  /** The connection is identified. */
  identified(socket: Socket): void {
    this.#sockets.get(keyOf(socket))?.identified();
  }

  /** Destroys all unidentified connections. */
  close(): void {
    for (const { socket } of [...this.#sockets.values()]) socket.destroy();
  }
}
