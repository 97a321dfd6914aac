import type { Call } from "../call.ts";
import { type CallHead, type Dispatcher, messageBytesMax } from "../dispatcher.ts";
import { encodeFields } from "../http2/hpack-encoder.ts";
import { streamWindowBytes } from "../http2/limits.ts";
import type { Http2Stream } from "../http2/stream.ts";
import { decodeRequest } from "../schema/codec.ts";
import { codes, Status, statusOf } from "../statuses.ts";
import { StreamInput } from "../stream-input.ts";
import { StreamOutput } from "../stream-output.ts";
import { deadlineExceeded, idleMsMax, tooSlow } from "../timeouts.ts";
import { encodingOf, FrameReader, frameOf, prefixOf } from "./framing.ts";
import type { Route } from "./routes.ts";
import type { Upload, UploadPermits } from "./upload-permits.ts";

const responseHeaders = encodeFields({ ":status": 200, "content-type": "application/grpc" });
const succeeded = encodeFields({ "grpc-status": codes.ok });

/**
 * Requests and unary responses below this size don't count towards `CallMemory`. The limit on calls bounds their total.
 */
const countedBytesMin = 4_096;
const writesMax = 256;
/** A status may quote the request, and clients limit the size of trailers. */
const messageLengthMax = 500;
/**
 * The server waits this much longer than a call's deadline, so that the client notices the deadline first and reports
 * it.
 */
const deadlineGraceMs = 100;

const notOneMessage = new Status(codes.internal, "grpc: this method takes exactly one message");
const incomplete = new Status(codes.internal, "grpc: the last message is incomplete");

const lengthOf = (pieces: readonly Buffer[]): number => pieces.reduce((sum, { length }) => sum + length, 0);

const trailersOf = ({ code, message }: Status): Buffer =>
  encodeFields({
    "grpc-status": code,
    "grpc-message": Buffer.from(message.slice(0, messageLengthMax).trim())
      .toString("latin1")
      .replace(/[^ -$&-~]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, "0").toUpperCase()}`),
  });

/** Ends a stream on which nothing has been sent. */
export const refuseStream = (stream: Http2Stream, status: Status): void =>
  stream.end(Buffer.concat([responseHeaders, trailersOf(status)]));

/** One call on an HTTP/2 stream. */
export class GrpcCall {
  readonly #stream: Http2Stream;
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
  #pieces: Buffer[] | null = null;
  #isFinished = false;
  #code: number = codes.canceled;

  /** @throws Status if there are too many calls. */
  constructor(stream: Http2Stream, route: Route, head: CallHead, dispatcher: Dispatcher, uploads: UploadPermits) {
    this.#stream = stream;
    this.#route = route;
    this.#head = head;
    this.#dispatcher = dispatcher;
    this.#uploads = uploads;
    this.#call = dispatcher.begin(head.method, stream.connection, (status) => this.#abort(status));
  }

  start(timeoutMs: number | undefined): void {
    const stream = this.#stream;
    stream.onOver(() => this.#end());
    if (timeoutMs !== undefined) this.#call.abortAfter(timeoutMs + deadlineGraceMs, deadlineExceeded);
    if (this.#route.kind === "duplex") return this.#runStreaming(this.#requests(new StreamInput(stream, this.#call)));
    const onData = (chunk: Buffer): void => {
      this.#onData(chunk);
      // A request that fits into the flow-control window arrives even on a paused stream, so it needs no permit.
      if (this.#reader.neededBytes > streamWindowBytes && this.#upload === null) this.#awaitPermit(timeoutMs);
    };
    this.#late = this.#call.abortAfter(idleMsMax, tooSlow);
    stream.read(onData, () => {
      clearTimeout(this.#late);
      this.#onRequest();
    });
  }

  #awaitPermit(timeoutMs: number | undefined): void {
    if (this.#isFinished) return;
    const start = (): void => {
      this.#late = this.#call.abortAfter(idleMsMax, tooSlow);
      this.#stream.resume(this.#reader.neededBytes);
    };
    clearTimeout(this.#late);
    this.#stream.pause();
    this.#upload = { call: this.#call, bytes: this.#reader.neededBytes, timeoutMs, start };
    this.#uploads.add(this.#upload);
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
      for (let request = this.#next(); request !== null && !this.#isFinished; request = this.#next()) yield request;
      if (this.#isFinished) return;
    }
    if (this.#reader.bytes > 0) throw incomplete;
  }

  #onData(chunk: Buffer): void {
    if (this.#isFinished) return;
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
    if (this.#isFinished) return;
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
        if (this.#isFinished) return null;
        this.#stream.respond(responseHeaders);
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
    if (this.#isFinished) return;
    const bytes = encodingOf(this.#route.response, piece);
    this.#pieces ??= [];
    this.#pieces.push(bytes);
    this.#call.hold(bytes.length);
  }

  #answer(response: object): void {
    if (this.#upload !== null) this.#uploads.end(this.#upload);
    if (this.#pieces !== null) this.#addPiece(response);
    if (this.#isFinished) return;
    const stream = this.#stream;
    const pieces = this.#pieces;
    const first = pieces === null ? frameOf(this.#route.response, response) : prefixOf(lengthOf(pieces));
    this.#isFinished = true;
    this.#code = codes.ok;
    this.#pieces = null;
    stream.respond(responseHeaders);
    stream.write(first);
    if (pieces !== null) for (const bytes of pieces) stream.write(bytes);
    stream.end(succeeded);
    if (first.length >= countedBytesMin) this.#call.hold(first.length);
  }

  #finish(status: Status | null): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    this.#code = status?.code ?? codes.ok;
    this.#pieces = null;
    if (status !== null && !this.#stream.hasResponded) return refuseStream(this.#stream, status);
    this.#stream.respond(responseHeaders);
    this.#output?.flush();
    this.#stream.end(status === null ? succeeded : trailersOf(status));
  }

  /**
   * Resets the stream if data is still unsent, since trailers would wait behind data that the client does not read. The
   * error is INTERNAL_ERROR, because clients repeat a write after CANCEL.
   */
  #abort(status: Status): void {
    this.#code = status.code;
    if (this.#stream.unsentBytes > 0) this.#stream.reset("internal");
    else this.#finish(status);
    this.#end();
  }

  #end(): void {
    this.#isFinished = true;
    this.#dispatcher.end(this.#call, this.#code);
  }
}
