import type { NodeId } from "../../model/index.ts";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import type { Random } from "../process/random.ts";
import { type Addresses, isLoopback } from "./addresses.ts";
import { Connection, type Endpoint, type Payload, type Segment, type Wire } from "./connection.ts";
import type { KernelSite } from "./connection-timer.ts";
import { Conversation } from "./conversation.ts";

/** What the hosts of one run share. */
export interface Network {
  readonly engine: BoxEngine;
  readonly addresses: Addresses;
  readonly windowBytes: number;
  /** By host. */
  readonly stacks: TcpStack[];
  /** Sees each write of a process. */
  wrote(node: NodeId, connection: Connection, bytes: Uint8Array): void;
  /** One in this many segments is split in two; 0 for none. */
  readonly splitEvery: number;
  /** By the number of the connection. Entries are undefined unless the run is traced. */
  readonly conversations: (Conversation | undefined)[];
  /** Called before data takes effect. A fault may break or stall the connection here. */
  beforeData(node: NodeId, connection: Connection): void;
}

/** An endpoint on `::` also takes connections over IPv4, unless it is marked. */
interface Binding extends Endpoint {
  readonly isIpv6Only?: boolean;
}

export interface Listener extends Binding {
  accept(connection: Connection): void;
}

const firstEphemeralPort = 32_768;

/** Whether connections to an address reach a socket. */
const covers = ({ address, isIpv6Only }: Binding, wanted: string): boolean =>
  address === wanted ||
  (wanted.includes(":") ? address === "::" : address === "0.0.0.0" || (address === "::" && isIpv6Only !== true));

/** The connections and listening sockets of one host. */
export class TcpStack {
  /** Closed connections stay, because late segments must find out what became of them. */
  readonly connections: Map<number, Connection> = new Map();
  readonly #network: Network;
  readonly #node: NodeId;
  readonly #wire: Wire;
  /** By host: until when no segment from here gets there. */
  readonly #cutUntilUs: number[];
  #offUntilUs = 0;
  #listeners: Listener[] = [];
  #ports = 0;

  constructor(network: Network, node: NodeId, random: Random, site: KernelSite) {
    const { engine, addresses, windowBytes, splitEvery } = network;
    network.stacks[node] = this;
    this.#cutUntilUs = addresses.names.map(() => 0);
    this.#network = network;
    this.#node = node;
    this.#wire = {
      windowBytes,
      site,
      nameOf: (other) => addresses.names[other]!,
      reaches: (to) => this.#cutUntilUs[to]! <= engine.nowUs(),
      send: (to, segment) => engine.send(node, to, segment),
      wrote: (connection, bytes) => network.wrote(node, connection, bytes),
      advance: (connection) => this.advance(connection),
      cut: (length) => (splitEvery > 0 && random.below(splitEvery) === 0 ? 1 + random.below(length) : length),
    };
  }

  get hasPower(): boolean {
    return this.#offUntilUs <= this.#network.engine.nowUs();
  }

  /** Until then, no segment from here gets to `peer`. The simulator's network holds the segments. */
  cut(peer: NodeId, untilUs: number): void {
    this.#cutUntilUs[peer] = Math.max(this.#cutUntilUs[peer]!, untilUs);
    for (const connection of this.connections.values()) if (connection.peer === peer) connection.silence(untilUs);
  }

  freePort(): number {
    const port = firstEphemeralPort + (this.#ports++ % (65_536 - firstEphemeralPort));
    return this.#listeners.some((listener) => listener.port === port) ? this.freePort() : port;
  }

  /** The error code that binding a socket gives, or null. */
  bindError(binding: Binding): string | null {
    const { address, port } = binding;
    if (address !== "" && this.#network.addresses.nodeAt(address, this.#node) !== this.#node) return "EADDRNOTAVAIL";
    const clashes = (other: Listener): boolean =>
      other.port === port && (covers(other, address) || covers(binding, other.address));
    return this.#listeners.some(clashes) ? "EADDRINUSE" : null;
  }

  /** Returns an error code, or null. */
  listen(listener: Listener): string | null {
    const error = this.bindError(listener);
    if (error === null) this.#listeners.push(listener);
    return error;
  }

  stopListening(listener: Listener): void {
    this.#listeners = this.#listeners.filter((other) => other !== listener);
  }

  connect(peer: NodeId, from: Endpoint, to: Endpoint): Connection {
    const { engine, conversations } = this.#network;
    const conversation = engine.isTracing ? new Conversation(engine, this.#node, peer) : undefined;
    const connection = this.#add(2 * (conversations.push(conversation) - 1), peer);
    const other = this.#network.stacks[peer]!;
    Connection.join(connection, other.#add(connection.key + 1, this.#node));
    connection.local = from;
    connection.remote = to;
    const silentUntilUs = Math.max(this.#cutUntilUs[peer]!, other.#cutUntilUs[this.#node]!);
    if (silentUntilUs > engine.nowUs()) connection.silence(silentUntilUs);
    if (!other.hasPower) this.#wire.site.leaveOut("EHOSTUNREACH, which a local network gives for a host without power");
    connection.send({ kind: "syn", from, to });
    return connection;
  }

  #add(key: number, peer: NodeId): Connection {
    const connection = new Connection(this.#wire, key, peer, this.#network.conversations[key >> 1]);
    this.connections.set(key, connection);
    return connection;
  }

  receive(from: NodeId, segment: Segment): void {
    const connection = this.connections.get(segment.key)!;
    // A machine answers a forgotten connection anew for each retransmission, which it can't do without power.
    if (segment.order < 0 && !this.#network.stacks[from]!.hasPower) return;
    connection.arrive(segment);
    this.advance(connection);
  }

  /** Lets all segments take effect that are next in order. The process then reads them together. */
  advance(connection: Connection): void {
    for (let next = connection.next; next !== undefined; next = connection.next) {
      if (next.kind === "data" && connection.isLive) this.#network.beforeData(this.#node, connection);
      if (connection.isStalled) break;
      connection.skip();
      if (next.kind === "syn") this.#answer(connection, next);
      else connection.take(next);
    }
    connection.dropIfSenderIsGone();
    connection.owner?.readable();
  }

  #answer(connection: Connection, { from, to }: Extract<Payload, { readonly kind: "syn" }>): void {
    const onPort = this.#listeners.filter(({ port }) => port === to.port);
    const listener = onPort.find((one) => covers(one, to.address));
    if (listener === undefined) {
      connection.close(true);
      return this.#tellRefusal(connection, to, onPort[0]);
    }
    const mapped = (address: string): string =>
      listener.address === "::" && !address.includes(":") ? `::ffff:${address}` : address;
    connection.state = "open";
    connection.local = { ...to, address: mapped(to.address) };
    connection.remote = { ...from, address: mapped(from.address) };
    connection.send({ kind: "accept" });
    listener.accept(connection);
  }

  #tellRefusal({ peer }: Connection, { address, port }: Endpoint, other: Listener | undefined): void {
    const { engine, addresses } = this.#network;
    if (!engine.isTracing || address === "") return;
    const why = other !== undefined && isLoopback(other.address) ? `: it listens on ${other.address} only` : "";
    engine.tell("note", this.#node, `refuses ${addresses.names[peer]} on port ${port}${why}`);
  }

  /** The process has ended, so the kernel closes its sockets. It resets those that the process had not accepted. */
  closeAll(): void {
    this.#listeners = [];
    for (const connection of this.connections.values()) {
      if (connection.owner !== null) connection.close();
      else if (connection.state === "open") connection.close(true);
    }
  }

  losePower(untilUs: number): void {
    this.#offUntilUs = Math.max(this.#offUntilUs, untilUs);
    for (const stack of this.#network.stacks) stack.cut(this.#node, untilUs);
    for (const connection of this.connections.values()) {
      // The kernel knows nothing yet of a connection whose first segment has not arrived.
      if (connection.state !== "connecting" || connection.side === 0) connection.forget();
    }
  }
}
