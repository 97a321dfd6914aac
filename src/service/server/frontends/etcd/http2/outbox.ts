import {
  encodeFrames,
  flags,
  frameHeaderBytes,
  frameTypes,
  type OutgoingFrame,
  payloadBytesMax,
  windowBytesDefault,
} from "./frames.ts";
import { tableBytesMax } from "./hpack-decoder.ts";
import { emptyTable } from "./hpack-encoder.ts";
import { outputBytesMax } from "./limits.ts";

/**
 * More frames than this are encoded while they wait. As an object, a frame takes ten times its size, and its payload may
 * keep a block of Node's buffer pool alive.
 */
const looseFramesMax = 64;

/** A stream with data that its own window allows. */
export interface Sender {
  /** Adds data for at most one frame to the outbox. Returns whether it could add more. */
  sendData(bytesMax: number): boolean;
}

/**
 * The output of a connection. Data stays with its stream until the socket can take it, so a reset frees it, and streams
 * take turns frame by frame.
 */
export class Outbox {
  /** The client's flow-control window for the connection (RFC 9113, section 6.9.1). */
  windowBytes: number = windowBytesDefault;
  /** Whether the socket has taken data since this was cleared. */
  hasSentData = false;
  readonly #onOutput: () => void;
  readonly #senders = new Set<Sender>();
  readonly #encoded: Buffer[] = [];
  #frames: OutgoingFrame[] = [];
  #bytes = 0;
  #table: "default" | "to be emptied" | "empty" = "default";

  constructor(onOutput: () => void) {
    this.#onOutput = onOutput;
  }

  /** The bytes that wait here, without the data of streams. */
  get bytes(): number {
    return this.#bytes;
  }

  get hasOutput(): boolean {
    return this.#bytes > 0 || (this.#senders.size > 0 && this.windowBytes > 0);
  }

  get hasOnlyPingReply(): boolean {
    const only = this.#frames.length === 1 && this.#encoded.length + this.#senders.size === 0 ? this.#frames[0]! : null;
    return only?.type === frameTypes.ping && only.flags === flags.ack;
  }

  add(type: number, set: number, streamId: number, payload: Buffer): void {
    if (this.#frames.length === looseFramesMax) this.#encoded.push(this.#encode());
    this.#frames.push({ type, flags: set, streamId, pieces: [payload], length: payload.length });
    this.#bytes += frameHeaderBytes + payload.length;
    if (type === frameTypes.data) this.windowBytes -= payload.length;
    this.#onOutput();
  }

  /** Adds data to the last frame if it can, since a client's work depends on the number of frames. */
  addData(streamId: number, payload: Buffer): void {
    const last = this.#frames.at(-1);
    const isOpen = last?.type === frameTypes.data && last.streamId === streamId;
    if (!isOpen || last.length + payload.length > payloadBytesMax)
      return this.add(frameTypes.data, 0, streamId, payload);
    last.pieces.push(payload);
    last.length += payload.length;
    this.#bytes += payload.length;
    this.windowBytes -= payload.length;
  }

  /** Section 4.3. */
  addFields(streamId: number, fields: Buffer, endsStream: boolean): void {
    let rest = fields;
    if (this.#table === "to be emptied") {
      rest = Buffer.concat([emptyTable, fields]);
      this.#table = "empty";
    }
    let type: number = frameTypes.headers;
    let set = endsStream ? flags.endStream : 0;
    for (; rest.length > payloadBytesMax; rest = rest.subarray(payloadBytesMax)) {
      this.add(type, set, streamId, rest.subarray(0, payloadBytesMax));
      type = frameTypes.continuation;
      set = 0;
    }
    this.add(type, set | flags.endHeaders, streamId, rest);
  }

  /** The encoder uses no table, but a client that lowers its size expects to be told (section 4.3.1). */
  onTableSize(bytes: number): void {
    if (bytes < tableBytesMax && this.#table === "default") this.#table = "to be emptied";
  }

  enlist(sender: Sender): void {
    this.#senders.add(sender);
    this.#onOutput();
  }

  withdraw(sender: Sender): void {
    this.#senders.delete(sender);
  }

  /** The bytes to write next, or null. */
  take(): Buffer | null {
    for (const sender of this.#senders) {
      if (this.#bytes >= outputBytesMax || this.windowBytes <= 0) break;
      this.#senders.delete(sender);
      this.hasSentData = true;
      if (sender.sendData(Math.min(payloadBytesMax, this.windowBytes))) this.#senders.add(sender);
    }
    if (this.#bytes === 0) return null;
    this.#bytes = 0;
    return this.#encoded.length === 0 ? this.#encode() : Buffer.concat([...this.#encoded.splice(0), this.#encode()]);
  }

  #encode(): Buffer {
    const frames = this.#frames;
    this.#frames = [];
    return encodeFrames(frames);
  }
}
