/*
 * Each process has its own `globalThis`: a proxy that keeps the process's additions, in front of the real one. Code can
 * also read such an addition by its bare name, so the real global object gets an accessor for it until the run ends.
 */
import { current, perProcess, running } from "../process/simulated-process.ts";
import { patchProperty } from "./patch.ts";

const real = globalThis;
const additions = perProcess((): object => ({}));
/** The names with an accessor for this run, and what the real global object had before. */
const exposed = new Map<PropertyKey, PropertyDescriptor | undefined>();

/** The names that the real global object has without any program. */
const usualNames = new Set<string>();

const add = (name: PropertyKey, value: unknown): boolean =>
  Object.hasOwn(additions(), name)
    ? Reflect.set(additions(), name, value)
    : Reflect.defineProperty(additions(), name, { value, writable: true, enumerable: true, configurable: true });

const expose = (name: PropertyKey): void => {
  if (typeof name !== "string" || exposed.has(name)) return;
  const found = Object.getOwnPropertyDescriptor(real, name);
  if (found?.configurable === false) return;
  const before = usualNames.has(name) ? found : undefined;
  exposed.set(name, before);
  Object.defineProperty(real, name, {
    configurable: true,
    enumerable: before?.enumerable ?? false,
    get() {
      if (current.process !== null && Object.hasOwn(additions(), name)) return Reflect.get(additions(), name);
      return before?.get === undefined ? before?.value : before.get.call(real);
    },
    set: (value) => void (current.process !== null && add(name, value)),
  });
};

const adoptImplicitGlobals = (): void => {
  for (const name of Object.keys(real)) {
    if (usualNames.has(name)) continue;
    add(name, Reflect.get(real, name));
    expose(name);
  }
};

/**
 * In sloppy code, an assignment to an undeclared name lands on the real global object. From now on, such names move to
 * the running process after each of its callbacks. That takes microseconds, which strict programs don't pay. A proxy
 * among the global object's prototypes would be free, but with it V8 allows such assignments in strict code too.
 */
export const watchImplicitGlobals = (): void => {
  running().afterCallback = adoptImplicitGlobals;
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
  for (const name of Object.getOwnPropertyNames(real)) usualNames.add(name);
};

/** Takes back the accessors of this run. */
export const resetGlobals = (): void => {
  for (const [name, before] of exposed)
    if (before === undefined) Reflect.deleteProperty(real, name);
    else Object.defineProperty(real, name, before);
  exposed.clear();
};
