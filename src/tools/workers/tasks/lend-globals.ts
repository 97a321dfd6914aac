/* Lets a simulated state machine have stand-ins for the clocks and the randomness of this thread. */
import nodeModule from "node:module";
import { type Lender, type StandIns, setLender } from "../../../model/runtime/stand-ins.ts";

type Callable = (...args: never[]) => unknown;

/** Taken before a thread forbids them. They read no clock. */
const { parse, UTC } = Date;
const RealDate = Date;

let current: StandIns | null = null;
let isWrapped = false;

const replace = (owner: object, name: string, value: object): void =>
  void Object.defineProperty(owner, name, { value, configurable: true, writable: true });

/**
 * Code may keep a reference to the proxy, so it stays for good. Between the calls of a state machine it has no trap, and so
 * adds no frame to the stack, from which a forbidden function learns its caller.
 */
const trapping = (target: object, name: "apply" | "construct", trap: Callable): object =>
  new Proxy(target, Object.defineProperty({}, name, { get: () => (current === null ? undefined : trap) }));

const wrap = (owner: object, name: string, standInOf: (standIns: StandIns) => Callable): void => {
  const apply = (_target: Callable, self: unknown, args: never[]): unknown =>
    Reflect.apply(standInOf(current!), self, args);
  replace(owner, name, trapping(Reflect.get(owner, name), "apply", apply));
};

const wrapDate = (): void => {
  const construct = (_target: DateConstructor, args: unknown[], subclass: DateConstructor): object =>
    Reflect.construct(RealDate, args.length > 0 ? args : [current!.nowMs()], subclass);
  wrap(RealDate, "now", ({ nowMs }) => nowMs);
  wrap(RealDate, "parse", () => parse);
  wrap(RealDate, "UTC", () => UTC);
  replace(globalThis, "Date", trapping(Date, "construct", construct));
};

/** If possible, call this before a state machine loads, since it may keep a reference to such a function. */
export const wrapGlobals = (): void => {
  if (isWrapped) return;
  isWrapped = true;
  wrapDate();
  wrap(Math, "random", ({ random }) => random);
  wrap(performance, "now", ({ elapsedMs }) => elapsedMs);
  wrap(crypto, "getRandomValues", ({ fill }) => fill);
  for (const owner of [crypto, process.getBuiltinModule("node:crypto")]) wrap(owner, "randomUUID", ({ uuid }) => uuid);
  // Some versions of Deno lack it.
  nodeModule.syncBuiltinESMExports?.();
};

const lend: Lender = (standIns, run) => {
  wrapGlobals();
  const outer = current;
  const promises: Promise<unknown>[] = [];
  const { promiseHooks } = process.getBuiltinModule("node:v8");
  // Deno has no such hooks.
  const stopHook = promiseHooks?.onInit((promise) => void promises.push(promise));
  current = standIns;
  try {
    return { value: run(), promises: promises.length };
  } finally {
    current = outer;
    stopHook?.();
    for (const promise of promises) promise.catch(() => undefined);
  }
};

/** The thread's functions stay as they are until a state machine is first simulated. */
export const lendGlobals = (): void => setLender(lend);
