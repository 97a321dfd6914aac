import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "reliable-broadcast";

interface Broadcast<M> extends Port {
  readonly requests: { readonly broadcast: (message: M) => void };
  readonly indications: { readonly deliver: (origin: NodeId, message: M) => void };
}

type Numbered = readonly [origin: NodeId, number: number, text: string];

const bestEffort: Module<{ provides: Broadcast<Numbered>; uses: { links: Links<Numbered> }; state: object }> = {
  name: "best-effort broadcast",
  source: "a solution",
  init: () => ({}),
  upon: {
    request: {
      broadcast(_s, io, message) {
        for (const to of io.nodes) io.links.send(to, message);
      },
    },
    links: { deliver: (_s, io, from, message) => io.up.deliver(from, message) },
  },
};

/** The textbook's layers, with sequence numbers. */
const reliable: Module<{
  provides: Broadcast<string>;
  uses: { all: Broadcast<Numbered> };
  state: { sent: number; delivered: number[][] };
}> = {
  name: "reliable broadcast",
  source: "a solution",
  init: ({ nodes }) => ({ sent: 0, delivered: nodes.map(() => []) }),
  upon: {
    request: { broadcast: (s, io, text) => io.all.broadcast([io.self, s.sent++, text]) },
    all: {
      deliver(s, io, _from, message) {
        const [origin, number, text] = message;
        if (s.delivered[origin]!.includes(number)) return;
        s.delivered[origin]!.push(number);
        if (origin !== io.self) io.all.broadcast(message);
        io.up.deliver(origin, text);
      },
    },
  },
};

export const protocol: Bound<Broadcast<string>> = stack(reliable, { all: stack(bestEffort, { links: network() }) });
