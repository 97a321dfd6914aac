import { freeUploadBytes } from "../../admission/admission.ts";
import { type Call, countedBytesMin, type TimeLimit } from "../call.ts";
import { type CallHead, type Dispatcher, messageBytesMax } from "../dispatcher.ts";
import { lengthOf } from "../http2/frames.ts";
import { encodeFields } from "../http2/hpack-encoder.ts";
import type { Http2Stream } from "../http2/stream.ts";
import { decodeRequest } from "../schema/codec.ts";
import { canceled, codes, Status, statusOf, stopped } from "../statuses.ts";
import { StreamInput } from "../stream-input.ts";
import { StreamOutput } from "../stream-output.ts";
import { idleMsMax, tooSlow } from "../timeouts.ts";
import { acceptedEncodings, inflate, inflatedBytesOf } from "./compression.ts";
import { encodingOf, FrameReader, frameOf, piecesOf, prefixOf } from "./framing.ts";
import type { Route } from "./routes.ts";

const responseHeaders = encodeFields({ ":status": 200, "content-type": "application/grpc" });
const refusalHeaders = Buffer.concat([responseHeaders, encodeFields({ "grpc-accept-encoding": acceptedEncodings })]);
const succeeded = encodeFields({ "grpc-status": codes.ok });

/** Inflating this many bytes takes about as long as handling a small request. */
const inflatedBytesPerRequest = 2_048;
/** A status may quote the request, and clients limit the size of trailers. */
const messageLengthMax = 500;
/**
 * The server waits this much longer than a call's deadline, so that the client notices the deadline first and reports
 * it.
 */
const deadlineGraceMs = 100;

const noMessage = new Status(codes.internal, "grpc: this method takes exactly one message");
const incomplete = new Status(codes.internal, "grpc: the last message is incomplete");

const trailersOf = ({ code, message }: Status): Buffer =>
  encodeFields({
    "grpc-status": code,
    "grpc-message": Buffer.from(message.slice(0, messageLengthMax))
      .toString("latin1")
      .replace(/[^ -$&-~]|^ | $/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, "0").toUpperCase()}`),
  });

/** Ends a stream on which nothing has been sent. */
export const refuseStream = (stream: Http2Stream, status: Status): void =>
  stream.end(Buffer.concat([refusalHeaders, trailersOf(status)]));

/** One call on an HTTP/2 stream. */
export class GrpcCall {
  readonly #stream: Http2Stream;
  readonly #route: Route;
  readonly #head: CallHead;
  readonly #dispatcher: Dispatcher;
  readonly #call: Call;
  readonly #reader: FrameReader;
  #hasClaimedUpload = false;
  /** Aborts the call if its request is too slow. */
  #late: TimeLimit | undefined;
  #output: StreamOutput | undefined;
  #hasRequest = false;
  #pieces: Buffer[] | null = null;
  #isFinished = false;
  #code: number = codes.canceled;

  constructor(stream: Http2Stream, route: Route, head: CallHead, dispatcher: Dispatcher, allowsCompression: boolean) {
    this.#stream = stream;
    this.#route = route;
    this.#head = head;
    this.#dispatcher = dispatcher;
    this.#reader = new FrameReader(messageBytesMax, allowsCompression);
    this.#call = dispatcher.begin(head.method, stream.connection, (status) => this.#abort(status));
  }

  start(timeoutMs: number | undefined): void {
    const stream = this.#stream;
    stream.onOver(() => this.#end());
    this.#dispatcher.setTimeout(this.#call, timeoutMs, deadlineGraceMs);
    if (this.#route.kind === "duplex") return this.#runStreaming(this.#requests(new StreamInput(stream, this.#call)));
    this.#late = this.#dispatcher.abortAfter(this.#call, idleMsMax, tooSlow);
    stream.read(
      (chunk) => this.#onData(chunk),
      () => this.#hasRequest || this.#finish(this.#reader.bytes > 0 ? incomplete : noMessage),
    );
  }

  /** Flow control holds back the rest of a long request until its turn. */
  async #awaitUpload(): Promise<void> {
    this.#hasClaimedUpload = true;
    this.#late!.lift();
    this.#stream.pause();
    await this.#dispatcher.awaitUpload(this.#call, this.#reader.neededBytes);
    if (this.#isFinished || this.#hasRequest) return;
    this.#late = this.#dispatcher.abortAfter(this.#call, idleMsMax, tooSlow);
    this.#stream.resume(this.#reader.neededBytes);
  }

  /** The next complete message, or null. @throws Status. */
  #next(): Buffer | null {
    this.#call.holdInput(this.#reader.heldBytes);
    return this.#reader.next();
  }

  /** @throws Status. */
  #decode(message: Buffer): object {
    this.#call.requestBytes = message.length;
    try {
      return decodeRequest(this.#route.request, message);
    } catch (error) {
      if (error instanceof Status) throw error;
      throw new Status(codes.internal, `grpc: error unmarshalling request: ${(error as Error).message}`);
    }
  }

  /** @throws Status. */
  async #inflate(message: Buffer): Promise<Buffer> {
    const bytes = inflatedBytesOf(message, messageBytesMax);
    await this.#dispatcher.awaitTurn(this.#call, 1 + Math.floor(bytes / inflatedBytesPerRequest));
    if (this.#isFinished) throw canceled;
    const inflated = inflate(message, bytes);
    this.#call.holdInput(this.#reader.heldBytes + message.length + inflated.length);
    return inflated;
  }

  async *#requests(input: StreamInput): AsyncGenerator<object, void> {
    for await (const chunk of input) {
      this.#reader.add(chunk);
      for (let message = this.#next(); message !== null && !this.#isFinished; message = this.#next())
        yield this.#decode(this.#reader.isCompressed ? await this.#inflate(message) : message);
      if (this.#isFinished) return;
    }
    if (this.#reader.bytes > 0) throw incomplete;
  }

  /** As in grpc-go, the call runs once its message is complete, and the rest of the request is ignored. */
  #onData(chunk: Buffer): void {
    if (this.#isFinished || this.#hasRequest) return;
    this.#reader.add(chunk);
    try {
      const message = this.#next();
      if (message !== null) void this.#onRequest(message);
      else if (this.#reader.neededBytes > freeUploadBytes && !this.#hasClaimedUpload) void this.#awaitUpload();
    } catch (error) {
      this.#finish(statusOf(error));
    }
  }

  async #onRequest(message: Buffer): Promise<void> {
    this.#hasRequest = true;
    this.#late!.lift();
    try {
      const request = this.#decode(this.#reader.isCompressed ? await this.#inflate(message) : message);
      if (this.#isFinished) return;
      if (this.#route.kind === "stream") return this.#runStreaming(request);
      this.#answer(await this.#dispatcher.unary(this.#head, request, this.#call, (piece) => this.#addPiece(piece)));
    } catch (error) {
      this.#finish(statusOf(error));
    }
  }

  #runStreaming(input: object): void {
    this.#output = new StreamOutput(this.#stream, this.#call, {
      addPiece: (piece) => this.#addPiece(piece),
      encode: (response, shared) => {
        if (this.#isFinished) return null;
        this.#stream.respond(responseHeaders);
        if (this.#pieces === null) return piecesOf(this.#route.response, response, shared);
        const pieces = [...this.#pieces, encodingOf(this.#route.response, { ...response, ...shared })];
        this.#call.hold(-lengthOf(this.#pieces));
        this.#pieces = null;
        return [prefixOf(lengthOf(pieces)), ...pieces];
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
   * error is INTERNAL_ERROR, because clients repeat a write after CANCEL. A planned stop can wait for the data.
   */
  #abort(status: Status): void {
    this.#code = status.code;
    if (this.#stream.unsentBytes > 0 && status !== stopped) this.#stream.reset("internal");
    else this.#finish(status);
    this.#end();
  }

  #end(): void {
    this.#isFinished = true;
    this.#dispatcher.end(this.#call, this.#code);
  }
}
