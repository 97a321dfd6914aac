/*
 * One end of a TCP connection, as the kernel has it. The simulator's network delivers every segment once, in any order,
 * and holds it during a partition. That stands for TCP's retransmissions, so only order and flow control remain.
 * A segment that has to wait for a fault or for room counts as being in its sender's memory, wherever it is kept here.
 * If the sender's kernel forgets the connection, that segment and all later ones are lost.
 */
import { Buffer } from "node:buffer";
import type { NodeId } from "../../model/index.ts";
import { ConnectionTimer, type KernelSite, type TimedEnd } from "./connection-timer.ts";
import type { Conversation } from "./conversation.ts";

/** An IP address and a port. For a Unix socket, the port is the socket's inode or abstract name. */
export interface Endpoint {
  readonly address: string;
  readonly port: number | string;
}

export type Payload =
  | { readonly kind: "syn"; readonly from: Endpoint; readonly to: Endpoint }
  | { readonly kind: "data"; readonly bytes: Uint8Array }
  | { readonly kind: "window"; readonly consumed: number }
  | { readonly kind: "accept" | "fin" | "reset" | "probe" };

/** `key` names the end that receives it. A segment with a negative `order` takes effect on arrival. */
export interface Segment {
  readonly key: number;
  readonly order: number;
  readonly payload: Payload;
}

/** What the kernel tells the process that owns a connection. */
export interface ConnectionOwner {
  connected(error: string | null): void;
  /** There is data, an end or an error to read. */
  readable(): void;
  /** The pending write can go on, or has failed. */
  writable(): void;
}

/** What a connection needs of its host. */
export interface Wire {
  /** The most bytes that a peer may not have read yet. It stands for the buffers of both kernels. */
  readonly windowBytes: number;
  readonly site: KernelSite;
  nameOf(node: NodeId): string;
  /** Whether a segment that leaves now gets to a host. */
  reaches(to: NodeId): boolean;
  send(to: NodeId, segment: Segment): void;
  /** Sees each write of the process, before it is cut into segments. */
  wrote(connection: Connection, bytes: Uint8Array): void;
  /** Lets the segments take effect that have had to wait. */
  advance(connection: Connection): void;
  /** The length of the next segment of a write that has `length` bytes left. */
  cut(length: number): number;
}

/** As in libuv. */
const readBytesMax = 65_536;

/** Linux's receive buffer, which grows only while its process reads. */
const receiveBytesMax = 131_072;
/** Linux's initial congestion window: how much a sender sends without an acknowledgement. */
const unacknowledgedBytesMax = 14_600;
/** How long Linux retransmits, with its defaults for `tcp_syn_retries`, `tcp_retries2` and `tcp_orphan_retries`. */
const retryUsMax = { connecting: 131_000_000, open: 924_600_000, closed: 102_200_000, broken: 0, forgotten: 0 };

type ConnectionError = "ECONNRESET" | "ETIMEDOUT";
type WriteResult = "done" | "pending" | "EPIPE" | ConnectionError;

export class Connection implements TimedEnd {
  /** Even for the client's end. The server's end has the next number. */
  readonly key: number;
  readonly peer: NodeId;
  readonly conversation: Conversation | undefined;
  local: Endpoint = { address: "", port: 0 };
  remote: Endpoint = { address: "", port: 0 };
  /** `closed` by its process, `broken` by a reset, or `forgotten` by its kernel without the peer's knowledge. */
  state: "connecting" | "open" | "closed" | "broken" | "forgotten" = "connecting";
  owner: ConnectionOwner | null = null;
  readonly timer: ConnectionTimer;
  #other: Connection = this;
  #error: ConnectionError | null = null;
  /** How much more data arrives while the connection is silent. */
  #allowedBytes = 0;
  /** The peer's kernel has lost all that has not taken effect yet. */
  #isCutOff = false;
  #isResetWaiting = false;
  readonly #wire: Wire;
  readonly #early = new Map<number, Payload>();
  #sentSegments = 0;
  #takenSegments = 0;
  #inbox: Uint8Array[] = [];
  #receivedBytes = 0;
  #consumedBytes = 0;
  #reportedBytes = 0;
  #hasEnded = false;
  #unsent: Uint8Array | null = null;
  #sentBytes = 0;
  #peerConsumedBytes = 0;
  #hasSentEnd = false;

  constructor(wire: Wire, key: number, peer: NodeId, conversation: Conversation | undefined) {
    this.#wire = wire;
    this.key = key;
    this.peer = peer;
    this.conversation = conversation;
    this.timer = new ConnectionTimer(wire.site, this);
  }

  static join(client: Connection, server: Connection): void {
    client.#other = server;
    server.#other = client;
  }

  get side(): 0 | 1 {
    return this.key % 2 === 0 ? 0 : 1;
  }

  get peerSide(): 0 | 1 {
    return this.side === 0 ? 1 : 0;
  }

  get isLive(): boolean {
    return this.state === "connecting" || this.state === "open";
  }

  /** Whether `read` has data, an end or an error. */
  get isReadable(): boolean {
    return this.#inbox.length > 0 || this.#hasEnded || this.#error !== null;
  }

  get unsentBytes(): number {
    return this.#unsent?.length ?? 0;
  }

  get retryUsMax(): number {
    return this.state === "closed" && !this.#other.isLive ? 0 : retryUsMax[this.state];
  }

  get isPeerGone(): boolean {
    return this.#other.state === "forgotten";
  }

  send(payload: Payload): void {
    const isOrdered = this.state !== "forgotten" && payload.kind !== "window" && payload.kind !== "probe";
    this.#wire.send(this.peer, { key: this.key ^ 1, order: isOrdered ? this.#sentSegments++ : -1, payload });
    if (isOrdered && payload.kind !== "reset") this.timer.sent();
  }

  probe(): void {
    this.send({ kind: "probe" });
  }

  /** Until then, a fault drops the segments of at least one direction, so neither end gets an acknowledgement. */
  silence(untilUs: number): void {
    for (const end of [this, this.#other]) {
      const { site } = end.#wire;
      if (!end.timer.isSilent) end.#allowedBytes = unacknowledgedBytesMax;
      end.timer.silence(untilUs, end.#other.#takenSegments < end.#sentSegments || end.#unsent !== null);
      if (end.isLive) site.after(untilUs - site.nowUs(), () => end.#wire.advance(end));
    }
  }

  /** Until then, nothing arrives at this end. */
  stall(untilUs: number): void {
    this.silence(untilUs);
    this.#allowedBytes = 0;
  }

  /** Keeps a segment until it is next in order, unless it takes effect at once. */
  arrive({ order, payload }: Segment): void {
    if (this.#isCutOff && (order >= 0 || payload.kind !== "reset")) return;
    if (order < 0 || this.state === "forgotten") return this.take(payload);
    this.#early.set(order, payload);
    this.#isResetWaiting ||= payload.kind === "reset";
  }

  get isStalled(): boolean {
    // A handshake needs both directions.
    const needsAnswer = this.#allowedBytes <= 0 || (this.state === "connecting" && this.side === 1);
    return this.isLive && needsAnswer && this.timer.isSilent;
  }

  get #isFull(): boolean {
    const bytesMax = Math.min(receiveBytesMax, this.#wire.windowBytes / 2);
    return this.isLive && this.#receivedBytes - this.#consumedBytes >= bytesMax;
  }

  /** The segment that is next in order, if it has arrived and need not wait. */
  get next(): Payload | undefined {
    const next = this.#early.get(this.#takenSegments);
    if (next === undefined || this.isStalled) return undefined;
    if (next.kind !== "data" || !this.#isFull) return next;
    // A reset needs no room, and its sender has dropped the data before it.
    return this.#isResetWaiting ? { kind: "reset" } : undefined;
  }

  /** Call it when a segment may have begun to wait, or its sender may be gone. */
  dropIfSenderIsGone(): void {
    if (this.isPeerGone && this.#early.has(this.#takenSegments) && this.next === undefined) this.#cutOff();
  }

  #cutOff(): void {
    this.#isCutOff = true;
    this.#early.clear();
    if (this.conversation?.lost(this.peerSide, "gone") === true)
      this.#other.#wire.site.remark(
        `its kernel loses the data that had not reached ${this.#wire.nameOf(this.#other.peer)}`,
      );
  }

  skip(): void {
    this.#early.delete(this.#takenSegments++);
  }

  /** Lets a segment take effect. */
  take(payload: Payload): void {
    if (payload.kind === "reset") return this.break();
    if (!this.isLive) return this.#refuse(payload);
    this.timer.heard();
    if (payload.kind === "accept") {
      this.state = "open";
      return this.owner?.connected(null);
    }
    if (payload.kind === "window") {
      this.#peerConsumedBytes = Math.max(this.#peerConsumedBytes, payload.consumed);
      return this.#unsent === null ? undefined : this.owner?.writable();
    }
    if (payload.kind === "data") {
      this.#inbox.push(payload.bytes);
      this.#receivedBytes += payload.bytes.length;
      this.#allowedBytes -= payload.bytes.length;
      this.conversation?.arrived(this.peerSide, this.#receivedBytes);
    } else if (payload.kind === "fin") this.#hasEnded = true;
  }

  #refuse({ kind }: Payload): void {
    if (kind === "data") this.conversation?.lost(this.peerSide, this.state === "closed" ? "closed" : "reset");
    if (kind === "data" || (this.state === "forgotten" && kind !== "window")) this.send({ kind: "reset" });
  }

  /** Reacts to a reset. What has arrived before can still be read. */
  break(): void {
    if (this.isLive) this.#fail("ECONNRESET");
  }

  /** As in Linux, only the end of the probes is announced by a reset, which is not retransmitted. */
  timeOut(by: "retransmissions" | "keep-alive probes"): void {
    const wire = this.#wire;
    const { isStalled } = this.#other;
    wire.site.remark(`the connection with ${wire.nameOf(this.peer)} times out: its ${by} get no answer`);
    this.#fail("ETIMEDOUT");
    if (by === "keep-alive probes" && wire.reaches(this.peer) && !isStalled) this.send({ kind: "reset" });
    this.owner?.readable();
  }

  #fail(error: ConnectionError): void {
    const wasConnecting = this.state === "connecting";
    this.#error = error;
    if (error === "ETIMEDOUT") this.#vanish();
    else this.#enter("broken");
    if (wasConnecting) this.owner?.connected(error === "ECONNRESET" ? "ECONNREFUSED" : error);
    else if (this.#unsent !== null) this.owner?.writable();
  }

  #enter(state: Connection["state"]): void {
    this.state = state;
    this.timer.arm();
  }

  /** Only what is on the wire can still arrive. */
  #vanish(): void {
    this.#enter("forgotten");
    if (this.#wire.reaches(this.peer)) this.#other.dropIfSenderIsGone();
    else this.#other.#cutOff();
  }

  /** Returns `pending` if the peer has no room for all of it yet. */
  write(bytes: Uint8Array): WriteResult {
    if (this.state !== "open" || this.#hasSentEnd)
      return this.#hasEnded || this.#hasSentEnd ? "EPIPE" : (this.#error ?? "ECONNRESET");
    if (bytes.length === 0) return "done";
    this.conversation?.wrote(this.side, bytes);
    this.#wire.wrote(this, bytes);
    this.#unsent = bytes;
    return this.flush();
  }

  /** Goes on with the pending write. Its rest is in the memory of the process, so the kernel can't do that alone. */
  flush(): WriteResult {
    if (this.#error !== null) {
      this.#unsent = null;
      return this.#error;
    }
    for (let unsent = this.#unsent; unsent !== null; unsent = this.#unsent) {
      const room = this.#wire.windowBytes - (this.#sentBytes - this.#peerConsumedBytes);
      if (room <= 0) return "pending";
      const length = this.#wire.cut(Math.min(room, unsent.length, readBytesMax));
      this.#sentBytes += length;
      this.#unsent = length < unsent.length ? unsent.subarray(length) : null;
      this.send({ kind: "data", bytes: new Uint8Array(unsent.buffer, unsent.byteOffset, length) });
    }
    return "done";
  }

  /** Up to `bytesMax` bytes, or else why there are none: null if more may come. */
  read(bytesMax: number = readBytesMax): Uint8Array | "EOF" | ConnectionError | null {
    if (this.#inbox.length === 0) return this.#hasEnded ? "EOF" : this.#error;
    if (this.#isFull) this.#wire.site.after(0, () => this.#wire.advance(this));
    let count = 1;
    for (let length = this.#inbox[0]!.length; count < this.#inbox.length && length < bytesMax; count++)
      length += this.#inbox[count]!.length;
    const all = count === 1 ? this.#inbox.shift()! : Buffer.concat(this.#inbox.splice(0, count));
    if (all.length > bytesMax) this.#inbox.unshift(all.subarray(bytesMax));
    this.#consumedBytes += Math.min(all.length, bytesMax);
    if (this.state === "open" && this.#consumedBytes - this.#reportedBytes >= this.#wire.windowBytes / 2) {
      this.#reportedBytes = this.#consumedBytes;
      this.send({ kind: "window", consumed: this.#consumedBytes });
    }
    return all.subarray(0, bytesMax);
  }

  /** Ends this direction. */
  shutDown(): void {
    if (this.state === "open" && !this.#hasSentEnd) {
      this.conversation?.ended(this.side, "closed", this.unsentBytes);
      this.send({ kind: "fin" });
    }
    this.#hasSentEnd = true;
  }

  /** As in Linux, closing with unread data resets the connection, and a reset is never retransmitted. */
  close(resets: boolean = this.#inbox.length > 0 || this.state === "connecting"): void {
    if (this.isLive && resets) {
      this.conversation?.ended(this.side, "reset", this.unsentBytes);
      const isLost = this.state === "connecting" ? this.timer.isSilent : !this.#wire.reaches(this.peer);
      if (isLost) this.#vanish();
      else this.send({ kind: "reset" });
    } else this.shutDown();
    if (this.state !== "forgotten") this.#enter("closed");
    this.#release();
  }

  /** The machine has lost power. */
  forget(): void {
    this.#vanish();
    this.#release();
  }

  #release(): void {
    this.owner = null;
    this.#inbox = [];
    this.#unsent = null;
    this.timer.setKeepAlive(null);
  }
}
