import { freeUploadBytes } from "../../admission/admission.ts";
import type { Call } from "../call.ts";
import { type CallHead, type Dispatcher, messageBytesMax } from "../dispatcher.ts";
import { codecOf, requestFieldsMax } from "../schema/codec.ts";
import { methods } from "../schema/methods.ts";
import { codes, ownStatus, requestTooLarge, type Status, statusOf, stopped } from "../statuses.ts";
import { StreamInput } from "../stream-input.ts";
import { type Encoder, StreamOutput } from "../stream-output.ts";
import { idleMsMax, tooSlow } from "../timeouts.ts";
import { type Exchange, jsonType, sendParts, sendStatus, statusJson } from "./exchange.ts";
import { fromJson } from "./from-json.ts";
import { JsonSplitter } from "./json-splitter.ts";
import { JsonPieces, toJson } from "./to-json.ts";

/** Room for the largest message in base64. */
const jsonBytesMax = 3 * 1024 * 1024;
/** Each level of a nested transaction takes three levels of JSON. */
const jsonDepthMax = 64;

const notOneObject = ownStatus("invalidArgument", "this method takes one request: send one object");

/** One call of the JSON gateway. Each response of a stream is a line with `result` or `error`. */
export class JsonCall {
  readonly #exchange: Exchange;
  readonly #head: CallHead;
  readonly #method: (typeof methods)[keyof typeof methods];
  readonly #dispatcher: Dispatcher;
  readonly #call: Call;
  #output: StreamOutput | undefined;
  #hasResponded = false;
  #isFinished = false;
  #code: number = codes.canceled;

  constructor(exchange: Exchange, head: CallHead, dispatcher: Dispatcher) {
    this.#exchange = exchange;
    this.#head = head;
    this.#method = methods[head.method];
    this.#dispatcher = dispatcher;
    this.#call = dispatcher.begin(head.method, exchange.connection, (status) => this.#abort(status));
  }

  start(timeoutMs: number | undefined): void {
    this.#exchange.output.onOver(() => this.#end());
    this.#dispatcher.setTimeout(this.#call, timeoutMs);
    (this.#method[1] === "unary" ? this.#runUnary() : this.#runStreaming()).catch((error: unknown) =>
      this.#finish(statusOf(error)),
    );
  }

  /**
   * Encodes the request as protobuf and decodes it again, which gives it the same defaults and the same size as over
   * gRPC.
   */
  #decode(json: object): object {
    const [, , type] = this.#method;
    const codec = codecOf(type);
    const bytes = codec.encode(fromJson(type, json)).finish();
    if (bytes.length > messageBytesMax) throw requestTooLarge;
    this.#call.requestBytes = bytes.length;
    return codec.decode(bytes);
  }

  async *#requests(input: StreamInput): AsyncGenerator<object, void> {
    const splitter = new JsonSplitter({ bytesMax: jsonBytesMax, depthMax: jsonDepthMax, valuesMax: requestFieldsMax });
    for await (const chunk of input) {
      const earlierBytes = splitter.bytes;
      this.#call.holdInput(earlierBytes + chunk.length);
      if (this.#isFinished) return;
      for (const json of splitter.add(chunk)) if (!this.#isFinished) yield this.#decode(json);
      const hasGrownLong = earlierBytes <= freeUploadBytes && splitter.bytes > freeUploadBytes;
      if (hasGrownLong) await this.#awaitUpload();
      if (this.#isFinished) return;
    }
    splitter.end();
  }

  async #awaitUpload(): Promise<void> {
    const bytes = Math.min(jsonBytesMax, Number(this.#exchange.headers["content-length"] ?? jsonBytesMax));
    if (this.#method[1] !== "duplex") await this.#dispatcher.awaitUpload(this.#call, bytes);
  }

  /** An empty body stands for an empty request. */
  async #onlyRequest(): Promise<object> {
    const late = this.#dispatcher.abortAfter(this.#call, idleMsMax, tooSlow);
    let only: object | undefined;
    for await (const request of this.#requests(new StreamInput(this.#exchange.body, this.#call))) {
      if (only !== undefined) throw notOneObject;
      only = request;
    }
    late.lift();
    return only ?? this.#decode({});
  }

  async #runUnary(): Promise<void> {
    const request = await this.#onlyRequest();
    if (this.#isFinished) return;
    const [, , , type] = this.#method;
    let pieces: JsonPieces | undefined;
    const addPiece = (piece: object): void => {
      pieces ??= new JsonPieces(type);
      if (!this.#isFinished) this.#call.hold(pieces.add(piece));
    };
    const response = await this.#dispatcher.unary(this.#head, request, this.#call, addPiece);
    const text = pieces === undefined ? toJson(type, response) : "";
    if (pieces === undefined) this.#call.hold(text.length);
    else addPiece(response);
    if (this.#isFinished) return;
    this.#isFinished = true;
    this.#code = codes.ok;
    sendParts(this.#exchange, 200, { "content-type": jsonType }, pieces?.parts() ?? [text]);
  }

  async #runStreaming(): Promise<void> {
    const [, kind] = this.#method;
    const input =
      kind === "duplex" ? this.#requests(new StreamInput(this.#exchange.body, this.#call)) : await this.#onlyRequest();
    if (this.#isFinished) return;
    this.#output = new StreamOutput(this.#exchange.output, this.#call, this.#encoder());
    await this.#dispatcher.streaming(this.#head, input, this.#output, this.#call);
    this.#finish(null);
  }

  #encoder(): Encoder {
    const [, , , type] = this.#method;
    let pieces: JsonPieces | null = null;
    let heldBytes = 0;
    return {
      addPiece: (piece) => {
        pieces ??= new JsonPieces(type);
        const bytes = pieces.add(piece);
        heldBytes += bytes;
        this.#call.hold(bytes);
      },
      encode: (response, shared) => {
        if (this.#isFinished) return null;
        this.#respond();
        const last = { ...response, ...shared };
        if (pieces === null) return [Buffer.from(`{"result":${toJson(type, last)}}\n`)];
        pieces.add(last);
        const parts = ['{"result":', ...pieces.parts(), "}\n"];
        this.#call.hold(-heldBytes);
        pieces = null;
        heldBytes = 0;
        // Some clients parse each HTTP chunk as one response.
        return [Buffer.concat(parts.map((part) => (typeof part === "string" ? Buffer.from(part) : part)))];
      },
    };
  }

  #respond(): void {
    if (!this.#hasResponded) this.#exchange.respond(200, { "content-type": jsonType });
    this.#hasResponded = true;
  }

  #finish(status: Status | null): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    this.#code = status?.code ?? codes.ok;
    const line = status === null ? "" : `{"error":${statusJson(status)}}\n`;
    if (status !== null && !this.#hasResponded)
      return this.#method[1] === "unary"
        ? sendStatus(this.#exchange, status)
        : sendStatus(this.#exchange, status, line);
    this.#respond();
    this.#output?.flush();
    if (line !== "") this.#exchange.output.write(Buffer.from(line));
    this.#exchange.output.end();
  }

  #abort(status: Status): void {
    // If data is still unsent, reset the response: the error would wait behind data that the client does not read.
    // A planned stop can wait for it.
    this.#code = status.code;
    if (this.#exchange.output.unsentBytes > 0 && status !== stopped) this.#exchange.reset();
    else this.#finish(status);
    this.#end();
  }

  #end(): void {
    this.#isFinished = true;
    this.#dispatcher.end(this.#call, this.#code);
  }
}
