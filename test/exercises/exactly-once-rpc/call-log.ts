import { type Bound, type Links, type Log, type Module, type Nothing, network, type Port, stack } from "quorate";

export const exercise = "exactly-once-rpc";

interface RemoteList extends Port {
  readonly requests: { readonly append: (text: string) => void };
  readonly indications: { readonly result: (list: readonly string[]) => void };
}

type Call = { readonly kind: "call"; readonly id: string; readonly text: string };
type Message = Call | { readonly kind: "reply"; readonly id: string; readonly list: readonly string[] };

const retryMs = 60;

/** A call is named by the client's incarnation and a counter. */
const rpcClient: Module<{
  provides: RemoteList;
  uses: { links: Links<Message> };
  state: { calls: number; pending: Call | null };
  timers: { retry: [] };
}> = {
  name: "client",
  source: "a solution",
  init: () => ({ calls: 0, pending: null }),
  upon: {
    request: {
      append(s, io, text) {
        s.pending = { kind: "call", id: `${io.self}/${io.incarnation}/${s.calls++}`, text };
        io.links.send(0, s.pending);
        io.timers.retry.set(retryMs);
      },
    },
    links: {
      deliver(s, io, _from, message) {
        if (message.kind !== "reply" || message.id !== s.pending?.id) return;
        s.pending = null;
        io.timers.retry.cancel();
        io.up.result(message.list);
      },
    },
    timer: {
      retry(s, io) {
        if (s.pending !== null) io.links.send(0, s.pending);
        io.timers.retry.set(retryMs);
      },
    },
  },
};

/** Logs every call with its name. */
const rpcServer: Module<{
  provides: Nothing;
  uses: { links: Links<Message> };
  state: object;
  disk: { calls: Log<Call> };
}> = {
  name: "server",
  source: "a solution",
  disk: { calls: "log" },
  init: () => ({}),
  upon: {
    request: {},
    links: {
      deliver(_s, io, from, message) {
        if (message.kind !== "call") return;
        const calls = Array.from({ length: io.disk.calls.end }, (_, at) => io.disk.calls.at(at));
        let at = calls.findIndex(({ id }) => id === message.id);
        if (at < 0) {
          at = calls.push(message) - 1;
          io.disk.calls.append(message);
        }
        io.links.send(from, { kind: "reply", id: message.id, list: calls.slice(0, at + 1).map(({ text }) => text) });
      },
    },
  },
};

export const client: Bound<RemoteList> = stack(rpcClient, { links: network("rpc") });
export const server: Bound<Nothing> = stack(rpcServer, { links: network("rpc") });
