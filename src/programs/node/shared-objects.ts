/*
 * Built-in classes are shared by all processes, and a program may change them, as a polyfill does. Other hosts of the
 * same run see such a change. It is taken back when the run ends, so that no run depends on an earlier one.
 */
import { EventEmitter } from "node:events";
import { performance } from "node:perf_hooks";
import { inspect } from "node:util";
import { builtin } from "./node-internals.ts";
import { patch, refuse } from "./patch.ts";
import { replaceTracedMethod } from "./traced-methods.ts";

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
  for (const [name, { value }] of snapshots.get(owner)!) {
    // Many global classes are behind lazy getters.
    if (typeof name === "string" && /^[A-Z]/.test(name))
      noteClass(owner === globalThis ? Reflect.get(owner, name) : value);
  }
};

const restore = (object: object, descriptors: Snapshot): void => {
  for (const name of Reflect.ownKeys(object)) if (!descriptors.has(name)) Reflect.deleteProperty(object, name);
  for (const [name, before] of descriptors) {
    const now = Reflect.getOwnPropertyDescriptor(object, name);
    const isSame = now !== undefined && Object.is(now.value, before.value) && now.get === before.get;
    if (!isSame) Reflect.defineProperty(object, name, before);
  }
};

/** Node keeps these settings in its own variables. Each function takes one back. */
const settingResets: (() => void)[] = [];

const watchSettings = (): void => {
  const net = builtin<typeof import("node:net")>("net");
  const stream = builtin<typeof import("node:stream")>("stream");
  const watch = <Value>(value: Value, set: (value: Value) => void) => settingResets.push(() => set(value));
  const { defaultMaxListeners, captureRejections } = EventEmitter;
  watch({ defaultMaxListeners, captureRejections }, (values) => Object.assign(EventEmitter, values));
  watch(net.getDefaultAutoSelectFamily(), net.setDefaultAutoSelectFamily);
  watch(net.getDefaultAutoSelectFamilyAttemptTimeout(), net.setDefaultAutoSelectFamilyAttemptTimeout);
  for (const ofObjects of [false, true])
    watch(stream.getDefaultHighWaterMark(ofObjects), (size) => stream.setDefaultHighWaterMark(ofObjects, size));
};

/** A program could otherwise make a change that can't be taken back. */
const keepConfigurable = (): void => {
  const loosened = (object: object, name: PropertyKey, descriptor: PropertyDescriptor): PropertyDescriptor =>
    snapshots.has(object) && Reflect.getOwnPropertyDescriptor(object, name)?.configurable !== false
      ? Object.create(descriptor, { configurable: { __proto__: null, value: true } as PropertyDescriptor })
      : descriptor;
  for (const owner of [Object, Reflect]) {
    const define = patch(owner, "defineProperty", (object, name, descriptor) => {
      if (replaceTracedMethod(object, name, descriptor)) return owner === Object ? object : true;
      return define(object, name, loosened(object, name, descriptor));
    });
  }
  const defineAll = patch(Object, "defineProperties", (object, descriptors) => {
    if (!snapshots.has(object)) return defineAll(object, descriptors);
    for (const name of Reflect.ownKeys(descriptors)) Object.defineProperty(object, name, descriptors[name]);
    return object;
  });
  for (const name of ["freeze", "seal", "preventExtensions"]) {
    const lock = patch(Object, name, (object) =>
      snapshots.has(object) && Object.isExtensible(object)
        ? refuse(`Object.${name} of a built-in object`)
        : lock(object),
    );
  }
};

/** Covers the shared state that `watchShared` doesn't find. Call it once Node's functions are replaced. */
export const keepSharedRestorable = (): void => {
  keepConfigurable();
  watchSettings();
  const tables = [inspect.defaultOptions, inspect.styles, inspect.colors, process.versions, process.release];
  for (const object of [Object.getPrototypeOf(Uint8Array), performance, crypto, ...tables]) noteClass(object);
};

/** Takes back all changes to what `watchShared` has noted. */
export const resetShared = (): void => {
  for (const [object, snapshot] of snapshots) restore(object, snapshot);
  for (const reset of settingResets) reset();
};
