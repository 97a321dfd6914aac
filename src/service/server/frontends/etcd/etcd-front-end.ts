import type { X509Certificate } from "node:crypto";
import type { Socket } from "node:net";
import { Backend, type BackendOptions } from "./backend/backend.ts";
import { rememberAddress } from "./call-log.ts";
import { Callers } from "./callers.ts";
import { Dispatcher } from "./dispatcher.ts";
import { serveGrpc } from "./grpc/grpc-server.ts";
import { isGrpc, type RequestHeaders } from "./http2/fields.ts";
import { Http2Server, type Http2ServerOptions } from "./http2/http2-server.ts";
import type { Http2Stream } from "./http2/stream.ts";
import { http2Exchange } from "./json/exchange.ts";
import { Http1Server } from "./json/http1-server.ts";
import { JsonGateway } from "./json/json-gateway.ts";
import { allServices } from "./services/index.ts";
import { Probes } from "./services/probes.ts";
import { Tokens } from "./tokens.ts";

export interface EtcdFrontEndOptions extends BackendOptions, Http2ServerOptions {
  /** The interval between progress notifications of quiet watches. */
  readonly progressMs: number;
  readonly metricsText: () => string;
}

const stopCheckMs = 10;

/** Serves etcd's v3 API on connections that the listener has accepted. */
export class EtcdFrontEnd {
  readonly probes: Probes;
  readonly #backend: Backend;
  readonly #dispatcher: Dispatcher;
  readonly #json: JsonGateway;
  readonly #http1 = new Http1Server();
  readonly #http2: Http2Server;
  /** Set during a planned stop. */
  #stopCheck: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: EtcdFrontEndOptions) {
    const backend = new Backend(options);
    this.#backend = backend;
    this.probes = new Probes(backend);
    const tokens = new Tokens(backend);
    const callers = new Callers(options.configuration.cluster, tokens);
    this.#dispatcher = new Dispatcher(
      allServices(backend, options.progressMs, tokens, this.probes),
      callers,
      backend.replica,
      { ...options, log: options.handler.log },
    );
    this.#json = new JsonGateway(this.#dispatcher, this.probes, options);
    this.#http2 = new Http2Server(options);
  }

  get metrics(): Dispatcher["metrics"] {
    return this.#dispatcher.metrics;
  }

  /** Call this once the replica is running. */
  start(): void {
    void this.#backend.catchUp();
  }

  accept(socket: Socket, protocol: "h2" | "http/1.1", certificate: X509Certificate | null): void {
    if (this.#isClosed || socket.destroyed) return void socket.destroy();
    rememberAddress(socket, socket);
    if (protocol !== "h2") return this.#http1.accept(socket, (exchange) => this.#json.serve(exchange, certificate));
    let isFirst = true;
    this.#http2.accept(socket, (stream, headers) => {
      if (isFirst) rememberAddress(stream.connection, socket);
      isFirst = false;
      this.#serve(stream, headers, certificate);
    });
  }

  /** Tells the clients to move, and ends the calls that follow changes. The other calls may finish. */
  beginStop(): void {
    if (this.#isClosed) return;
    this.probes.announceStop();
    this.#http2.goAway();
    this.#http1.endKeepAlive();
    // Streams are still accepted, and a call may begin to wait at any time.
    this.#stopCheck = setInterval(() => this.#dispatcher.endOpenEnded(), stopCheckMs);
  }

  get isDrained(): boolean {
    return this.#dispatcher.isIdle && !this.#backend.isWriting;
  }

  /** Call this when the replica learns that it was removed from the cluster. */
  onRemoved(): void {
    this.#dispatcher.onRemoved();
  }

  /** Fails pending calls, and closes the connections. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#stopCheck);
    await this.#backend.close();
    // Let the statuses of the failed calls be sent first. If the connection just ends, a client can't know their
    // outcome.
    await new Promise((resolve) => setTimeout(resolve, 10));
    this.#http2.close();
    this.#http1.close();
  }

  #serve(stream: Http2Stream, headers: RequestHeaders, certificate: X509Certificate | null): void {
    // A web page can send gRPC's content type only after a preflight request, which the JSON gateway refuses.
    if (isGrpc(headers)) serveGrpc(this.#dispatcher, stream, headers, certificate);
    else this.#json.serve(http2Exchange(stream, headers), certificate);
  }
}
