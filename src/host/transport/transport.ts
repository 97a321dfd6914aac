import { once } from "node:events";
import { createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, TLSSocket, type Server as TlsServer } from "node:tls";
import type { NodeId } from "../../model/index.ts";
import { onAbort } from "../abort-actions.ts";
import type { Address } from "../address.ts";
import { FrameError, HandshakeError, type RefusalReason } from "../errors.ts";
import type { AddressOptions, HostEvent, TransportLimits } from "../node-host-options.ts";
import { timerMs } from "../timers/timer-limit.ts";
import type { Credentials } from "../tls/credentials.ts";
import type { DirectoryInfo } from "./directory-info.ts";
import { channelsAnnouncing, featureNames, featuresAmong } from "./features.ts";
import { FrameSplitter } from "./frame-splitter.ts";
import { handshakeFailureText, isUnreachable } from "./handshake-failure.ts";
import { listenErrorOf } from "./listen-error.ts";
import { openSocket } from "./open-socket.ts";
import { PeerSession, type TransportCounts } from "./peer-session.ts";
import { certificateFault, withTls } from "./peer-tls.ts";
import { PendingConnections } from "./pending-connections.ts";
import { RefusalLog } from "./refusal-log.ts";
import {
  greetingOf,
  type Hello,
  helloBytesMax,
  lateRefusalOf,
  type Refusal,
  readGreeting,
  refusedBy,
  supportsProtocol,
  wireProtocol,
} from "./wire.ts";

/** Options of a `Transport`. */
export interface TransportOptions {
  readonly cluster: string;
  readonly self: NodeId;
  readonly directory: string;
  readonly incarnation: number;
  /** Channel names of this node's stack, by number. */
  readonly channels: readonly string[];
  /** The features that this node announces; by default all of this release. */
  readonly features?: readonly string[];
  /** The features that this node's data needs. A peer without them could not read what it receives. */
  readonly needed?: ReadonlySet<string>;
  readonly limits: TransportLimits;
  /** Null if peers connect without certificates. */
  readonly credentials: Credentials | null;
  readonly directories: DirectoryGate;
  readonly onMessage: (from: NodeId, channel: number, keys: readonly number[] | null, body: unknown) => void;
  readonly onSession: (kind: "opened" | "ended", peer: NodeId, session: number) => void;
  readonly onEvent: (event: HostEvent) => void;
}

/** Decides by the data directories of both nodes whether a connection becomes a session. */
export interface DirectoryGate {
  /** The information about this node's directory, for each greeting. */
  readonly info: () => DirectoryInfo;
  /** Why a member is refused because of its directory; null if it is not. */
  readonly refusalOf: (hello: Hello) => Pick<Refusal, "reason" | "message"> | null;
  /** A session starts. */
  readonly sessionOpened: (hello: Hello) => void;
  /** A member refused this node. */
  readonly refusedBy: (peer: NodeId, reason: RefusalReason) => void;
}

/** A member that this node connects to. */
interface Callee {
  /** Tried in turn, since one of them may be out of date. */
  addresses: readonly Address[];
  /** Index of the current address. */
  at: number;
  attempts: number;
  /** One side refused the other, and would do so again, so reconnecting can wait. */
  isRefused: boolean;
  timer: NodeJS.Timeout | null;
  /** The current connection, including one that is being opened. */
  call: Call | null;
}

/** An outgoing connection. */
interface Call {
  /** Ends the connection in any state. */
  readonly ending: AbortController;
  /** Whether this node's greeting was sent. */
  hasGreeted: boolean;
}

/** Upper bound for the number of sessions in one boot of a node. */
const sessionsPerBoot = 2 ** 20;
const closeMsMax = 1_000;
/** Delay before reconnecting after a refusal, as a multiple of the maximum delay. */
const refusedPauses = 4;

/**
 * The sessions of a node: one connection to each member, opened by the member with the lower id. A session lasts as
 * long as its connection. Each new session has a higher number.
 */
export class Transport {
  readonly counts: TransportCounts = {
    messagesSent: 0,
    messagesReceived: 0,
    messagesDropped: 0,
    bytesSent: 0,
    bytesReceived: 0,
    socketWrites: 0,
    sessionsEnded: 0,
    connectionsRefused: 0,
  };
  readonly #options: TransportOptions;
  readonly #server: Server;
  readonly #sessions = new Map<NodeId, PeerSession>();
  readonly #last = new Map<NodeId, number>();
  readonly #callees = new Map<NodeId, Callee>();
  /** The features that each member announced last, kept while it is disconnected. */
  readonly #features = new Map<NodeId, readonly string[]>();
  readonly #pending: PendingConnections;
  readonly #unflushed: PeerSession[] = [];
  readonly #heartbeat: NodeJS.Timeout;
  #addresses: ReadonlyMap<NodeId, Address> = new Map();
  #removed: ReadonlySet<NodeId> = new Set();
  #credentials: Credentials | null;
  #calls = 0;
  readonly #refusals: RefusalLog;
  #closed = false;

  constructor(options: TransportOptions) {
    this.#options = options;
    this.#credentials = options.credentials;
    this.#pending = new PendingConnections(options.limits, (error) => this.#refused(error));
    this.#refusals = new RefusalLog((error) => options.onEvent({ kind: "connection refused", error }));
    this.#server = this.#makeServer();
    const { silenceMsMax } = options.limits;
    this.#heartbeat = setInterval(() => this.#sendHeartbeats(), timerMs(silenceMsMax / 3)).unref();
  }

  /** Number of open sessions. */
  get sessionsOpen(): number {
    return this.#sessions.size;
  }

  /**
   * The features that a member announced in its latest greeting; none if it was never seen. They outlive the session,
   * since otherwise one stopped member would disable new features. For messages that is safe: a greeting precedes them.
   * But log entries and snapshots outlive a session too, and a member may return with an older release. So this node
   * refuses members that lack a feature its data needs (`needed`).
   */
  featuresOf(peer: NodeId): readonly string[] {
    return this.#features.get(peer) ?? [];
  }

  /** Whether every member with an address has announced this feature. One that was never seen has not. */
  everyMemberKnows(feature: string): boolean {
    const { self, features = featureNames } = this.#options;
    return [...this.#addresses.keys()].every((member) =>
      (member === self ? features : this.featuresOf(member)).includes(feature),
    );
  }

  /** * Starts to listen. Returns the address with the actual port. @throws ListenError. */
  async listen(address: Address): Promise<Address> {
    try {
      this.#server.listen({ host: address.host, port: address.port, exclusive: true });
      await once(this.#server, "listening");
    } catch (cause) {
      throw listenErrorOf(address, cause);
    }
    this.#server.on("error", () => undefined);
    const bound = this.#server.address() as { readonly address: string; readonly port: number };
    return { host: address.host, port: bound.port };
  }

  /** Why members are not connected. A member that is only unreachable is not included. */
  get refusals(): ReadonlyMap<NodeId, string> {
    return this.#refusals.latest;
  }

  /** Sets the members to connect to. Sessions with other members end. */
  setAddresses(addresses: ReadonlyMap<NodeId, Address>, { alternates, removed }: AddressOptions = {}): void {
    this.#addresses = addresses;
    this.#removed = removed ?? new Set();
    for (const [peer, session] of [...this.#sessions]) if (!addresses.has(peer)) this.#dismiss(peer, session);
    for (const [peer, callee] of [...this.#callees]) if (!addresses.has(peer)) this.#forget(peer, callee);
    // If a member is added again, it may be another process.
    for (const peer of this.#features.keys()) if (!addresses.has(peer)) this.#features.delete(peer);
    for (const peer of [...this.refusals.keys()]) if (!addresses.has(peer)) this.#refusals.forget(peer);
    for (const [peer, address] of addresses) {
      if (peer <= this.#options.self) continue;
      const other = alternates?.get(peer);
      const all = other === undefined ? [address] : [address, other];
      const callee = this.#callees.get(peer);
      if (callee !== undefined) Object.assign(callee, { addresses: all });
      else {
        const fresh: Callee = { addresses: all, at: 0, attempts: 0, isRefused: false, timer: null, call: null };
        this.#callees.set(peer, fresh);
        this.#call(peer, fresh);
      }
    }
  }

  /** Sends new greetings in new sessions, after their content has changed. Without `peer`, to all members. */
  greetAgain(peer?: NodeId): void {
    for (const [other, session] of [...this.#sessions]) if (peer === undefined || peer === other) session.end();
    for (const [other, callee] of this.#callees) {
      if (peer !== undefined && peer !== other) continue;
      callee.attempts = 0;
      // A greeting that was already sent has outdated information; one that is still to come will be current.
      if (callee.call?.hasGreeted === true) callee.call.ending.abort();
      if (callee.timer === null) continue;
      clearTimeout(callee.timer);
      this.#call(other, callee);
    }
  }

  /** Sends a message in the session with `to`. Without a session the message is lost. */
  send(to: NodeId, channel: number, keys: readonly number[] | null, body: unknown): void {
    const session = this.#sessions.get(to);
    if (session === undefined) this.counts.messagesDropped++;
    else if (session.send(channel, keys, body)) this.#unflushed.push(session);
  }

  /** Sends the messages of this turn of the event loop. */
  flush(): void {
    for (const session of this.#unflushed) session.flush();
    this.#unflushed.length = 0;
  }

  /** Sets the credentials for new connections; existing ones are not affected. Returns false if nothing has changed. */
  setCredentials(credentials: Credentials): boolean {
    const now = this.#credentials;
    if (now?.cert.equals(credentials.cert) && now.key.equals(credentials.key) && now.ca.equals(credentials.ca))
      return false;
    this.#credentials = credentials;
    (this.#server as TlsServer).setSecureContext({ ...credentials, minVersion: "TLSv1.3" });
    return true;
  }

  /** Ends all sessions. If `graceful`, pending messages are sent first. */
  async close(graceful: boolean): Promise<void> {
    this.#closed = true;
    clearInterval(this.#heartbeat);
    for (const [peer, callee] of [...this.#callees]) this.#forget(peer, callee);
    this.#pending.close();
    const listening = this.#server.listening ? once(this.#server.close(), "close") : null;
    await Promise.all(
      [...this.#sessions.values()].map((session) => (graceful ? session.finish(closeMsMax) : session.end())),
    );
    await listening;
  }

  #makeServer(): Server {
    const accept = (socket: Socket): void => this.#accept(socket);
    if (this.#credentials === null) return createServer({ noDelay: true }, accept);
    const server = createTlsServer(
      {
        ...this.#credentials,
        minVersion: "TLSv1.3",
        requestCert: true,
        rejectUnauthorized: true,
        handshakeTimeout: this.#options.limits.handshakeMsMax,
        noDelay: true,
      },
      accept,
    );
    server.on("tlsClientError", (cause, socket) => {
      const text = `a connection${socket.remoteAddress === undefined ? "" : ` from ${socket.remoteAddress}`} was refused: ${handshakeFailureText(cause, socket)}`;
      this.#refused(new HandshakeError("certificate", text));
    });
    // A connection counts even before its TLS handshake.
    server.on("connection", (socket: Socket) => this.#pending.admit(socket));
    return server;
  }

  #accept(socket: Socket): void {
    if (!(socket instanceof TLSSocket) && !this.#pending.admit(socket)) return;
    socket.on("error", () => undefined);
    this.#read(socket, null, (hello, splitter) => {
      const refusal = this.#refusalOf(hello, socket, null);
      if (refusal !== null) {
        socket.end(greetingOf({ kind: "refused", reason: refusal.reason, message: refusal.message }));
        throw refusal;
      }
      this.#pending.identified(socket);
      socket.write(greetingOf(this.#hello(hello.from, hello.session)));
      return this.#open(socket, splitter, hello);
    });
  }

  #hello(to: NodeId, session: number): Hello {
    const { cluster, self, directory, directories, features = featureNames } = this.#options;
    const channels = channelsAnnouncing(this.#options.channels, features);
    const info = directories.info();
    return { kind: "hello", protocol: wireProtocol, cluster, from: self, to, directory, session, channels, ...info };
  }

  /** Reads a greeting, then messages. `callee` is the member that this node connected to, or null. */
  #read(socket: Socket, callee: NodeId | null, greeted: (hello: Hello, splitter: FrameSplitter) => PeerSession): void {
    const splitter = new FrameSplitter(helloBytesMax);
    let session: PeerSession | null = null;
    const onFrame = (bytes: Uint8Array, from: number, to: number): void => {
      if (session !== null) return session.take(bytes, from, to);
      const greeting = readGreeting(bytes, from, to);
      if (greeting.kind === "refused") throw refusedBy(callee, greeting);
      session = greeted(greeting, splitter);
    };
    const over = (): void => {
      splitter.stop();
      if (session !== null) session.end();
      else socket.destroy();
    };
    socket.on("data", (chunk: Buffer) => {
      this.counts.bytesReceived += chunk.length;
      if (session !== null) session.lastReceivedMs = performance.now();
      try {
        splitter.push(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length), onFrame);
      } catch (error) {
        splitter.stop();
        if (error instanceof HandshakeError) this.#refused(error);
        else if (error instanceof FrameError) this.#refused(new HandshakeError("protocol", error.message));
        else throw error;
        // If a refusal is still being sent, keep the socket open for it.
        if (session !== null || !socket.writableEnded) over();
      }
    });
    socket.once("end", over);
    socket.once("close", over);
  }

  #refused(error: HandshakeError): void {
    if (this.#closed) return;
    // All refusals are counted, but not all are logged.
    this.counts.connectionsRefused++;
    const lasts = this.#refusals.add(error);
    const callee = error.peer === null ? undefined : this.#callees.get(error.peer);
    if (callee !== undefined && lasts) callee.isRefused = true;
    if (error.isByPeer && error.peer !== null) this.#options.directories.refusedBy(error.peer, error.reason);
  }

  /** Ends the session with a former member. A removed member receives the reason. */
  #dismiss(peer: NodeId, session: PeerSession): void {
    if (this.#removed.has(peer)) session.refuse(removedRefusal(peer));
    session.end();
  }

  /** Why the sender of a greeting is refused, or null. `expected` is the member that this node connected to. */
  #refusalOf(hello: Hello, socket: Socket, expected: NodeId | null): HandshakeError | null {
    const { cluster, self, directories, needed = new Set() } = this.#options;
    const { from } = hello;
    const refuse = (reason: RefusalReason, message: string): HandshakeError =>
      new HandshakeError(reason, message, from);
    if (!supportsProtocol(wireProtocol, hello))
      return refuse("protocol", `the peer uses protocol ${hello.protocol}, this node ${wireProtocol}`);
    if (hello.cluster !== cluster) return refuse("cluster", `this is not cluster ${JSON.stringify(hello.cluster)}`);
    if (hello.to !== self) return refuse("member", `this is member ${self}, not ${hello.to}`);
    if (this.#removed.has(from)) return refuse("removed", removedRefusal(from).message);
    const isExpected = expected === null ? this.#addresses.has(from) && from < self : from === expected;
    if (!isExpected) return refuse("member", `member ${from} is not expected here`);
    const wrong = certificateFault(socket, cluster, from);
    if (wrong !== null) return refuse("certificate", wrong);
    const announced = featuresAmong(hello.channels);
    const missing = [...needed].filter((name) => !announced.includes(name));
    if (missing.length > 0)
      return refuse(
        "protocol",
        `member ${from} runs an older release, which cannot read the log (it does not know ${missing.join(", ")}): start the release of the other members`,
      );
    const refusal = directories.refusalOf(hello);
    if (refusal !== null) return refuse(refusal.reason, refusal.message);
    if (expected === null && hello.session <= (this.#last.get(from) ?? -1))
      return refuse("protocol", `session ${hello.session} of member ${from} is not new`);
    return null;
  }

  #open(socket: Socket, splitter: FrameSplitter, hello: Hello): PeerSession {
    const { onMessage, onSession, onEvent, directories, limits, channels } = this.#options;
    const { from, session: number } = hello;
    this.#refusals.forget(from);
    // The peer knows that the old connection is closed; this node may not have noticed yet.
    this.#sessions.get(from)?.end();
    this.#last.set(from, number);
    const features = featuresAmong(hello.channels);
    this.#features.set(from, features);
    const own = new Map(channels.map((name, channel) => [name, channel]));
    const session = new PeerSession(
      { peer: from, number, socket, splitter, channels: hello.channels.map((name) => own.get(name) ?? -1) },
      {
        message: onMessage,
        ended: (ended) => {
          if (this.#sessions.get(from) === ended) this.#sessions.delete(from);
          onEvent({ kind: "session ended", peer: from, session: number });
          onSession("ended", from, number);
        },
        overflow: (_ended, bytes) => onEvent({ kind: "queue overflow", peer: from, bytes }),
      },
      limits,
      this.counts,
    );
    this.#sessions.set(from, session);
    onEvent({ kind: "session opened", peer: from, session: number, features });
    onSession("opened", from, number);
    directories.sessionOpened(hello);
    return session;
  }

  /** Connects to a member. When the connection is closed or has failed, reconnects after a delay. */
  #call(peer: NodeId, callee: Callee): void {
    const call: Call = { ending: new AbortController(), hasGreeted: false };
    callee.timer = null;
    callee.call = call;
    void this.#link(peer, callee, call).then((isGreeted) => this.#callAgain(peer, callee, isGreeted));
  }

  /** Resolves when the connection is closed or has failed, with whether the member sent a greeting. */
  async #link(peer: NodeId, callee: Callee, call: Call): Promise<boolean> {
    const { signal } = call.ending;
    const openMs = timerMs(this.#options.limits.handshakeMsMax);
    const late = setTimeout(() => call.ending.abort(), openMs);
    try {
      const address = callee.addresses[callee.at % callee.addresses.length]!;
      // A member that is down is not reported.
      const opened = await openSocket(address, signal, openMs).catch(() => null);
      if (opened === null) return false;
      opened.setNoDelay(true);
      return await this.#greet(peer, callee, call, withTls(opened, this.#credentials), () => clearTimeout(late));
    } finally {
      clearTimeout(late);
    }
  }

  /** Exchanges greetings on a new connection. Resolves when it is closed, with whether the member sent a greeting. */
  #greet(peer: NodeId, callee: Callee, call: Call, socket: Socket, isLinked: () => void): Promise<boolean> {
    let isGreeted = false;
    const takeBack = onAbort(call.ending.signal, () => socket.destroy());
    socket.on("error", (cause) => {
      // A broken connection is not reported, but a problem with a certificate is.
      if (!isUnreachable(cause))
        this.#refused(
          new HandshakeError("certificate", `cannot connect to member ${peer}: ${handshakeFailureText(cause)}`, peer),
        );
    });
    const number = this.#options.incarnation * sessionsPerBoot + this.#calls++;
    this.#read(socket, peer, (hello, splitter) => {
      isGreeted = true;
      const refusal = this.#refusalOf(hello, socket, peer);
      if (refusal !== null) {
        // The peer has accepted the hello, and otherwise would only see the session end.
        socket.end(lateRefusalOf({ kind: "refused", reason: refusal.reason, message: refusal.message }));
        throw refusal;
      }
      if (hello.session !== number)
        throw new HandshakeError("protocol", "the peer responded for another session", peer);
      isLinked();
      callee.attempts = 0;
      return this.#open(socket, splitter, hello);
    });
    const greet = (): void => {
      call.hasGreeted = true;
      socket.write(greetingOf(this.#hello(peer, number)));
    };
    if (this.#credentials === null) greet();
    else socket.once("secureConnect", greet);
    return new Promise((resolve) => {
      socket.once("close", () => {
        takeBack();
        resolve(isGreeted);
      });
    });
  }

  /** Schedules the next connection after one was closed or has failed. */
  #callAgain(peer: NodeId, callee: Callee, isGreeted: boolean): void {
    const { reconnectMsMin, reconnectMsMax } = this.#options.limits;
    callee.call = null;
    if (this.#callees.get(peer) !== callee) return;
    if (!isGreeted) callee.at++;
    const waitMs = callee.isRefused
      ? refusedPauses * reconnectMsMax
      : Math.min(reconnectMsMax, reconnectMsMin * 2 ** Math.min(callee.attempts++, 20));
    callee.isRefused = false;
    callee.timer = setTimeout(() => this.#call(peer, callee), timerMs(waitMs * (0.5 + Math.random() / 2)));
    callee.timer.unref();
  }

  #forget(peer: NodeId, callee: Callee): void {
    this.#callees.delete(peer);
    if (callee.timer !== null) clearTimeout(callee.timer);
    if (this.#sessions.get(peer) === undefined) callee.call?.ending.abort();
  }

  #sendHeartbeats(): void {
    const now = performance.now();
    for (const session of [...this.#sessions.values()]) session.checkLiveness(now);
  }
}

const removedRefusal = (peer: NodeId): Refusal => ({
  kind: "refused",
  reason: "removed",
  message: `member ${peer} was removed from this cluster`,
});
