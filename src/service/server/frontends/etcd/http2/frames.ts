// The vocabulary of HTTP/2's frames (RFC 9113, sections 4, 6 and 7).

export const frameTypes = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
  continuation: 9,
} as const;

export const flags = { endStream: 0x01, ack: 0x01, endHeaders: 0x04, padded: 0x08, priority: 0x20 } as const;

export const settingIds = {
  headerTableSize: 1,
  enablePush: 2,
  maxConcurrentStreams: 3,
  initialWindowSize: 4,
  maxFrameSize: 5,
  maxHeaderListSize: 6,
} as const;

export const errorCodes = {
  none: 0,
  protocol: 1,
  internal: 2,
  flowControl: 3,
  streamClosed: 5,
  frameSize: 6,
  refusedStream: 7,
  cancel: 8,
  compression: 9,
  enhanceYourCalm: 11,
} as const;

export type ErrorName = keyof typeof errorCodes;

export const frameHeaderBytes = 9;
/** The default, which this server never raises in either direction. */
export const payloadBytesMax = 16_384;
export const windowBytesDefault = 65_535;
/** The largest window, and the largest stream identifier. */
export const uint31Max = 0x7fff_ffff;

export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly streamId: number;
  readonly payload: Buffer;
}

export const noBytes: Buffer = Buffer.alloc(0);

/** Thrown for a connection error (section 5.4.1). The client gets `why` in the GOAWAY frame. */
export class Violation {
  readonly error: ErrorName;
  readonly why: string;

  constructor(error: ErrorName, why: string) {
    this.error = error;
    this.why = why;
  }
}

export const demand = (condition: boolean, error: ErrorName, why: string): void => {
  if (!condition) throw new Violation(error, why);
};

export const uint32Of = (value: number): Buffer => {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(value);
  return bytes;
};

export const uint31At = (bytes: Buffer, at: number): number => bytes.readUInt32BE(at) & uint31Max;

/** The payload of a DATA or HEADERS frame, without its padding. `fixedBytes` must remain. @throws Violation. */
export const unpadded = ({ flags: set, payload }: Frame, fixedBytes: number): Buffer => {
  const start = set & flags.padded ? 1 : 0;
  demand(payload.length >= start + fixedBytes, "frameSize", "a frame is too short for its flags");
  if (start === 0) return payload;
  const end = payload.length - payload[0]!;
  demand(end >= start + fixedBytes, "protocol", "the padding is longer than its frame");
  return payload.subarray(start, end);
};

export const lengthOf = (pieces: readonly Buffer[]): number => pieces.reduce((sum, { length }) => sum + length, 0);

/** A frame whose payload is the concatenation of its pieces, which have `length` bytes. */
export interface OutgoingFrame extends Omit<Frame, "payload"> {
  readonly pieces: Buffer[];
  length: number;
}

export const encodeFrames = (frames: readonly OutgoingFrame[]): Buffer => {
  const bytes = Buffer.allocUnsafe(frames.reduce((sum, { length }) => sum + frameHeaderBytes + length, 0));
  let at = 0;
  for (const { type, flags: set, streamId, pieces, length } of frames) {
    bytes.writeUInt32BE(length * 256 + type, at);
    bytes[at + 4] = set;
    bytes.writeUInt32BE(streamId, at + 5);
    at += frameHeaderBytes;
    for (const piece of pieces) {
      bytes.set(piece, at);
      at += piece.length;
    }
  }
  return bytes;
};
