import type { X509Certificate } from "node:crypto";
import {
  type IncomingHttpHeaders,
  performServerHandshake,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from "node:http2";
import type { Socket } from "node:net";
import { browserRefusalOf } from "../../admin/admin-listener.ts";
import { Backend, type BackendOptions } from "./backend/backend.ts";
import { Callers } from "./callers.ts";
import { Dispatcher } from "./dispatcher.ts";
import { refuseStream } from "./grpc/grpc-call.ts";
import { isGrpc, serveGrpc } from "./grpc/grpc-server.ts";
import { allServices } from "./services/index.ts";
import { ownStatus } from "./statuses.ts";
import { Tokens } from "./tokens.ts";

export interface EtcdFrontEndOptions extends BackendOptions {
  /** The interval between progress notifications of quiet watches. */
  readonly progressMs: number;
}

const sessionOptions = {
  settings: { maxConcurrentStreams: 10_000, initialWindowSize: 256 * 1024 },
  // In megabytes. Node refuses new streams beyond it, so it lies above the dispatcher's limit for all calls.
  maxSessionMemory: 1_024,
};
const connectionWindowBytes = 4 * 1024 * 1024;

const ignore = (): void => undefined;

/** Serves etcd's v3 API on connections that the listener has accepted. */
export class EtcdFrontEnd {
  readonly #backend: Backend;
  readonly #dispatcher: Dispatcher;
  readonly #sessions = new Map<ServerHttp2Session, Socket>();
  #isClosed = false;

  constructor(options: EtcdFrontEndOptions) {
    const backend = new Backend(options);
    this.#backend = backend;
    const tokens = new Tokens(backend);
    const callers = new Callers(options.configuration.cluster, tokens);
    this.#dispatcher = new Dispatcher(allServices(backend, options.progressMs, tokens), callers, backend.replica);
  }

  accept(socket: Socket, protocol: "h2" | "http/1.1", certificate: X509Certificate | null): void {
    if (this.#isClosed || socket.destroyed || protocol !== "h2") return void socket.destroy();
    const session = performServerHandshake(socket.setNoDelay(true), sessionOptions);
    this.#sessions.set(session, socket);
    session.on("error", ignore).on("close", () => this.#sessions.delete(session));
    session.once("connect", () => session.destroyed || session.setLocalWindowSize(connectionWindowBytes));
    session.on("stream", (stream, headers) => this.#serve(stream, headers, certificate));
  }

  /** Fails pending calls, and closes the connections. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#backend.close();
    // The statuses of the failed calls leave first. To a client, the end of its connection means an unknown outcome.
    await new Promise((resolve) => setTimeout(resolve, 10));
    for (const socket of this.#sessions.values()) socket.destroy();
  }

  #serve(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, certificate: X509Certificate | null): void {
    stream.on("error", ignore);
    if (!isGrpc(headers)) return stream.respond({ ":status": 415 }, { endStream: true });
    const fromBrowser = browserRefusalOf({ headers }, null);
    if (fromBrowser !== null) refuseStream(stream, ownStatus("permissionDenied", fromBrowser.trim()));
    else serveGrpc(this.#dispatcher, stream, headers, certificate);
  }
}
