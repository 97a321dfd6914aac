import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { Address } from "../../service/host/index.ts";

const host = "127.0.0.1";
const connectionsMax = 10_000;

/**
 * Forwards connections from a fixed address to a replica, whose own port changes at each start. Thus no port is ever
 * released and bound again, so tests that run in parallel cannot take each other's ports.
 */
export class Relay {
  readonly #server = createServer({ noDelay: true }, (caller) => this.#accept(caller));
  /** Maps each accepted connection to its connection to the replica, or to null until that is made. */
  readonly #pairs = new Map<Socket, Socket | null>();
  #target: Address | null = null;

  /** Listens on a free port. Connections wait until there is a target. */
  async listen(): Promise<Address> {
    this.#server.maxConnections = connectionsMax;
    await once(this.#server.listen(0, host), "listening");
    return { host, port: (this.#server.address() as AddressInfo).port };
  }

  /** Sets where bytes go. With null they are held, and neither end is notified, as in a network partition. */
  route(target: Address | null): void {
    if (target === this.#target) return;
    this.#target = target;
    for (const caller of this.#pairs.keys()) this.#flow(caller);
  }

  /** Ends all connections. Bytes that were held are lost. */
  reset(): void {
    for (const caller of this.#pairs.keys()) this.#end(caller);
  }

  /** Ends all connections and frees the port. */
  async close(): Promise<void> {
    this.reset();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #accept(caller: Socket): void {
    this.#pairs.set(caller, null);
    this.#watch(caller, caller);
    this.#flow(caller);
  }

  #watch(caller: Socket, socket: Socket): Socket {
    socket.on("error", () => this.#end(caller));
    return socket.on("close", () => this.#flow(caller));
  }

  #flow(caller: Socket): void {
    const known = this.#pairs.get(caller);
    if (known === undefined) return;
    if (caller.destroyed && (known?.destroyed ?? true)) return this.#end(caller);
    caller.unpipe();
    known?.unpipe();
    if (this.#target === null) return;
    const callee = known ?? this.#watch(caller, connect({ ...this.#target, noDelay: true }));
    this.#pairs.set(caller, callee);
    if (caller.destroyed) callee.resume().destroySoon();
    else if (callee.destroyed) caller.resume().destroySoon();
    else caller.pipe(callee).pipe(caller);
  }

  #end(caller: Socket): void {
    this.#pairs.get(caller)?.destroy();
    this.#pairs.delete(caller);
    caller.destroy();
  }
}
