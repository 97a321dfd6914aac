import { decodeWithin, type EncodeTarget, encodeInto, type NodeId, PlainDataError } from "../../../model/index.ts";
import { FrameError, HandshakeError, type RefusalReason } from "../errors.ts";
import { type DirectoryInfo, isName } from "./directory-info.ts";
import { frameLengthBytes } from "./frame-splitter.ts";

/*
 * Each frame is preceded by its length in four bytes, little-endian. The first frame in each direction is a hello or a
 * refusal, in the plain encoding that every version can read, so that other versions learn why they were refused. After
 * that, a frame is either empty (a heartbeat) or a message: channel and keys as varints, then the body in the compact
 * encoding. Channels have the numbers of the sender's hello.
 */

/**
 * The protocol version between peers. Releases extend the protocol by features, so this changes only if peers could not
 * understand each other at all.
 */
export const wireProtocol = 2;
/** Maximum size of a hello: all that an unidentified connection may send. */
export const helloBytesMax = 65_536;
/** Maximum number of channels of a stack. */
const channelsMax = 1_024;
/** A channel that no stack has. On it, the side that opened a connection sends a late refusal. */
const refusalChannel = channelsMax;
/** Another such channel, for the addresses of members. */
export const introductionsChannel: number = channelsMax + 1;
/** Another such channel. The body is `true` for a ping, and `false` for its answer or for a planned stop. */
export const pingChannel: number = channelsMax + 2;
/** Maximum nesting of keyed modules. */
const keysMax = 16;
const varintBytesMax = 8;
const compact = { compact: true } as const;

/** The first frame of a connection. */
export interface Hello extends DirectoryInfo {
  readonly kind: "hello";
  readonly protocol: number;
  /** The oldest version that the sender also supports; equal to `protocol` if absent. */
  readonly protocolMin?: number;
  readonly cluster: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The id of the data directory of `from`. */
  readonly directory: string;
  readonly session: number;
  readonly channels: readonly string[];
}

/** Whether the sender of a greeting supports a version. */
export const supportsProtocol = (
  version: number,
  { protocol, protocolMin = protocol }: { readonly protocol: number; readonly protocolMin?: number },
): boolean => protocolMin <= version && version <= protocol;

/** The response to a hello that was rejected. After it the connection ends. */
export interface Refusal {
  readonly kind: "refused";
  readonly reason: RefusalReason;
  readonly message: string;
}

/** A received message. */
export interface WireMessage {
  /** The number in the sender's hello. */
  readonly channel: number;
  readonly keys: readonly number[] | null;
  readonly body: unknown;
}

const putVarint = (target: EncodeTarget, value: number): void => {
  if (target.at + varintBytesMax > target.bytes.length) widen(target, varintBytesMax);
  let rest = value;
  while (rest >= 0x80) {
    target.bytes[target.at++] = (rest % 0x80) | 0x80;
    rest = Math.floor(rest / 0x80);
  }
  target.bytes[target.at++] = rest;
};

const widen = (target: EncodeTarget, count: number): void => {
  const wider = new Uint8Array(Math.max(target.at + count, 2 * target.bytes.length));
  wider.set(target.bytes.subarray(0, target.at));
  target.bytes = wider;
};

const framed = (target: EncodeTarget, put: () => void): void => {
  const start = target.at;
  if (start + frameLengthBytes > target.bytes.length) widen(target, frameLengthBytes);
  target.at += frameLengthBytes;
  try {
    put();
  } catch (error) {
    target.at = start;
    throw error;
  }
  const length = target.at - start - frameLengthBytes;
  const { bytes } = target;
  bytes[start] = length;
  bytes[start + 1] = length >>> 8;
  bytes[start + 2] = length >>> 16;
  bytes[start + 3] = length >>> 24;
};

/**
 * Appends a message to the buffer of a peer.
 *
 * @throws PlainDataError if the body is not plain data.
 */
export const putMessage = (
  target: EncodeTarget,
  channel: number,
  keys: readonly number[] | null,
  body: unknown,
): void =>
  framed(target, () => {
    putVarint(target, channel);
    putVarint(target, keys === null ? 0 : keys.length);
    if (keys !== null) for (const key of keys) putVarint(target, key);
    encodeInto(target, body, "message", compact);
  });

/** An empty frame, sent as a heartbeat. */
export const heartbeatFrame: Uint8Array = new Uint8Array(frameLengthBytes);

/** Encodes a hello or a refusal as a frame. */
export const greetingOf = (greeting: Hello | Refusal): Uint8Array => {
  const target: EncodeTarget = { bytes: new Uint8Array(1_024), at: 0 };
  framed(target, () => encodeInto(target, greeting, "hello"));
  return target.bytes.slice(0, target.at);
};

/** A refusal for a peer that has accepted the hello and treats the session as open. */
export const lateRefusalOf = (refusal: Refusal): Uint8Array => {
  const target: EncodeTarget = { bytes: new Uint8Array(1_024), at: 0 };
  putMessage(target, refusalChannel, null, refusal);
  return target.bytes.slice(0, target.at);
};

/** The error for a refusal by the peer. */
export const refusedBy = (peer: NodeId | null, { reason, message }: Refusal): HandshakeError =>
  new HandshakeError(reason, `the peer refused the connection: ${message}`, peer, true);

/** The refusal in a message; null for any other message. */
export const lateRefusalIn = ({ channel, body }: WireMessage): Refusal | null =>
  channel === refusalChannel ? refusalIn(body) : null;

let at = 0;

const takeVarint = (bytes: Uint8Array, to: number): number => {
  let value = 0;
  let unit = 1;
  for (let count = 0; count < varintBytesMax; count++) {
    if (at >= to) throw new FrameError("a message ends within its header");
    const byte = bytes[at++]!;
    value += (byte & 0x7f) * unit;
    if (byte < 0x80) {
      if (value > Number.MAX_SAFE_INTEGER) break;
      return value;
    }
    unit *= 0x80;
  }
  throw new FrameError("a message with a number beyond 2^53-1");
};

const decoded = (bytes: Uint8Array, from: number, to: number): unknown => {
  try {
    // Copied, since a view would keep the whole received chunk in memory.
    return decodeWithin(bytes, from, to);
  } catch (cause) {
    if (!(cause instanceof PlainDataError)) throw cause;
    throw new FrameError(`a frame that is not plain data: ${cause.message}`, { cause });
  }
};

/** @throws FrameError for bytes that `putMessage` does not write. */
export const readMessage = (bytes: Uint8Array, from: number, to: number): WireMessage => {
  at = from;
  const channel = takeVarint(bytes, to);
  const count = takeVarint(bytes, to);
  if (count > keysMax) throw new FrameError(`a message with ${count} keys`);
  let keys: number[] | null = null;
  if (count > 0) {
    keys = [];
    for (let key = 0; key < count; key++) keys.push(takeVarint(bytes, to));
  }
  return { channel, keys, body: decoded(bytes, at, to) };
};

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

const isHello = (value: { readonly [field: string]: unknown }): boolean =>
  isCount(value["protocol"]) &&
  (value["protocolMin"] === undefined || isCount(value["protocolMin"])) &&
  isName(value["cluster"]) &&
  isCount(value["from"]) &&
  isCount(value["to"]) &&
  isName(value["directory"]) &&
  isCount(value["session"]) &&
  Array.isArray(value["channels"]) &&
  value["channels"].length <= channelsMax &&
  value["channels"].every(isName);

const refusalIn = (value: unknown): Refusal | null => {
  if (typeof value !== "object" || value === null) return null;
  const { kind, reason, message } = value as { readonly [field: string]: unknown };
  if (kind !== "refused" || !isName(reason) || typeof message !== "string") return null;
  return { kind, reason: reason as RefusalReason, message: message.slice(0, 512) };
};

/**
 * Decodes the first frame. The handshake checks the directory information of a hello.
 *
 * @throws FrameError for bytes that are neither a hello nor a refusal.
 */
export const readGreeting = (bytes: Uint8Array, from: number, to: number): Hello | Refusal => {
  const value = decoded(bytes, from, to);
  const refusal = refusalIn(value);
  if (refusal !== null) return refusal;
  if (typeof value === "object" && value !== null) {
    const greeting = value as { readonly [field: string]: unknown };
    if (greeting["kind"] === "hello" && isHello(greeting)) return value as Hello;
  }
  throw new FrameError("the first frame of a connection is not a hello");
};
