import type { Socket } from "node:net";
import { FrameError } from "../host/index.ts";
import { FrameSplitter, frameLengthBytes } from "../host/transport/frame-splitter.ts";
import { heartbeatFrame } from "../host/transport/wire.ts";
import { decodeWithin, type EncodeOptions, type EncodeTarget, encodeInto } from "../model/index.ts";

const compact: EncodeOptions = { compact: true };
const trustedCompact: EncodeOptions = { compact: true, trust: true };

/** With this much in the buffer, it is sent before the end of the turn, so that the peer can start to process it. */
const flushedBytes = 64 * 1024;

const firstBytes = 4 * 1024;
/** Larger buffers are not reused, and at most this many are kept. */
const bufferBytesKeptMax = 1024 * 1024;
const buffersKeptMax = 4;

/** Interval between two calls of `tend`: the longest time without sending a frame. */
export const livenessCheckMs: number = 2_000;
/** After this many intervals without data from the peer, the connection ends. */
const silentChecksMax = 3;
/**
 * Time without traffic after which the kernel probes the peer, once a second and up to ten times. Needed for releases
 * without heartbeats.
 */
const keepAliveMs = 10_000;

/** Limits of one connection. */
export interface FrameLimits {
  /** Maximum size of a frame. A larger one ends the connection. */
  readonly frameBytesMax: number;
  /** Maximum number of bytes waiting for the peer. Beyond it, the connection ends. */
  readonly queueBytesMax: number;
}

/** Receives the events of a connection. */
export interface FrameListener {
  /** A value arrived. An exception in this handler ends the connection. */
  readonly onValue: (value: unknown) => void;
  /** The socket can take more data again. */
  readonly onDrained?: () => void;
  /** The connection has ended, with an error unless one side closed it normally. Called once. */
  readonly onEnd: (error: Error | null) => void;
}

/**
 * Sends and receives plain data over a socket. Each value is a frame with its length in four bytes, little-endian.
 * Everything sent in one turn of the event loop goes out in one write, unless it is long.
 */
export class FrameSocket {
  readonly #socket: Socket;
  readonly #listener: FrameListener;
  readonly #trusts: boolean;
  #limits: FrameLimits;
  #out: EncodeTarget = { bytes: new Uint8Array(firstBytes), at: 0 };
  /** Buffers for reuse. */
  readonly #free: EncodeTarget[] = [];
  readonly #splitter: FrameSplitter;
  #flushing = false;
  #ended = false;
  /** Whether heartbeats are used: not at all, if the peer sends the first one, or already by both sides. */
  #heartbeats: "none" | "allowed" | "exchanged" = "none";
  #closing = false;
  #isPaused = false;
  #hasSent = false;
  #hasReceived = false;
  #silentChecks = 0;

  /** `trusts`: everything sent is created by this package, not by users, and need not be validated. */
  constructor(socket: Socket, limits: FrameLimits, listener: FrameListener, trusts = false) {
    this.#trusts = trusts;
    this.#socket = socket;
    this.#limits = limits;
    this.#splitter = new FrameSplitter(limits.frameBytesMax);
    this.#listener = listener;
    socket.setNoDelay(true);
    socket.setKeepAlive(true, keepAliveMs);
    socket.on("data", (bytes: Buffer) => this.#read(bytes));
    socket.on("drain", () => listener.onDrained?.());
    socket.on("error", (error) => this.#end(error));
    socket.on("close", () => this.#end(null));
  }

  /** Sets new limits, once the peer is identified. */
  set limits(limits: FrameLimits) {
    this.#limits = limits;
    this.#splitter.frameBytesMax = limits.frameBytesMax;
  }

  /** Number of bytes waiting to be sent. */
  get waitingBytes(): number {
    return this.#out.at + this.#socket.writableLength;
  }

  /** Stops reading until `resume`. The peer experiences back-pressure once the buffers in between are full. */
  pause(): void {
    this.#isPaused = true;
    this.#socket.pause();
  }

  /** Continues reading. */
  resume(): void {
    this.#isPaused = false;
    this.#socket.resume();
  }

  /** Lets the peer start heartbeats, which are empty frames. After the first one, both sides send them. */
  allowHeartbeats(): void {
    this.#heartbeats = "allowed";
  }

  /** Starts heartbeats, if the peer allows them. */
  startHeartbeats(): void {
    this.#heartbeats = "exchanged";
    this.#write(heartbeatFrame);
  }

  /** Sends a heartbeat on a quiet connection, or ends it after too long a silence. Must be called every `tendMs`. */
  checkLiveness(): void {
    if (this.#heartbeats !== "exchanged" || this.#ended || this.#closing) return;
    // Counts calls, not milliseconds: after a pause, a process must first read what has arrived in the meantime.
    this.#silentChecks = this.#hasReceived || this.#isPaused ? 0 : this.#silentChecks + 1;
    this.#hasReceived = false;
    if (this.#silentChecks >= silentChecksMax) {
      const error = new Error(`no data for ${(silentChecksMax * livenessCheckMs) / 1_000} s`);
      return this.#end(Object.assign(error, { code: "ETIMEDOUT" }));
    }
    if (!this.#hasSent) this.#write(heartbeatFrame);
    this.#hasSent = false;
  }

  /** Sends the first value, in the encoding that every version can read. */
  greet(value: unknown): void {
    this.#send(value, { trust: this.#trusts });
  }

  /** Sends a value at the end of this turn. */
  send(value: unknown): void {
    this.#send(value, this.#trusts ? trustedCompact : compact);
  }

  #send(value: unknown, options: EncodeOptions): void {
    if (this.#ended) return;
    const out = this.#out;
    const start = out.at;
    if (out.bytes.length < start + frameLengthBytes) this.#widen(start + frameLengthBytes);
    out.at = start + frameLengthBytes;
    try {
      encodeInto(out, value, "message", options);
    } catch (error) {
      out.at = start;
      throw error;
    }
    new DataView(out.bytes.buffer).setUint32(start, out.at - start - frameLengthBytes, true);
    if (out.at + this.#socket.writableLength > this.#limits.queueBytesMax)
      return this.destroy(new FrameError(`more than ${this.#limits.queueBytesMax} bytes are waiting for the peer`));
    if (out.at >= flushedBytes) return this.flush();
    if (this.#flushing) return;
    this.#flushing = true;
    setImmediate(() => {
      this.#flushing = false;
      this.flush();
    });
  }

  /** Writes the buffer to the socket now, when the caller knows that nothing follows in this turn. */
  flush(): void {
    const out = this.#out;
    if (out.at === 0 || this.#ended) return;
    // The socket uses the buffer until it is written, so continue with another one.
    this.#out = this.#free.pop() ?? { bytes: new Uint8Array(firstBytes), at: 0 };
    this.#write(out.bytes.subarray(0, out.at), () => {
      out.at = 0;
      if (out.bytes.length <= bufferBytesKeptMax && this.#free.length < buffersKeptMax) this.#free.push(out);
    });
  }

  #write(bytes: Uint8Array, done?: () => void): void {
    this.#hasSent = true;
    this.#socket.write(bytes, done);
  }

  /** Sends what is waiting, then closes. */
  close(): void {
    this.flush();
    this.#closing = true;
    this.#socket.end();
  }

  /** Closes immediately. */
  destroy(error: Error | null = null): void {
    this.#end(error);
  }

  #widen(length: number): void {
    const wider = new Uint8Array(2 * length);
    wider.set(this.#out.bytes);
    this.#out.bytes = wider;
  }

  #read(bytes: Buffer): void {
    this.#hasReceived = true;
    try {
      this.#splitter.push(bytes, (frames, from, to) => {
        if (from === to && this.#heartbeats !== "none") this.#heartbeats = "exchanged";
        else this.#listener.onValue(this.#valueOf(frames, from, to));
      });
    } catch (error) {
      this.#end(error as Error);
    }
  }

  #valueOf(frames: Uint8Array, from: number, to: number): unknown {
    try {
      return decodeWithin(frames, from, to);
    } catch (cause) {
      throw new FrameError("a frame is not plain data", { cause });
    }
  }

  #end(error: Error | null): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#splitter.stop();
    this.#socket.destroy();
    this.#listener.onEnd(error);
  }
}
