/*
 * Built-in classes are shared by all processes, and a program may change them, as a polyfill does. Other hosts of the
 * same run see such a change. It is taken back when the run ends, so that no run depends on an earlier one.
 */

type Snapshot = ReadonlyMap<PropertyKey, PropertyDescriptor>;

const snapshots = new Map<object, Snapshot>();

const isObject = (value: unknown): value is object =>
  (typeof value === "object" && value !== null) || typeof value === "function";

const note = (object: object): boolean => {
  if (snapshots.has(object)) return false;
  const names = Reflect.ownKeys(object);
  snapshots.set(object, new Map(names.map((name) => [name, Reflect.getOwnPropertyDescriptor(object, name)!])));
  return true;
};

/** Notes an object and, if it is a class, its prototype. */
const noteClass = (value: unknown): void => {
  if (isObject(value) && note(value) && typeof value === "function" && isObject(value.prototype)) note(value.prototype);
};

/** Notes the present state of a module's exports, or of the global object, and of the classes in it. */
export const watchShared = (owner: object): void => {
  if (snapshots.has(owner)) return;
  noteClass(owner);
  for (const [name, { value }] of snapshots.get(owner)!)
    if (typeof name === "string" && /^[A-Z]/.test(name)) noteClass(value);
};

const restore = (object: object, descriptors: Snapshot): void => {
  const names = Reflect.ownKeys(object);
  if (names.length !== descriptors.size)
    for (const name of names) if (!descriptors.has(name)) Reflect.deleteProperty(object, name);
  for (const [name, before] of descriptors) {
    // Node's lazy getters replace themselves.
    if (before.get !== undefined) continue;
    const now = Reflect.getOwnPropertyDescriptor(object, name);
    if (!Object.is(now?.value, before.value)) Reflect.defineProperty(object, name, before);
  }
};

/** Takes back all changes to what `watchShared` has noted. */
export const resetShared = (): void => {
  for (const [object, snapshot] of snapshots) restore(object, snapshot);
};
