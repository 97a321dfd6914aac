/*
 * Each process has its own `globalThis`: a proxy that keeps the process's additions, in front of the real one. Code can
 * also read such an addition by its bare name, so the real global object gets an accessor for it until the run ends.
 */
import { current, perProcess } from "../process/simulated-process.ts";
import { patchProperty } from "./patch.ts";

const real = globalThis;
const additions = perProcess((): object => ({}));
/** The names with an accessor for this run, and what the real global object had before. */
const exposed = new Map<PropertyKey, PropertyDescriptor | undefined>();

const add = (name: PropertyKey, value: unknown): boolean =>
  Object.hasOwn(additions(), name)
    ? Reflect.set(additions(), name, value)
    : Reflect.defineProperty(additions(), name, { value, writable: true, enumerable: true, configurable: true });

const expose = (name: PropertyKey): void => {
  if (typeof name !== "string" || exposed.has(name)) return;
  const before = Object.getOwnPropertyDescriptor(real, name);
  if (before?.configurable === false) return;
  exposed.set(name, before);
  Object.defineProperty(real, name, {
    configurable: true,
    get() {
      if (current.process !== null && Object.hasOwn(additions(), name)) return Reflect.get(additions(), name);
      return before?.get === undefined ? before?.value : before.get.call(real);
    },
    set: (value) => void (current.process !== null && add(name, value)),
  });
};

/** Whether all processes see a name. Under symbols, the real `fetch` keeps its connections. */
const isShared = (name: PropertyKey): boolean => {
  if (typeof name === "symbol") return name === Symbol.toStringTag;
  return exposed.has(name) ? exposed.get(name) !== undefined : name in real;
};

const handler: ProxyHandler<object> = {
  get: (own, name) => Reflect.get(!Object.hasOwn(own, name) && isShared(name) ? real : own, name),
  has: (own, name) => Object.hasOwn(own, name) || isShared(name),
  set(_, name, value) {
    expose(name);
    return add(name, value);
  },
  defineProperty(own, name, descriptor) {
    expose(name);
    return Reflect.defineProperty(own, name, descriptor);
  },
  ownKeys: (own) => [...new Set([...Reflect.ownKeys(real).filter(isShared), ...Reflect.ownKeys(own)])],
  getOwnPropertyDescriptor(own, name) {
    if (Object.hasOwn(own, name) || !isShared(name)) return Reflect.getOwnPropertyDescriptor(own, name);
    const shared = Reflect.getOwnPropertyDescriptor(real, name);
    return shared && { ...shared, configurable: true };
  },
};

const globalObject = perProcess(() => new Proxy(additions(), handler));

/** Gives each process its own value of these globals, for good. Those that this version of Node lacks are skipped. */
export const simulateGlobals = (values: { readonly [name: string]: () => unknown }): void => {
  for (const [name, get] of Object.entries({ ...values, global: globalObject, globalThis: globalObject })) {
    if (!(name in real)) continue;
    // Node's lazy globals replace themselves when they are first read.
    Reflect.get(real, name);
    patchProperty(
      real,
      name,
      () => (Object.hasOwn(additions(), name) ? Reflect.get(additions(), name) : get()),
      (value) => add(name, value),
    );
  }
};

/** Takes back the accessors of this run. */
export const resetGlobals = (): void => {
  for (const [name, before] of exposed)
    if (before === undefined) Reflect.deleteProperty(real, name);
    else Object.defineProperty(real, name, before);
  exposed.clear();
};
