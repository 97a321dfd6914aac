// Node's own HTTP code runs over the simulated sockets. Only its clocks and its shared state are replaced.
import { perProcess, running } from "../process/simulated-process.ts";
import {
  agentOwner,
  builtin,
  connectionListPrototype,
  type HttpParser,
  messageBeginSlot,
  parserPool,
  privateMethods,
  type ResponseInternals,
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

/** When each parser's latest message began, or its connection if there was none. */
const beganAtUs = new WeakMap<HttpParser, number>();

function noteBegin(this: HttpParser): void {
  beganAtUs.set(this, running().loop.nowUs);
}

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
  const slot = messageBeginSlot();
  const alloc = (): HttpParser => {
    const parser = own().idle.pop() ?? create();
    Reflect.set(parser, slot, noteBegin);
    noteBegin.call(parser);
    return parser;
  };
  patchAll(pool, { alloc, free: (parser) => own().idle.push(parser) > 0 });
};

const keyOf = ({ socket }: HttpParser): number => (socket?._handle as SocketHandle | null)?.key ?? 0;
/** Node's order depends on the real clock and on addresses in memory. */
const inOrder = (parsers: HttpParser[]): HttpParser[] => parsers.sort((one, other) => keyOf(one) - keyOf(other));

const simulateRequestTimeouts = (): void => {
  const prototype = connectionListPrototype();
  for (const name of ["all", "idle", "active"]) {
    const real = patch(prototype, name, function () {
      return inOrder(real.call(this));
    });
  }
  patch(prototype, "expired", function (headersTimeoutMs: number, requestTimeoutMs: number) {
    return (this.active() as HttpParser[]).filter((parser) => {
      const ageMs = (running().loop.nowUs - (beganAtUs.get(parser) ?? Number.NaN)) / 1_000;
      const limitsMs = [requestTimeoutMs, parser.incoming?.complete === false ? 0 : headersTimeoutMs];
      // A request expires only once.
      return limitsMs.some((limitMs) => limitMs > 0 && ageMs > limitMs) && beganAtUs.delete(parser);
    });
  });
};

/** The headers that Node adds after `Date`, and the empty line. */
const lastHeaders =
  /\r\n(?:Connection: .*\r\n)?(?:Keep-Alive: .*\r\n)?(?:(?:Content-Length|Transfer-Encoding): .*\r\n)?\r\n$/;

/** Node caches the `Date` header, by the real clock. */
const simulateDateHeader = ({ ServerResponse }: Http): void => {
  const store = patch(
    ServerResponse.prototype,
    privateMethods.storeHeader,
    function (this: ResponseInternals, ...args) {
      const { sendDate } = this;
      this.sendDate = false;
      try {
        store.apply(this, args);
      } finally {
        this.sendDate = sendDate;
      }
      if (sendDate && !/\ndate:/i.test(this._header))
        this._header = this._header.replace(lastHeaders, `\r\nDate: ${new Date().toUTCString()}$&`);
    },
  );
};

export const simulateHttp = (): void => {
  const http = builtin<Http>("http");
  const https = builtin<Http>("https");
  simulateAgent(agentOwner(), http);
  simulateAgent(https, https);
  simulateParsers();
  simulateRequestTimeouts();
  simulateDateHeader(http);
};
