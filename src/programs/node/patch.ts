// Replaces Node's functions for simulated processes. Outside of a process, they work as before.
import { getSystemErrorMap } from "node:util";
import { innermostFileOf, placeOf } from "../modules/stack-traces.ts";
import { standInAdviser } from "../modules/stand-in-advice.ts";
import { current, running } from "../process/simulated-process.ts";

/** A function of Node, as a program may call it. */
// biome-ignore lint/suspicious/noExplicitAny: Node's functions have many overloads, and programs call them untyped.
export type NodeFunction = (this: any, ...args: any[]) => any;

/** Replaces a function, and returns the real one. */
export const patch = (owner: object, name: PropertyKey, simulated: NodeFunction): NodeFunction => {
  const real: NodeFunction = Reflect.get(owner, name);
  function either(this: unknown, ...args: unknown[]): unknown {
    return (current.process === null ? real : simulated).apply(this, args);
  }
  // Among these are its name, and what `util.promisify` needs.
  const {
    prototype: _,
    arguments: _arguments,
    caller: _caller,
    ...properties
  } = Object.getOwnPropertyDescriptors(real);
  Object.defineProperties(either, properties as PropertyDescriptorMap);
  const enumerable = Object.getOwnPropertyDescriptor(owner, name)?.enumerable ?? false;
  Object.defineProperty(owner, name, { value: either, enumerable, writable: true, configurable: true });
  return real;
};

/** Replaces those of these functions that this version of Node has. */
export const patchAll = (owner: object, functions: { readonly [name: string]: NodeFunction }): void => {
  for (const [name, simulated] of Object.entries(functions)) if (name in owner) patch(owner, name, simulated);
};

/** Replaces a property. */
export const patchProperty = (owner: object, name: string, get: NodeFunction, set?: (value: never) => void): void => {
  const real = Object.getOwnPropertyDescriptor(owner, name) ?? { value: Reflect.get(owner, name) };
  Object.defineProperty(owner, name, {
    configurable: true,
    enumerable: real.enumerable ?? false,
    get() {
      if (current.process !== null) return get.call(this);
      return real.get === undefined ? real.value : real.get.call(this);
    },
    set(value: never) {
      if (current.process !== null) set?.(value);
      else real.value = value;
    },
  });
};

/** Enough to reach the user's line from deep inside a package. */
const framesMax = 100;

/** The built-in modules of which nothing is simulated, so that a stand-in for all of one loses nothing. */
const replaceable = /^(child_process|cluster|dgram|http2|worker_threads)\./;

interface Refuser {
  readonly error: Error;
  /** Makes the run undecided, whichever process is running by then. */
  escape(remedy?: string, file?: string): void;
}

/** Notes the running process and its line, for a refusal now or later. */
export const refuserHere = (what: string): Refuser => {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = framesMax;
  const error = new Error(`${what} is not simulated`);
  Error.stackTraceLimit = stackTraceLimit;
  const { machine } = running();
  const withAdvice = standInAdviser();
  return {
    error,
    escape(remedy, file = innermostFileOf(error)) {
      const place = placeOf(error);
      const where = place === "" ? "" : ` at ${place}`;
      const why = `${machine.name} uses ${what}${where}, which is not simulated${remedy ? `: ${remedy}` : ""}`;
      machine.escape(withAdvice(why, file, replaceable.exec(what)?.[1]));
    },
  };
};

/**
 * Makes the run undecided, and throws. It stays undecided if the program catches the error, since the program would
 * then take a path that it never takes on real Node. `file` is the cause, if that is not the calling code.
 */
export const refuse = (what: string, remedy?: string, file?: string): never => {
  const refuser = refuserHere(what);
  if (running().isAlive) refuser.escape(remedy, file);
  throw refuser.error;
};

/** A chainable method that does nothing. */
export function itself(this: unknown): unknown {
  return this;
}

/** A function or class that refuses every use. */
export const refusing = (what: string, remedy?: string): NodeFunction =>
  function refused() {
    return refuse(what, remedy);
  };

/** The names of an object's functions, without those of its classes. It calls no getter. */
export const functionsOf = (owner: object): readonly string[] =>
  Object.entries(Object.getOwnPropertyDescriptors(owner)).flatMap(([name, { value }]) =>
    typeof value === "function" && /^[a-z]/.test(name) && name !== "constructor" ? name : [],
  );

/** Replaces these functions, and refuses all others but the `pure` ones, so that a new one of Node can't escape. */
export const patchWhole = (
  label: string,
  owner: object,
  functions: { readonly [name: string]: NodeFunction },
  pure: readonly string[] = [],
): void => {
  for (const name of functionsOf(owner))
    if (!pure.includes(name)) patch(owner, name, functions[name] ?? refusing(`${label}.${name}`));
};

const errors = new Map([...getSystemErrorMap()].map(([number, [code, text]]) => [code, { number, text }]));

/** libuv's negative number for an error code. */
export const errnoOf = (code: string): number => errors.get(code)!.number;

/** An error as Node's file functions throw it. */
export const systemError = (code: string, syscall: string, path?: string, dest?: string): Error => {
  const paths = `${path === undefined ? "" : ` '${path}'`}${dest === undefined ? "" : ` -> '${dest}'`}`;
  const error = new Error(`${code}: ${errors.get(code)!.text}, ${syscall}${paths}`);
  const fields = {
    errno: errnoOf(code),
    code,
    syscall,
    ...(path !== undefined && { path }),
    ...(dest !== undefined && { dest }),
  };
  return Object.assign(error, fields);
};

/** An error as Node throws it for an argument of the wrong type. */
export const wrongType = (name: string, expected: string): Error =>
  Object.assign(new TypeError(`The "${name}" argument must be of type ${expected}`), { code: "ERR_INVALID_ARG_TYPE" });

/** Throws as Node does unless the value is a number of milliseconds. */
export const checkDuration = (name: string, value: unknown): void => {
  if (typeof value !== "number") throw wrongType(name, "number");
  if (value >= 0 && Number.isFinite(value)) return;
  const text = `The value of "${name}" is out of range. It must be a non-negative finite number. Received ${value}`;
  throw Object.assign(new RangeError(text), { code: "ERR_OUT_OF_RANGE" });
};

export const abortError = ({ reason }: AbortSignal): Error =>
  Object.assign(new Error("The operation was aborted", { cause: reason }), { code: "ABORT_ERR", name: "AbortError" });

/** Turns a synchronous function into one that the thread pool runs if its last argument is a callback. */
export const maybePooled = (work: NodeFunction): NodeFunction =>
  function (...args) {
    if (typeof args.at(-1) !== "function") return work.apply(this, args);
    const done: NodeFunction = args.pop();
    // Node checks the arguments at once, and so throws at once.
    const result = work.apply(this, args);
    return running().pooled(() => done(null, result));
  };

/** Settles with what `work` gives, once the thread pool has run it. */
export const pooledPromise = <Result>(work: () => Result): Promise<Result> =>
  new Promise<void>((resolve) => running().pooled(resolve)).then(work);
