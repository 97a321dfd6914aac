import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { type Connector, withConnector } from "../../../client/connection/replica-link.ts";
import { KeyValueClient } from "../../../client/kv/key-value-client.ts";
import { KeyValueError } from "../../../client/kv/store-errors.ts";
import { errorText } from "../../../host/error-text.ts";
import { remoteAddressOf, remoteError } from "../../../host/transport/remote-address.ts";
import { keyValueLimits, keyValueMachine } from "../../../store/index.ts";
import type { ClusterMember } from "../../../wire/cluster-file.ts";
import { browserRefusalOf } from "../../admin/admin-listener.ts";
import type { ReplicaConfiguration } from "../../config/replica-configuration.ts";
import { slowMsMin } from "../../log/request-log.ts";
import { type Caller, type Identity, principalOf } from "../../requests/caller.ts";
import type { LoginHandler } from "../../requests/request-handler.ts";
import { type Admission, freeUploadBytes } from "../admission/admission.ts";
import { CommandGate } from "../admission/command-gate.ts";
import type { ClientLimits } from "../client-limits.ts";
import { ClientPool, poolLimitsFor } from "../in-process/client-pool.ts";
import { handlerConnectors } from "../in-process/handler-connector.ts";
import { callerWithPassword, unauthorized } from "./basic-login.ts";
import { headerRefusalOf } from "./header-refusal.ts";
import { type KeyRequest, keyRequestOf, toOriginForm } from "./http-request.ts";
import { getKey, listKeys, writeKey } from "./key-routes.ts";
import { conditionalRead } from "./preconditions.ts";
import { closingText, malformed, type Reply, refusal, send } from "./reply.ts";
import { RequestOrder } from "./request-order.ts";

const { keyBytesMax, valueBytesMax } = keyValueLimits;
/** The number of HTTP requests that one replica handles at a time. Each may hold a value in memory. */
const requestsMax = 256;
/** A connection that completes no request for this long is closed, whether it is idle or slow. */
const idleMsMax = 30_000;

/** The timeout of a write, as for a native client. */
const writeMsMax = 10_000;

/** The size of a write's message without its value and its key. A conditional write has the key twice. */
const framingBytesMax = 1_024;

/** The longest key with every byte percent-encoded, and Node's usual room for headers. */
const maxHeaderSize = 3 * keyBytesMax + 16_384;

const overloaded = refusal(503, "overloaded", `${requestsMax} requests are pending: try again later`);

const noClient = refusal(503, "overloaded", "too many callers have pending requests: try again later");

const statusByRefusal: { readonly [why: string]: number } = {
  "key too large": 414,
  "value too large": 413,
  "no space": 507,
  "permission denied": 403,
  "certificate revoked": 403,
};

const failureOf = (error: Error, isWrite: boolean): Reply => {
  if (error instanceof KeyValueError && (error.why === "no user" || error.why === "authentication failed"))
    return unauthorized(error.why, error.message);
  if (error instanceof KeyValueError) return refusal(statusByRefusal[error.why] ?? 400, error.why, error.message);
  const { why = "unavailable", happened = isWrite ? "maybe" : "no" } = error as { why?: string; happened?: string };
  const body = { why, message: errorText(error), happened };
  // Use 503 only if the request had no effect, because many libraries retry a 503 by themselves. A write that may still
  // take effect gets 504 and ends the connection, since later requests could overtake it.
  return happened === "no" ? { status: 503, body } : { status: 504, body, headers: { connection: "close" } };
};

/**
 * Reads a request's body. Resolves to null as soon as the body is too large. The rest is then read and discarded, so
 * that the client gets to read the refusal.
 */
const bodyOf = (request: IncomingMessage, response: ServerResponse, bytesMax: number): Promise<Buffer | null> =>
  new Promise((resolve, reject) => {
    if (Number(request.headers["content-length"]) > bytesMax) return resolve(null);
    if (request.headers.expect && request.httpVersion === "1.1") response.writeContinue();
    const pieces: Buffer[] = [];
    let bytes = 0;
    request.on("data", (piece: Buffer) => {
      bytes += piece.length;
      if (bytes <= bytesMax) return void pieces.push(piece);
      pieces.length = 0;
      resolve(null);
    });
    request.on("end", () => resolve(Buffer.concat(pieces))).on("error", reject);
  });

const unparsable = (error: NodeJS.ErrnoException): Reply =>
  error.code === "HPE_HEADER_OVERFLOW"
    ? refusal(431, "too large", `URL and headers have at most ${maxHeaderSize} bytes, and a key ${keyBytesMax}`)
    : malformed(`the request is incomplete or not valid HTTP/1.1 (${error.message})`);

interface Connection {
  readonly caller: Caller;
  readonly idle: NodeJS.Timeout;
  readonly order: RequestOrder;
  requests: number;
}

/**
 * Lists use a separate client, because a client stops a long result by reconnecting, which would make pending writes
 * retry.
 */
type Purpose = "keys" | "lists";

export interface HttpGatewayOptions {
  readonly configuration: ReplicaConfiguration;
  readonly machineName: string;
  readonly handler: LoginHandler;
  readonly admission: Admission;
  readonly limits: Partial<ClientLimits> | undefined;
  /** The current members with their client addresses, this replica included. */
  readonly members: () => readonly ClusterMember[];
  readonly onRefused: (error: Error) => void;
}

/**
 * Serves the key-value store over HTTP, on connections that the client listener has authenticated. HTTP has no sessions
 * and its callers do not look for the leader, so the gateway runs a client for each caller.
 */
export class HttpGateway {
  readonly #server = createServer({ maxHeaderSize, requireHostHeader: false });
  readonly #connections = new Map<Socket, Connection>();
  readonly #options: HttpGatewayOptions;
  readonly #isStore: boolean;
  readonly #connectorFor: (caller: Caller) => Connector;
  /** The host names that requests may use. Null with TLS, where the certificate verifies the name. */
  readonly #hostNames: ReadonlySet<string> | null;
  readonly #clients: ClientPool<KeyValueClient>;
  readonly #gate: CommandGate;
  #requests = 0;
  #isStopping = false;
  #isClosed = false;

  constructor(options: HttpGatewayOptions) {
    const { configuration, machineName, handler, members } = options;
    this.#options = options;
    this.#gate = new CommandGate(options.admission.writes, writeMsMax);
    this.#isStore = machineName === keyValueMachine().name;
    this.#clients = new ClientPool(poolLimitsFor(() => members().length));
    this.#connectorFor = handlerConnectors(handler, configuration);
    const names = ["localhost", ...members().map(({ client }) => client.host), ...(configuration.adminNames ?? [])];
    this.#hostNames = configuration.security.kind === "tls" ? null : new Set(names.map((name) => name.toLowerCase()));
    // By default, Node drops headers beyond a certain count, and drops responses to a client that has closed its
    // sending side.
    Object.assign(this.#server, { maxHeadersCount: 0, httpAllowHalfOpen: true });
    for (const event of ["request", "checkContinue", "checkExpectation"])
      this.#server.on(event, (request, response) => void this.#serve(request, response));
    this.#server.on("clientError", (error, socket) => void this.#endInvalid(socket as Socket, error));
  }

  /** Takes over a paused connection. */
  accept(socket: Socket, identity: Identity): void {
    if (this.#isClosed || socket.destroyed) return void socket.destroy();
    const connection: Connection = {
      caller: { identity, frontEnd: "http" },
      idle: setTimeout(() => this.#endIdle(socket), idleMsMax),
      order: new RequestOrder(),
      requests: 0,
    };
    socket.allowHalfOpen = true;
    this.#connections.set(socket, connection);
    socket.once("close", () => {
      clearTimeout(connection.idle);
      this.#requests -= connection.requests;
      this.#connections.delete(socket);
    });
    this.#server.emit("connection", socket.setNoDelay(true));
    // Without a `data` listener, Node's parser reads directly from the operating system, and could overtake buffered
    // bytes.
    socket.on("data", () => undefined).resume();
  }

  /** Refuses further requests. */
  beginStop(): void {
    this.#isStopping = true;
  }

  get isDrained(): boolean {
    return this.#requests === 0;
  }

  /** Fails pending requests, and closes the connections. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#clients.close();
    for (const socket of this.#connections.keys()) socket.destroy();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { socket, method } = request;
    this.#count(socket, 1);
    response.once("finish", () => {
      this.#count(socket, -1);
      this.#connections.get(socket)?.idle.refresh();
    });
    const isWrite = method === "PUT" || method === "DELETE";
    const connection = this.#connections.get(socket);
    const earlierAnswered = connection?.order.add(request, response, isWrite);
    toOriginForm(request);
    // Send a refusal without waiting for earlier requests. Node queues it behind their responses, and stops reading
    // when too many responses are unsent, which bounds the queue.
    const refused = headerRefusalOf(request) ?? this.#refusalOf(request);
    if (refused !== null) return send(response, refused);
    await earlierAnswered;
    if (connection === undefined || !socket.writable || this.#isClosed) return;
    send(
      response,
      await this.#answer(connection.caller, request, response).catch((error) => failureOf(error, isWrite)),
    );
  }

  #endIdle(socket: Socket): void {
    if (this.#connections.get(socket)?.requests) this.#logClosed(socket, `no request ended for ${idleMsMax / 1_000} s`);
    socket.destroy();
  }

  #logClosed(socket: Socket, why: string): void {
    this.#options.onRefused(remoteError(`over HTTP: ${why}`, remoteAddressOf(socket)));
  }

  /**
   * Ends a connection that sent invalid HTTP. Earlier requests are answered first, or the client would mistake the
   * refusal for the response to a write that was applied.
   */
  async #endInvalid(socket: Socket, error: NodeJS.ErrnoException): Promise<void> {
    // The other errors are those of a client that has disconnected.
    if (error.code?.startsWith("HPE_")) this.#logClosed(socket, error.message);
    await this.#connections.get(socket.pause())?.order.answered();
    if (socket.writable) socket.write(closingText(unparsable(error)));
    socket.destroySoon();
  }

  #count(socket: Socket, change: number): void {
    const connection = this.#connections.get(socket);
    if (connection === undefined) return;
    connection.requests += change;
    this.#requests += change;
  }

  #refusalOf(request: IncomingMessage): Reply | null {
    const fromBrowser = browserRefusalOf(request, this.#hostNames);
    if (fromBrowser !== null) return refusal(403, "forbidden", fromBrowser.trim());
    if (this.#options.configuration.pbft !== undefined)
      return refusal(
        501,
        "unsupported",
        "with PBFT a single replica may lie: use quorate/client, which compares their answers",
      );
    if (!this.#isStore)
      return refusal(501, "unsupported", "this cluster runs a custom state machine: use quorate/client");
    if (this.#isStopping || this.#isClosed)
      return refusal(503, "unavailable", "this replica is stopping: ask another one");
    if (this.#options.handler.hasStaleRights)
      return refusal(503, "unavailable", "this replica was removed from the cluster: ask another one");
    if (this.#requests > requestsMax) return overloaded;
    return null;
  }

  async #answer(connected: Caller, request: IncomingMessage, response: ServerResponse): Promise<Reply> {
    const asked = keyRequestOf(request);
    if ("status" in asked) return asked;
    const { authorization } = request.headers;
    const { logins, log } = this.#options.handler;
    const caller =
      authorization === undefined
        ? connected
        : await callerWithPassword(logins, connected, authorization, remoteAddressOf(request.socket));
    if ("status" in caller) return caller;
    const startMs = performance.now();
    try {
      return await this.#answerCaller(caller, asked, request, response);
    } finally {
      const ms = performance.now() - startMs;
      const kind = `http ${asked.method}`;
      if (ms >= slowMsMin)
        log.onSlow(kind, ms, { principal: principalOf(caller), address: remoteAddressOf(request.socket) });
    }
  }

  async #answerCaller(
    caller: Caller,
    asked: KeyRequest,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<Reply> {
    if (asked.method === "GET") {
      const read = asked.flags.has("prefix")
        ? this.#withClient(caller, "lists", (client) => listKeys(client, asked))
        : this.#withClient(caller, "keys", (client) => getKey(client, asked));
      return conditionalRead(request.headers, await read);
    }
    const write = (value: Buffer | null): Promise<Reply> => this.#write(caller, request.socket, asked, value);
    if (asked.method === "DELETE") return write(null);
    // A follower relays the write as one native message, whose size the leader limits.
    const { messageBytesMax = Number.POSITIVE_INFINITY } = this.#options.limits ?? {};
    const bytesMax = Math.min(valueBytesMax, Math.max(0, messageBytesMax - 2 * asked.key.length - framingBytesMax));
    await this.#awaitUpload(request, response, bytesMax);
    const value = await bodyOf(request, response, bytesMax);
    if (value === null) return refusal(413, "value too large", `a value has at most ${bytesMax} bytes: split it`);
    return write(value);
  }

  /** A body that announces its length waits for a turn, if it is long. */
  async #awaitUpload(request: IncomingMessage, response: ServerResponse, bytesMax: number): Promise<void> {
    const bytes = Number(request.headers["content-length"] ?? 0);
    if (bytes <= freeUploadBytes || bytes > bytesMax) return;
    const ticket = this.#options.admission.uploads.claim(request.socket, bytes);
    response.once("close", () => ticket.end());
    await ticket.turn;
  }

  #write(caller: Caller, socket: Socket, asked: KeyRequest, value: Buffer | null): Promise<Reply> {
    const onCancel = (action: () => void): (() => void) => {
      if (socket.destroyed) action();
      socket.once("close", action);
      return () => socket.off("close", action);
    };
    const bytes = asked.key.length + (value?.length ?? 0);
    const command = { kind: "plain", principal: principalOf(caller), connection: socket, bytes, onCancel } as const;
    // Drop the write if the caller disconnected while it waited for a client: the caller may have written a newer value
    // through another replica since.
    return this.#gate.run(command, (_session, deadline) =>
      this.#withClient(caller, "keys", async (client) =>
        socket.writable ? writeKey(client, asked, value, deadline) : noClient,
      ),
    );
  }

  async #withClient(
    caller: Caller,
    purpose: Purpose,
    work: (client: KeyValueClient) => Promise<Reply>,
  ): Promise<Reply> {
    const key = `${purpose} ${principalOf(caller)}`;
    return (await this.#clients.use(key, () => this.#openClient(caller), work)) ?? noClient;
  }

  #openClient(caller: Caller): Promise<KeyValueClient> {
    const { configuration, members } = this.#options;
    const { file, cluster, security } = configuration;
    const options = { cluster: { file, cluster, security, members: members() } };
    return KeyValueClient.open(withConnector(options, this.#connectorFor(caller)));
  }
}
