import protobuf from "protobufjs/light.js";
import { noBytes } from "../http2/frames.ts";
import { codes, Status } from "../statuses.ts";

/** A message begins with a flag for compression and its length. */
const prefixBytes = 5;
/** A buffer is at most this many times larger than what has arrived, whatever the prefix announces. */
const growthMax = 16;

export const prefixOf = (length: number): Buffer => {
  const prefix = Buffer.allocUnsafe(prefixBytes);
  prefix[0] = 0;
  prefix.writeUInt32BE(length, 1);
  return prefix;
};

/**
 * A writer that is reused. Growing a new buffer for each message would create garbage of three times the message's
 * size.
 */
let idleWriter: protobuf.Writer | null = null;
const idleBytesMax = 2 * 1024 * 1024;

const written = (write: (writer: protobuf.Writer) => protobuf.Writer): Buffer => {
  const writer = idleWriter ?? protobuf.Writer.create();
  idleWriter = null;
  const bytes = write(writer).finish() as Buffer;
  if (bytes.length <= idleBytesMax) idleWriter = writer.reset();
  return bytes;
};

/** Encodes a message without a prefix. */
export const encodingOf = (codec: protobuf.Type, message: object): Buffer =>
  written((writer) => codec.encode(message, writer));

const encodings = new WeakMap<object, Buffer>();

const encodedOnce = (codec: protobuf.Type, message: object): Buffer => {
  if (!encodings.has(message)) encodings.set(message, encodingOf(codec, message));
  return encodings.get(message)!;
};

const prefixed = (codec: protobuf.Type, message: object, rest: Buffer, laterBytes: number): Buffer => {
  const frame = written((writer) => {
    codec.encode(message, writer.uint32(0).fixed32(0));
    return rest.length === 0 ? writer : writer.raw(rest);
  });
  frame.writeUInt32BE(frame.length + laterBytes - prefixBytes, 1);
  return frame;
};

/** Encodes a message with its prefix. */
export const frameOf = (codec: protobuf.Type, message: object): Buffer => prefixed(codec, message, noBytes, 0);

/** Copying fewer bytes than this costs less than a separate piece. */
const sharedBytesMin = 1_024;

/**
 * The same as `frameOf`, in pieces. `shared` holds further fields that many messages have in common. They are encoded
 * once, and their bytes are not copied. The rows "watch fan-out" of `npm run bench -- etcd-api` show the effect.
 */
export const piecesOf = (codec: protobuf.Type, message: object, shared: object | undefined): readonly Buffer[] => {
  const rest = shared === undefined ? noBytes : encodedOnce(codec, shared);
  return rest.length < sharedBytesMin
    ? [prefixed(codec, message, rest, 0)]
    : [prefixed(codec, message, noBytes, rest.length), rest];
};

export const tooLarge = (bytes: number, bytesMax: number): Status =>
  new Status(codes.resourceExhausted, `grpc: received message larger than max (${bytes} vs. ${bytesMax})`);

/** Splits the bytes of a stream into messages. It copies them, since a small chunk may be a view of a large one. */
export class FrameReader {
  readonly #bytesMax: number;
  readonly #allowsCompression: boolean;
  #buffer = noBytes;
  #start = 0;
  /** The bytes that no complete message has taken yet. */
  bytes = 0;
  /** The size of the incomplete message with its prefix, as far as `next` has seen. */
  neededBytes: number = prefixBytes;
  /** Describes the message that `next` has returned last. */
  isCompressed = false;

  constructor(bytesMax: number, allowsCompression = false) {
    this.#allowsCompression = allowsCompression;
    this.#bytesMax = bytesMax;
  }

  /** The bytes that the reader keeps alive. They include earlier messages, as long as a rest lies behind them. */
  get heldBytes(): number {
    return this.bytes === 0 ? 0 : this.#start + this.bytes;
  }

  add(chunk: Buffer): void {
    const bytes = this.bytes + chunk.length;
    if (this.#start + bytes > this.#buffer.length) {
      const old = this.#buffer;
      this.#buffer = Buffer.allocUnsafe(Math.max(bytes, Math.min(this.neededBytes, growthMax * bytes)));
      if (this.bytes > 0) old.copy(this.#buffer, 0, this.#start, this.#start + this.bytes);
      this.#start = 0;
    }
    this.#buffer.set(chunk, this.#start + this.bytes);
    this.bytes = bytes;
  }

  /** The next message, or null if it is incomplete. @throws Status as soon as its prefix is unacceptable. */
  next(): Buffer | null {
    if (this.bytes < this.neededBytes) return null;
    const buffer = this.#buffer;
    const start = this.#start;
    const length = buffer.readUInt32BE(start + 1);
    this.isCompressed = buffer[start] === 1;
    if (buffer[start] !== 0 && !(this.isCompressed && this.#allowsCompression))
      throw new Status(codes.internal, "grpc: compressed flag set with identity or empty encoding");
    if (length > this.#bytesMax) throw tooLarge(length, this.#bytesMax);
    this.neededBytes = prefixBytes + length;
    if (this.bytes < this.neededBytes) return null;
    this.bytes -= this.neededBytes;
    this.#start += this.neededBytes;
    this.neededBytes = prefixBytes;
    if (this.bytes === 0) this.#buffer = noBytes;
    return buffer.subarray(start + prefixBytes, this.#start);
  }
}
