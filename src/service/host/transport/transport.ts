import type { Socket } from "node:net";
import { isDeepStrictEqual } from "node:util";
import type { NodeId } from "../../../model/index.ts";
import type { Address } from "../address.ts";
import type { HandshakeError } from "../errors.ts";
import { timerMs } from "../timers/timer-limit.ts";
import type { Credentials } from "../tls/credentials.ts";
import { featureNames, featuresAmong, introductionsFeature } from "./features.ts";
import type { FrameSplitter } from "./frame-splitter.ts";
import { Handshake, removedRefusal } from "./handshake.ts";
import { type Introduction, introductionsOf, logged, type MemberOptions, withIntroduced } from "./introductions.ts";
import { PeerDialer } from "./peer-dialer.ts";
import { PeerListener } from "./peer-listener.ts";
import { PeerSession, type TransportCounts } from "./peer-session.ts";
import { remoteAddressOf, repeatTopic } from "./remote-address.ts";
import { RepeatSummary } from "./repeat-summary.ts";
import type { TransportEvent, TransportOptions } from "./transport-options.ts";
import { type Hello, introductionsChannel } from "./wire.ts";

const closeMsMax = 1_000;
/** How often the same refusal is reported before it is summarized. */
const reportsMax = 5;

/** Reasons that persist until an operator intervenes. */
const lastingReasons: ReadonlySet<string> = new Set([
  "cluster",
  "member",
  "certificate",
  "directory",
  "older copy",
  "older release",
  "removed",
]);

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
  readonly #handshake: Handshake;
  readonly #listener: PeerListener;
  readonly #dialer: PeerDialer;
  readonly #sessions = new Map<NodeId, PeerSession>();
  /** The features that each member announced last, kept while it is disconnected. */
  readonly #features = new Map<NodeId, readonly string[]>();
  readonly #unflushed: PeerSession[] = [];
  readonly #heartbeat: NodeJS.Timeout;
  #addresses: ReadonlyMap<NodeId, Address> = new Map();
  #memberOptions: MemberOptions = {};
  /** The latest list of each member. */
  readonly #introduced = new Map<NodeId, readonly Introduction[]>();
  #credentials: Credentials | null;
  /** The latest lasting refusal for each member that is not connected, by either side. */
  readonly #refusals = new Map<NodeId, string>();
  readonly #reports = new RepeatSummary<TransportEvent>(reportsMax, (event, repeats) =>
    this.#options.onEvent(repeats === undefined ? event : { ...event, repeats }),
  );
  #closed = false;

  constructor(options: TransportOptions) {
    this.#options = options;
    this.#credentials = options.credentials;
    const onRefused = (error: HandshakeError, incoming?: Socket): void => this.#refused(error, incoming);
    this.#handshake = new Handshake(options, this.counts, {
      onAccepted: (socket, splitter, hello) => this.#open(socket, splitter, hello),
      onRefused,
    });
    this.#listener = new PeerListener(options, this.#handshake, onRefused);
    this.#dialer = new PeerDialer({
      self: options.self,
      limits: options.limits,
      handshake: this.#handshake,
      credentials: () => this.#credentials,
      hasSession: (peer) => this.#sessions.has(peer),
      onRefused,
      onFailed: (peer, address, why) => options.observer?.onDialFailed(peer, address, why),
    });
    const { silenceMsMax } = options.limits;
    this.#heartbeat = setInterval(() => this.#sendHeartbeats(), timerMs(silenceMsMax / 3)).unref();
  }

  /** Number of open sessions. */
  get sessionsOpen(): number {
    return this.#sessions.size;
  }

  /**
   * The features that a member announced in its latest greeting; none if it was never seen. They are kept after the
   * session ends, since otherwise one stopped member would disable new features. That is safe for messages, because
   * each session begins with a new greeting. But log entries and snapshots outlive a session, and a member may return
   * with an older release. So this node refuses members that lack a feature that its data needs (`needed`).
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

  /** Starts to listen. Returns the address with the actual port. @throws ListenError. */
  listen(address: Address): Promise<Address> {
    return this.#listener.listen(address);
  }

  /** Why members are not connected. A member that is only unreachable is not included. */
  get refusals(): ReadonlyMap<NodeId, string> {
    return this.#refusals;
  }

  /** Sets the members to connect to. Sessions with other members end. */
  setAddresses(addresses: ReadonlyMap<NodeId, Address>, options: MemberOptions = {}): void {
    const before = this.#introductions;
    this.#addresses = addresses;
    this.#memberOptions = options;
    for (const peer of this.#introduced.keys()) if (!addresses.has(peer)) this.#introduced.delete(peer);
    this.#connectMembers();
    if (isDeepStrictEqual(before, this.#introductions)) return;
    for (const session of [...this.#sessions.values()]) this.#introduceTo(session);
  }

  get #introductions(): readonly Introduction[] {
    return introductionsOf(this.#addresses, this.#memberOptions);
  }

  get #usesIntroductions(): boolean {
    const { features = featureNames } = this.#options;
    return features.includes(introductionsFeature);
  }

  #introduceTo(session: PeerSession): void {
    if (this.#memberOptions[logged] === undefined || !this.#usesIntroductions) return;
    session.send(introductionsChannel, null, this.#introductions);
    session.flush();
  }

  /** An introduced member can't introduce others, or two removed members could keep each other connected. */
  #onIntroduced(peer: NodeId, members: readonly Introduction[]): void {
    if (this.#closed || !this.#addresses.has(peer) || !this.#usesIntroductions) return;
    this.#introduced.set(peer, members);
    this.#connectMembers();
  }

  #connectMembers(): void {
    const { removed = new Set() } = this.#memberOptions;
    const introduced = [...this.#introduced.values()].flat();
    const addresses = withIntroduced(this.#addresses, this.#memberOptions, introduced);
    this.#handshake.setMembers(addresses, removed);
    for (const [peer, session] of [...this.#sessions]) {
      if (addresses.has(peer)) continue;
      if (removed.has(peer)) session.refuse(removedRefusal(peer));
      session.end();
    }
    // Forget the features of removed members: a member that is added again may be another process.
    for (const peer of this.#features.keys()) if (!addresses.has(peer)) this.#features.delete(peer);
    for (const peer of [...this.refusals.keys()]) if (!addresses.has(peer)) this.#refusals.delete(peer);
    this.#dialer.setAddresses(addresses);
  }

  /** Sends new greetings in new sessions, after their content has changed. Without `peer`, to all members. */
  greetAgain(peer?: NodeId): void {
    for (const [other, session] of [...this.#sessions]) if (peer === undefined || peer === other) session.end();
    this.#dialer.reconnect(peer);
  }

  /** Sends a message in the session with `to`. Without a session the message is lost. */
  send(to: NodeId, channel: number, keys: readonly number[] | null, body: unknown): void {
    const session = this.#sessions.get(to);
    if (session === undefined) {
      this.counts.messagesDropped++;
      this.#options.observer?.onSendFailed(to);
    } else if (session.send(channel, keys, body)) this.#unflushed.push(session);
  }

  /** Sends the messages of this iteration of the event loop. */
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
    this.#listener.setCredentials(credentials);
    return true;
  }

  /** Ends all sessions. If `graceful`, pending messages are sent first. */
  async close(graceful: boolean): Promise<void> {
    this.#closed = true;
    this.#reports.flush();
    clearInterval(this.#heartbeat);
    this.#dialer.close();
    const listening = this.#listener.close();
    for (const session of graceful ? this.#sessions.values() : []) session.announceStop();
    await Promise.all(
      [...this.#sessions.values()].map((session) => (graceful ? session.finish(closeMsMax) : session.end())),
    );
    await listening;
  }

  #refused(error: HandshakeError, incoming: Socket | undefined): void {
    if (this.#closed) return;
    this.counts.connectionsRefused++;
    const lastingPeer = lastingReasons.has(error.reason) ? error.peer : null;
    if (lastingPeer !== null) this.#refusals.set(lastingPeer, error.message);
    const address = incoming && remoteAddressOf(incoming);
    const event = { kind: "connection refused", error, ...(address && { address }) } as const;
    this.#reports.add(repeatTopic(error.message, address), event);
    if (lastingPeer !== null) this.#dialer.backOff(lastingPeer);
    if (error.isByPeer && error.peer !== null) this.#options.directories.refusedBy(error.peer, error.reason);
  }

  #open(socket: Socket, splitter: FrameSplitter, hello: Hello): PeerSession {
    const { onMessage, onSession, onEvent, directories, limits, channels } = this.#options;
    const { from, session: number } = hello;
    this.#refusals.delete(from);
    // End the old session. A peer that connects again knows that the old connection is closed, but this node may not
    // have noticed yet.
    this.#sessions.get(from)?.end();
    const features = featuresAmong(hello.channels);
    this.#features.set(from, features);
    const own = new Map(channels.map((name, channel) => [name, channel]));
    const session = new PeerSession(
      { peer: from, number, socket, splitter, channels: hello.channels.map((name) => own.get(name) ?? -1) },
      {
        message: onMessage,
        introduced: (peer, members) => this.#onIntroduced(peer, members),
        pingAnswered: (peer, ms) => this.#options.observer?.onRoundTrip(peer, ms),
        ended: (ended) => {
          if (this.#sessions.get(from) === ended) this.#sessions.delete(from);
          const { silentMs, isPeerStopping } = ended;
          const cause = { ...(silentMs !== null && { silentMs }), ...(isPeerStopping && { isPlanned: true }) };
          onEvent({ kind: "session ended", peer: from, session: number, ...cause });
          onSession("ended", from, number);
        },
        overflow: (_ended, bytes) => onEvent({ kind: "queue overflow", peer: from, bytes }),
        tooLarge: (_ended, bytes) => {
          // The module sends the same message again in every new session.
          const event = { kind: "message too large", peer: from, bytes, bytesMax: limits.frameBytesMax } as const;
          this.#reports.add(`${event.kind} ${from}`, event);
        },
      },
      limits,
      this.counts,
    );
    this.#sessions.set(from, session);
    onEvent({ kind: "session opened", peer: from, session: number, features });
    onSession("opened", from, number);
    directories.sessionOpened(hello);
    this.#introduceTo(session);
    return session;
  }

  #sendHeartbeats(): void {
    const now = performance.now();
    for (const session of [...this.#sessions.values()]) {
      if (this.#options.observer !== undefined) session.ping(now);
      session.checkLiveness(now);
    }
  }
}
