import { resolve } from "node:path";
import type { Connection } from "../network/connection.ts";
import type { Listener } from "../network/tcp-stack.ts";
import { describeInto, Handle, statusOf } from "./handle.ts";
import { listenFlags } from "./node-internals.ts";
import { refuse } from "./patch.ts";
import { SocketHandle } from "./socket-handle.ts";

/** Node's default. Linux drops the handshakes of further connections. */
const backlogMax = 511;

/** A listening socket. A port of -1 makes the address the path of a Unix socket. */
export class ServerHandle extends Handle {
  declare onconnection?: (status: number, handle: SocketHandle) => void;
  /** Node tells a Unix socket by the lack of it. */
  readonly getsockname: ((into: object) => number) | undefined;
  readonly #address: string;
  readonly #port: number;
  readonly #flags: number;
  #listener: Listener | null = null;
  #backlog = 0;

  constructor(address: string, port: number, flags: number) {
    super();
    this.#flags = flags;
    this.#address = address;
    this.#port = port;
    this.getsockname = port === -1 ? undefined : (into) => describeInto(into, this.#listener!);
  }

  listen(): number {
    const { tcp } = this.process.machine;
    return statusOf(() => {
      if (!this.takeDescriptor()) return "EMFILE";
      const endpoint =
        this.#port === -1
          ? { address: "", port: this.socketAt(this.#address, true) }
          : { address: this.#address, port: this.#port || tcp.freePort() };
      const isIpv6Only = (this.#flags & listenFlags.ipv6Only) !== 0;
      const listener = { ...endpoint, isIpv6Only, accept: (connection: Connection) => this.#accept(connection) };
      const error = tcp.listen(listener);
      if (error === "EADDRINUSE" && (this.#flags & listenFlags.reusePort) !== 0)
        refuse("a second listener with the option reusePort");
      if (error === null) this.#listener = listener;
      this.hold.isActive = error === null;
      return error;
    });
  }

  #accept(connection: Connection): void {
    if (this.#backlog > backlogMax) this.process.machine.leaveOut("the backlog of listen");
    this.#backlog++;
    this.process.loop.poll(() => this.#take(connection));
  }

  #take(connection: Connection): void {
    this.#backlog--;
    if (this.#listener === null) return connection.close(true);
    this.callBack(() => {
      const handle = SocketHandle.accepting(connection);
      // Without a descriptor, libuv closes the connection and reports nothing.
      if (handle === undefined) connection.close();
      else this.onconnection?.(0, handle);
    });
  }

  close(): void {
    const { machine, files, folder, isAlive } = this.process;
    if (this.#listener !== null && isAlive) {
      machine.tcp.stopListening(this.#listener);
      if (this.#port === -1 && !this.#address.startsWith("\0"))
        statusOf(() => {
          const { directory, name, inode } = files.find(resolve(folder, this.#address), false);
          if (inode !== undefined) files.rename([directory, name, undefined]);
          return null;
        });
    }
    this.#listener = null;
    this.release();
  }

  fchmod(): never {
    return refuse("the option readableAll or writableAll of listen");
  }
}
