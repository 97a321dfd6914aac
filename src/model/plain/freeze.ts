import { PlainDataError } from "./error.ts";
import { isMap, isSet, isUint8Array } from "./realm.ts";

const refuse = (what: string): PropertyDescriptor => ({
  value: (): never => {
    throw new TypeError(`this ${what} is frozen: it was sent or stored, so change a copy of it`);
  },
});

const FROZEN_MAP: PropertyDescriptorMap = {
  set: refuse("Map"),
  getOrInsert: refuse("Map"),
  getOrInsertComputed: refuse("Map"),
  delete: refuse("Map"),
  clear: refuse("Map"),
};
const FROZEN_SET: PropertyDescriptorMap = { add: refuse("Set"), delete: refuse("Set"), clear: refuse("Set") };

const isOpen = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Object.isFrozen(value) && !isUint8Array(value);

const freezeCollection = (value: object, refusals: PropertyDescriptorMap): void => {
  if (Object.hasOwn(value, "clear")) return;
  if (!Object.isExtensible(value)) {
    throw new PlainDataError("Object.freeze does not stop changes of a Map or Set; leave the freezing to freeze");
  }
  Object.freeze(Object.defineProperties(value, refusals));
};

const freezeMap = (value: ReadonlyMap<unknown, unknown>): void => {
  for (const [key, item] of value) {
    if (isOpen(key)) freezeObject(key);
    if (isOpen(item)) freezeObject(item);
  }
  freezeCollection(value, FROZEN_MAP);
};

const freezeSet = (value: ReadonlySet<unknown>): void => {
  for (const item of value) if (isOpen(item)) freezeObject(item);
  freezeCollection(value, FROZEN_SET);
};

const freezeArray = (value: readonly unknown[]): void => {
  Object.freeze(value);
  for (let index = 0; index < value.length; index++) {
    const item = value[index];
    if (isOpen(item)) freezeObject(item);
  }
};

const freezeTable = (value: { readonly [key: string]: unknown }): void => {
  Object.freeze(value);
  for (const key in value) {
    const item = value[key];
    if (isOpen(item)) freezeObject(item);
  }
};

const freezeObject = (value: object): void => {
  if (Array.isArray(value)) freezeArray(value);
  else if (isMap(value)) freezeMap(value);
  else if (isSet(value)) freezeSet(value);
  else freezeTable(value as { readonly [key: string]: unknown });
};

/**
 * Deeply freezes plain data in place and returns it, so that changing a message after sending it throws at the faulty
 * line. The mutators of a Map or Set are replaced by ones that throw an explanation; calling `Map.prototype.set`
 * directly still bypasses them. The bytes of a Uint8Array can't be frozen in JavaScript.
 *
 * Parts that are already frozen aren't entered again. If the value itself is frozen, its direct parts are still
 * checked, because a plain `Object.freeze` is shallow.
 *
 * @throws PlainDataError for a Map or Set under `Object.freeze`, whose mutators can no longer be replaced.
 */
export const freeze = <T>(value: T): T => {
  if (typeof value === "object" && value !== null && !isUint8Array(value)) freezeObject(value);
  return value;
};
