// The built-in modules as a program gets them. Each process has its own copy of their exports, which it may change.
import { outside, perProcess } from "../process/simulated-process.ts";
import { builtin } from "./node-internals.ts";
import { functionsOf, itself, type NodeFunction, patch, refusing } from "./patch.ts";
import { performanceClasses, performanceFunctions } from "./performance.ts";
import { execFileSync, isSimulated, refusalsFor, TLSSocket } from "./refusals.ts";
import { watchShared } from "./shared-objects.ts";
import { vmReplacements } from "./vm.ts";

const idleEmitter = { on: itself, once: itself, off: itself, removeListener: itself };

const replacements: { readonly [module: string]: object } = {
  perf_hooks: { ...performanceClasses, ...performanceFunctions },
  child_process: { execFileSync },
  // `fork` is refused, so no event ever comes.
  cluster: { isPrimary: true, isMaster: true, isWorker: false, ...idleEmitter },
  inspector: { url: () => undefined },
  "inspector/promises": { url: () => undefined },
  tls: { TLSSocket },
  vm: vmReplacements,
  worker_threads: {
    isMainThread: true,
    threadId: 0,
    parentPort: null,
    workerData: null,
    getEnvironmentData: () => undefined,
    markAsUncloneable: () => undefined,
    markAsUntransferable: () => undefined,
  },
};

const loaded = perProcess(() => new Map<string, unknown>());

/**
 * Node's own code calls functions such as `dns.lookup` and `fs.open` through the real module. This passes such a call to
 * the running program's replacement, if it has one.
 */
const honourReplacements = (module: string, real: object, copy: { readonly [name: string]: unknown }): void => {
  for (const name of functionsOf(real)) {
    if (!Object.getOwnPropertyDescriptor(real, name)!.configurable) continue;
    const usual = patch(real, name, function (...args) {
      const own = loaded().get(module) as { readonly [name: string]: NodeFunction } | undefined;
      const isReplaced = own !== undefined && Object.hasOwn(own, name) && own[name] !== copy[name];
      return (isReplaced ? own[name]! : usual).apply(this, args);
    });
  }
};

const templates = new Map<string, (() => unknown) | undefined>();

const templateOf = (name: string): (() => unknown) => {
  const real = builtin<object>(`node:${name}`);
  if (typeof real === "function" && !isSimulated(name))
    return () => Object.assign(refusing(`node:${name}`), refusalsFor(name, real));
  if (!isSimulated(name)) {
    const copy = { ...real, ...refusalsFor(name, real), ...replacements[name] };
    return () => ({ ...copy });
  }
  const { globalAgent, ...copy }: Record<string, unknown> = {
    ...real,
    ...refusalsFor(name, real),
    ...replacements[name],
  };
  if (typeof real !== "function") honourReplacements(name, real, copy);
  watchShared(real);
  if (typeof real === "function") return () => real;
  const agent = { enumerable: true, configurable: true, ...Object.getOwnPropertyDescriptor(real, "globalAgent") };
  return () => {
    const own = Object.setPrototypeOf({ ...copy }, real);
    if ("promises" in copy) Object.defineProperty(own, "promises", { value: builtinOf(`${name}/promises`) });
    return globalAgent === undefined ? own : Object.defineProperty(own, "globalAgent", agent);
  };
};

/** The running process's copy of a built-in module, by its name without `node:`. */
export const builtinOf = (name: string): unknown => {
  if (!templates.has(name))
    templates.set(
      name,
      outside(() => templateOf(name)),
    );
  return loaded().getOrInsertComputed(name, () => templates.get(name)!());
};
