import { hashWord } from "../../../model/index.ts";

/*
 * The index and the change log are byte arrays, because an object for each key would triple the memory, and the garbage
 * collector would visit every object. `npm run bench -- service` shows the effect on memory and on the time to start.
 */

/** A value in the store's files. */
export interface StoredValue {
  /** See `locationOf`. 0 for an empty value. */
  readonly location: number;
  readonly length: number;
  readonly hash: number;
}

/** Where the change log records a version of a key. Both are 0 if it doesn't. */
export interface Links {
  /** The change that wrote this version. */
  readonly link: number;
  /** The key's last change that is an anchor, and so has a long skip link. See `change-log.ts`. */
  readonly anchor: number;
}

/** One version of a key, without the bytes of key and value. */
export interface Cell extends StoredValue, Links {
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
}

export const noLinks: Links = { link: 0, anchor: 0 };

export const readWord = (bytes: Uint8Array, at: number): number =>
  bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);

export const writeWord = (bytes: Uint8Array, at: number, word: number): void => {
  bytes[at] = word;
  bytes[at + 1] = word >>> 8;
  bytes[at + 2] = word >>> 16;
  bytes[at + 3] = word >>> 24;
};

/** Every safe integer fits into this number of bytes. */
export const integerBytes = 7;
const wordRange = 0x1_0000_0000;

export const readInteger = (bytes: Uint8Array, at: number): number => {
  const low = readWord(bytes, at) >>> 0;
  const high = bytes[at + 4]! | (bytes[at + 5]! << 8) | (bytes[at + 6]! << 16);
  return high === 0 ? low : high * wordRange + low;
};

export const writeInteger = (bytes: Uint8Array, at: number, integer: number): void => {
  const high = (integer / wordRange) | 0;
  writeWord(bytes, at, integer >>> 0);
  bytes[at + 4] = high;
  bytes[at + 5] = high >>> 8;
  bytes[at + 6] = high >>> 16;
};

// The offsets of the fields. They are part of the formats of checkpoints and of the change log.
const createField = 0;
const modField = 7;
const versionField = 14;
const locationField = 21;
const linkField = 28;
const anchorField = 35;
const lengthField = 42;
const hashField = 46;
export const cellBytes = 50;

export const createRevisionIn = (bytes: Uint8Array, at: number): number => readInteger(bytes, at + createField);
export const modRevisionIn = (bytes: Uint8Array, at: number): number => readInteger(bytes, at + modField);
export const locationIn = (bytes: Uint8Array, at: number): number => readInteger(bytes, at + locationField);

export const cellOf = (
  { location, length, hash }: StoredValue,
  createRevision: number,
  modRevision: number,
  version: number,
  { link, anchor }: Links,
): Cell => ({ location, length, hash, createRevision, modRevision, version, link, anchor });

export const readCell = (bytes: Uint8Array, at: number): Cell => ({
  location: locationIn(bytes, at),
  length: readWord(bytes, at + lengthField),
  hash: readWord(bytes, at + hashField),
  createRevision: createRevisionIn(bytes, at),
  modRevision: modRevisionIn(bytes, at),
  version: readInteger(bytes, at + versionField),
  link: readInteger(bytes, at + linkField),
  anchor: readInteger(bytes, at + anchorField),
});

export const writeCell = (bytes: Uint8Array, at: number, cell: Cell): void => {
  writeInteger(bytes, at + createField, cell.createRevision);
  writeInteger(bytes, at + modField, cell.modRevision);
  writeInteger(bytes, at + versionField, cell.version);
  writeInteger(bytes, at + locationField, cell.location);
  writeInteger(bytes, at + linkField, cell.link);
  writeInteger(bytes, at + anchorField, cell.anchor);
  writeWord(bytes, at + lengthField, cell.length);
  writeWord(bytes, at + hashField, cell.hash);
};

/** From this length on, a `DataView` saves more time than its creation takes. */
const viewedBytesMin = 1_024;

/**
 * The hash of a value, as all releases compute it. It has two independent lanes, which the CPU can compute in parallel.
 */
export const hashOfValue = (bytes: Uint8Array): number => {
  const { length } = bytes;
  let one = hashWord(0x5be0_cd19, length);
  let other = one;
  let at = 0;
  const view = length < viewedBytesMin ? null : new DataView(bytes.buffer, bytes.byteOffset, length);
  for (; at + 8 <= length; at += 8) {
    one = hashWord(one, view === null ? readWord(bytes, at) : view.getInt32(at, true));
    other = hashWord(other, view === null ? readWord(bytes, at + 4) : view.getInt32(at + 4, true));
  }
  for (; at < length; at++) one = hashWord(one, bytes[at]!);
  return hashWord(one, other);
};

export const emptyValue: StoredValue = { location: 0, length: 0, hash: hashOfValue(new Uint8Array(0)) };
