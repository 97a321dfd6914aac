/*
 * Lends user code other clocks and random values than those of its thread, for the time of one call. This file only
 * replaces the thread's functions, and never calls them for a value. It looks them up by name, since a browser lacks some.
 */

/** What replaces the clocks and the sources of randomness. */
export interface StandIns {
  /** For `Date`. */
  readonly nowMs: () => number;
  /** For `performance`. */
  readonly elapsedMs: () => number;
  readonly random: () => number;
  readonly uuid: () => string;
  readonly fill: <View extends ArrayBufferView>(view: View) => View;
}

type Callable = (...args: never[]) => unknown;

interface Thread {
  standIns: StandIns | null;
}

/** A program may have several copies of this package, and each thread's functions must be wrapped only once. */
const key = Symbol.for("quorate.standIns");

const at = (owner: unknown, name: string | symbol): unknown => Object(owner)[name];

const builtInModule = (name: string): unknown =>
  (at(at(globalThis, "process"), "getBuiltinModule") as ((name: string) => unknown) | undefined)?.(name);

/** The stand-ins of the call that is running, if there is one. */
export const currentStandIns = (): StandIns | null => (at(globalThis, key) as Thread | undefined)?.standIns ?? null;

const replace = (owner: unknown, name: string, value: Callable): void =>
  void Reflect.defineProperty(owner as object, name, { value, configurable: true, writable: true });

/** Code may keep a reference to the wrapper, so it stays for good, and passes on the calls of all other code. */
const wrap = (owner: unknown, name: string, standIn: keyof StandIns): void => {
  const original = at(owner, name) as Callable | undefined;
  if (typeof original !== "function") return;
  const apply = (target: Callable, self: unknown, args: never[]): unknown =>
    Reflect.apply(currentStandIns()?.[standIn] ?? target, self, args);
  replace(owner, name, new Proxy(original, { apply }));
};

/** The global may be a wrapper already, which forbids dates. Its prototype leads to the real class. */
const wrapDate = (): void => {
  const present = at(globalThis, "Date") as Callable;
  const real = at(present.prototype, "constructor") as Callable;
  const construct = (target: Callable, args: unknown[], subclass: object): object => {
    const standIns = currentStandIns();
    if (standIns === null) return Reflect.construct(target, args, subclass as Callable);
    return Reflect.construct(real, args.length > 0 ? args : [standIns.nowMs()], subclass as Callable);
  };
  wrap(real, "now", "nowMs");
  replace(globalThis, "Date", new Proxy(present, { construct }));
};

const wrapThread = (): Thread => {
  const thread: Thread = { standIns: null };
  Reflect.defineProperty(globalThis, key, { value: thread });
  wrapDate();
  wrap(at(globalThis, "Math"), "random", "random");
  wrap(at(globalThis, "performance"), "now", "elapsedMs");
  wrap(at(globalThis, "crypto"), "getRandomValues", "fill");
  for (const crypto of [at(globalThis, "crypto"), builtInModule("node:crypto")]) wrap(crypto, "randomUUID", "uuid");
  (at(builtInModule("node:module"), "syncBuiltinESMExports") as Callable | undefined)?.();
  return thread;
};

type OnInit = (hook: (promise: Promise<unknown>) => void) => () => void;

/** Runs a call with stand-ins. `promises` counts those that it has made, where the engine tells. They are all handled. */
export const withStandIns = <T>(standIns: StandIns, run: () => T): { readonly value: T; readonly promises: number } => {
  const thread = (at(globalThis, key) as Thread | undefined) ?? wrapThread();
  const outer = thread.standIns;
  const promises: Promise<unknown>[] = [];
  const onInit = at(at(builtInModule("node:v8"), "promiseHooks"), "onInit") as OnInit | undefined;
  const stopHook = onInit?.((promise) => promises.push(promise));
  thread.standIns = standIns;
  try {
    return { value: run(), promises: promises.length };
  } finally {
    thread.standIns = outer;
    stopHook?.();
    for (const promise of promises) promise.catch(() => undefined);
  }
};
