/*
 * A lossless JSON encoding of plain data. A value that JSON cannot represent becomes an object with a single key, its
 * tag, which starts with `#`:
 *
 *   bytes              {"#bytes": "00ff"}           two hexadecimal digits per byte
 *   bigint             {"#bigint": "-12"}
 *   undefined          {"#undefined": true}
 *   NaN, ±∞, -0        {"#number": "NaN"}           also "Infinity", "-Infinity" and "-0". These are not plain data,
 *                                                   but a buggy protocol may compute them, and its trace must show them.
 *   Map                {"#map": [[key, value], …]}  in insertion order
 *   Set                {"#set": [item, …]}          in insertion order
 *
 * An ordinary object key that starts with `#` is escaped with a second `#`.
 */
import { isMap, isSet, isUint8Array, prototypeOf } from "../../../model/plain/realm.ts";
import { TraceError } from "./trace-error.ts";

/** A value that survives `JSON.stringify` and `JSON.parse` unchanged. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** Maximum nesting depth. Plain data nests at most 100 deep, and a Map takes two levels of JSON. */
const JSON_DEPTH_MAX: number = 210;

/** Decimal digits of a 64 KiB bigint, the largest that plain data allows. */
const BIGINT_DIGITS_MAX = 157_828;

const specialNumbers: ReadonlyMap<string, number> = new Map([
  ["NaN", Number.NaN],
  ["Infinity", Number.POSITIVE_INFINITY],
  ["-Infinity", Number.NEGATIVE_INFINITY],
  ["-0", -0],
]);

const hexDigits: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

const numberToJson = (value: number): Json => {
  if (Object.is(value, -0)) return { "#number": "-0" };
  return Number.isFinite(value) ? value : { "#number": `${value}` };
};

const bytesToHex = (bytes: Uint8Array): string => {
  let text = "";
  for (const byte of bytes) text += hexDigits[byte];
  return text;
};

const recordToJson = (value: object, path: string, depth: number): Json => {
  const record: { [key: string]: Json } = {};
  for (const [key, item] of Object.entries(value)) {
    if (key === "__proto__") throw new TraceError(`${path}: a key named __proto__ cannot be stored; use a Map`);
    record[key.startsWith("#") ? `#${key}` : key] = valueToJson(item, `${path}.${key}`, depth);
  }
  return record;
};

const objectToJson = (value: object, path: string, depth: number): Json => {
  if (depth > JSON_DEPTH_MAX) {
    throw new TraceError(
      `${path}: deeper than ${JSON_DEPTH_MAX} levels, or a cycle; store an id instead of the object`,
    );
  }
  const elementToJson = (item: unknown, index: number): Json => valueToJson(item, `${path}[${index}]`, depth);
  if (Array.isArray(value)) return Array.from(value, elementToJson);
  if (isMap(value)) return { "#map": Array.from(value, (entry, index) => entry.map((it) => elementToJson(it, index))) };
  if (isSet(value)) return { "#set": Array.from(value, elementToJson) };
  if (isUint8Array(value)) return { "#bytes": bytesToHex(value) };
  const prototype = prototypeOf(value);
  if (prototype === Object.prototype) return recordToJson(value, path, depth);
  throw new TraceError(`${path}: an instance of a class is not plain data; store its fields in a plain object`);
};

const valueToJson = (value: unknown, path: string, depth: number): Json => {
  switch (typeof value) {
    case "string":
    case "boolean":
      return value;
    case "number":
      return numberToJson(value);
    case "undefined":
      return { "#undefined": true };
    case "bigint":
      return { "#bigint": `${value}` };
    case "object":
      return value === null ? null : objectToJson(value, path, depth + 1);
    default:
      throw new TraceError(`${path}: a ${typeof value} is not plain data; store a name instead`);
  }
};

/**
 * Encodes plain data as JSON. `path` names the value in error messages.
 *
 * @throws TraceError for a function, a symbol, a class instance, a cycle, or a key `__proto__`.
 */
export const toJson = (value: unknown, path: string): Json => valueToJson(value, path, 0);

const untag = (tag: string, content: unknown, path: string, depth: number): unknown => {
  const list = (): readonly unknown[] => {
    if (!Array.isArray(content)) throw new TraceError(`${path}: ${tag} must hold a list, found ${typeof content}`);
    return content;
  };
  switch (tag) {
    case "#undefined":
      return undefined;
    case "#bytes":
      return hexToBytes(content, path);
    case "#bigint":
      return textToBigint(content, path);
    case "#number":
      return textToNumber(content, path);
    case "#set":
      return new Set(list().map((item, index) => jsonToValue(item, `${path}[${index}]`, depth)));
    case "#map":
      return new Map(list().map((entry, index) => jsonToEntry(entry, `${path}[${index}]`, depth)));
    default:
      throw new TraceError(
        `${path}: the tag ${tag.slice(0, 40)} is unknown; an ordinary key that starts with # must be written with ##`,
      );
  }
};

const jsonToEntry = (entry: unknown, path: string, depth: number): [unknown, unknown] => {
  if (!Array.isArray(entry) || entry.length !== 2) throw new TraceError(`${path}: #map must hold pairs [key, value]`);
  return [jsonToValue(entry[0], path, depth), jsonToValue(entry[1], path, depth)];
};

const hexToBytes = (content: unknown, path: string): Uint8Array => {
  if (typeof content !== "string" || !/^(?:[0-9a-f]{2})*$/.test(content)) {
    throw new TraceError(`${path}: #bytes must hold pairs of digits 0-9 and a-f`);
  }
  return Uint8Array.from({ length: content.length / 2 }, (_, at) =>
    Number.parseInt(content.slice(2 * at, 2 * at + 2), 16),
  );
};

const textToBigint = (content: unknown, path: string): bigint => {
  if (typeof content !== "string" || content.length > BIGINT_DIGITS_MAX || !/^-?[0-9]+$/.test(content)) {
    throw new TraceError(`${path}: #bigint must hold at most ${BIGINT_DIGITS_MAX} decimal digits as a string`);
  }
  return BigInt(content);
};

const textToNumber = (content: unknown, path: string): number => {
  const value = typeof content === "string" ? specialNumbers.get(content) : undefined;
  if (value === undefined)
    throw new TraceError(`${path}: #number must hold one of ${[...specialNumbers.keys()].join(", ")}`);
  return value;
};

const jsonToRecord = (json: object, path: string, depth: number): unknown => {
  const entries = Object.entries(json);
  const [first] = entries;
  if (entries.length === 1 && first !== undefined && /^#(?!#)/.test(first[0])) {
    return untag(first[0], first[1], path, depth);
  }
  const record: { [key: string]: unknown } = {};
  for (const [key, item] of entries) {
    if (key === "__proto__" || /^#(?!#)/.test(key)) {
      throw new TraceError(
        `${path}: the key ${key.slice(0, 40)} is not allowed here; an ordinary key that starts with # must be written with ##`,
      );
    }
    record[key.startsWith("#") ? key.slice(1) : key] = jsonToValue(item, `${path}.${key}`, depth);
  }
  return record;
};

const jsonToValue = (json: unknown, path: string, depth: number): unknown => {
  if (typeof json !== "object" || json === null) return json;
  if (depth >= JSON_DEPTH_MAX) throw new TraceError(`${path}: deeper than ${JSON_DEPTH_MAX} levels`);
  if (Array.isArray(json)) return json.map((item, index) => jsonToValue(item, `${path}[${index}]`, depth + 1));
  return jsonToRecord(json, path, depth + 1);
};

/**
 * Decodes the output of `toJson`, given as parsed JSON.
 *
 * @throws TraceError for an unknown or misused tag, a key `__proto__`, or more than 210 levels.
 */
export const fromJson = (json: unknown, path: string): unknown => jsonToValue(json, path, 0);
