// Clients number their calls on disk and back off; the server keeps each client's last number and list length.
import {
  type Bound,
  type Links,
  type Log,
  type Module,
  type NodeId,
  type Nothing,
  network,
  type Port,
  stack,
} from "quorate";

export const exercise = "exactly-once-rpc";

interface RemoteList extends Port {
  readonly requests: { readonly append: (text: string) => void };
  readonly indications: { readonly result: (list: readonly string[]) => void };
}

interface Call {
  readonly kind: "call";
  readonly number: number;
  readonly text: string;
}

type Message = Call | { readonly kind: "reply"; readonly number: number; readonly list: readonly string[] };

/** A client's last executed call. The list only grows, so its length identifies the result. */
interface Executed {
  readonly number: number;
  readonly length: number;
}

const serverId = 0;
const firstTimeoutMs = 100;
const longestTimeoutMs = 400;

const rpcClient: Module<{
  provides: RemoteList;
  uses: { links: Links<Message> };
  state: { pending: Call | null; timeoutMs: number };
  disk: { calls: number };
  timers: { retry: [] };
}> = {
  name: "client",
  source: "my solution",
  disk: { calls: 0 },
  init: () => ({ pending: null, timeoutMs: firstTimeoutMs }),
  upon: {
    request: {
      append(s, io, text) {
        const number = io.disk.calls.value + 1;
        io.disk.calls.set(number);
        s.pending = { kind: "call", number, text };
        io.links.send(serverId, s.pending);
        s.timeoutMs = firstTimeoutMs;
        io.timers.retry.set(s.timeoutMs);
      },
    },
    links: {
      deliver(s, io, _from, message) {
        if (message.kind !== "reply" || message.number !== s.pending?.number) return;
        s.pending = null;
        io.timers.retry.cancel();
        io.up.result(message.list);
      },
    },
    timer: {
      retry(s, io) {
        if (s.pending === null) return;
        io.links.send(serverId, s.pending);
        s.timeoutMs = Math.min(2 * s.timeoutMs, longestTimeoutMs);
        io.timers.retry.set(s.timeoutMs);
      },
    },
  },
};

const rpcServer: Module<{
  provides: Nothing;
  uses: { links: Links<Message> };
  state: Record<never, never>;
  disk: { texts: Log<string>; executed: ReadonlyMap<NodeId, Executed> };
}> = {
  name: "server",
  source: "my solution",
  disk: { texts: "log", executed: new Map() },
  init: () => ({}),
  upon: {
    request: {},
    links: {
      deliver(_s, io, from, message) {
        if (message.kind !== "call") return;
        const { texts, executed } = io.disk;
        let last = executed.value.get(from);
        if (last === undefined || message.number > last.number) {
          texts.append(message.text);
          last = { number: message.number, length: texts.end };
          executed.set(new Map(executed.value).set(from, last));
        }
        // The client has completed or abandoned every earlier call.
        if (message.number < last.number) return;
        const list = Array.from({ length: last.length }, (_, index) => texts.at(index));
        io.links.send(from, { kind: "reply", number: message.number, list });
      },
    },
  },
};

export const client: Bound<RemoteList> = stack(rpcClient, { links: network("rpc") });
export const server: Bound<Nothing> = stack(rpcServer, { links: network("rpc") });
