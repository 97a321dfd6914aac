import type { Socket } from "node:net";
import type { NodeId } from "../../../model/index.ts";
import type { Address } from "../address.ts";
import { FrameError, HandshakeError, type RefusalReason } from "../errors.ts";
import { hasDirectoryInfo } from "./directory-info.ts";
import { channelsAnnouncing, featureNames, featuresAmong, lacksRequiredFeature } from "./features.ts";
import { FrameSplitter } from "./frame-splitter.ts";
import type { PeerSession, TransportCounts } from "./peer-session.ts";
import { certificateFault } from "./peer-tls.ts";
import type { TransportOptions } from "./transport-options.ts";
import { tooOldText } from "./upgrade-window.ts";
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

/** Upper bound for the number of sessions in one boot of a node. */
const sessionsPerBoot = 2 ** 20;

export const removedRefusal = (peer: NodeId): Refusal => ({
  kind: "refused",
  reason: "removed",
  message: `member ${peer} was removed from this cluster`,
});

/** `incoming` is the connection, if the other side has opened it. */
export type RefusalListener = (error: HandshakeError, incoming?: Socket) => void;

export interface HandshakeEvents {
  /** Both sides have accepted each other. Returns the session that receives the later frames. */
  readonly onAccepted: (socket: Socket, splitter: FrameSplitter, hello: Hello) => PeerSession;
  /** One side refused the other, or the peer sent a malformed frame. */
  readonly onRefused: RefusalListener;
}

/** The progress of an outgoing handshake. */
export interface HandshakeProgress {
  /** The peer's greeting has arrived. It may still be refused. */
  readonly onResponse: () => void;
  /** The peer's greeting is valid, and the session starts. */
  readonly onAccepted: () => void;
}

/**
 * Turns connections into sessions. The node that connects sends a greeting with a new session number, and the other one
 * responds with its own greeting. Each side checks protocol, cluster, member, certificate, features and data directory.
 */
export class Handshake {
  readonly #options: TransportOptions;
  readonly #counts: TransportCounts;
  readonly #events: HandshakeEvents;
  /** The number of the latest session with each member. */
  readonly #lastSessions = new Map<NodeId, number>();
  #addresses: ReadonlyMap<NodeId, readonly Address[]> = new Map();
  #removed: ReadonlySet<NodeId> = new Set();
  #initiated = 0;

  constructor(options: TransportOptions, counts: TransportCounts, events: HandshakeEvents) {
    this.#options = options;
    this.#counts = counts;
    this.#events = events;
  }

  /** Sets the members that may connect, and those that are refused as removed. */
  setMembers(addresses: ReadonlyMap<NodeId, readonly Address[]>, removed: ReadonlySet<NodeId>): void {
    this.#addresses = addresses;
    this.#removed = removed;
  }

  /** Waits for the greeting on an incoming connection, and responds to it. */
  respond(socket: Socket, onIdentified: () => void): void {
    this.#read(socket, null, (hello) => {
      const refusal = this.#refusalOf(hello, socket, null);
      if (refusal !== null) {
        socket.end(greetingOf({ kind: "refused", reason: refusal.reason, message: refusal.message }));
        throw refusal;
      }
      onIdentified();
      socket.write(greetingOf(this.#hello(hello.from, hello.session)));
    });
  }

  /** Prepares an outgoing connection. Returns the function that sends the greeting, for when the socket is ready. */
  initiate(socket: Socket, peer: NodeId, progress: HandshakeProgress): () => void {
    const session = this.#options.incarnation * sessionsPerBoot + this.#initiated++;
    this.#read(socket, peer, (hello) => {
      progress.onResponse();
      const refusal = this.#refusalOf(hello, socket, peer);
      if (refusal !== null) {
        // Send the reason. The peer has already accepted this node's hello, so it would otherwise only see the session
        // end.
        socket.end(lateRefusalOf({ kind: "refused", reason: refusal.reason, message: refusal.message }));
        throw refusal;
      }
      if (hello.session !== session)
        throw new HandshakeError("protocol", "the peer responded for another session", peer);
      progress.onAccepted();
    });
    return () => void socket.write(greetingOf(this.#hello(peer, session)));
  }

  #hello(to: NodeId, session: number): Hello {
    const { cluster, self, directory, directories, features = featureNames } = this.#options;
    const channels = channelsAnnouncing(this.#options.channels, features);
    const info = directories.info();
    return { kind: "hello", protocol: wireProtocol, cluster, from: self, to, directory, session, channels, ...info };
  }

  /** Reads a greeting, then messages. `expected` is the member that this node connected to. `check` throws to refuse. */
  #read(socket: Socket, expected: NodeId | null, check: (hello: Hello) => void): void {
    const splitter = new FrameSplitter(helloBytesMax);
    let session: PeerSession | null = null;
    const onFrame = (bytes: Uint8Array, from: number, to: number): void => {
      if (session !== null) return session.take(bytes, from, to);
      const greeting = readGreeting(bytes, from, to);
      if (greeting.kind === "refused") throw refusedBy(expected, greeting);
      check(greeting);
      this.#lastSessions.set(greeting.from, greeting.session);
      session = this.#events.onAccepted(socket, splitter, greeting);
    };
    const end = (): void => {
      splitter.stop();
      if (session !== null) session.end();
      else socket.destroy();
    };
    socket.on("data", (chunk: Buffer) => {
      this.#counts.bytesReceived += chunk.length;
      if (session !== null) session.lastReceivedMs = performance.now();
      try {
        splitter.push(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length), onFrame);
      } catch (error) {
        splitter.stop();
        const incoming = expected === null ? socket : undefined;
        if (error instanceof HandshakeError) this.#events.onRefused(error, incoming);
        else if (error instanceof FrameError)
          this.#events.onRefused(new HandshakeError("protocol", error.message), incoming);
        else throw error;
        // If a refusal is still being sent, keep the socket open for it.
        if (session !== null || !socket.writableEnded) end();
      }
    });
    socket.once("end", end);
    socket.once("close", end);
  }

  /** Why the sender of a greeting is refused, or null. `expected` is the member that this node connected to. */
  #refusalOf(hello: Hello, socket: Socket, expected: NodeId | null): HandshakeError | null {
    const { cluster, self, directories, features, needed = new Set() } = this.#options;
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
    if (lacksRequiredFeature(announced, features)) return refuse("older release", `member ${from} ${tooOldText}`);
    const missing = [...needed].filter((name) => !announced.includes(name));
    if (missing.length > 0)
      return refuse(
        "older release",
        `member ${from} runs an older release, which cannot read the log (it lacks the feature "${missing.join('", "')}"): upgrade that member`,
      );
    // Checked after the release, so that a peer whose greeting lacks these fields learns the upgrade step.
    if (!hasDirectoryInfo(hello)) return refuse("protocol", `member ${from} does not describe its data directory`);
    const refusal = directories.refusalOf(hello);
    if (refusal !== null) return refuse(refusal.reason, refusal.message);
    if (expected === null && hello.session <= (this.#lastSessions.get(from) ?? -1))
      return refuse("protocol", `session ${hello.session} of member ${from} is not new`);
    return null;
  }
}
