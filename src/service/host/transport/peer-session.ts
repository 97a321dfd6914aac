import type { Socket } from "node:net";
import type { NodeId } from "../../../model/index.ts";
import type { TransportLimits } from "../node-host-options.ts";
import type { FrameSplitter } from "./frame-splitter.ts";
import { type Introduction, introductionsIn } from "./introductions.ts";
import { SendBuffer } from "./send-buffer.ts";
import {
  heartbeatFrame,
  introductionsChannel,
  lateRefusalIn,
  lateRefusalOf,
  pingChannel,
  putMessage,
  type Refusal,
  readMessage,
  refusedBy,
} from "./wire.ts";

/** Counters for all sessions of a node. */
export interface TransportCounts {
  messagesSent: number;
  messagesReceived: number;
  messagesDropped: number;
  bytesSent: number;
  bytesReceived: number;
  socketWrites: number;
  sessionsEnded: number;
  connectionsRefused: number;
}

/** Receives the events of a session. */
export interface SessionListener {
  message(from: NodeId, channel: number, keys: readonly number[] | null, body: unknown): void;
  /** The peer's whole list, which replaces its earlier one. */
  introduced(from: NodeId, members: readonly Introduction[]): void;
  pingAnswered(from: NodeId, roundTripMs: number): void;
  /** Called once, as the last event. */
  ended(session: PeerSession): void;
  /** Too many bytes are waiting for the peer. The session ends. */
  overflow(session: PeerSession, bytes: number): void;
  /** One message exceeds the limit of a frame. The session ends. */
  tooLarge(session: PeerSession, bytes: number): void;
}

/** Time for a refusal to reach the peer. */
const refusalMs = 1_000;
/**
 * A buffer with more bytes than this is sent before the end of the event loop's iteration, so that the peer can start
 * to read.
 */
const flushBytes = 1_048_576;

/**
 * A connection on which both sides are identified. Messages of one iteration of the event loop are sent in one write. The
 * session ends once: when either side closes it, after a silence, after a malformed frame, or when too much is waiting.
 */
export class PeerSession {
  readonly peer: NodeId;
  readonly number: number;
  isOver = false;
  lastReceivedMs: number;
  /** The length of the silence that has ended the session, if one has. */
  silentMs: number | null = null;
  /** The peer has announced that it stops. */
  isPeerStopping = false;
  readonly #socket: Socket;
  readonly #splitter: FrameSplitter;
  readonly #listener: SessionListener;
  readonly #limits: TransportLimits;
  readonly #counts: TransportCounts;
  /** This node's channel for each channel number of the peer, or -1. */
  readonly #channels: readonly number[];
  readonly #out: SendBuffer;
  #hasSent = false;
  /** When the unanswered ping was sent. */
  #pingedAtMs: number | null = null;

  constructor(
    parts: {
      readonly peer: NodeId;
      readonly number: number;
      readonly socket: Socket;
      readonly splitter: FrameSplitter;
      readonly channels: readonly number[];
    },
    listener: SessionListener,
    limits: TransportLimits,
    counts: TransportCounts,
  ) {
    this.peer = parts.peer;
    this.number = parts.number;
    this.#socket = parts.socket;
    this.#out = new SendBuffer(parts.socket);
    this.#splitter = parts.splitter;
    this.#channels = parts.channels;
    this.#listener = listener;
    this.#limits = limits;
    this.#counts = counts;
    this.lastReceivedMs = performance.now();
    parts.splitter.frameBytesMax = limits.frameBytesMax;
  }

  /** Buffers a message. Returns true if it is the first one, so that a flush is needed. */
  send(channel: number, keys: readonly number[] | null, body: unknown): boolean {
    const out = this.#out.target;
    const isFirst = out.at === 0;
    const start = out.at;
    putMessage(out, channel, keys, body);
    this.#counts.messagesSent++;
    const length = out.at - start;
    if (length > this.#limits.frameBytesMax) {
      // The peer would end the session because of this frame. End it here, where the reason is known.
      this.#listener.tooLarge(this, length);
      this.end();
      return false;
    }
    const waiting = this.#socket.writableLength + out.at;
    if (waiting > this.#limits.queueBytesMax) this.#overflow(waiting);
    else if (out.at > flushBytes) this.flush();
    return isFirst;
  }

  /** Writes the buffer to the socket. */
  flush(): void {
    if (this.#out.length === 0 || this.isOver) return;
    this.#countWrite(this.#out.length);
    this.#out.flush();
  }

  /** Sends a ping, unless the last one is still unanswered. It waits behind earlier messages, like any other. */
  ping(now: number): void {
    if (this.#pingedAtMs !== null) return;
    this.#pingedAtMs = now;
    this.send(pingChannel, null, true);
    this.flush();
  }

  /**
   * Announces a planned stop by an answer without a ping. It sends two, since the peer takes the first for a real
   * answer if a ping is on its way.
   */
  announceStop(): void {
    this.#answerPing();
    this.#answerPing();
  }

  /** Sends a heartbeat on a quiet session, or ends it after too long a silence. */
  checkLiveness(now: number): void {
    if (now - this.lastReceivedMs > this.#limits.silenceMsMax) {
      this.silentMs = now - this.lastReceivedMs;
      return this.end();
    }
    if (!this.#hasSent) {
      this.#countWrite(heartbeatFrame.length);
      this.#socket.write(heartbeatFrame);
    }
    this.#hasSent = false;
  }

  /**
   * Handles a received frame.
   *
   * @throws FrameError; HandshakeError if the peer sent a late refusal.
   */
  take(bytes: Uint8Array, from: number, to: number): void {
    if (from === to) return;
    const message = readMessage(bytes, from, to);
    const { channel, keys, body } = message;
    if (channel === introductionsChannel) return this.#listener.introduced(this.peer, introductionsIn(body));
    if (channel === pingChannel) return body === true ? this.#answerPing() : this.#onPingAnswered();
    const own = this.#channels[channel] ?? -1;
    if (own < 0) {
      const refusal = lateRefusalIn(message);
      if (refusal !== null) throw refusedBy(this.peer, refusal);
      this.#counts.messagesDropped++;
    } else {
      this.#counts.messagesReceived++;
      this.#listener.message(this.peer, own, keys, body);
    }
  }

  /** Ends the session immediately. Pending messages are lost. */
  end(): void {
    if (this.isOver) return;
    this.#socket.destroy();
    this.#over();
  }

  /** Ends the session immediately and sends the reason. */
  refuse(refusal: Refusal): void {
    if (this.isOver) return;
    this.#socket.end(lateRefusalOf(refusal));
    setTimeout(() => this.#socket.destroy(), refusalMs).unref();
    this.#over();
  }

  /** Ends the session once pending messages are sent, or after a timeout. */
  async finish(msMax: number): Promise<void> {
    this.flush();
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, msMax);
      this.#socket.once("close", () => {
        clearTimeout(timer);
        resolve();
      });
      this.#socket.end();
    });
    this.end();
  }

  #answerPing(): void {
    this.send(pingChannel, null, false);
    this.flush();
  }

  #onPingAnswered(): void {
    if (this.#pingedAtMs === null) this.isPeerStopping = true;
    else this.#listener.pingAnswered(this.peer, performance.now() - this.#pingedAtMs);
    this.#pingedAtMs = null;
  }

  #over(): void {
    this.isOver = true;
    this.#splitter.stop();
    this.#counts.sessionsEnded++;
    this.#listener.ended(this);
  }

  #countWrite(bytes: number): void {
    this.#hasSent = true;
    this.#counts.socketWrites++;
    this.#counts.bytesSent += bytes;
  }

  #overflow(bytes: number): void {
    this.#listener.overflow(this, bytes);
    this.end();
  }
}
