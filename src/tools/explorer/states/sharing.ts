// An encoding stores a tree, so decoding separates two references to one object. These functions record which
// references were shared, and join them again.
import { isMap, isSet, isUint8Array } from "../../../model/plain/realm.ts";

/**
 * Which references within a value point to the same object. References are numbered in depth-first order, and an object
 * is entered only once. Each repeated reference is listed with the first one, as in "3:1,7:2". Empty for a tree.
 */
export type Sharing = string;

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

const partsOf = (value: object): Iterable<unknown> => {
  if (Array.isArray(value)) return value;
  if (value.constructor === Object) return Object.values(value);
  if (isSet(value)) return value;
  if (!isMap(value)) return isUint8Array(value) ? [] : Object.values(value);
  const parts: unknown[] = [];
  for (const [key, item] of value) parts.push(key, item);
  return parts;
};

/** The sharing within each root. An object that two roots share is treated as two objects. */
export const sharingOf = (roots: readonly unknown[]): Sharing => {
  const seen = new Map<object, number>();
  const repeats: string[] = [];
  let next = 0;
  const visit = (value: object): void => {
    const at = next++;
    const first = seen.get(value);
    if (first !== undefined) return void repeats.push(`${at}:${first}`);
    seen.set(value, at);
    for (const part of partsOf(value)) if (isObject(part)) visit(part);
  };
  for (const root of roots) {
    seen.clear();
    if (isObject(root)) visit(root);
  }
  return repeats.join();
};

/** Replaces each direct part of a value in place, in the order of `partsOf`. */
const replaceParts = (value: object, replace: (part: unknown) => unknown): void => {
  if (Array.isArray(value)) {
    for (let at = 0; at < value.length; at++) if (isObject(value[at])) value[at] = replace(value[at]);
  } else if (isMap(value)) {
    const map = value as Map<unknown, unknown>;
    const entries = [...map];
    map.clear();
    for (const [key, item] of entries) map.set(replace(key), replace(item));
  } else if (isSet(value)) {
    const set = value as Set<unknown>;
    const items = [...set];
    set.clear();
    for (const item of items) set.add(replace(item));
  } else if (!isUint8Array(value)) {
    const table = value as { [key: string]: unknown };
    for (const key of Object.keys(table)) if (isObject(table[key])) table[key] = replace(table[key]);
  }
};

/** Gives fresh copies of the roots the sharing of their originals, in place. */
export const restoreSharing = (roots: readonly unknown[], sharing: Sharing): void => {
  if (sharing === "") return;
  const firstOf = new Map(sharing.split(",").map((pair) => pair.split(":").map(Number) as [number, number]));
  const met: object[] = [];
  let joined = 0;
  const visit = (value: unknown): unknown => {
    if (!isObject(value) || joined === firstOf.size) return value;
    const at = firstOf.get(met.push(value) - 1);
    if (at === undefined) {
      replaceParts(value, visit);
      return value;
    }
    joined++;
    return met[at];
  };
  for (const root of roots) visit(root);
};
