export const task: string = `A server keeps a list of texts. The remote procedure \`append(text)\` adds a text,
and returns the whole list as it was right after that. Make each call take
effect exactly once, although messages are lost and duplicated, and both the
server and the clients crash and restart.

Export two stacks. Process 0 runs \`server\`, which has no interface. All other
processes run \`client\`, and have at most one call pending.

- Request \`append(text)\`: call the procedure. A client may append the same text
  again, and that is a new call.
- Indication \`result(list)\`: the pending call has completed.

If a client crashes, its pending call is abandoned. That call gets no result,
and may take effect once or not at all. \`io.incarnation\` counts the restarts.

The disk writes of one handler are atomic, and its messages leave only after
they are durable. In the test \`budget\`, a reply arrives within 50 ms.`;

export const starter: string = `import { type Bound, type Links, type Log, type Module, type Nothing, network, type Port, stack } from "quorate";

export const exercise = "exactly-once-rpc";

/** The interface that is graded. Don't change it. */
interface RemoteList extends Port {
  readonly requests: { readonly append: (text: string) => void };
  readonly indications: { readonly result: (list: readonly string[]) => void };
}

/** What clients and the server send to each other. */
type Message =
  | { readonly kind: "call"; readonly text: string }
  | { readonly kind: "reply"; readonly list: readonly string[] };

const serverId = 0;

const rpcClient: Module<{
  provides: RemoteList;
  uses: { links: Links<Message> };
  state: Record<never, never>;
  timers: { retry: [] };
}> = {
  name: "client",
  source: "my solution",
  init: () => ({}),
  upon: {
    request: {
      append(_s, io, text) {
        io.links.send(serverId, { kind: "call", text });
      },
    },
    links: {
      deliver(_s, io, _from, message) {
        if (message.kind === "reply") io.up.result(message.list);
      },
    },
    timer: {
      // io.timers.retry.set(delayMs) starts this timer, and io.timers.retry.cancel() stops it.
      retry(_s, io) {
        io.note("to do: retry");
      },
    },
  },
};

const rpcServer: Module<{
  provides: Nothing;
  uses: { links: Links<Message> };
  state: Record<never, never>;
  disk: { texts: Log<string> };
}> = {
  name: "server",
  source: "my solution",
  disk: { texts: "log" },
  init: () => ({}),
  upon: {
    request: {},
    links: {
      deliver(_s, io, from, message) {
        // io.disk.texts has append(text), at(index) and end, and survives a crash.
        io.note("to do: execute and reply", from, message);
      },
    },
  },
};

// Links with the same name connect different stacks.
export const client: Bound<RemoteList> = stack(rpcClient, { links: network("rpc") });
export const server: Bound<Nothing> = stack(rpcServer, { links: network("rpc") });
`;
