import { PlainDataError } from "./error.ts";
import * as tag from "./format.ts";
import { writeLatin1 } from "./latin1.ts";
import { prototypeOf } from "./realm.ts";
import { BIGINT_MAGNITUDE_END, DEPTH_MAX, keyRefusal, located, numberRefusal, unlocatedError } from "./refusal.ts";
import { Shapes } from "./shapes.ts";
import { utf8Length, writeAscii, writeUtf8 } from "./utf8.ts";

const SCRATCH_BYTES = 4_096;
/** Has room for a command with the largest value of the store. */
const SCRATCH_BYTES_KEPT_MAX = 4 << 20;
const VARINT_BYTES_MAX = 8;

// One buffer for all calls: `encode` runs no user code (accessors are rejected unread), so calls never overlap. A
// caller that sets `trust` guarantees that there are no accessors.
let bytes = new Uint8Array(SCRATCH_BYTES);
let at = 0;
let trusting = false;
let compact = false;
const shapes = new Shapes();

const float = new DataView(new ArrayBuffer(8));

const grow = (count: number): void => {
  const needed = at + count;
  if (needed > tag.ENCODED_BYTES_MAX) {
    throw new PlainDataError(`one value takes more than ${tag.ENCODED_BYTES_MAX} bytes; split it into parts`);
  }
  // Leave room after a large part. Otherwise the next byte would double the buffer again.
  const wider = new Uint8Array(Math.min(tag.ENCODED_BYTES_MAX, needed + bytes.length));
  wider.set(bytes.subarray(0, at));
  bytes = wider;
};

const reserve = (count: number): void => {
  if (at + count > bytes.length) grow(count);
};

const putByte = (byte: number): void => {
  if (at === bytes.length) grow(1);
  bytes[at++] = byte;
};

const putVarint = (value: number): void => {
  reserve(VARINT_BYTES_MAX);
  let rest = value;
  // `|` keeps the low bits of any safe integer, and costs far less than `%`.
  for (; rest > 0x7fff_ffff; rest = Math.floor(rest / 0x80)) bytes[at++] = rest | 0x80;
  for (rest |= 0; rest >= 0x80; rest >>= 7) bytes[at++] = rest | 0x80;
  bytes[at++] = rest;
};

/** A short tag that includes the count, or a long tag followed by the count. */
const putCount = (count: number, short: number, shortEnd: number, long: number): void => {
  if (count < shortEnd) {
    putByte(short + count);
  } else {
    putByte(long);
    putVarint(count);
  }
};

const putFloat = (value: number): void => {
  if (numberRefusal(value) !== undefined) throw unlocatedError;
  putByte(tag.FLOAT);
  reserve(8);
  float.setFloat64(0, value, true);
  for (let index = 0; index < 8; index++) bytes[at++] = float.getUint8(index);
};

const putNumber = (value: number): void => {
  if (!Number.isSafeInteger(value) || Object.is(value, -0)) {
    putFloat(value);
  } else if (value < 0) {
    putByte(tag.NEGATIVE);
    putVarint(-1 - value);
  } else if (value < tag.SMALL_END) {
    putByte(tag.SMALL + value);
  } else {
    putByte(tag.INTEGER);
    putVarint(value);
  }
};

const putBigint = (value: bigint): void => {
  const magnitude = value < 0n ? -1n - value : value;
  if (value >= BIGINT_MAGNITUDE_END || value <= -BIGINT_MAGNITUDE_END) throw unlocatedError;
  const digits = magnitude === 0n ? "" : magnitude.toString(16);
  const even = digits.length % 2 === 0 ? digits : `0${digits}`;
  putByte(value < 0n ? tag.BIG_NEGATIVE : tag.BIG);
  putVarint(even.length / 2);
  reserve(even.length / 2);
  for (let index = 0; index < even.length; index += 2) bytes[at++] = Number.parseInt(even.slice(index, index + 2), 16);
};

/** Writes `text` if it is all ASCII. The buffer must have room. */
const putAscii = (text: string): boolean => {
  if (!writeAscii(text, bytes, at)) return false;
  at += text.length;
  return true;
};

/** Text in the compact format. */
const putLatin1 = (text: string): void => {
  const before = at;
  const { length } = text;
  putCount(length, tag.SHORT_TEXT, tag.SMALL_END, tag.TEXT);
  reserve(length);
  if (writeLatin1(text, bytes, at)) {
    at += length;
    return;
  }
  at = before;
  putByte(tag.WIDE_TEXT);
  const wideLength = utf8Length(text);
  putVarint(wideLength);
  reserve(wideLength);
  at = writeUtf8(text, bytes, at);
};

const putText = (text: string, short: number, shortEnd: number, long: number): void => {
  const before = at;
  putCount(text.length, short, shortEnd, long);
  reserve(text.length);
  if (putAscii(text)) return;
  at = before;
  const length = utf8Length(text);
  putCount(length, short, shortEnd, long);
  reserve(length);
  at = writeUtf8(text, bytes, at);
};

/**
 * Rejects accessors, which would run user code, and non-enumerable properties, which the other functions on plain data
 * don't see.
 */
const checkProperty = (object: object, key: string): void => {
  const descriptor = Object.getOwnPropertyDescriptor(object, key);
  if (descriptor === undefined || descriptor.get !== undefined || descriptor.set !== undefined) throw unlocatedError;
  if (!descriptor.enumerable) throw unlocatedError;
};

const putKey = (key: string): void => {
  if (keyRefusal(key) !== undefined) throw unlocatedError;
  const before = at;
  putVarint(key.length);
  reserve(key.length);
  if (putAscii(key)) return;
  at = before;
  const length = utf8Length(key);
  putVarint(length);
  reserve(length);
  at = writeUtf8(key, bytes, at);
};

/** An object in the compact format. */
const putShaped = (value: { readonly [name: string]: unknown }, keys: readonly string[], depth: number): void => {
  if (!trusting) for (const key of keys) checkProperty(value, key);
  const number = shapes.numberOf(keys);
  if (number >= 0) putByte(tag.SHAPE + number);
  else {
    putCount(keys.length, tag.SHORT_OBJECT, tag.SHORT_END, tag.OBJECT);
    for (const key of keys) putKey(key);
  }
  // `for … in` is fast, because the engine knows where each field is. It visits own fields first, in the order of
  // `keys`, so counting them skips any inherited fields.
  let left = keys.length;
  for (const key in value) {
    if (left > 0) put(value[key], depth);
    left--;
  }
};

const putObject = (value: object, depth: number): void => {
  const keys = trusting ? Object.keys(value) : Object.getOwnPropertyNames(value);
  if (compact) return putShaped(value as { readonly [name: string]: unknown }, keys, depth);
  putCount(keys.length, tag.SHORT_OBJECT, tag.SHORT_END, tag.OBJECT);
  for (const key of keys) {
    if (!trusting) checkProperty(value, key);
    putKey(key);
    put((value as { readonly [name: string]: unknown })[key], depth);
  }
};

const putArray = (value: readonly unknown[], depth: number): void => {
  const { length } = value;
  putCount(length, tag.SHORT_ARRAY, tag.SHORT_END, tag.ARRAY);
  for (let index = 0; index < length; index++) {
    const item = value[index];
    if (item === undefined && !(index in value)) throw unlocatedError;
    put(item, depth);
  }
};

const putMap = (value: ReadonlyMap<unknown, unknown>, depth: number): void => {
  putByte(tag.MAP);
  putVarint(value.size);
  for (const entry of value) {
    put(entry[0], depth);
    put(entry[1], depth);
  }
};

const putSet = (value: ReadonlySet<unknown>, depth: number): void => {
  putByte(tag.SET);
  putVarint(value.size);
  for (const item of value) put(item, depth);
};

const putBytes = (value: Uint8Array): void => {
  putByte(tag.BYTES);
  putVarint(value.length);
  reserve(value.length);
  bytes.set(value, at);
  at += value.length;
};

const putContainer = (value: object, depth: number): void => {
  const prototype = prototypeOf(value);
  if (prototype === Uint8Array.prototype) putBytes(value as Uint8Array);
  else if (depth > DEPTH_MAX) throw unlocatedError;
  else if (prototype === Array.prototype && Array.isArray(value)) putArray(value, depth);
  else if (prototype === Object.prototype) putObject(value, depth);
  else if (prototype === Map.prototype) putMap(value as ReadonlyMap<unknown, unknown>, depth);
  else if (prototype === Set.prototype) putSet(value as ReadonlySet<unknown>, depth);
  else throw unlocatedError;
};

const put = (value: unknown, depth: number): void => {
  if (typeof value === "number") putNumber(value);
  else if (typeof value === "string")
    if (compact) putLatin1(value);
    else putText(value, tag.SHORT_TEXT, tag.SMALL_END, tag.TEXT);
  else if (value === null) putByte(tag.NULL);
  else if (typeof value === "object") putContainer(value, depth + 1);
  else if (typeof value === "boolean") putByte(value === true ? tag.TRUE : tag.FALSE);
  else if (value === undefined) putByte(tag.UNDEFINED);
  else if (typeof value === "bigint") putBigint(value);
  else throw unlocatedError;
};

const putWhole = (value: unknown): void => {
  putByte(compact ? tag.COMPACT_FORMAT : tag.FORMAT);
  if (compact) shapes.begin();
  put(value, 0);
};

/** A value in its own array, encoded in the scratch buffer first. */
const encodeAlone = (value: unknown, name: string): Uint8Array => {
  at = 0;
  try {
    putWhole(value);
  } catch (error) {
    throw located(error, value, name);
  }
  const encoded = bytes.slice(0, at);
  if (bytes.length > SCRATCH_BYTES_KEPT_MAX) bytes = new Uint8Array(SCRATCH_BYTES);
  return encoded;
};

/**
 * Encodes plain data as bytes: self-describing, with a format number first, and exactly one encoding per value. Object
 * keys, Maps and Sets keep their insertion order, because protocols can observe it. `name` is the name of the whole
 * value in errors, such as `state`. Symbol keys, and named properties of an array, Map or Set, aren't detected here,
 * because looking for them takes as long as the rest. `refusalOf` finds them too.
 *
 * @throws PlainDataError for values that `decode` couldn't restore: functions, symbols, class instances (including
 * Buffer), NaN, -0, infinities, holes in arrays, integer-like keys, accessors, cycles and more than 100 levels.
 */
export const encode = (value: unknown, name = "value"): Uint8Array => encodeAlone(value, name);

/**
 * Like `encode`, in the compact format: field names are listed once, and text below U+0100 takes one byte per letter.
 * `trust` is that of `encodeInto`.
 *
 * @throws PlainDataError as `encode` does.
 */
export const encodeCompact = (value: unknown, name = "value", trust = false): Uint8Array => {
  compact = true;
  trusting = trust;
  try {
    return encodeAlone(value, name);
  } finally {
    compact = false;
    trusting = false;
  }
};

/** A buffer for consecutive encodings. `bytes` is replaced by a larger array when it is full. */
export interface EncodeTarget {
  bytes: Uint8Array<ArrayBuffer>;
  at: number;
}

/** How `encodeInto` encodes. */
export interface EncodeOptions {
  /**
   * Skips the check for accessors and hidden properties, which takes most of the time for small objects. Only for
   * values created by module handlers.
   */
  readonly trust?: boolean;
  /** In the compact format. */
  readonly compact?: boolean;
}

/**
 * Writes the result of `encode` or `encodeCompact` at `target.at`, without a separate copy: for hosts that join many
 * values into one write. After an error, `target` is unchanged.
 *
 * @throws PlainDataError as `encode` does.
 */
export const encodeInto = (
  target: EncodeTarget,
  value: unknown,
  name = "value",
  { trust = false, compact: isCompact = false }: EncodeOptions = {},
): void => {
  const scratch = bytes;
  bytes = target.bytes;
  at = target.at;
  trusting = trust;
  compact = isCompact;
  try {
    putWhole(value);
    target.at = at;
  } catch (error) {
    throw located(error, value, name);
  } finally {
    trusting = false;
    compact = false;
    target.bytes = bytes;
    bytes = scratch;
  }
};
