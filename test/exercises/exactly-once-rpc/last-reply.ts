import { type Bound, type Links, type Module, type Nothing, network, type Port, stack } from "quorate";

export const exercise = "exactly-once-rpc";

interface RemoteList extends Port {
  readonly requests: { readonly append: (text: string) => void };
  readonly indications: { readonly result: (list: readonly string[]) => void };
}

type Message =
  | { readonly kind: "call"; readonly number: number; readonly text: string }
  | { readonly kind: "reply"; readonly number: number; readonly list: readonly string[] };

/** Numbers its calls with a counter on disk, and backs off. */
const rpcClient: Module<{
  provides: RemoteList;
  uses: { links: Links<Message> };
  state: { text: string | null };
  disk: { number: number };
  timers: { retry: [delayMs: number] };
}> = {
  name: "client",
  source: "a solution",
  disk: { number: 0 },
  init: () => ({ text: null }),
  upon: {
    request: {
      append(s, io, text) {
        s.text = text;
        io.disk.number.set(io.disk.number.value + 1);
        io.links.send(0, { kind: "call", number: io.disk.number.value, text });
        io.timers.retry.set(50, 50);
      },
    },
    links: {
      deliver(s, io, _from, message) {
        if (message.kind !== "reply" || s.text === null || message.number !== io.disk.number.value) return;
        s.text = null;
        io.up.result(message.list);
      },
    },
    timer: {
      retry(s, io, delayMs) {
        if (s.text === null) return;
        io.links.send(0, { kind: "call", number: io.disk.number.value, text: s.text });
        const nextMs = Math.min(2 * delayMs, 400);
        io.timers.retry.set(nextMs, nextMs);
      },
    },
  },
};

type Latest = ReadonlyMap<number, { readonly number: number; readonly length: number }>;

/** Remembers only the latest call of each client. */
const rpcServer: Module<{
  provides: Nothing;
  uses: { links: Links<Message> };
  state: { latest: Latest };
  disk: { list: readonly string[]; latest: Latest };
}> = {
  name: "server",
  source: "a solution",
  disk: { list: [], latest: new Map() },
  init: () => ({ latest: new Map() }),
  start(s, io) {
    s.latest = io.disk.latest.value;
  },
  upon: {
    request: {},
    links: {
      deliver(s, io, from, message) {
        const { number } = message;
        const known = s.latest.get(from)?.number ?? 0;
        if (message.kind !== "call" || number < known) return;
        if (number !== known) {
          io.disk.list.set([...io.disk.list.value, message.text]);
          s.latest = new Map(s.latest).set(from, { number, length: io.disk.list.value.length });
          io.disk.latest.set(s.latest);
        }
        io.links.send(from, { kind: "reply", number, list: io.disk.list.value.slice(0, s.latest.get(from)!.length) });
      },
    },
  },
};

export const client: Bound<RemoteList> = stack(rpcClient, { links: network("rpc") });
export const server: Bound<Nothing> = stack(rpcServer, { links: network("rpc") });
