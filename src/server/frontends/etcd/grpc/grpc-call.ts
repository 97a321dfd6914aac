import { constants, type OutgoingHttpHeaders, type ServerHttp2Stream } from "node:http2";
import type { Call } from "../call.ts";
import { type CallHead, type Dispatcher, messageBytesMax } from "../dispatcher.ts";
import { decodeRequest } from "../schema/codec.ts";
import { codes, Status, statusOf } from "../statuses.ts";
import { StreamInput, streamWindowBytes } from "../stream-input.ts";
import { StreamOutput } from "../stream-output.ts";
import { deadlineExceeded, idleMsMax, tooSlow } from "../timeouts.ts";
import { encodingOf, FrameReader, frameOf, prefixOf } from "./framing.ts";
import type { Route } from "./routes.ts";
import type { Upload, UploadPermits } from "./upload-permits.ts";

const responseHeaders = { ":status": 200, "content-type": "application/grpc" };
const withTrailers = { waitForTrailers: true, sendDate: false };
const succeeded = { "grpc-status": "0" };

/**
 * Requests and unary responses below this size don't count towards `CallMemory`. The limit on calls bounds their total.
 */
const countedBytesMin = 4_096;
const writesMax = 4;
/**
 * The server waits this much longer than a call's deadline, so that the client notices the deadline first and reports
 * it.
 */
const deadlineGraceMs = 100;

const notOneMessage = new Status(codes.internal, "grpc: this method takes exactly one message");
const incomplete = new Status(codes.internal, "grpc: the last message is incomplete");

const lengthOf = (pieces: readonly Uint8Array[]): number => pieces.reduce((sum, { length }) => sum + length, 0);

const trailersOf = ({ code, message }: Status): OutgoingHttpHeaders => ({
  "grpc-status": String(code),
  "grpc-message": Buffer.from(message)
    .toString("latin1")
    .replace(/[^ -$&-~]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, "0").toUpperCase()}`),
});

/** Ends a stream on which nothing has been sent. */
export const refuseStream = (stream: ServerHttp2Stream, status: Status): void => {
  if (stream.destroyed || stream.closed) return;
  stream.respond({ ...responseHeaders, ...trailersOf(status) }, { endStream: true });
  // Tells a client that is still sending to stop.
  stream.resume().close();
};

/** One call on an HTTP/2 stream. */
export class GrpcCall {
  readonly #stream: ServerHttp2Stream;
  readonly #route: Route;
  readonly #head: CallHead;
  readonly #dispatcher: Dispatcher;
  readonly #call: Call;
  readonly #reader = new FrameReader(messageBytesMax);
  readonly #uploads: UploadPermits;
  /** Set if the request is so large that reading it needs a permit (see `UploadPermits`). */
  #upload: Upload | null = null;
  /** Aborts the call if its request is too slow. */
  #late: NodeJS.Timeout | undefined;
  #output: StreamOutput | undefined;
  #request: object | null = null;
  /** The bytes of the request that are currently counted in `CallMemory`. */
  #heldBytes = 0;
  #pieces: Uint8Array[] | null = null;
  #trailers: OutgoingHttpHeaders = succeeded;
  #isFinished = false;
  #code: number = codes.canceled;

  /** @throws Status if there are too many calls. */
  constructor(stream: ServerHttp2Stream, route: Route, head: CallHead, dispatcher: Dispatcher, uploads: UploadPermits) {
    this.#stream = stream;
    this.#route = route;
    this.#head = head;
    this.#dispatcher = dispatcher;
    this.#uploads = uploads;
    this.#call = dispatcher.begin(head.method, stream.session ?? stream, (status) => this.#abort(status));
  }

  start(timeoutMs: number | undefined): void {
    const stream = this.#stream;
    stream.on("close", () => this.#end());
    if (timeoutMs !== undefined) this.#call.abortAfter(timeoutMs + deadlineGraceMs, deadlineExceeded);
    if (this.#route.kind === "duplex") return this.#runStreaming(this.#requests(new StreamInput(stream, this.#call)));
    stream.on("data", (chunk: Buffer) => {
      this.#onData(chunk);
      // A request that fits into the flow-control window arrives even on a paused stream, so it needs no permit.
      if (this.#reader.neededBytes > streamWindowBytes && this.#upload === null) this.#awaitPermit(timeoutMs);
    });
    this.#late = this.#call.abortAfter(idleMsMax, tooSlow);
    stream.on("end", () => {
      clearTimeout(this.#late);
      this.#onRequest();
    });
  }

  #awaitPermit(timeoutMs: number | undefined): void {
    if (!this.#isOpen) return;
    const start = (): void => {
      this.#late = this.#call.abortAfter(idleMsMax, tooSlow);
      this.#stream.resume();
    };
    clearTimeout(this.#late);
    // After a reset without an error, Node closes a stream only when its data has been read.
    this.#stream.pause().once("aborted", () => this.#stream.resume());
    this.#upload = { call: this.#call, bytes: this.#reader.neededBytes, timeoutMs, start };
    this.#uploads.add(this.#upload);
  }

  get #isOpen(): boolean {
    return !this.#isFinished && !this.#stream.destroyed && !this.#stream.closed;
  }

  /** The next complete request, or null. @throws Status. */
  #next(): object | null {
    const bytes = this.#reader.next();
    const heldBytes = this.#reader.bytes + (this.#route.kind === "duplex" ? 0 : (bytes?.length ?? 0));
    const counted = heldBytes < countedBytesMin ? 0 : heldBytes;
    if (counted !== this.#heldBytes) this.#call.hold(counted - this.#heldBytes);
    this.#heldBytes = counted;
    if (bytes === null) return null;
    this.#call.requestBytes = bytes.length;
    try {
      return decodeRequest(this.#route.request, bytes);
    } catch (error) {
      if (error instanceof Status) throw error;
      throw new Status(codes.internal, `grpc: error unmarshalling request: ${(error as Error).message}`);
    }
  }

  async *#requests(input: StreamInput): AsyncGenerator<object, void> {
    for await (const chunk of input) {
      this.#reader.add(chunk);
      for (let request = this.#next(); request !== null && this.#isOpen; request = this.#next()) yield request;
      if (!this.#isOpen) return;
    }
    if (this.#reader.bytes > 0) throw incomplete;
  }

  #onData(chunk: Buffer): void {
    if (this.#isFinished || chunk.length === 0) return;
    if (this.#request !== null) return this.#finish(notOneMessage);
    this.#reader.add(chunk);
    try {
      this.#request = this.#next();
    } catch (error) {
      this.#finish(statusOf(error));
    }
  }

  #onRequest(): void {
    const request = this.#request;
    if (!this.#isOpen) return;
    if (request === null) return this.#finish(this.#reader.bytes > 0 ? incomplete : notOneMessage);
    if (this.#reader.bytes > 0) return this.#finish(notOneMessage);
    if (this.#upload !== null) this.#uploads.onUploaded(this.#upload);
    if (this.#route.kind === "stream") return this.#runStreaming(request);
    this.#dispatcher
      .unary(this.#head, request, this.#call, (piece) => this.#addPiece(piece))
      .then((response) => this.#answer(response))
      .catch((error: unknown) => this.#finish(statusOf(error)));
  }

  #runStreaming(input: object): void {
    this.#output = new StreamOutput(this.#stream, this.#call, writesMax, {
      addPiece: (piece) => this.#addPiece(piece),
      encode: (response, shared) => {
        if (!this.#isOpen) return null;
        this.#respond();
        if (this.#pieces === null) return frameOf(this.#route.response, response, shared);
        const pieces = [...this.#pieces, encodingOf(this.#route.response, { ...response, ...shared })];
        this.#call.hold(-lengthOf(this.#pieces));
        this.#pieces = null;
        return Buffer.concat([prefixOf(lengthOf(pieces)), ...pieces]);
      },
    });
    this.#dispatcher.streaming(this.#head, input, this.#output, this.#call).then(
      () => this.#finish(null),
      (error: unknown) => this.#finish(statusOf(error)),
    );
  }

  /**
   * Encodes one piece of a long response. Protobuf decodes concatenated messages as one, so no step has to encode the
   * whole response.
   */
  #addPiece(piece: object): void {
    if (!this.#isOpen) return;
    const bytes = encodingOf(this.#route.response, piece);
    this.#pieces ??= [];
    this.#pieces.push(bytes);
    this.#call.hold(bytes.length);
  }

  #answer(response: object): void {
    if (this.#upload !== null) this.#uploads.end(this.#upload);
    if (this.#pieces !== null) this.#addPiece(response);
    if (!this.#isOpen) return;
    const stream = this.#stream;
    const pieces = this.#pieces;
    const first = pieces === null ? frameOf(this.#route.response, response) : prefixOf(lengthOf(pieces));
    this.#isFinished = true;
    this.#code = codes.ok;
    this.#pieces = null;
    this.#respond();
    if (pieces === null) stream.end(first);
    else {
      for (const bytes of [first, ...pieces]) stream.write(bytes);
      stream.end();
    }
    if (first.length >= countedBytesMin) this.#call.hold(first.length);
  }

  #respond(): void {
    const stream = this.#stream;
    if (stream.headersSent) return;
    stream.respond(responseHeaders, withTrailers);
    stream.on("wantTrailers", () => {
      stream.sendTrailers(this.#trailers);
      // Node submits trailers in the next iteration of the event loop. After that, tell a client that is still sending
      // to stop.
      if (!stream.readableEnded) setImmediate(() => stream.resume().close());
    });
  }

  #finish(status: Status | null): void {
    if (!this.#isOpen) return;
    this.#isFinished = true;
    this.#code = status?.code ?? codes.ok;
    this.#pieces = null;
    if (status !== null && !this.#stream.headersSent) return refuseStream(this.#stream, status);
    if (status !== null) this.#trailers = trailersOf(status);
    this.#respond();
    this.#output?.flush();
    this.#stream.end();
  }

  #abort(status: Status): void {
    // If data is still unsent, reset the stream: trailers would wait behind data that the client does not read.
    if (this.#stream.writableLength > 0) this.#reset();
    else this.#finish(status);
    this.#code = status.code;
    this.#end();
  }

  /**
   * Resets the stream with INTERNAL_ERROR, because clients repeat a write after CANCEL. The stream is destroyed too,
   * since Node would otherwise send the reset only after the pending writes.
   */
  #reset(): void {
    this.#stream.close(constants.NGHTTP2_INTERNAL_ERROR);
    this.#stream.destroy();
  }

  #end(): void {
    this.#isFinished = true;
    this.#dispatcher.end(this.#call, this.#code);
  }
}
