/*
 * Each realm (a `node:vm` context, a test file under Jest, an iframe) has its own Object, Map, Error and so on, so
 * `instanceof` rejects values from another one. Under Jest, that includes the results of `structuredClone` and every
 * error that Node throws. The checks here accept values of any realm, and try this realm first.
 */

const sourceOf = (type: unknown): string => Object.toString.call(type);

/**
 * This realm's built-in prototypes, by the source text of their constructor. No class of a program can have a text like
 * `function Map() { [native code] }`.
 */
const builtIns: ReadonlyMap<string, object> = new Map(
  [Object, Array, Map, Set, Uint8Array, Error, RangeError, TypeError].map((type) => [sourceOf(type), type.prototype]),
);

/**
 * Marks a prototype that only watches the calls of the built-in one that it extends, so that its instances are plain
 * data. It is a symbol of the global registry, since a program may have several copies of this package.
 */
export const onlyWatches: symbol = Symbol.for("quorate.onlyWatches");

const counterparts = new WeakMap<object, object>();

/** This realm's version of a built-in prototype. Any other prototype is its own counterpart. */
const counterpartOf = (prototype: object): object => {
  const known = counterparts.get(prototype);
  if (known !== undefined) return known;
  if (Object.hasOwn(prototype, onlyWatches)) return counterpartOf(Object.getPrototypeOf(prototype));
  const type: unknown = Object.getOwnPropertyDescriptor(prototype, "constructor")?.value;
  const isOfType = typeof type === "function" && type.prototype === prototype;
  const counterpart = (isOfType ? builtIns.get(sourceOf(type)) : undefined) ?? prototype;
  counterparts.set(prototype, counterpart);
  return counterpart;
};

/** The prototype that a value would have in this realm. An object without one counts as an ordinary object. */
export const prototypeOf = (value: object): object => {
  const prototype: object = Object.getPrototypeOf(value) ?? Object.prototype;
  const isLocal =
    prototype === Object.prototype ||
    prototype === Array.prototype ||
    prototype === Uint8Array.prototype ||
    prototype === Map.prototype ||
    prototype === Set.prototype;
  return isLocal ? prototype : counterpartOf(prototype);
};

const isForeignInstance = (value: unknown, prototype: object): boolean => {
  if (typeof value !== "object" || value === null || value instanceof Object) return false;
  for (let link = Object.getPrototypeOf(value); link !== null; link = Object.getPrototypeOf(link))
    if (counterpartOf(link) === prototype) return true;
  return false;
};

/** `instanceof Uint8Array`, in any realm. */
export const isUint8Array = (value: unknown): value is Uint8Array =>
  value instanceof Uint8Array || isForeignInstance(value, Uint8Array.prototype);

/** `instanceof Map`, in any realm. */
export const isMap = (value: unknown): value is Map<unknown, unknown> =>
  value instanceof Map || isForeignInstance(value, Map.prototype);

/** `instanceof Set`, in any realm. */
export const isSet = (value: unknown): value is Set<unknown> =>
  value instanceof Set || isForeignInstance(value, Set.prototype);

/** `instanceof Error`, in any realm. */
export const isError = (value: unknown): value is Error =>
  value instanceof Error || isForeignInstance(value, Error.prototype);

/** `instanceof RangeError`, in any realm. */
export const isRangeError = (value: unknown): value is RangeError =>
  value instanceof RangeError || isForeignInstance(value, RangeError.prototype);

/** `instanceof TypeError`, in any realm. */
export const isTypeError = (value: unknown): value is TypeError =>
  value instanceof TypeError || isForeignInstance(value, TypeError.prototype);
