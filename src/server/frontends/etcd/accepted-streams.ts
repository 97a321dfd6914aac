import type { ServerHttp2Session, ServerHttp2Stream } from "node:http2";

/**
 * Holds back the streams of a connection while a GOAWAY may be waiting to be sent. The HTTP/2 library queues one by itself
 * when a client resets too many streams, and Node still passes on the streams that follow. The GOAWAY tells the client that
 * they were not processed, so it sends them again. Sending it closes them, which is the only way to recognize them.
 */
export class AcceptedStreams {
  readonly #session: ServerHttp2Session;
  /** The limit of concurrent streams bounds it, since closed ones leave. */
  #waiting = new Map<ServerHttp2Stream, () => void>();
  #isChecking = false;

  constructor(session: ServerHttp2Session) {
    this.#session = session;
  }

  /** Calls `serve` unless the stream is closed first. */
  add(stream: ServerHttp2Stream, serve: () => void): void {
    if (stream.closed || stream.destroyed) return;
    if (this.#isFlushed) return serve();
    const waiting = this.#waiting.set(stream, serve);
    stream.once("close", () => waiting.delete(stream));
    if (!this.#isChecking) setImmediate(() => this.#check());
    this.#isChecking = true;
  }

  get #isFlushed(): boolean {
    return this.#session.state.outboundQueueSize === 0;
  }

  #check(): void {
    const waiting = this.#waiting;
    this.#waiting = new Map();
    const release = (error: Error | null): void => {
      for (const [stream, serve] of waiting) if (error === null && !stream.closed && !stream.destroyed) serve();
      this.#isChecking = this.#waiting.size > 0;
      if (this.#isChecking) this.#check();
    };
    if (this.#session.destroyed) return;
    // A busy connection may never be seen with an empty queue. All that was queued before a ping is sent before its answer.
    if (this.#isFlushed) release(null);
    else this.#session.ping(release);
  }
}
