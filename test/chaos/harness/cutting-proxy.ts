import { connect, createServer, type Server, type Socket } from "node:net";

/** How a connection is cut. */
export type CutKind =
  /** Connections are reset and new ones refused: both ends notice at once. */
  | "reset"
  /** No byte arrives in either direction, and no error is reported. */
  | "silent"
  /** Only the traffic from the connecting side is blocked. */
  | "requests lost"
  /** Only the traffic from the accepting side is blocked. */
  | "replies lost";

/** A proxied connection: `inner` is the accepted socket, `outer` the socket to the target. */
interface Pair {
  readonly inner: Socket;
  readonly outer: Socket;
}

/** A TCP proxy to one port that can reset its connections or block either direction. */
export class CuttingProxy {
  readonly #server: Server;
  readonly #pairs = new Set<Pair>();
  readonly port: number;
  #cut: CutKind | null = null;

  private constructor(server: Server, port: number) {
    this.#server = server;
    this.port = port;
  }

  /** Listens on a free loopback port and forwards to port `target` of `host`. */
  static open(target: number, host = "127.0.0.1"): Promise<CuttingProxy> {
    return new Promise((resolve, reject) => {
      const server = createServer({ pauseOnConnect: true });
      server.once("error", reject);
      server.listen(0, "127.0.0.1", () => {
        const proxy = new CuttingProxy(server, (server.address() as { readonly port: number }).port);
        server.on("connection", (socket) => proxy.#forward(socket, connect(target, host)));
        resolve(proxy);
      });
    });
  }

  cut(kind: CutKind): void {
    this.#cut = kind;
    for (const pair of this.#pairs) {
      if (kind !== "reset") this.#flow(pair);
      else for (const socket of [pair.inner, pair.outer]) socket.resetAndDestroy();
    }
  }

  heal(): void {
    this.#cut = null;
    for (const pair of this.#pairs) this.#flow(pair);
  }

  close(): void {
    this.#server.close();
    for (const { inner, outer } of this.#pairs) for (const socket of [inner, outer]) socket.destroy();
  }

  #forward(inner: Socket, outer: Socket): void {
    if (this.#cut === "reset") {
      inner.resetAndDestroy();
      return void outer.destroy();
    }
    const pair: Pair = { inner, outer };
    this.#pairs.add(pair);
    const end = (): void => {
      this.#pairs.delete(pair);
      inner.destroy();
      outer.destroy();
    };
    for (const [from, to] of [
      [inner, outer],
      [outer, inner],
    ] as const) {
      from.setNoDelay(true);
      from.on("data", (bytes) => {
        if (!to.write(bytes)) from.pause();
      });
      to.on("drain", () => this.#flow(pair));
      from.on("error", end);
      from.on("close", end);
    }
    this.#flow(pair);
  }

  /** Pauses or resumes each direction. Blocked bytes stay in the socket buffers and arrive after healing. */
  #flow({ inner, outer }: Pair): void {
    const cut = this.#cut;
    if (cut === "silent" || cut === "requests lost" || outer.writableNeedDrain) inner.pause();
    else inner.resume();
    if (cut === "silent" || cut === "replies lost" || inner.writableNeedDrain) outer.pause();
    else outer.resume();
  }
}
