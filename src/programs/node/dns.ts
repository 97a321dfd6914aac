import dns from "node:dns";
import { isIP } from "node:net";
import { perProcess, running } from "../process/simulated-process.ts";
import { builtin } from "./node-internals.ts";
import { type NodeFunction, patchWhole, refuse, wrongType } from "./patch.ts";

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

/** For an IP address, Node's own function only checks its options. */
const checkLookup: NodeFunction = dns.lookup;

const lookup = (name: string, options?: number | { readonly all?: boolean; readonly family?: unknown }) => {
  if (options !== undefined) checkLookup("0.0.0.0", options, () => undefined);
  const { all = false, family = 0 } = typeof options === "number" ? { family: options } : (options ?? {});
  if ((family === 6 || family === "IPv6") && isIP(name) !== 6)
    refuse("a lookup of an IPv6 address", "hosts have IPv4 addresses");
  return () => {
    const address = addressOf(name, "getaddrinfo");
    const found = { address, family: isIP(address) };
    return all ? [found] : found;
  };
};

const resolve4 = (name: string, options?: { readonly ttl?: boolean }) => () => {
  const address = addressOf(name, "queryA");
  return [options?.ttl ? { address, ttl: 60 } : address];
};

/** A query for a kind of record that no host has. */
const without = (code: string, syscall: string) => (hostname: string) => () => {
  throw Object.assign(new Error(`${syscall} ${code} ${hostname}`), { code, syscall, hostname });
};

/** Each returns the function that answers later. So a refusal comes at once, with the user's line on the stack. */
const queries: { readonly [name: string]: NodeFunction } = {
  lookup,
  resolve4,
  resolve6: without("ENODATA", "queryAaaa"),
  reverse: without("ENOTFOUND", "getHostByAddr"),
  resolve: (name, type = "A") => (type === "A" ? resolve4(name) : refuse(`dns.resolve of the type ${type}`)),
};

/** Node answers an IP address without its thread pool. So `listen` on one is done before any connection arrives. */
const answerLater = (name: unknown, work: () => void): void => {
  if (typeof name !== "string") throw wrongType("hostname", "string");
  if (isIP(name) === 0) running().pooled(work);
  else process.nextTick(work);
};

const withCallback =
  (query: NodeFunction): NodeFunction =>
  (name, ...rest) => {
    const hasOptions = typeof rest[0] !== "function";
    const options = hasOptions ? rest[0] : undefined;
    const done = hasOptions ? rest[1] : rest[0];
    if (typeof done !== "function") throw wrongType("callback", "function");
    const ask = query(name, options);
    answerLater(name, () => {
      let answer: unknown[] | { readonly address: string; readonly family: number };
      try {
        answer = ask();
      } catch (error) {
        return done(error);
      }
      return Array.isArray(answer) ? done(null, answer) : done(null, answer.address, answer.family);
    });
  };

const withPromise =
  (query: NodeFunction): NodeFunction =>
  (...args) =>
    new Promise<void>((resolve) => answerLater(args[0], resolve)).then(query(...args));

/** Each name has one address, so the order has no effect. */
const settings = perProcess(() => ({ order: "verbatim" }));

export const simulateDns = (): void => {
  const each = (adapt: (query: NodeFunction) => NodeFunction) => ({
    ...Object.fromEntries(Object.entries(queries).map(([name, query]) => [name, adapt(query)])),
    setDefaultResultOrder: (order: string) => void Object.assign(settings(), { order }),
    getDefaultResultOrder: () => settings().order,
  });
  for (const [name, adapt] of [
    ["dns", withCallback],
    ["dns/promises", withPromise],
  ] as const) {
    const module = builtin<{ readonly Resolver: { readonly prototype: object } }>(name);
    patchWhole(name, module, each(adapt));
    patchWhole(`${name}.Resolver`, module.Resolver.prototype, each(adapt));
  }
};
