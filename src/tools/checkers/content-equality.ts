import { hashText, hashWord } from "../../model/plain/plain.ts";
import { isMap, isSet, isUint8Array } from "../../model/plain/realm.ts";

/*
 * Equality of plain data by content. The model's `equal` also compares insertion order, because a protocol can observe
 * that order by iterating. The checkers ignore it: {a, b} and {b, a} are the same state and the same output.
 */

const float = new Float64Array(1);
const halves = new Uint32Array(float.buffer);

/** -0 hashes as 0, since it equals 0. */
const hashNumber = (value: number): number => {
  if ((value | 0) === value) return hashWord(1, value | 0);
  float[0] = value;
  return hashWord(hashWord(2, halves[0] as number), halves[1] as number);
};

/** Maps, sets and records sum the hashes of their entries, so that insertion order does not affect the result. */
const hashObject = (value: object): number => {
  let hash = 0;
  if (Array.isArray(value)) {
    for (const item of value) hash = hashWord(hash, hashContent(item));
    return hashWord(hash, 3);
  }
  if (isUint8Array(value)) {
    for (const byte of value) hash = hashWord(hash, byte);
    return hashWord(hash, 4);
  }
  if (isMap(value)) {
    for (const [key, item] of value) hash = (hash + hashWord(hashContent(key), hashContent(item))) | 0;
    return hashWord(hash, 5);
  }
  if (isSet(value)) {
    for (const item of value) hash = (hash + hashWord(9, hashContent(item))) | 0;
    return hashWord(hash, 6);
  }
  const record = value as { readonly [key: string]: unknown };
  for (const key of Object.keys(record)) hash = (hash + hashWord(hashText(7, key), hashContent(record[key]))) | 0;
  return hashWord(hash, 7);
};

/** A 32-bit hash that is consistent with `equalContent`. */
export const hashContent = (value: unknown): number => {
  if (typeof value === "number") return hashNumber(value);
  if (typeof value === "string") return hashText(8, value);
  if (typeof value === "object" && value !== null) return hashObject(value);
  return hashText(0, `${typeof value} ${String(value)}`);
};

/** Linear search for an object with equal content. `has` cannot find it, because it compares objects by identity. */
const containsEqual = (items: Iterable<unknown>, item: unknown): boolean => {
  if (typeof item !== "object" || item === null) return false;
  for (const other of items) if (equalContent(item, other)) return true;
  return false;
};

const equalMaps = (a: ReadonlyMap<unknown, unknown>, b: ReadonlyMap<unknown, unknown>): boolean => {
  if (a.size !== b.size) return false;
  for (const [key, item] of a) {
    if (b.has(key) ? !equalContent(item, b.get(key)) : !containsEqual(b, [key, item])) return false;
  }
  return true;
};

const equalSets = (a: ReadonlySet<unknown>, b: ReadonlySet<unknown>): boolean => {
  if (a.size !== b.size) return false;
  for (const item of a) if (!b.has(item) && !containsEqual(b, item)) return false;
  return true;
};

const equalLists = (a: ArrayLike<unknown>, b: ArrayLike<unknown>): boolean => {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at++) if (!equalContent(a[at], b[at])) return false;
  return true;
};

const equalRecords = (a: object, b: object): boolean => {
  const record = a as { readonly [key: string]: unknown };
  const other = b as { readonly [key: string]: unknown };
  const keys = Object.keys(a);
  if (keys.length !== Object.keys(b).length) return false;
  for (const key of keys) if (!Object.hasOwn(b, key) || !equalContent(record[key], other[key])) return false;
  return true;
};

const equalObjects = (a: object, b: object): boolean => {
  if (Array.isArray(a) || Array.isArray(b)) return Array.isArray(a) && Array.isArray(b) && equalLists(a, b);
  if (isUint8Array(a) || isUint8Array(b)) {
    return isUint8Array(a) && isUint8Array(b) && equalLists(a, b);
  }
  if (isMap(a) || isMap(b)) return isMap(a) && isMap(b) && equalMaps(a, b);
  if (isSet(a) || isSet(b)) return isSet(a) && isSet(b) && equalSets(a, b);
  return equalRecords(a, b);
};

/** Deep equality of plain data, ignoring the order of keys and set members. */
export const equalContent = (a: unknown, b: unknown): boolean => {
  if (a === b) return true;
  return typeof a === "object" && typeof b === "object" && a !== null && b !== null && equalObjects(a, b);
};
