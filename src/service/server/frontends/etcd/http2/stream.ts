import { assert } from "../../../../../model/index.ts";
import { type ErrorName, flags, frameTypes, noBytes, uint31Max, uint32Of } from "./frames.ts";
import { stalledSecondsMax, stalledTicksMax, streamWindowBytes } from "./limits.ts";
import type { Outbox, Sender } from "./outbox.ts";

/** What a stream needs of its connection. */
export interface StreamSite {
  readonly outbox: Outbox;
  /** The application has written this many bytes. */
  onWritten(bytes: number): void;
  /** Reports why the server has refused or reset a request. */
  onRefused(why: string): void;
  /** Forgets a closed stream, and sends RST_STREAM unless `error` is null. */
  remove(streamId: number, error: ErrorName | null): void;
}

interface Write {
  bytes: Buffer;
  readonly onSent: (() => void) | undefined;
  next: Write | null;
}

const ignore = (): void => undefined;

/** One request and its response (RFC 9113, sections 5.1 and 8.1). Once it is over, the application's calls do nothing. */
export class Http2Stream implements Sender {
  /** The same object for all streams of a connection. */
  readonly connection: StreamSite;
  readonly id: number;
  /** See `fieldBytesPerWeight`. */
  readonly weight: number;
  /** The bytes of `write` that the socket has not taken. */
  unsentBytes = 0;
  hasResponded = false;
  hasRequestEnded = false;
  /** The response has been sent whole, or the stream was reset. */
  isOver = false;
  #onData: (bytes: Buffer) => void = ignore;
  #onEnd: () => void = ignore;
  #onOver: () => void = ignore;
  /** What `content-length` still announces, or NaN. */
  #expectedBytes: number;
  #receiveWindowBytes = streamWindowBytes;
  #isPaused = false;
  #sendWindowBytes: number;
  #firstWrite: Write | null = null;
  #lastWrite: Write | null = null;
  /** Undefined until `end`. */
  #trailers: Buffer | null | undefined;
  #stalledTicks = 0;

  constructor(site: StreamSite, id: number, weight: number, sendWindowBytes: number, contentLength: number) {
    this.connection = site;
    this.id = id;
    this.weight = weight;
    this.#sendWindowBytes = sendWindowBytes;
    this.#expectedBytes = contentLength;
  }

  /** The application has ended the response, which may still wait for the client. */
  get isComplete(): boolean {
    return this.#trailers !== undefined;
  }

  // The application's side.

  /** Call this as soon as the stream is opened, or its data is discarded. Copy the bytes that you keep. */
  read(onData: (bytes: Buffer) => void, onEnd: () => void): void {
    this.#onData = onData;
    this.#onEnd = onEnd;
  }

  onOver(action: () => void): void {
    const earlier = this.#onOver;
    if (this.isOver) action();
    else if (earlier === ignore) this.#onOver = action;
    else
      this.#onOver = () => {
        earlier();
        action();
      };
  }

  /** Stops granting credit. Data within the client's window still arrives. */
  pause(): void {
    this.#isPaused = true;
  }

  /** Lets the client send `windowBytes` without waiting. */
  resume(windowBytes: number = streamWindowBytes): void {
    const increment = windowBytes - this.#receiveWindowBytes;
    this.#isPaused = false;
    if (this.isOver || this.hasRequestEnded || increment < streamWindowBytes / 2) return;
    this.#receiveWindowBytes = windowBytes;
    this.connection.outbox.add(frameTypes.windowUpdate, 0, this.id, uint32Of(increment));
  }

  /** Sends an interim response, such as status 100. Call it before `respond`. */
  inform(fields: Buffer): void {
    if (!this.isOver) this.connection.outbox.addFields(this.id, fields, false);
  }

  /** Sends the response's headers, unless they were sent. */
  respond(fields: Buffer): void {
    if (!this.isOver && !this.hasResponded) this.connection.outbox.addFields(this.id, fields, false);
    this.hasResponded = true;
  }

  /** The bytes must not change afterwards. `onSent` is not called after a reset. */
  write(bytes: Buffer, onSent?: () => void): void {
    if (this.isOver) return;
    assert(this.hasResponded && this.#trailers === undefined, "data lies between headers and trailers");
    const write = { bytes, onSent, next: null };
    if (this.#lastWrite === null) this.#firstWrite = write;
    else this.#lastWrite.next = write;
    this.#lastWrite = write;
    this.unsentBytes += bytes.length;
    this.connection.onWritten(bytes.length);
    if (this.#canSend) this.connection.outbox.enlist(this);
  }

  /** Ends the response after its data. Without `respond`, the trailers are its only fields. */
  end(trailers: Buffer | null = null): void {
    if (this.isOver || this.#trailers !== undefined) return;
    assert(this.hasResponded || trailers !== null, "a response has headers");
    this.#trailers = trailers;
    this.connection.onWritten(0);
    if (this.#firstWrite === null) this.#endResponse();
  }

  /** Discards what is unsent. */
  reset(error: ErrorName): void {
    if (!this.isOver) this.close(error);
  }

  // The connection's side. A method that returns an error has found a stream error.

  /** `frameBytes` includes the padding. */
  onData(bytes: Buffer, frameBytes: number, endsStream: boolean): ErrorName | null {
    if (this.hasRequestEnded) return "streamClosed";
    this.#receiveWindowBytes -= frameBytes;
    this.#expectedBytes -= bytes.length;
    if (this.#receiveWindowBytes < 0) return "flowControl";
    if (this.#expectedBytes < 0 || (endsStream && this.#expectedBytes > 0)) return "protocol";
    this.hasRequestEnded = endsStream;
    if (this.isOver) this.#closeIfSilent();
    if (!this.isOver && bytes.length > 0) this.#onData(bytes);
    if (!this.isOver && endsStream) this.#onEnd();
    if (!this.#isPaused) this.resume();
    return null;
  }

  /** The window may become negative (section 6.9.2). */
  onCredit(bytes: number): ErrorName | null {
    this.#sendWindowBytes += bytes;
    if (this.#canSend) this.connection.outbox.enlist(this);
    else this.connection.outbox.withdraw(this);
    return this.#sendWindowBytes > uint31Max ? "flowControl" : null;
  }

  /** A response that only waits for its turn is not stalled, as long as the connection's data is flowing. */
  onTick(isDataFlowing: boolean): void {
    if (this.#trailers === undefined) return;
    if (isDataFlowing && this.#canSend) this.#stalledTicks = 0;
    this.#stalledTicks++;
    // A client has a tick to end its request after the response, and is then told to stop (section 8.1).
    if (this.isOver && this.#stalledTicks > 1) return this.close("none");
    if (this.#stalledTicks <= stalledTicksMax) return;
    this.connection.onRefused(`a response was discarded: the client read none of it for ${stalledSecondsMax} s`);
    // Clients repeat a write after CANCEL.
    this.close("internal");
  }

  sendData(bytesMax: number): boolean {
    const write = this.#firstWrite!;
    const length = Math.min(bytesMax, this.#sendWindowBytes);
    const isWhole = write.bytes.length <= length;
    const payload = isWhole ? write.bytes : write.bytes.subarray(0, length);
    this.connection.outbox.addData(this.id, payload);
    this.#sendWindowBytes -= payload.length;
    this.unsentBytes -= payload.length;
    this.#stalledTicks = 0;
    if (isWhole) this.#onSent(write);
    else write.bytes = write.bytes.subarray(length);
    return this.#canSend;
  }

  /** Sends RST_STREAM unless `error` is null. */
  close(error: ErrorName | null): void {
    this.connection.remove(this.id, error);
    this.#beOver();
  }

  get #canSend(): boolean {
    return this.#firstWrite !== null && this.#sendWindowBytes > 0;
  }

  #onSent({ next, onSent }: Write): void {
    this.#firstWrite = next;
    if (next === null) this.#lastWrite = null;
    if (next === null && this.#trailers !== undefined) this.#endResponse();
    onSent?.();
  }

  #endResponse(): void {
    const { outbox } = this.connection;
    if (this.#trailers) outbox.addFields(this.id, this.#trailers, true);
    else outbox.add(frameTypes.data, flags.endStream, this.id, noBytes);
    this.#closeIfSilent();
    if (!this.isOver) this.#beOver();
  }

  /** After the response, the stream stays only while the client can still end its request. */
  #closeIfSilent(): void {
    if (this.hasRequestEnded) this.close(null);
    else if (this.#receiveWindowBytes === 0) this.close("none");
  }

  #beOver(): void {
    const onOver = this.#onOver;
    this.isOver = true;
    this.unsentBytes = 0;
    this.#firstWrite = null;
    this.#lastWrite = null;
    this.#onData = ignore;
    this.#onEnd = ignore;
    this.#onOver = ignore;
    this.connection.outbox.withdraw(this);
    onOver();
  }
}
