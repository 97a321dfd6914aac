import { isIP } from "node:net";
import { running } from "../process/simulated-process.ts";
import { builtin } from "./node-internals.ts";
import { type NodeFunction, patchWhole, pooledPromise, refuse } from "./patch.ts";

const addressOf = (name: string, syscall: string): string => {
  const { machine } = running();
  const address = isIP(name) === 0 ? machine.addresses.lookUp(name) : name;
  if (address !== undefined) return address;
  machine.remark(`finds no host ${name}`);
  machine.leaveOut(`connections to ${name}, which is no host of the system`);
  throw Object.assign(new Error(`${syscall} ENOTFOUND ${name}`), {
    errno: -3008,
    code: "ENOTFOUND",
    syscall,
    hostname: name,
  });
};

const lookup = (name: string, options?: number | { readonly all?: boolean; readonly family?: unknown }) => {
  const { all = false, family = 0 } = typeof options === "number" ? { family: options } : (options ?? {});
  if ((family === 6 || family === "IPv6") && isIP(name) !== 6)
    refuse("a lookup of an IPv6 address", "hosts have IPv4 addresses");
  const address = addressOf(name, "getaddrinfo");
  const found = { address, family: isIP(address) };
  return all ? [found] : found;
};

const resolve4 = (name: string, options?: { readonly ttl?: boolean }) => {
  const address = addressOf(name, "queryA");
  return [options?.ttl ? { address, ttl: 60 } : address];
};

const queries: { readonly [name: string]: NodeFunction } = {
  lookup,
  resolve4,
  resolve: (name, type = "A") => (type === "A" ? resolve4(name) : refuse(`dns.resolve of the type ${type}`)),
};

const withCallback =
  (query: NodeFunction): NodeFunction =>
  (...args) => {
    const done: NodeFunction = args.pop();
    running().pooled(() => {
      let answer: unknown[] | { readonly address: string; readonly family: number };
      try {
        answer = query(...args);
      } catch (error) {
        return done(error);
      }
      return Array.isArray(answer) ? done(null, answer) : done(null, answer.address, answer.family);
    });
  };

const withPromise =
  (query: NodeFunction): NodeFunction =>
  (...args) =>
    pooledPromise(() => query(...args));

export const simulateDns = (): void => {
  const each = (adapt: (query: NodeFunction) => NodeFunction) => ({
    ...Object.fromEntries(Object.entries(queries).map(([name, query]) => [name, adapt(query)])),
    // Each name has one address, so their order doesn't matter.
    setDefaultResultOrder: () => undefined,
  });
  for (const [name, adapt] of [
    ["dns", withCallback],
    ["dns/promises", withPromise],
  ] as const) {
    const module = builtin<{ readonly Resolver: { readonly prototype: object } }>(name);
    patchWhole(name, module, each(adapt), ["getDefaultResultOrder"]);
    patchWhole(`${name}.Resolver`, module.Resolver.prototype, each(adapt));
  }
};
