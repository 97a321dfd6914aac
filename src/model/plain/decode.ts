import { listedAt, objectOf, rememberListed, type Shape, shapeOf } from "./decoded-shapes.ts";
import { PlainDataError } from "./error.ts";
import * as tag from "./format.ts";
import { isWide, readLatin1 } from "./latin1.ts";
import { BIGINT_BYTES_MAX, DEPTH_MAX, keyRefusal, numberRefusal } from "./refusal.ts";
import { sameKeys } from "./shapes.ts";
import { readUtf8 } from "./utf8.ts";

const NOTHING = new Uint8Array(0);

// The input. `decode` runs no user code, so calls never overlap.
let bytes: Uint8Array = NOTHING;
let at = 0;
let end = 0;
/** The buffer of the input, if byte arrays in the value are views of it. */
let shared: ArrayBufferLike | null = null;
/** Whether the input is in the compact format, and its field names so far. */
let compact = false;
let takesNegativeZero = true;
const shapes: Shape[] = [];

const float = new DataView(new ArrayBuffer(8));

const malformed = (what: string): PlainDataError =>
  new PlainDataError(`byte ${at}: ${what}; these bytes were not written by encode, or were damaged`);

const takeByte = (): number => {
  if (at >= end) throw malformed("the data ends too early");
  return bytes[at++] as number;
};

const VARINT_BYTES_MAX = 8;

const takeVarint = (): number => {
  let value = 0;
  let unit = 1;
  for (let count = 0; count < VARINT_BYTES_MAX; count++) {
    const byte = takeByte();
    value += (byte & 0x7f) * unit;
    if (byte < 0x80) {
      if (value > Number.MAX_SAFE_INTEGER) break;
      if (byte === 0 && count > 0) throw malformed("a number with needless zeros");
      return value;
    }
    unit *= 0x80;
  }
  throw malformed("a number beyond 2^53-1");
};

/**
 * Reads a count of parts that take at least `width` bytes each. It rejects a count that the remaining input can't hold,
 * so a false count can't cause a large allocation.
 */
const takeCount = (width: number): number => {
  const count = takeVarint();
  if (count * width > end - at) throw malformed(`a length of ${count} with ${end - at} bytes left`);
  return count;
};

const takeLongCount = (width: number, shortEnd: number): number => {
  const count = takeCount(width);
  if (count < shortEnd) throw malformed("a short length in its long form");
  return count;
};

const checkShort = (count: number, width: number): number => {
  if (count * width > end - at) throw malformed(`a length of ${count} with ${end - at} bytes left`);
  return count;
};

const takeLatin1 = (length: number): string => {
  const text = readLatin1(bytes, at, at + length);
  at += length;
  return text;
};

const takeUtf8 = (length: number): string => {
  const text = readUtf8(bytes, at, at + length);
  if (text === undefined) throw malformed("a string that is not well-formed UTF-8");
  at += length;
  return text;
};

const takeText = (length: number, isUtf8: boolean): string => (isUtf8 ? takeUtf8(length) : takeLatin1(length));

const takeWideText = (): string => {
  if (!compact) throw malformed(`no value starts with ${tag.WIDE_TEXT}`);
  const text = takeUtf8(takeCount(1));
  if (!isWide(text)) throw malformed("text that would fit into a byte a letter");
  return text;
};

/**
 * Short strings are cached, since field names and kinds repeat often. Comparing the bytes with a cached string is
 * cheaper than decoding them.
 */
const KNOWN_LENGTH_MAX = 16;
const KNOWN_SLOTS = 512;
const known: string[] = new Array<string>(KNOWN_SLOTS).fill("");

const isKnown = (text: string, input: Uint8Array, from: number, length: number): boolean => {
  if (text.length !== length) return false;
  for (let index = length - 1; index >= 0; index--) if (text.charCodeAt(index) !== input[from + index]) return false;
  return true;
};

/**
 * Only strings that end in a letter are cached, as names and kinds do. Other text, such as a store's keys, would
 * displace them.
 */
const isLetter = (byte: number): boolean => (byte | 0x20) >= 0x61 && (byte | 0x20) <= 0x7a;

const takeShortText = (length: number, isUtf8: boolean): string => {
  const input = bytes;
  const from = at;
  if (length === 0 || length > KNOWN_LENGTH_MAX || !isLetter(input[from + length - 1]!))
    return takeText(length, isUtf8);
  let slot = length;
  let bits = 0;
  for (let index = 0; index < length; index++) {
    const byte = input[from + index] as number;
    bits |= byte;
    slot = (Math.imul(slot, 31) + byte) | 0;
  }
  // Only ASCII. Otherwise "é" (two bytes) and "Ã©" (two letters with the same codes) could be confused.
  if (bits >= 0x80) return takeText(length, isUtf8);
  slot = (slot ^ (slot >>> 9)) & (KNOWN_SLOTS - 1);
  const text = known[slot] as string;
  if (isKnown(text, input, from, length)) {
    at = from + length;
    return text;
  }
  const fresh = takeText(length, isUtf8);
  known[slot] = fresh;
  return fresh;
};

const takeBytes = (length: number): Uint8Array => {
  if (shared !== null) {
    // Creates a plain Uint8Array even for a Buffer, unlike `subarray`.
    const view = new Uint8Array(shared, bytes.byteOffset + at, length);
    at += length;
    return view;
  }
  const taken = new Uint8Array(new Uint8Array(bytes.buffer, bytes.byteOffset + at, length));
  at += length;
  return taken;
};

const takeInteger = (): number => {
  const value = takeVarint();
  if (value < tag.SMALL_END) throw malformed("a small number in its long form");
  return value;
};

const takeNegative = (): number => {
  const value = -1 - takeVarint();
  if (!Number.isSafeInteger(value)) throw malformed("a number beyond -(2^53-1)");
  return value;
};

const takeFloat = (): number => {
  checkShort(8, 1);
  for (let index = 0; index < 8; index++) float.setUint8(index, takeByte());
  const value = float.getFloat64(0, true);
  const isWhole = Number.isSafeInteger(value) && !(takesNegativeZero && Object.is(value, -0));
  const why = numberRefusal(value) ?? (isWhole ? "a whole number written as a fraction" : undefined);
  if (why !== undefined) throw malformed(why);
  return value;
};

const takeBigint = (): bigint => {
  const length = takeCount(1);
  if (length > BIGINT_BYTES_MAX) throw malformed(`a bigint of more than ${BIGINT_BYTES_MAX} bytes`);
  if (length > 0 && bytes[at] === 0) throw malformed("a bigint with needless zeros");
  let digits = "0x0";
  for (let index = 0; index < length; index++) digits += takeByte().toString(16).padStart(2, "0");
  return BigInt(digits);
};

/**
 * The one bigint that `encode` rejects although its bytes would fit. A negative value v is stored as -1 - v, so -2^n
 * needs only the bytes of 2^n - 1.
 */
const NEGATIVE_BIGINT_END = -(1n << BigInt(8 * BIGINT_BYTES_MAX));

const takeNegativeBigint = (): bigint => {
  const value = -1n - takeBigint();
  if (value === NEGATIVE_BIGINT_END) throw malformed(`a bigint of more than ${BIGINT_BYTES_MAX} bytes`);
  return value;
};

const takeArray = (count: number, depth: number): unknown[] => {
  // Use a literal for a single item, because the first `push` would reserve room for 17 items.
  if (count === 1) return [take(depth)];
  const array: unknown[] = [];
  for (let index = 0; index < count; index++) array.push(take(depth));
  return array;
};

/** Keys are UTF-8 in both formats. */
const takeKey = (): string => {
  const key = takeShortText(takeCount(1), true);
  const why = keyRefusal(key);
  if (why !== undefined) throw malformed(why);
  return key;
};

const takeNames = (count: number): Shape => {
  const from = at;
  const listed = listedAt(bytes, from, end, count);
  if (listed !== undefined) {
    at += listed.bytes.length;
    return listed.shape;
  }
  const keys: string[] = [];
  for (let index = 0; index < count; index++) keys.push(takeKey());
  const shape = shapeOf(keys);
  if (shape === null) {
    const seen = new Set<string>();
    throw malformed(`the key ${JSON.stringify(keys.find((key) => seen.size === seen.add(key).size))} twice`);
  }
  rememberListed(bytes, from, at, shape);
  return shape;
};

/** An object of the compact format that lists its names. */
const takeShape = (count: number, depth: number): object => {
  const shape = takeNames(count);
  for (const other of shapes)
    if (sameKeys(other.keys, shape.keys)) throw malformed("field names that were listed before");
  if (shapes.length < tag.SHAPES_MAX) shapes.push(shape);
  return objectOf(shape, take, depth);
};

/**
 * An object whose names were listed before. Each field takes at least one byte, so allocation is bounded by the input.
 */
const takeShaped = (number: number, depth: number): object => {
  if (depth > DEPTH_MAX) throw malformed(`deeper than ${DEPTH_MAX} levels`);
  const shape = shapes[number];
  if (shape === undefined) throw malformed("field names that were never listed");
  return objectOf(shape, take, depth);
};

const takeObject = (count: number, depth: number): object => {
  if (compact) return takeShape(count, depth);
  const object: { [key: string]: unknown } = {};
  for (let index = 0; index < count; index++) {
    const key = takeKey();
    if (key in object && Object.hasOwn(object, key)) throw malformed(`the key ${JSON.stringify(key)} twice`);
    object[key] = take(depth);
  }
  return object;
};

/** A Map or a Set would turn -0 into 0, which has another encoding. */
const takeMember = (depth: number): unknown => {
  const member = take(depth);
  if (Object.is(member, -0)) throw malformed("-0 as a key of a Map or an item of a Set");
  return member;
};

const takeMap = (depth: number): ReadonlyMap<unknown, unknown> => {
  const count = takeCount(2);
  const map = new Map<unknown, unknown>();
  for (let index = 0; index < count; index++) {
    const key = takeMember(depth);
    map.set(key, take(depth));
    if (map.size !== index + 1) throw malformed("a key of a Map twice");
  }
  return map;
};

const takeSet = (depth: number): ReadonlySet<unknown> => {
  const count = takeCount(1);
  const set = new Set<unknown>();
  for (let index = 0; index < count; index++) {
    set.add(takeMember(depth));
    if (set.size !== index + 1) throw malformed("an item of a Set twice");
  }
  return set;
};

const takeContainer = (kind: number, depth: number): unknown => {
  if (depth > DEPTH_MAX) throw malformed(`deeper than ${DEPTH_MAX} levels`);
  if (kind >= tag.SHORT_OBJECT) return takeObject(checkShort(kind - tag.SHORT_OBJECT, 2), depth);
  if (kind >= tag.SHORT_ARRAY) return takeArray(checkShort(kind - tag.SHORT_ARRAY, 1), depth);
  if (kind === tag.MAP) return takeMap(depth);
  if (kind === tag.SET) return takeSet(depth);
  if (kind === tag.ARRAY) return takeArray(takeLongCount(1, tag.SHORT_END), depth);
  if (kind === tag.OBJECT) return takeObject(takeLongCount(2, tag.SHORT_END), depth);
  throw malformed(`no value starts with ${kind}`);
};

const takeScalar = (kind: number, depth: number): unknown => {
  switch (kind) {
    case tag.UNDEFINED:
      return undefined;
    case tag.NULL:
      return null;
    case tag.FALSE:
      return false;
    case tag.TRUE:
      return true;
    case tag.INTEGER:
      return takeInteger();
    case tag.NEGATIVE:
      return takeNegative();
    case tag.FLOAT:
      return takeFloat();
    case tag.BIG:
      return takeBigint();
    case tag.BIG_NEGATIVE:
      return takeNegativeBigint();
    case tag.TEXT:
      return takeText(takeLongCount(1, tag.SMALL_END), !compact);
    case tag.BYTES:
      return takeBytes(takeCount(1));
    case tag.WIDE_TEXT:
      return takeWideText();
    default:
      return takeContainer(kind, depth + 1);
  }
};

/** The tags from SHAPE upwards begin ranges, so they are compared from the highest down. */
const take = (depth: number): unknown => {
  const kind = takeByte();
  if (kind >= tag.SHORT_ARRAY) return takeContainer(kind, depth + 1);
  if (kind >= tag.SHORT_TEXT) return takeShortText(checkShort(kind - tag.SHORT_TEXT, 1), !compact);
  if (kind >= tag.SMALL) return kind - tag.SMALL;
  return kind >= tag.SHAPE && compact ? takeShaped(kind - tag.SHAPE, depth + 1) : takeScalar(kind, depth);
};

const takeAll = (): unknown => {
  const format = takeByte();
  compact = format === tag.COMPACT_FORMAT;
  if (format !== tag.FORMAT && !compact)
    throw malformed(`unknown format ${format}; this version reads ${tag.FORMAT} and ${tag.COMPACT_FORMAT}`);
  const value = take(0);
  if (at !== end) throw malformed(`${end - at} bytes after the end of the value`);
  return value;
};

/**
 * Decodes a value in either format. The result shares no memory with `encoded`. Accepts exactly the bytes that `encode`
 * or `encodeCompact` produces; any others are rejected, in time and memory proportional to their number.
 *
 * @throws PlainDataError that names the byte, for invalid bytes.
 */
export const decode = (encoded: Uint8Array): unknown => decodeWithin(encoded, 0, encoded.length);

/**
 * Like `decode`, for the bytes from `from` up to `to`, without creating a view of them. With `share`, byte arrays in
 * the value are views of `encoded`, which stays in memory as long as one of them does: for hosts that read large files.
 *
 * @throws PlainDataError as `decode` does.
 */
export const decodeWithin = (encoded: Uint8Array, from: number, to: number, share = false): unknown => {
  bytes = encoded;
  at = from;
  end = to;
  shared = share ? encoded.buffer : null;
  try {
    return takeAll();
  } finally {
    bytes = NOTHING;
    shared = null;
    shapes.length = 0;
  }
};

/** Like `decodeWithin`, for data whose meaning was fixed while -0 was not plain data. @throws PlainDataError. */
export const decodeWithoutNegativeZero: typeof decodeWithin = (encoded, from, to, share) => {
  takesNegativeZero = false;
  try {
    return decodeWithin(encoded, from, to, share);
  } finally {
    takesNegativeZero = true;
  }
};
