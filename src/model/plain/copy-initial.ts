import { isRangeError, prototypeOf } from "./realm.ts";
import { unlocatedError } from "./refusal.ts";

/** The copy of each object that was met. Null while the object is being copied, which reveals a cycle. */
type Copies = Map<object, object | null>;

type Fields = Record<string | symbol, unknown>;

/** `freeze` replaces the mutators of a collection. `Object.freeze` alone doesn't stop them. */
const isFrozenCollection = (value: object): boolean => Object.isFrozen(value) && Object.hasOwn(value, "clear");

/** The own fields of an array or an object. An accessor may read the variables of `init`, so it can't be copied. */
const keysOf = (value: object, isArray: boolean): readonly (string | symbol)[] => {
  const keys = Reflect.ownKeys(value).filter((key) => !isArray || key !== "length");
  for (const key of keys) {
    const descriptor = Object.getOwnPropertyDescriptor(value, key)!;
    if (!descriptor.enumerable || !("value" in descriptor)) throw unlocatedError;
  }
  return keys;
};

const copyFields = (value: object, copies: Copies): object => {
  const isArray = Array.isArray(value);
  const keys = keysOf(value, isArray);
  const copy = (isArray ? value.slice() : { ...value }) as Fields;
  let isSame = true;
  for (const key of keys) {
    const part = (value as Fields)[key];
    copy[key] = copyPart(part, copies);
    isSame &&= Object.is(copy[key], part);
  }
  if (Object.getPrototypeOf(value) === null) Object.setPrototypeOf(copy, null);
  if (Object.isFrozen(value)) return isSame ? value : Object.freeze(copy);
  if (Object.isSealed(value)) return Object.seal(copy);
  return Object.isExtensible(value) ? copy : Object.preventExtensions(copy);
};

const copyCollection = (value: Map<unknown, unknown> | Set<unknown>, isMap: boolean, copies: Copies): object => {
  if (isFrozenCollection(value)) return value;
  if (Reflect.ownKeys(value).length > 0) throw unlocatedError;
  const items = [...value.keys()].map((item) => copyPart(item, copies));
  if (!isMap) return new Set(items);
  return new Map([...value.values()].map((item, at) => [items[at], copyPart(item, copies)]));
};

/** Views of one buffer remain views of one buffer. */
const copyBytes = ({ buffer, byteOffset, length }: Uint8Array, copies: Copies): Uint8Array => {
  if (!copies.has(buffer)) copies.set(buffer, buffer.slice(0));
  return new Uint8Array(copies.get(buffer) as ArrayBuffer, byteOffset, length);
};

const copyContainer = (value: object, copies: Copies): object => {
  const prototype = prototypeOf(value);
  if (prototype === Object.prototype || prototype === Array.prototype) return copyFields(value, copies);
  if (prototype === Map.prototype || prototype === Set.prototype)
    return copyCollection(value as Set<unknown>, prototype === Map.prototype, copies);
  if (prototype === Uint8Array.prototype) return copyBytes(value as Uint8Array, copies);
  throw unlocatedError;
};

const copyPart = (value: unknown, copies: Copies): unknown => {
  if (typeof value === "function") throw unlocatedError;
  if (typeof value !== "object" || value === null) return value;
  const known = copies.get(value);
  if (known === null) throw unlocatedError;
  if (known !== undefined) return known;
  copies.set(value, null);
  const copy = copyContainer(value, copies);
  copies.set(value, copy);
  return copy;
};

const copyWhole = <State>(state: State, copies: Copies): State => {
  try {
    return copyPart(state, copies) as State;
  } catch (error) {
    if (error !== unlocatedError && !isRangeError(error)) throw error;
    copies.clear();
    return state;
  }
};

/**
 * Copies the result of an `init`, so that processes and runs don't share a constant that it refers to. Unlike a `clone`,
 * the copy behaves as the original does on a real host:
 *
 * - Two references to one object still lead to one object. Otherwise `Array(3).fill([])` would fail only in production.
 * - A deeply frozen part is kept, since it can't change, and may be compared by identity.
 * - A state with a function, a class instance, an accessor or a cycle is returned as it is. Such a part may refer to the
 *   other parts in ways that no copy can follow.
 */
export const copyInitial = <State>(state: State): State => copyWhole(state, new Map());

/** The objects of a state that `copyInitial` replaces. */
export const replacedObjectsOf = (state: unknown): ReadonlySet<object> => {
  const copies: Copies = new Map();
  copyWhole(state, copies);
  return new Set(copies.keys().filter((original) => copies.get(original) !== original));
};
