/*
 * OpenTelemetry wraps these methods of shared classes, so each process has its own version of them. Otherwise a program
 * would also trace the host that collects its traces, and each trace would cause another one.
 */
import { current, perProcess } from "../process/simulated-process.ts";
import { builtin } from "./node-internals.ts";

/** The name of the method, by prototype. */
const traced = new Map<object, string>();

/** By prototype. */
const replacements = perProcess(() => new Map<object, unknown>());

const separate = (prototype: object, name: string): void => {
  traced.set(prototype, name);
  const usual = (): unknown => Reflect.get(Object.getPrototypeOf(prototype), name);
  Object.defineProperty(prototype, name, {
    configurable: true,
    get: () => (current.process === null ? usual() : (replacements().get(prototype) ?? usual())),
    set(value: unknown) {
      Object.defineProperty(this, name, { value, configurable: true, enumerable: true, writable: true });
    },
  });
};

/** Call it once Node's functions are replaced. */
export const separateTracedMethods = (): void => {
  separate(builtin<typeof import("node:http")>("http").Server.prototype, "emit");
  separate(builtin<typeof import("node:https")>("https").Server.prototype, "emit");
};

/** If a definition replaces such a method, applies it to the running process alone, and returns true. */
export const replaceTracedMethod = (object: object, name: PropertyKey, descriptor: PropertyDescriptor): boolean => {
  if (!traced.has(object) || traced.get(object) !== name || typeof descriptor.value !== "function") return false;
  replacements().set(object, descriptor.value);
  return true;
};
