import type { NodeId } from "../../../model/index.ts";
import type { Address, SessionNews } from "../../host/index.ts";
import { nameLookups } from "../../host/names/name-lookups.ts";
import { handshakeFailureText } from "../../host/transport/handshake-failure.ts";
import { silenceText } from "../../host/transport/open-socket.ts";
import type { OperatorAnswer } from "../../wire/client-protocol.ts";
import { addressText } from "../../wire/configuration-fields.ts";
import { livenessCheckMs } from "../../wire/frame-socket.ts";
import type { Connector, LinkEvents, ReplicaLink } from "./replica-link.ts";

/** Receives the events of the connections. */
export interface ConnectionListener {
  readonly onSession: (change: SessionNews) => void;
  readonly onMessage: (from: NodeId, message: unknown) => void;
  readonly onOperatorAnswer: (from: NodeId, answer: OperatorAnswer) => void;
}

interface Server {
  readonly member: NodeId;
  /** Possible addresses, the best first. Tried in turn. */
  addresses: readonly Address[];
  /** The current address. */
  address: Address;
  link: ReplicaLink | null;
  /** Whether the greetings were exchanged. */
  isOpen: boolean;
  /** The features in its latest greeting. */
  features: readonly string[];
  session: number;
  backOffMs: number;
  timer: NodeJS.Timeout | undefined;
  /** Start of the current series of failed attempts; null while connected. */
  failingSinceMs: number | null;
  /** The error of the last failed attempt, with its address. */
  lastFailure: { readonly address: Address; readonly error: Error } | null;
}

const backOffMsMin = 20;
/**
 * The longest back-off. It is short, since the network may recover at any time. The actual delay is up to twice as
 * long.
 */
const backOffMsMax = 350;
/**
 * The longest back-off for a replica that accepts connections and then closes them, since each attempt costs it a
 * handshake.
 */
const refusedBackOffMsMax = 1_000;
/** The time limit for connecting to one address, if the replica has other addresses to try. */
const dialMsOfSeveral = 2_000;
/**
 * After a connection fails, the client retries the same address for this long before it tries the next. The replica is
 * probably restarting, and its other addresses may not be reachable for clients.
 */
const restartMs = 1_000;
/** Time for the replica to close its side of a connection. */
const closeMsMax = 300;

const serverAt = (member: NodeId, addresses: readonly Address[]): Server => ({
  member,
  addresses,
  address: addresses[0]!,
  link: null,
  isOpen: false,
  features: [],
  session: 0,
  backOffMs: backOffMsMin,
  timer: undefined,
  failingSinceMs: null,
  lastFailure: null,
});

const failureText = ({ address, lastFailure }: Server): string =>
  lastFailure === null
    ? `${addressText(address)} (${silenceText(address)})`
    : `${addressText(lastFailure.address)} (${handshakeFailureText(lastFailure.error)})`;

/** Keeps a connection to each reachable replica, and reconnects when one ends. */
export class ServerConnections {
  readonly #servers = new Map<NodeId, Server>();
  readonly #connector: Connector;
  readonly #listener: ConnectionListener;
  /** Aborted when the connections are closed. */
  readonly #closing = new AbortController();
  /** Called when a connection ends while all of them are closing. */
  #onEnded: () => void = () => undefined;
  readonly #livenessTimer: NodeJS.Timeout;

  constructor(addresses: ReadonlyMap<NodeId, readonly Address[]>, connector: Connector, listener: ConnectionListener) {
    this.#connector = connector;
    this.#listener = listener;
    for (const [member, candidates] of addresses) this.#servers.set(member, serverAt(member, candidates));
    this.#livenessTimer = setInterval(() => {
      for (const { link } of this.#servers.values()) link?.checkLiveness();
    }, livenessCheckMs).unref();
  }

  /** Connects to every replica. */
  start(): void {
    for (const server of this.#servers.values()) this.#connect(server);
  }

  /** Updates the set of replicas. Connects to new ones, and disconnects from removed ones. */
  setMembers(addresses: ReadonlyMap<NodeId, readonly Address[]>): void {
    for (const [member, { timer, link }] of this.#servers) {
      if (addresses.has(member)) continue;
      clearTimeout(timer);
      this.#servers.delete(member);
      link?.close();
    }
    for (const [member, candidates] of addresses) {
      const known = this.#servers.get(member);
      if (known !== undefined) {
        known.addresses = candidates;
        continue;
      }
      const server = serverAt(member, candidates);
      this.#servers.set(member, server);
      this.#connect(server);
    }
  }

  /** The current address of each replica. */
  get addresses(): ReadonlyMap<NodeId, Address> {
    return new Map([...this.#servers.values()].map(({ member, address }) => [member, address]));
  }

  /** Whether the connection to some replica waits for the first lookup of its name. */
  get awaitsLookup(): boolean {
    return [...this.#servers.values()].some(({ address }) => nameLookups.isNew(address.host));
  }

  /** Whether a replica is connected. */
  isOpen(member: NodeId): boolean {
    return this.#servers.get(member)?.isOpen === true;
  }

  /** Sends a message to a replica. Returns false if it is not connected. */
  send(member: NodeId, message: unknown): boolean {
    const server = this.#servers.get(member);
    if (server?.isOpen !== true) return false;
    server.link?.send(message);
    return true;
  }

  /** Stops reading from a replica. */
  pause(member: NodeId): void {
    this.#servers.get(member)?.link?.pause();
  }

  /** Continues reading from a replica. */
  resume(member: NodeId): void {
    this.#servers.get(member)?.link?.resume();
  }

  /** Ends the connection to a replica, and opens a new one. */
  reconnect(member: NodeId): void {
    this.#servers.get(member)?.link?.destroy(new Error("reconnecting"));
  }

  /** Sends buffered messages now, at the end of an iteration of the event loop. */
  flush(): void {
    for (const { link } of this.#servers.values()) link?.flush();
  }

  /** The connected replicas. */
  get open(): readonly NodeId[] {
    return [...this.#servers.values()].filter(({ isOpen }) => isOpen).map(({ member }) => member);
  }

  /**
   * The features that a replica announced on this connection. A message that needs a negotiated feature is sent only to
   * a replica that has it.
   */
  featuresOf(member: NodeId): readonly string[] {
    return this.#servers.get(member)?.features ?? [];
  }

  /** For each replica that is not connected: its address and the last error. */
  get failures(): ReadonlyMap<NodeId, string> {
    const unreached = [...this.#servers.values()].filter(({ isOpen }) => !isOpen);
    return new Map(unreached.map((server) => [server.member, failureText(server)]));
  }

  /** Closes all connections after sending what is buffered. Takes at most `closeMsMax`. */
  close(): Promise<void> {
    this.#closing.abort();
    clearInterval(this.#livenessTimer);
    for (const { timer, link } of this.#servers.values()) {
      clearTimeout(timer);
      link?.close();
    }
    return new Promise((resolve) => {
      // A paused replica does not close its side.
      const late = setTimeout(() => {
        for (const { link } of this.#servers.values()) link?.destroy();
      }, closeMsMax);
      this.#onEnded = () => {
        if ([...this.#servers.values()].some(({ link }) => link !== null)) return;
        clearTimeout(late);
        resolve();
      };
      this.#onEnded();
    });
  }

  get #closed(): boolean {
    return this.#closing.signal.aborted;
  }

  #connect(server: Server): void {
    const { member, address, addresses } = server;
    const timeoutMs = addresses.length > 1 ? dialMsOfSeveral : undefined;
    const events: LinkEvents = {
      onOpen: (features) => this.#opened(server, features),
      onMessage: (message) => this.#onMessage(server, message),
      onEnd: (error) => this.#ended(server, error),
    };
    this.#connector({ member, address, signal: this.#closing.signal, timeoutMs }, events).then(
      (link) => {
        if (this.#isOver(server)) link.destroy();
        else server.link = link;
      },
      (error: Error) => this.#failed(server, error, backOffMsMax),
    );
  }

  #isOver(server: Server): boolean {
    return this.#closed || this.#servers.get(server.member) !== server;
  }

  #opened(server: Server, features: readonly string[]): void {
    server.isOpen = true;
    server.features = features;
    server.backOffMs = backOffMsMin;
    server.failingSinceMs = null;
    server.lastFailure = null;
    this.#listener.onSession({ kind: "opened", peer: server.member, session: ++server.session });
  }

  #onMessage(server: Server, value: unknown): void {
    const { kind } = value as { readonly kind?: unknown };
    if (kind === "report" || kind === "done" || kind === "failed")
      this.#listener.onOperatorAnswer(server.member, value as OperatorAnswer);
    else this.#listener.onMessage(server.member, value);
  }

  #ended(server: Server, error: Error | null): void {
    server.link = null;
    const wasOpen = server.isOpen;
    server.isOpen = false;
    if (wasOpen && !this.#closed)
      this.#listener.onSession({ kind: "ended", peer: server.member, session: server.session });
    const wasLost = wasOpen && error !== null;
    this.#failed(
      server,
      error ?? new Error("closed by the replica: it stopped, has too many clients, or does not trust this certificate"),
      wasLost ? backOffMsMax : refusedBackOffMsMax,
    );
    this.#onEnded();
  }

  #failed(server: Server, error: Error, backOffMsMost: number): void {
    server.lastFailure = { address: server.address, error };
    if (this.#isOver(server)) return;
    const { addresses, address } = server;
    const nowMs = performance.now();
    server.failingSinceMs ??= nowMs;
    // If the current address is no longer in the list, its index is -1, so the best one is next.
    if (nowMs > server.failingSinceMs + restartMs)
      server.address = addresses[(addresses.indexOf(address) + 1) % addresses.length]!;
    // Random delay of up to twice the back-off, so that many clients do not reconnect at the same time.
    server.timer = setTimeout(() => this.#connect(server), server.backOffMs * (1 + Math.random()));
    server.backOffMs = Math.min(2 * server.backOffMs, backOffMsMost);
  }
}
