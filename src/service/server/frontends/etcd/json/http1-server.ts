import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { fieldBytesMax } from "../http2/limits.ts";
import { idleMsMax } from "../timeouts.ts";
import type { Exchange } from "./exchange.ts";

/** Requests of one connection that may wait behind the one that is served. */
const pipelinedMax = 32;
/**
 * In a planned stop, a connection is closed after this time without a request. Closing it at once could cut the next
 * request of a busy client, which can't know whether that was applied. Probes are safe to repeat.
 */
const stoppingIdleMsMax = { new: 1_000, caller: 1_000, prober: 100 } as const;

interface Connection {
  readonly serve: (exchange: Exchange) => void;
  idle: NodeJS.Timeout;
  requests: number;
  role: keyof typeof stoppingIdleMsMax;
}

const exchangeOf = (request: IncomingMessage, response: ServerResponse, keepsAlive: () => boolean): Exchange => ({
  connection: request.socket,
  method: request.method ?? "",
  url: request.url ?? "",
  headers: request.headers,
  body: {
    read: (onData, onEnd) => void request.on("data", onData).on("end", onEnd),
    pause: () => void request.pause(),
    resume: () => void request.resume(),
  },
  output: {
    get unsentBytes() {
      return response.writableLength;
    },
    write: (bytes, onSent) => void response.write(bytes, (error) => error ?? onSent?.()),
    end: () => void response.end(),
    onOver: (action) => void response.once("close", action),
  },
  respond: (status, headers) =>
    void response.writeHead(status, keepsAlive() ? headers : { ...headers, connection: "close" }),
  reset: () => void response.destroy(),
});

/**
 * Turns the requests of HTTP/1.1 connections into exchanges. The requests of one connection are served one at a time.
 * If a connection is closed for an error or a limit, its socket emits the reason as an error.
 */
export class Http1Server {
  // Node would close idle connections after 5 s, which is less than the interval of many clients.
  readonly #server = createServer({ keepAliveTimeout: 0, maxHeaderSize: fieldBytesMax }, (request, response) =>
    this.#onRequest(request, response),
  );
  readonly #connections = new Map<Socket, Connection>();
  #keepsAlive = true;

  /** Takes over a paused connection. */
  accept(socket: Socket, serve: (exchange: Exchange) => void): void {
    const connection: Connection = { serve, idle: this.#idleTimerOf(socket, "new"), requests: 0, role: "new" };
    this.#connections.set(socket, connection);
    socket.once("close", () => {
      clearTimeout(connection.idle);
      this.#connections.delete(socket);
    });
    this.#server.emit("connection", socket);
    // Without a `data` listener, Node's parser reads directly from the operating system, and could overtake buffered
    // bytes.
    socket.on("data", () => undefined).resume();
  }

  /** Each further response closes its connection, and idle connections are closed soon. */
  endKeepAlive(): void {
    this.#keepsAlive = false;
    for (const [socket, connection] of this.#connections) {
      clearTimeout(connection.idle);
      connection.idle = this.#idleTimerOf(socket, connection.role);
    }
  }

  close(): void {
    for (const socket of this.#connections.keys()) socket.destroy();
  }

  #idleTimerOf(socket: Socket, role: Connection["role"]): NodeJS.Timeout {
    const closeIfIdle = (): void => {
      const connection = this.#connections.get(socket);
      if (connection === undefined || connection.requests > 0) return;
      const isLate = connection.role === "new" && this.#keepsAlive;
      socket.destroy(isLate ? new Error(`the client completed no request within ${idleMsMax / 1_000} s`) : undefined);
    };
    return setTimeout(closeIfIdle, this.#keepsAlive ? idleMsMax : stoppingIdleMsMax[role]);
  }

  #onRequest(request: IncomingMessage, response: ServerResponse): void {
    const connection = this.#connections.get(request.socket);
    if (connection === undefined) return void request.socket.destroy();
    const earlierRequests = connection.requests;
    connection.requests++;
    if (earlierRequests > pipelinedMax)
      return void request.socket.destroy(new Error(`the client pipelined more than ${pipelinedMax} requests`));
    if (connection.role !== "caller") connection.role = request.method === "POST" ? "caller" : "prober";
    response.on("error", () => undefined);
    response.once("finish", () => {
      connection.requests--;
      connection.idle.refresh();
      request.resume();
    });
    const serve = (): void => {
      if (request.socket.writable) connection.serve(exchangeOf(request, response, () => this.#keepsAlive));
    };
    // A response gets the socket when the previous one is sent.
    if (response.socket !== null) serve();
    else response.once("socket", () => setImmediate(serve));
  }
}
