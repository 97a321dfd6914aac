import nodeModule, { createRequire } from "node:module";
import { remedies } from "../../searches/remedies.ts";
import { lendGlobals, wrapGlobals } from "./lend-globals.ts";

const { time, chance, timers } = remedies;
const outside = "a protocol reaches other processes only through its ports";

/** What a protocol must not use, and its replacement. */
const globalRemedies: readonly (readonly [string, readonly string[], string])[] = [
  ["Math", ["random"], chance],
  ["crypto", ["randomUUID", "getRandomValues"], chance],
  ["performance", ["now", "timeOrigin"], time],
  ["Temporal.Now", ["instant", "zonedDateTimeISO", "plainDateTimeISO", "plainDateISO", "plainTimeISO"], time],
  ["process", ["hrtime", "uptime"], time],
  ["process", ["nextTick"], timers],
  [
    "",
    ["setTimeout", "setInterval", "setImmediate", "queueMicrotask", "clearTimeout", "clearInterval", "clearImmediate"],
    timers,
  ],
  ["", ["fetch", "WebSocket", "EventSource", "BroadcastChannel"], outside],
];

/** The same functions under the names of their node: modules. */
const moduleRemedies: readonly (readonly [string, readonly string[], string])[] = [
  ["node:crypto", ["randomUUID", "randomBytes", "randomInt", "getRandomValues", "randomFillSync"], chance],
  ["node:timers", ["setTimeout", "setInterval", "setImmediate"], timers],
  ["node:timers/promises", ["setTimeout", "setInterval", "setImmediate"], timers],
];

/** Thrown if a protocol or state machine uses a forbidden global: its runs could not be repeated. */
export class ForbiddenGlobalError extends Error {
  override readonly name: string = "ForbiddenGlobalError";
  /** Lets the host of a state machine tell this error from an ordinary error that a command throws. */
  readonly code: "FORBIDDEN_GLOBAL" = "FORBIDDEN_GLOBAL";
}

type StandIn = (...args: never[]) => unknown;

/**
 * Constant results that replace these functions while a file loads. Packages such as lodash read the clock or draw a
 * random number when they are loaded, and constants keep that repeatable.
 */
const standIns: { readonly [name: string]: StandIn } = { "Math.random": () => 0.5, "performance.now": () => 0 };
let isLoading = false;
/** What a refusal adds while a file loads. */
let hint = "";

const callingPackage = (callee: StandIn): string | undefined => {
  const trace = new Error();
  Error.captureStackTrace(trace, callee);
  return /.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(trace.stack?.split("\n")[1] ?? "")?.[1];
};

const warnOfConstant = (caller: string, name: string): void => {
  const text = `The package ${caller} uses ${name} while it loads. A simulation gives it a constant, but each real process gets another value. Check that your state does not depend on it.`;
  process.emitWarning(text, { code: "QUORATE_LOAD_CONSTANT" });
};

const refusal = (name: string, remedy: string, standIn: StandIn | undefined = standIns[name]): StandIn => {
  const refuse: StandIn = (...args) => {
    const caller = isLoading ? callingPackage(refuse) : undefined;
    if (caller === undefined || standIn === undefined)
      throw new ForbiddenGlobalError(`${name} is not available in protocols: ${remedy}${hint}`);
    warnOfConstant(caller, name);
    return standIn(...args);
  };
  return refuse;
};

const forbid = (owner: object, ownerName: string, names: readonly string[], remedy: string): void => {
  for (const name of names) {
    // Skip the read-only exports of node: modules. They are objects of web APIs, whose methods are replaced instead.
    if (!(name in owner) || Object.getOwnPropertyDescriptor(owner, name)?.configurable === false) continue;
    const refuse = refusal(ownerName === "" ? name : `${ownerName}.${name}`, remedy);
    const value =
      typeof (owner as { [key: string]: unknown })[name] === "function" ? { value: refuse } : { get: refuse };
    Object.defineProperty(owner, name, { configurable: true, ...value });
  }
};

/** A Date that can be used with `instanceof` and nothing else. */
const forbiddenDate = (): DateConstructor => {
  for (const [name, standIn] of Object.entries({ now: () => 0, parse: Date.parse, UTC: Date.UTC }))
    Object.defineProperty(Date, name, { value: refusal("Date", time, standIn) });
  const construct = (type: DateConstructor, args: unknown[]): Date =>
    Reflect.construct(type, args.length > 0 ? args : [0]);
  return new Proxy(Date, {
    apply: refusal("Date", time) as () => never,
    construct: refusal("Date", time, construct) as typeof construct,
  });
};

/** Node's own `emitWarning` needs `process.nextTick`. */
const emitWarningNow = (warning: string | Error, options?: unknown): void => {
  const error = typeof warning === "string" ? new Error(warning) : warning;
  process.emit("warning", Object.assign(error, { name: "Warning" }, typeof options === "object" ? options : {}));
};

/** The object at a path such as `Temporal.Now`, if this build of Node has it. The empty path is the global object. */
const globalAt = (path: string): object | undefined =>
  (path === "" ? [] : path.split(".")).reduce<object | undefined>((owner, name) => Object(owner)[name], globalThis);

let isDecided = false;

/**
 * Keeps the globals of this thread available, even to protocols. For a thread whose sockets need them, and whose runs
 * are never replayed.
 */
export const keepGlobals = (): void => {
  isDecided = true;
};

/**
 * Replaces this thread's randomness, clocks, timers and network by functions that throw and name the replacement in
 * `io`. Hosts keep the originals, which they saved before.
 */
const forbidGlobals = (): void => {
  if (isDecided) return;
  isDecided = true;
  process.emitWarning = emitWarningNow;
  for (const [owner, names, remedy] of globalRemedies) {
    const object = globalAt(owner);
    if (object !== undefined) forbid(object, owner, names, remedy);
  }
  const require = createRequire(import.meta.url);
  for (const [name, names, remedy] of moduleRemedies) forbid(require(name) as object, name.slice(5), names, remedy);
  // Some versions of Deno lack it.
  nodeModule.syncBuiltinESMExports?.();
  Object.defineProperty(globalThis, "Date", { configurable: true, writable: true, value: forbiddenDate() });
  wrapGlobals();
  lendGlobals();
};

/** Forbids the globals in this thread, permanently, and loads a protocol. */
export const loadWithoutGlobals = async <Loaded>(
  load: () => Promise<Loaded>,
  mayBeProgram = false,
): Promise<Loaded> => {
  forbidGlobals();
  isLoading = true;
  if (mayBeProgram) hint = ". To test a Node program, see docs/verify/programs.md";
  try {
    return await load();
  } finally {
    isLoading = false;
    hint = "";
  }
};
