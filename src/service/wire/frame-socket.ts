import type { Socket } from "node:net";
import { decodeWithin, type EncodeOptions, type EncodeTarget, encodeInto } from "../../model/index.ts";
import { FrameError } from "../host/index.ts";
import { atIterationEnd } from "../host/timers/iteration-end.ts";
import { FrameSplitter, frameLengthBytes } from "../host/transport/frame-splitter.ts";
import { SendBuffer } from "../host/transport/send-buffer.ts";
import { heartbeatFrame } from "../host/transport/wire.ts";
import { onBytes } from "./direct-reads.ts";

const compact: EncodeOptions = { compact: true };
const trustedCompact: EncodeOptions = { compact: true, trust: true };

/**
 * A buffer with this many bytes is sent before the end of the event loop's iteration, so that the peer can start to
 * process it.
 */
const flushedBytes = 64 * 1024;

/** Interval between two calls of `checkLiveness`: the longest time without sending a frame. */
export const livenessCheckMs: number = 2_000;
/** After this many intervals without data from the peer, the connection ends. */
const silentChecksMax = 3;
/**
 * Time without traffic after which the kernel probes the peer, once a second and up to ten times. Needed for a client
 * that never starts heartbeats.
 */
const keepAliveMs = 10_000;

const widen = (out: EncodeTarget): void => {
  const wider = new Uint8Array(2 * out.bytes.length);
  wider.set(out.bytes);
  out.bytes = wider;
};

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
 * Everything sent in one iteration of the event loop goes out in one write, unless it is long.
 */
export class FrameSocket {
  readonly #socket: Socket;
  readonly #listener: FrameListener;
  readonly #trusts: boolean;
  #limits: FrameLimits;
  readonly #out: SendBuffer;
  readonly #splitter: FrameSplitter;
  #flushing = false;
  #ended = false;
  /**
   * `none`: no heartbeats. `allowed`: they start if the peer sends the first one. `exchanged`: both sides send them.
   */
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
    this.#out = new SendBuffer(socket);
    this.#limits = limits;
    this.#splitter = new FrameSplitter(limits.frameBytesMax);
    this.#listener = listener;
    socket.setNoDelay(true);
    socket.setKeepAlive(true, keepAliveMs);
    onBytes(socket, (bytes, length) => this.#read(bytes, length));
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
    return this.#out.length + this.#socket.writableLength;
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
    this.#hasSent = true;
    this.#socket.write(heartbeatFrame);
  }

  /** Sends a heartbeat on a quiet connection, or ends it after too long a silence. Must be called every `livenessCheckMs`. */
  checkLiveness(): void {
    this.#out.reclaim();
    if (this.#heartbeats !== "exchanged" || this.#ended || this.#closing) return;
    // Count calls, not milliseconds. After a pause of this process, much time has passed, but what the peer sent in the
    // meantime is still unread.
    this.#silentChecks = this.#hasReceived || this.#isPaused ? 0 : this.#silentChecks + 1;
    this.#hasReceived = false;
    if (this.#silentChecks >= silentChecksMax) {
      const error = new Error(`no data for ${(silentChecksMax * livenessCheckMs) / 1_000} s`);
      return this.#end(Object.assign(error, { code: "ETIMEDOUT" }));
    }
    if (!this.#hasSent) this.#socket.write(heartbeatFrame);
    this.#hasSent = false;
  }

  /** Sends the first value, in the encoding that every version can read. */
  greet(value: unknown): void {
    this.#send(value, { trust: this.#trusts });
  }

  /** Sends a value at the end of this iteration of the event loop. */
  send(value: unknown): void {
    this.#send(value, this.#trusts ? trustedCompact : compact);
  }

  #send(value: unknown, options: EncodeOptions): void {
    this.#append(value, options);
    if (this.#out.length >= flushedBytes) return this.flush();
    if (this.#flushing) return;
    this.#flushing = true;
    atIterationEnd(this.#flushAtIterationEnd);
  }

  readonly #flushAtIterationEnd = (): void => {
    this.#flushing = false;
    this.flush();
  };

  #append(value: unknown, options: EncodeOptions): void {
    if (this.#ended) return;
    const out = this.#out.target;
    const start = out.at;
    if (out.bytes.length < start + frameLengthBytes) widen(out);
    out.at = start + frameLengthBytes;
    try {
      encodeInto(out, value, "message", options);
    } catch (error) {
      out.at = start;
      throw error;
    }
    const length = out.at - start - frameLengthBytes;
    for (let byte = 0; byte < frameLengthBytes; byte++) out.bytes[start + byte] = length >>> (8 * byte);
    if (out.at + this.#socket.writableLength > this.#limits.queueBytesMax)
      this.destroy(new FrameError(`more than ${this.#limits.queueBytesMax} bytes are waiting for the peer`));
  }

  /** Writes the buffer now, for a caller that sends nothing more in this iteration of the event loop. */
  flush(): void {
    if (this.#out.length === 0 || this.#ended) return;
    this.#hasSent = true;
    this.#out.flush();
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

  #read(bytes: Uint8Array, length: number): void {
    this.#hasReceived = true;
    try {
      this.#splitter.push(bytes, this.#onFrame, length);
    } catch (error) {
      this.#end(error as Error);
    }
  }

  readonly #onFrame = (frames: Uint8Array, from: number, to: number): void => {
    if (from === to && this.#heartbeats !== "none") this.#heartbeats = "exchanged";
    else this.#listener.onValue(this.#valueOf(frames, from, to));
  };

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
