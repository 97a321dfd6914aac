import type { FieldBlock } from "./field-blocks.ts";
import { areTrailers, contentLengthOf, type RequestHeaders, requestHeadersOf } from "./fields.ts";
import { demand, type ErrorName, errorCodes, frameTypes, noBytes, uint32Of, windowBytesDefault } from "./frames.ts";
import { allowanceMax, allowancePerTick, resetsRememberedMax, streamsMax } from "./limits.ts";
import type { Outbox } from "./outbox.ts";
import { Http2Stream, type StreamSite } from "./stream.ts";

export type StreamHandler = (stream: Http2Stream, headers: RequestHeaders) => void;

/** Shared by the connections of a server. */
export interface Census {
  /** The open streams of all connections. A stream with large header fields counts as several: see `fieldBytesPerWeight`. */
  streams: number;
}

/** The streams of a connection, and what a frame means for a stream that is not open (RFC 9113, section 5.1). */
export class StreamTable implements StreamSite {
  readonly outbox: Outbox;
  readonly onRefused: (why: string) => void;
  readonly #census: Census;
  readonly #onStream: StreamHandler;
  readonly #streams = new Map<number, Http2Stream>();
  /** The streams that this server has reset, oldest first. */
  readonly #reset = new Set<number>();
  /** Higher streams are idle. */
  #highestId = 0;
  /** Higher streams are ignored, as a GOAWAY frame has promised. */
  #acceptedIdMax = Number.POSITIVE_INFINITY;
  #initialWindowBytes = windowBytesDefault;
  #allowance = allowanceMax;

  constructor(outbox: Outbox, census: Census, onStream: StreamHandler, onRefused: (why: string) => void) {
    this.#census = census;
    this.outbox = outbox;
    this.#onStream = onStream;
    this.onRefused = onRefused;
  }

  get size(): number {
    return this.#streams.size;
  }

  /** The weight beyond one for each stream that the application works on, and can limit by itself. */
  get surplus(): number {
    return [...this.#streams.values()].reduce((sum, { weight, isComplete }) => sum + weight - (isComplete ? 0 : 1), 0);
  }

  /** Whether no stream can be opened, and all responses are complete. */
  get isDrained(): boolean {
    if (this.#acceptedIdMax === Number.POSITIVE_INFINITY) return false;
    for (const stream of this.#streams.values()) if (!stream.isOver) return false;
    return true;
  }

  /** Accepts no further stream. Returns the last one that may have been processed. */
  seal(): number {
    this.#acceptedIdMax = Math.min(this.#acceptedIdMax, this.#highestId);
    return this.#acceptedIdMax;
  }

  /** If a handler throws, the other streams are still closed, or their calls would stay pending forever. */
  closeAll(): void {
    const errors: unknown[] = [];
    for (const stream of this.#streams.values()) {
      try {
        stream.close(null);
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors[0];
  }

  /** @throws Violation once the client has sent too much that serves no request. */
  spend(units: number): void {
    this.#allowance -= units;
    demand(this.#allowance >= 0, "enhanceYourCalm", "the client sent too many resets, errors, and frames without data");
  }

  /** A client may answer each message with a PING and two WINDOW_UPDATE frames, a long one with more, and the end with a reset. */
  onWritten(bytes: number): void {
    this.#refill(3 + (bytes >> 10));
  }

  onTick(): void {
    this.#refill(allowancePerTick);
    const isDataFlowing = this.outbox.hasSentData;
    this.outbox.hasSentData = false;
    for (const stream of this.#streams.values()) stream.onTick(isDataFlowing);
  }

  remove(streamId: number, error: ErrorName | null): void {
    this.#census.streams -= this.#streams.get(streamId)?.weight ?? 0;
    this.#streams.delete(streamId);
    if (error === null) return;
    this.outbox.add(frameTypes.reset, 0, streamId, uint32Of(errorCodes[error]));
    this.#reset.add(streamId);
    if (this.#reset.size > resetsRememberedMax) this.#reset.delete(this.#reset.values().next().value!);
  }

  onFields(block: FieldBlock): void {
    const { streamId, fields, endsStream, dependsOnItself } = block;
    if (streamId > this.#highestId) return this.#open(block);
    const stream = this.#find(streamId);
    demand(stream !== undefined || this.#isDiscarded(streamId), "protocol", "a closed stream is opened again");
    this.spend(1);
    if (stream === undefined) return;
    const isMalformed = !stream.hasRequestEnded && (!endsStream || dependsOnItself || !areTrailers(fields));
    this.onError(streamId, isMalformed ? "protocol" : stream.onData(noBytes, 0, true));
  }

  onData(streamId: number, bytes: Buffer, frameBytes: number, endsStream: boolean): void {
    const stream = this.#find(streamId);
    if (stream === undefined ? bytes.length < 1_024 : bytes.length === 0 && !endsStream) this.spend(1);
    if (stream !== undefined) this.onError(streamId, stream.onData(bytes, frameBytes, endsStream));
    else if (!this.#isIdle(streamId)) this.onError(streamId, "streamClosed");
  }

  /**
   * Section 5.1 forbids resetting an idle stream. But gRPC's C core and Rust's h2 do so if a call ends before its HEADERS
   * frame is written, even if it is the connection's first call.
   */
  onReset(streamId: number): void {
    demand(streamId > 0, "protocol", "a RST_STREAM frame names no stream");
    this.#streams.get(streamId)?.close(null);
  }

  onCredit(streamId: number, bytes: number): void {
    const stream = this.#find(streamId);
    if (stream !== undefined) this.onError(streamId, bytes === 0 ? "protocol" : stream.onCredit(bytes));
  }

  /** Section 6.9.2. */
  onInitialWindow(bytes: number): void {
    const change = bytes - this.#initialWindowBytes;
    this.#initialWindowBytes = bytes;
    this.spend(this.#streams.size >> 4);
    for (const stream of this.#streams.values())
      demand(stream.onCredit(change) === null, "flowControl", "the window of a stream overflows");
  }

  /** Handles a stream error, if there is one (section 5.4.2). An idle stream can't be reset, so there it ends all. */
  onError(streamId: number, error: ErrorName | null): void {
    if (error === null) return;
    demand(!this.#isIdle(streamId), error, "a frame for an idle stream is invalid");
    if (this.#isDiscarded(streamId)) return;
    this.spend(1);
    const stream = this.#streams.get(streamId);
    if (stream === undefined) return this.remove(streamId, error);
    this.onRefused(`a request was reset: its frames violate HTTP/2 (error code ${errorCodes[error]})`);
    stream.close(error);
  }

  #open({ streamId, fields, weight, endsStream, dependsOnItself }: FieldBlock): void {
    demand(streamId % 2 === 1, "protocol", "a client's stream has an even identifier");
    this.#highestId = streamId;
    if (streamId > this.#acceptedIdMax) return this.spend(1);
    const headers = dependsOnItself ? "its stream depends on itself" : requestHeadersOf(fields);
    if (typeof headers === "string") return this.#refuse(streamId, "protocol", headers);
    const contentLength = contentLengthOf(headers);
    if (endsStream && contentLength > 0)
      return this.#refuse(streamId, "protocol", "it lacks the body that it announces");
    if (this.#streams.size >= streamsMax)
      return this.#refuse(streamId, "refusedStream", `its connection already has ${streamsMax} open streams`);
    const stream = new Http2Stream(this, streamId, weight, this.#initialWindowBytes, contentLength);
    this.#streams.set(streamId, stream);
    this.#census.streams += weight;
    this.#onStream(stream, headers);
    if (endsStream && this.#streams.has(streamId)) stream.onData(noBytes, 0, true);
  }

  #refuse(streamId: number, error: ErrorName, why: string): void {
    this.onRefused(`a request was refused: ${why}`);
    this.onError(streamId, error);
  }

  /**
   * Undefined if the stream is closed or idle. As in grpc-go, a frame for an idle stream doesn't end the other calls.
   *
   * @throws Violation if the client has opened no stream yet.
   */
  #find(streamId: number): Http2Stream | undefined {
    demand(streamId > 0 && this.#highestId > 0, "protocol", "a frame names a stream that was never opened");
    return this.#streams.get(streamId);
  }

  #isIdle(streamId: number): boolean {
    return streamId > this.#highestId || streamId % 2 === 0;
  }

  /** The client may have sent frames of such a stream in good faith. */
  #isDiscarded(streamId: number): boolean {
    return streamId > this.#acceptedIdMax || this.#reset.has(streamId);
  }

  #refill(units: number): void {
    this.#allowance = Math.min(allowanceMax, this.#allowance + units);
  }
}
