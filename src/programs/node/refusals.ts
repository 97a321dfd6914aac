// What programs can't use, and what they should do instead.
import { PassThrough } from "node:stream";
import { running } from "../process/simulated-process.ts";
import { errnoOf, type NodeFunction, patchAll, refuse, refusing } from "./patch.ts";
import { noTls } from "./tls.ts";

/** The modules that are pure, or whose functions are replaced. The functions of any other module are refused. */
const simulated =
  /^(?:_http_\w+|_stream_\w+|assert|async_hooks|buffer|constants|crypto|diagnostics_channel|dns|events|fs|https?|net|os|path|perf_hooks|punycode|querystring|readline|stream|string_decoder|sys|timers|tls|tty|url|util|v8|vm|zlib)(?:\/\w+)?$/;

export const isSimulated = (module: string): boolean => simulated.test(module);

const ownHost = "make it a host of its own";
const remedies: { readonly [module: string]: string } = {
  child_process: ownHost,
  cluster: "run the program as one worker, with a stand-in that has isWorker: true and isPrimary: false",
  worker_threads: "threads can't run inside",
  dgram: "UDP is left out",
  http2: "Node's HTTP/2 is left out; use HTTP/1.1",
  tls: noTls,
  async_hooks: "use AsyncLocalStorage",
};

/** The refused exports of modules that are otherwise simulated. */
const exceptions: { readonly [module: string]: RegExp } = {
  async_hooks: /^createHook$/,
  crypto: /^(?:setEngine|setFips|secureHeapUsed)$/,
  http: /^setGlobalProxyFromEnv$/,
  net: /BoundSocket$|^_createServerHandle$/,
  perf_hooks: /^(?:timerify|createSlidingWindowHistogram)$/,
  tls: /^(?:createServer|Server)$/,
  tty: /Stream$/,
  util: /^(?:debounce|throttle|setTraceSigInt)$/,
  v8: /^GCProfiler$/,
  vm: /^(?:measureMemory|\w*Module)$/,
  zlib: /^zip|Zip/,
};

/** What programs get in place of the refused exports of a module. */
export const refusalsFor = (module: string, real: object): { readonly [name: string]: NodeFunction } =>
  Object.fromEntries(
    Object.keys(real)
      .filter((name) => !isSimulated(module) || exceptions[module]?.test(name))
      .filter((name) => typeof Reflect.get(real, name) === "function")
      .map((name) => [name, refusing(`${module}.${name}`, remedies[module])]),
  );

const refusingObject = (label: string): object =>
  new Proxy({}, { get: (_, name) => refuse(`${label}.${String(name)}`) });

/** What programs get in place of these globals. */
export const refusedGlobals: { readonly [name: string]: unknown } = {
  MessageChannel: refusing("MessageChannel"),
  BroadcastChannel: refusing("BroadcastChannel"),
  sessionStorage: refusingObject("sessionStorage"),
};

/**
 * The `tls.TLSSocket` of programs. The package http2-wrapper, which got loads, wraps a dummy stream at its start, only
 * to reach a private class of Node. So such a socket is refused only when it is used.
 */
export function TLSSocket(stream: unknown): object {
  if (!(stream instanceof PassThrough)) refuse("tls.TLSSocket", noTls);
  const _handle = { _parentWrap: { constructor: refusing("tls.TLSSocket", noTls) } };
  return Object.create(refusingObject("tls.TLSSocket"), { _handle: { value: _handle } });
}

/** Packages run these programs only to learn the size of the terminal. A host has none of them, like most containers. */
const terminalQueries: readonly unknown[] = ["tput", "resize"];

/** The `child_process.execFileSync` of programs. */
export const execFileSync = (file: unknown): never => {
  if (!terminalQueries.includes(file)) return refuse("child_process.execFileSync", ownHost);
  running().machine.leaveOut("the size of a terminal");
  const fields = { errno: errnoOf("ENOENT"), code: "ENOENT", syscall: `spawnSync ${file}`, path: file };
  throw Object.assign(new Error(`spawnSync ${file} ENOENT`), fields);
};

/** Node would draw the URL from the real random generator. */
export const refuseObjectUrls = (): void => patchAll(URL, { createObjectURL: refusing("URL.createObjectURL") });
