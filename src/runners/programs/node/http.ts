// Node's own HTTP code runs over the simulated sockets. Only its clocks and its shared state are replaced.
import { perProcess, running } from "../process/simulated-process.ts";
import {
  agentOwner,
  builtin,
  connectionListPrototype,
  type HttpParser,
  parserPool,
  privateMethods,
} from "./node-internals.ts";
import { patch, patchAll, patchProperty } from "./patch.ts";
import type { SocketHandle } from "./socket-handle.ts";

type Http = typeof import("node:http");

const simulateAgent = (owner: object, { Agent }: Pick<Http, "Agent">): void => {
  const own = perProcess(() => ({ agent: new Agent({ keepAlive: true, scheduling: "lifo", timeout: 5_000 }) }));
  patchProperty(
    owner,
    "globalAgent",
    () => own().agent,
    (agent) => Object.assign(own(), { agent }),
  );
};

const simulateParsers = (): void => {
  const pool = parserPool();
  const own = perProcess((process) => {
    const all: HttpParser[] = [];
    process.onDispose(() => {
      for (const parser of all) parser.close();
    });
    return { all, idle: [] as HttpParser[] };
  });
  const create = (): HttpParser => {
    const parser = pool.ctor();
    own().all.push(parser);
    return parser;
  };
  patchAll(pool, { alloc: () => own().idle.pop() ?? create(), free: (parser) => own().idle.push(parser) > 0 });
};

const keyOf = ({ socket }: HttpParser): number => (socket?._handle as SocketHandle | null)?.key ?? 0;
/** Node's order depends on the real clock and on addresses in memory. */
const inOrder = (parsers: HttpParser[]): HttpParser[] => parsers.sort((one, other) => keyOf(one) - keyOf(other));

/** A request's time counts from the first check that sees it, so it may expire one check later than on Node. */
const simulateRequestTimeouts = (): void => {
  const prototype = connectionListPrototype();
  const seen = new WeakMap<object, { readonly request: unknown; readonly atMs: number }>();
  for (const name of ["all", "idle", "active"]) {
    const real = patch(prototype, name, function () {
      return inOrder(real.call(this));
    });
  }
  patch(prototype, "expired", function (headersTimeoutMs: number, requestTimeoutMs: number) {
    const nowMs = running().loop.nowUs / 1_000;
    return (this.active() as HttpParser[]).filter((parser) => {
      const { socket, incoming: request } = parser;
      if (!socket) return false;
      if (!seen.has(socket) || seen.get(socket)!.request !== request) seen.set(socket, { request, atMs: nowMs });
      const limitsMs = [requestTimeoutMs, parser.headersCompleted() ? 0 : headersTimeoutMs];
      return limitsMs.some((limitMs) => limitMs > 0 && nowMs - seen.get(socket)!.atMs >= limitMs);
    });
  });
};

const hasDate = (headers: object | null | undefined): boolean =>
  (Array.isArray(headers) ? headers.flat() : Object.keys(headers ?? {})).some((name) => /^date$/i.test(name));

/** Node caches the `Date` header, by the real clock. */
const simulateDateHeader = ({ ServerResponse }: Http): void => {
  const store = patch(ServerResponse.prototype, privateMethods.storeHeader, function (firstLine, headers) {
    const { sendDate } = this;
    this.sendDate = false;
    store.call(
      this,
      sendDate && !hasDate(headers) ? `${firstLine}Date: ${new Date().toUTCString()}\r\n` : firstLine,
      headers,
    );
    this.sendDate = sendDate;
  });
};

export const simulateHttp = (): void => {
  const [http, https] = [builtin<Http>("http"), builtin<Http>("https")];
  simulateAgent(agentOwner(), http);
  simulateAgent(https, https);
  simulateParsers();
  simulateRequestTimeouts();
  simulateDateHeader(http);
};
