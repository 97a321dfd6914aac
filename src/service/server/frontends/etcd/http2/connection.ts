import { FieldBlocks, priorityBytes } from "./field-blocks.ts";
import { FrameSplitter } from "./frame-splitter.ts";
import {
  demand,
  type ErrorName,
  errorCodes,
  type Frame,
  flags,
  frameTypes,
  noBytes,
  uint31At,
  uint31Max,
  uint32Of,
  unpadded,
  Violation,
  windowBytesDefault,
} from "./frames.ts";
import {
  connectionWindowBytes,
  outputBytesMax,
  outputBytesPerStream,
  stalledSecondsMax,
  stalledTicksMax,
} from "./limits.ts";
import { Outbox } from "./outbox.ts";
import { readSettings, serverSettings, settingBytes } from "./settings.ts";
import { type Census, type StreamHandler, StreamTable } from "./stream-table.ts";

const pingBytes = 8;
const lastPing = Buffer.from("stopping");

const demandSize = ({ payload }: Frame, bytes: number): void =>
  demand(payload.length === bytes, "frameSize", "a frame has the wrong size for its type");

const demandNoStream = ({ streamId }: Frame): void =>
  demand(streamId === 0, "protocol", "a frame for the connection names a stream");

/**
 * The server's side of an HTTP/2 connection (RFC 9113), without push and priorities. It has no socket and no clock:
 * bytes and ticks go in, and bytes and streams come out.
 */
export class Http2Connection {
  readonly #input = new FrameSplitter();
  readonly #blocks = new FieldBlocks();
  readonly #outbox: Outbox;
  readonly #streams: StreamTable;
  readonly #onRefused: (why: string) => void;
  #hasGreeted = false;
  /** "warned" lasts from the first GOAWAY frame of a planned stop to the second. */
  #phase: "open" | "warned" | "draining" | "closed" = "open";
  /** The data since the last WINDOW_UPDATE frame for the connection. */
  #receivedBytes = 0;
  /** The frames of the current `process`. */
  #frames = 0;
  readonly #ticks = { inFrame: 0, unread: 0, warned: 0 };

  /**
   * `onOutput` is called whenever `takeOutput` may have something new. `onRefused` gets the reason whenever a stream or
   * the connection is ended for an error or a limit. Neither may call the connection.
   */
  constructor(census: Census, onStream: StreamHandler, onOutput: () => void, onRefused: (why: string) => void) {
    this.#onRefused = onRefused;
    this.#outbox = new Outbox(onOutput);
    this.#streams = new StreamTable(this.#outbox, census, onStream, onRefused);
    this.#outbox.add(frameTypes.settings, 0, 0, serverSettings);
    this.#outbox.add(frameTypes.windowUpdate, 0, 0, uint32Of(connectionWindowBytes - windowBytesDefault));
  }

  /** The client has sent its preface and its settings. */
  get hasGreeted(): boolean {
    return this.#hasGreeted;
  }

  /** Stop reading from the socket until `process` has caught up. */
  get hasInput(): boolean {
    return this.#phase !== "closed" && this.#input.hasInput;
  }

  /** See `StreamTable`. */
  get surplus(): number {
    return this.#streams.surplus;
  }

  get hasOutput(): boolean {
    return this.#outbox.hasOutput;
  }

  get hasOnlyPingReply(): boolean {
    return this.#outbox.hasOnlyPingReply;
  }

  /** Close the socket once the remaining output is written. */
  get isClosed(): boolean {
    return this.#phase === "closed" || this.#streams.isDrained;
  }

  receive(bytes: Buffer): void {
    if (this.#phase !== "closed") this.#input.add(bytes);
  }

  /**
   * Handles received frames while their replies have room. Returns how many, where a field block counts by its weight.
   * Only the application's exceptions escape.
   */
  process(framesMax: number): number {
    this.#frames = 0;
    try {
      while (this.#frames < framesMax && this.#phase !== "closed" && this.#hasRoom) {
        const frame = this.#input.next();
        if (frame === null) break;
        this.#frames++;
        this.#onFrame(frame);
        if (!this.#blocks.isInBlock) this.#ticks.inFrame = 0;
      }
    } catch (thrown) {
      if (!(thrown instanceof Violation)) throw thrown;
      this.close(thrown.error, thrown.why);
    }
    return this.#frames;
  }

  /** The bytes to write next, or null. Call it only when the socket has written the previous ones. */
  takeOutput(): Buffer | null {
    this.#ticks.unread = 0;
    return this.#outbox.take();
  }

  /** Call this every `tickMs`. */
  tick(): void {
    const ticks = this.#ticks;
    if (this.#input.isInFrame || this.#blocks.isInBlock) ticks.inFrame++;
    if (this.#outbox.hasOutput) ticks.unread++;
    if (ticks.inFrame > stalledTicksMax)
      this.close(
        "enhanceYourCalm",
        `the client left a frame or its header fields incomplete for ${stalledSecondsMax} s`,
      );
    if (ticks.unread > stalledTicksMax)
      this.close("enhanceYourCalm", `the client read nothing for ${stalledSecondsMax} s`);
    if (this.#phase === "warned") {
      ticks.warned++;
      if (ticks.warned > 1) this.#drain();
    }
    this.#streams.onTick();
  }

  /**
   * Begins a planned stop (section 6.8). The client is told to open no more streams. Those that are on their way are
   * still accepted, until it has answered a PING frame.
   */
  goAway(): void {
    if (this.#phase !== "open") return;
    this.#phase = "warned";
    this.#addGoAway(uint31Max, "none", "");
    this.#outbox.add(frameTypes.ping, 0, 0, lastPing);
  }

  /** Ends all streams, and tells the client which ones it may repeat (section 5.4.1). */
  close(error: ErrorName, why: string): void {
    if (this.#phase === "closed") return;
    this.#phase = "closed";
    if (error !== "none")
      this.#onRefused(`the connection was closed${error === "enhanceYourCalm" ? "" : " for invalid HTTP/2"}: ${why}`);
    this.#streams.closeAll();
    this.#addGoAway(this.#streams.seal(), error, why);
  }

  get #hasRoom(): boolean {
    return this.#outbox.bytes < outputBytesMax + outputBytesPerStream * this.#streams.size;
  }

  #drain(): void {
    this.#phase = "draining";
    this.#addGoAway(this.#streams.seal(), "none", "");
  }

  #addGoAway(lastStreamId: number, error: ErrorName, why: string): void {
    const payload = Buffer.concat([uint32Of(lastStreamId), uint32Of(errorCodes[error]), Buffer.from(why)]);
    this.#outbox.add(frameTypes.goAway, 0, 0, payload);
  }

  #onFrame(frame: Frame): void {
    const { type } = frame;
    demand(this.#hasGreeted || type === frameTypes.settings, "protocol", "the first frame is not SETTINGS");
    this.#hasGreeted = true;
    this.#blocks.checkOrder(frame);
    if (type === frameTypes.data) return this.#onData(frame);
    if (type !== frameTypes.headers) this.#streams.spend(1);
    if (type === frameTypes.headers || type === frameTypes.continuation) this.#onFragment(frame);
    else this.#onControl(frame);
  }

  /** Frames of unknown types are ignored (section 4.1). */
  #onControl(frame: Frame): void {
    switch (frame.type) {
      case frameTypes.priority:
        return this.#onPriority(frame);
      case frameTypes.reset:
        demandSize(frame, 4);
        return this.#streams.onReset(frame.streamId);
      case frameTypes.settings:
        return this.#onSettings(frame);
      case frameTypes.pushPromise:
        throw new Violation("protocol", "a client can't push");
      case frameTypes.ping:
        return this.#onPing(frame);
      case frameTypes.goAway:
        // It only forbids new streams, and this server opens none.
        demandNoStream(frame);
        return demand(frame.payload.length >= 8, "frameSize", "a GOAWAY frame is too short");
      case frameTypes.windowUpdate:
        return this.#onWindowUpdate(frame);
      default:
    }
  }

  /** Section 6.1. Data counts for the connection even if its stream is closed. */
  #onData(frame: Frame): void {
    const { length } = frame.payload;
    this.#streams.onData(frame.streamId, unpadded(frame, 0), length, (frame.flags & flags.endStream) !== 0);
    this.#receivedBytes += length;
    if (this.#receivedBytes < connectionWindowBytes / 4) return;
    this.#outbox.add(frameTypes.windowUpdate, 0, 0, uint32Of(this.#receivedBytes));
    this.#receivedBytes = 0;
  }

  #onFragment(frame: Frame): void {
    const block = this.#blocks.add(frame);
    if (block === null) return;
    this.#frames += block.weight - 1;
    this.#streams.onFields(block);
  }

  /** Section 6.3. */
  #onPriority({ streamId, payload }: Frame): void {
    if (payload.length !== priorityBytes) this.#streams.onError(streamId, "frameSize");
    else if (streamId === 0 || uint31At(payload, 0) === streamId) this.#streams.onError(streamId, "protocol");
  }

  /** Section 6.5. */
  #onSettings(frame: Frame): void {
    demandNoStream(frame);
    if (frame.flags & flags.ack) return demandSize(frame, 0);
    const { windowBytes, tableBytes } = readSettings(frame.payload);
    this.#streams.spend(frame.payload.length / settingBytes);
    if (windowBytes !== undefined) this.#streams.onInitialWindow(windowBytes);
    this.#outbox.onTableSize(tableBytes);
    this.#outbox.add(frameTypes.settings, flags.ack, 0, noBytes);
  }

  /** Section 6.7. */
  #onPing(frame: Frame): void {
    demandNoStream(frame);
    demandSize(frame, pingBytes);
    if ((frame.flags & flags.ack) === 0) this.#outbox.add(frameTypes.ping, flags.ack, 0, Buffer.from(frame.payload));
    else if (this.#phase === "warned" && frame.payload.equals(lastPing)) this.#drain();
  }

  /** Section 6.9. */
  #onWindowUpdate(frame: Frame): void {
    demandSize(frame, 4);
    const bytes = uint31At(frame.payload, 0);
    if (frame.streamId !== 0) return this.#streams.onCredit(frame.streamId, bytes);
    demand(bytes > 0, "protocol", "a WINDOW_UPDATE frame grants nothing");
    this.#outbox.windowBytes += bytes;
    demand(this.#outbox.windowBytes <= uint31Max, "flowControl", "the window of the connection overflows");
  }
}
