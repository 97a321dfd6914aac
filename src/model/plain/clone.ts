import { prototypeOf } from "./realm.ts";
import { located, unlocatedError } from "./refusal.ts";

/** Whether this part can't simply be shared: it must be copied or rejected. */
const isMore = (part: unknown): boolean =>
  typeof part === "object" ? part !== null : typeof part === "function" || typeof part === "symbol";

const copyArray = (value: readonly unknown[]): unknown[] => {
  const copied = value.slice();
  for (let index = 0; index < copied.length; index++) {
    const item = copied[index];
    if (isMore(item)) copied[index] = copy(item);
  }
  return copied;
};

/** A spread keeps the hidden class of the original. Only parts that are objects are then copied individually. */
const copyObject = (value: object): object => {
  const copied: { [key: string]: unknown } = { ...value };
  for (const key in copied) {
    const item = copied[key];
    if (isMore(item)) copied[key] = copy(item);
  }
  return copied;
};

const copyMap = (value: ReadonlyMap<unknown, unknown>): Map<unknown, unknown> => {
  const copied = new Map<unknown, unknown>();
  for (const entry of value) copied.set(copy(entry[0]), copy(entry[1]));
  return copied;
};

const copySet = (value: ReadonlySet<unknown>): Set<unknown> => {
  const copied = new Set<unknown>();
  for (const item of value) copied.add(copy(item));
  return copied;
};

const copy = (value: unknown): unknown => {
  if (typeof value === "function" || typeof value === "symbol") throw unlocatedError;
  if (typeof value !== "object" || value === null) return value;
  const prototype = prototypeOf(value);
  if (prototype === Array.prototype) return copyArray(value as readonly unknown[]);
  if (prototype === Object.prototype) return copyObject(value);
  if (prototype === Map.prototype) return copyMap(value as ReadonlyMap<unknown, unknown>);
  if (prototype === Set.prototype) return copySet(value as ReadonlySet<unknown>);
  if (prototype === Uint8Array.prototype) return (value as Uint8Array).slice();
  throw unlocatedError;
};

/**
 * A deep copy of plain data that shares nothing with the original and isn't frozen. It is fast rather than strict: it
 * rejects values that it can't copy, and leaves the other rules to `encode`.
 *
 * @throws PlainDataError for functions, symbols, class instances and cycles.
 */
export const clone = <T>(value: T): T => {
  try {
    return copy(value) as T;
  } catch (error) {
    throw located(error, value, "value");
  }
};
