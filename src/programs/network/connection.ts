/*
 * One end of a TCP connection, as the kernel has it. The simulator's network delivers every segment once, in any order,
 * and holds it during a partition. That stands for TCP's retransmissions, so only order and flow control remain.
 */
import { Buffer } from "node:buffer";
import type { NodeId } from "../../model/index.ts";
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
  | { readonly kind: "accept" | "fin" | "reset" };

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
  /** The pending write has ended. */
  written(error: string | null): void;
}

/** What a connection needs of its host. */
export interface Wire {
  /** The most bytes that a peer may not have read yet. It stands for the buffers of both kernels. */
  readonly windowBytes: number;
  send(to: NodeId, segment: Segment): void;
  /** The length of the next segment of a write that has `length` bytes left. */
  cut(length: number): number;
}

/** As in libuv. */
const readBytesMax = 65_536;

export class Connection {
  /** Even for the client's end. The server's end has the next number. */
  readonly key: number;
  readonly peer: NodeId;
  readonly conversation: Conversation | undefined;
  local: Endpoint = { address: "", port: 0 };
  remote: Endpoint = { address: "", port: 0 };
  /** `closed` by its process, `broken` by a reset, or `forgotten` in a power loss. */
  state: "connecting" | "open" | "closed" | "broken" | "forgotten" = "connecting";
  owner: ConnectionOwner | null = null;
  /** After how much silence the kernel probes the peer, or 0 if it never does. */
  keepAliveUs = 0;
  /** While a fault delays the connection, no segment takes effect. */
  isStalled = false;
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
    return this.#inbox.length > 0 || this.#hasEnded || this.state === "broken";
  }

  get unsentBytes(): number {
    return this.#unsent?.length ?? 0;
  }

  send(payload: Payload): void {
    const order = this.state === "forgotten" || payload.kind === "window" ? -1 : this.#sentSegments++;
    this.#wire.send(this.peer, { key: this.key ^ 1, order, payload });
  }

  /** Keeps a segment until it is next in order. */
  arrive({ order, payload }: Segment): void {
    this.#early.set(order, payload);
  }

  /** The segment that is next in order, if it has arrived. */
  get next(): Payload | undefined {
    return this.isStalled ? undefined : this.#early.get(this.#takenSegments);
  }

  skip(): void {
    this.#early.delete(this.#takenSegments++);
  }

  /** Lets a segment take effect. */
  take(payload: Payload): void {
    if (payload.kind === "reset") return this.break();
    if (!this.isLive) return this.#refuse(payload);
    if (payload.kind === "accept") {
      this.state = "open";
      return this.owner?.connected(null);
    }
    if (payload.kind === "window") {
      this.#peerConsumedBytes = Math.max(this.#peerConsumedBytes, payload.consumed);
      return this.#unsent !== null && this.#flush() ? this.owner?.written(null) : undefined;
    }
    if (payload.kind === "data") {
      this.#inbox.push(payload.bytes);
      this.#receivedBytes += payload.bytes.length;
      this.conversation?.arrived(this.peerSide, this.#receivedBytes);
    } else this.#hasEnded = true;
  }

  #refuse({ kind }: Payload): void {
    if (kind === "data") this.conversation?.lost(this.peerSide, this.state === "closed" ? "closed" : "reset");
    if (kind === "data" || (this.state === "forgotten" && kind !== "window")) this.send({ kind: "reset" });
  }

  /** Reacts to a reset. What has arrived before can still be read. */
  break(): void {
    if (!this.isLive) return;
    const wasConnecting = this.state === "connecting";
    const wasWriting = this.#unsent !== null;
    this.state = "broken";
    this.#unsent = null;
    if (wasConnecting) this.owner?.connected("ECONNREFUSED");
    else if (wasWriting) this.owner?.written("ECONNRESET");
  }

  /** Returns `pending` if the peer has no room for all of it yet. */
  write(bytes: Uint8Array): "done" | "pending" | "EPIPE" | "ECONNRESET" {
    if (this.state !== "open" || this.#hasSentEnd) return this.#hasEnded || this.#hasSentEnd ? "EPIPE" : "ECONNRESET";
    if (bytes.length === 0) return "done";
    this.conversation?.wrote(this.side, bytes);
    this.#unsent = bytes;
    return this.#flush() ? "done" : "pending";
  }

  #flush(): boolean {
    for (let unsent = this.#unsent; unsent !== null; unsent = this.#unsent) {
      const room = this.#wire.windowBytes - (this.#sentBytes - this.#peerConsumedBytes);
      if (room <= 0) return false;
      const length = this.#wire.cut(Math.min(room, unsent.length, readBytesMax));
      this.#sentBytes += length;
      this.#unsent = length < unsent.length ? unsent.subarray(length) : null;
      this.send({ kind: "data", bytes: new Uint8Array(unsent.buffer, unsent.byteOffset, length) });
    }
    return true;
  }

  /** Up to `bytesMax` bytes, or else why there are none: null if more may come. */
  read(bytesMax: number = readBytesMax): Uint8Array | "EOF" | "ECONNRESET" | null {
    if (this.#inbox.length === 0) return this.#hasEnded ? "EOF" : this.state === "broken" ? "ECONNRESET" : null;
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
      this.conversation?.ended(this.side, "closed");
      this.send({ kind: "fin" });
    }
    this.#hasSentEnd = true;
  }

  /** As in Linux, closing with unread data resets the connection. */
  close(resets: boolean = this.#inbox.length > 0 || this.state === "connecting"): void {
    if (this.isLive && resets) {
      this.conversation?.ended(this.side, "reset");
      this.send({ kind: "reset" });
    } else this.shutDown();
    if (this.state !== "forgotten") this.state = "closed";
    this.#release();
  }

  /** The machine has lost power. */
  forget(): void {
    this.state = "forgotten";
    this.#release();
  }

  #release(): void {
    this.owner = null;
    this.#inbox = [];
    this.#unsent = null;
  }
}
