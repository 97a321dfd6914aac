// The built-in modules as a program gets them. Each process has its own copy of their exports, which it may change.
import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";
import { current, outside, perProcess, running } from "../process/simulated-process.ts";
import { tlsRefusals } from "./net.ts";
import { builtin } from "./node-internals.ts";
import { type NodeFunction, patch, refusing } from "./patch.ts";
import { watchShared } from "./shared-objects.ts";

/** The modules that are pure, or whose functions are replaced. The functions of any other module are refused. */
const simulated =
  /^(?:_http_\w+|_stream_\w+|assert|async_hooks|buffer|constants|crypto|diagnostics_channel|dns|events|fs|https?|net|os|path|perf_hooks|punycode|querystring|readline|stream|string_decoder|sys|timers|tls|tty|url|util|v8|vm|zlib)(?:\/\w+)?$/;

const ownHost = "make it a host of its own";
const remedies: { readonly [module: string]: string } = {
  child_process: ownHost,
  cluster: ownHost,
  worker_threads: "threads can't run inside",
  dgram: "UDP is left out",
  http2: "Node's HTTP/2 is left out; use HTTP/1.1",
};

/** It never reports anything: virtual time has no pauses for the collector and no delays of the event loop. */
class IdleObserver {
  static readonly supportedEntryTypes: readonly string[] = [];

  observe(): void {}

  disconnect(): void {}
}

const idleHistogram = (): object =>
  Object.assign(builtin<typeof import("node:perf_hooks")>("perf_hooks").createHistogram(), {
    enable: () => true,
    disable: () => true,
  });

const replacements: { readonly [module: string]: object } = {
  tls: tlsRefusals,
  async_hooks: { createHook: refusing("async_hooks.createHook", "use AsyncLocalStorage") },
  perf_hooks: { PerformanceObserver: IdleObserver, monitorEventLoopDelay: idleHistogram },
  cluster: { isPrimary: true, isMaster: true, isWorker: false },
  worker_threads: {
    isMainThread: true,
    threadId: 0,
    parentPort: null,
    workerData: null,
    markAsUncloneable: () => undefined,
    markAsUntransferable: () => undefined,
  },
};

const refusalsFor = (name: string, real: object): object =>
  Object.fromEntries(
    Object.entries(real).flatMap(([key, value]) =>
      typeof value === "function" ? [[key, refusing(`${name}.${key}`, remedies[name])]] : [],
    ),
  );

const templates = new Map<string, (() => unknown) | undefined>();

const templateOf = (name: string): (() => unknown) => {
  const real = builtin<object>(`node:${name}`);
  const isSimulated = simulated.test(name);
  if (typeof real === "function" && !isSimulated)
    return () => Object.assign(refusing(`node:${name}`), refusalsFor(name, real));
  if (!isSimulated) {
    const copy = { ...real, ...refusalsFor(name, real), ...replacements[name] };
    return () => ({ ...copy });
  }
  const { globalAgent, ...copy }: Record<string, unknown> = { ...real, ...replacements[name] };
  watchShared(real);
  if (typeof real === "function") return () => real;
  const agent = { enumerable: true, configurable: true, ...Object.getOwnPropertyDescriptor(real, "globalAgent") };
  return () => {
    const own = Object.setPrototypeOf({ ...copy }, real);
    if ("promises" in copy) Object.defineProperty(own, "promises", { value: builtinOf(`${name}/promises`) });
    return globalAgent === undefined ? own : Object.defineProperty(own, "globalAgent", agent);
  };
};

const loaded = perProcess(() => new Map<string, unknown>());

/** The running process's copy of a built-in module, by its name without `node:`. */
export const builtinOf = (name: string): unknown => {
  if (!templates.has(name))
    templates.set(
      name,
      outside(() => templateOf(name)),
    );
  if (!loaded().has(name)) loaded().set(name, templates.get(name)!());
  return loaded().get(name);
};

/** Channels are shared, so a subscriber would hear other processes, and outlive its own. */
const simulateChannels = (): void => {
  const channels = builtin<typeof import("node:diagnostics_channel")>("diagnostics_channel");
  const wrappers = perProcess(() => new Map<unknown, NodeFunction>());
  const probe = channels.channel(Symbol());
  const idle: object = Object.getPrototypeOf(probe);
  probe.subscribe(() => undefined);
  const active: object = Object.getPrototypeOf(probe);
  const unsubscribe = patch(active, "unsubscribe", function (subscriber) {
    return unsubscribe.call(this, wrappers().get(subscriber));
  });
  for (const prototype of [idle, active]) {
    const subscribe = patch(prototype, "subscribe", function (subscriber) {
      const owner = running();
      const wrapper =
        wrappers().get(subscriber) ?? ((...args) => (current.process === owner ? subscriber(...args) : undefined));
      wrappers().set(subscriber, wrapper);
      owner.onDispose(() => this.unsubscribe(wrapper));
      outside(() => subscribe.call(this, wrapper));
    });
  }
};

/** Before Node 24, a storage that was used once is kept, and copied into every later promise. */
const releaseStorages = (): void => {
  const used = perProcess((process) => {
    const storages = new Set<AsyncLocalStorage<unknown>>();
    process.onDispose(() => {
      for (const storage of storages) storage.disable();
    });
    return storages;
  });
  for (const name of ["run", "enterWith"]) {
    const real = patch(AsyncLocalStorage.prototype, name, function (...args) {
      used().add(this);
      return real.apply(this, args);
    });
  }
};

/** Node's resources that never wait for the real event loop. Asynchronous jobs of `node:crypto` are replaced. */
const harmless =
  /^(?:PROMISE|TickObject|Microtask|HTTP(?:INCOMINGMESSAGE|CLIENTREQUEST)|ZLIB|BLOBREADER|DNSCHANNEL|(?:TCP|PIPE)CONNECTWRAP|SHUTDOWNWRAP|(?:PBKDF2|SCRYPT|DERIVEBITS|SIGN|CHECKPRIME|HASH|ARGON2)REQUEST)$/;

/** Whether Node creates a resource of this type for work on the real event loop. */
export const isRealResource = (type: string, resource: object): boolean =>
  type !== "PROMISE" && !(resource instanceof AsyncResource) && !harmless.test(type);

export const isolateSharedState = (): void => {
  simulateChannels();
  releaseStorages();
};
