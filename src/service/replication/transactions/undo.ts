/* Finds the copies that differ from their originals, and makes them equal again. */
import { type AnyMap, type AnySet, type Fields, maps, sets } from "./containers.ts";
import { copyOf, isCopyOf, originalOf, refillCollection, type Twin } from "./twin.ts";
import { hasOnlyItems } from "./value-writer.ts";

const hasSameFields = (copy: Fields, original: Fields): boolean => {
  const keys = Object.keys(original);
  let count = 0;
  for (const key in copy) if (key !== keys[count++] || !isCopyOf(copy[key], original[key])) return false;
  return count === keys.length && Object.getPrototypeOf(copy) === Object.getPrototypeOf(original);
};

/** The length of the part at the start in which two arrays agree. */
const sameItems = (copy: ArrayLike<unknown>, original: ArrayLike<unknown>): number => {
  const length = Math.min(copy.length, original.length);
  let at = 0;
  while (at < length && isCopyOf(copy[at], original[at])) at++;
  return at;
};

const hasSameItems = (copy: unknown[], original: unknown[]): boolean =>
  copy.length === original.length && sameItems(copy, original) === copy.length && hasOnlyItems(copy);

const hasSameBytes = (copy: Uint8Array, original: Uint8Array): boolean => {
  for (let at = 0; at < original.length; at++) if (copy[at] !== original[at]) return false;
  return true;
};

const hasProperties = (collection: object): boolean => {
  for (const _ in collection) return true;
  return false;
};

const hasOtherContents = ({ kind, copy, original, collection }: Twin): boolean => {
  if (kind === "object") return !hasSameFields(copy as Fields, original as Fields);
  if (kind === "array") return !hasSameItems(copy as unknown[], original as unknown[]);
  if (kind === "bytes") return !hasSameBytes(copy as Uint8Array, original as Uint8Array);
  return collection!.written !== null || hasProperties(copy);
};

/** Compares only a container's own contents. Its parts have twins of their own. */
export const differs = (twin: Twin): boolean => {
  try {
    return hasOtherContents(twin) || !Object.isExtensible(twin.copy);
  } catch {
    // User code has added a getter that throws.
    return true;
  }
};

const undoFields = (copy: Fields, original: Fields): void => {
  const wanted = Object.keys(original);
  const keys = Reflect.ownKeys(copy);
  let kept = 0;
  while (kept < wanted.length && keys[kept] === wanted[kept]) kept++;
  for (let at = keys.length - 1; at >= kept; at--) delete copy[keys[at] as string];
  Object.setPrototypeOf(copy, Object.getPrototypeOf(original));
  for (const key of wanted) copy[key] = copyOf(original[key]);
};

const deleteProperties = (container: object): void => {
  for (const key of Object.keys(container)) delete (container as Fields)[key];
};

const undoItems = (copy: unknown[], original: unknown[]): void => {
  if (hasOnlyItems(copy)) copy.length = sameItems(copy, original);
  else {
    copy.length = 0;
    deleteProperties(copy);
  }
  while (copy.length < original.length) copy.push(copyOf(original[copy.length]));
};

const undoKey = (twin: Twin, key: unknown, wasDeleted: boolean): void => {
  const { kind, copy, original, collection, draft } = twin;
  const originalKey = originalOf(key);
  if (!(original as AnySet).has(originalKey)) return void (kind === "map" ? maps : sets).delete.call(copy, key);
  if (kind === "map") maps.set.call(copy, key, copyOf((original as AnyMap).get(originalKey)));
  else sets.add.call(copy, key);
  if (!wasDeleted) return;
  // Moving the key back would cost as much as the Map is large, and the decision usually deletes it again at once.
  collection!.misplaced = (collection!.misplaced ?? new Set()).add(originalKey);
  draft.disordered.add(twin);
};

const undoCollection = (twin: Twin): void => {
  const collection = twin.collection!;
  if (collection.isCleared) refillCollection(twin);
  else for (const [key, wasDeleted] of collection.written ?? []) undoKey(twin, key, wasDeleted);
  collection.written = null;
  collection.isCleared = false;
  deleteProperties(twin.copy);
};

const undoContents = (twin: Twin): void => {
  const { kind, copy, original } = twin;
  if (kind === "array") undoItems(copy as unknown[], original as unknown[]);
  else if (kind === "bytes") (copy as Uint8Array).set(original as Uint8Array);
  else if (kind === "object") undoFields(copy as Fields, original as Fields);
  else undoCollection(twin);
};

/** Discards the draft if user code has made that impossible, for example by freezing the copy or by adding a setter. */
export const undo = (twin: Twin): void => {
  try {
    undoContents(twin);
    twin.draft.isDiscarded ||= twin.kind === "object" ? differs(twin) : !Object.isExtensible(twin.copy);
  } catch {
    twin.draft.isDiscarded = true;
  }
};
