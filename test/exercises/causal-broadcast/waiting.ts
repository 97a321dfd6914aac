import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "causal-broadcast";

interface Broadcast<M> extends Port {
  readonly requests: { readonly broadcast: (message: M) => void };
  readonly indications: { readonly deliver: (origin: NodeId, message: M) => void };
}

interface Stamped {
  readonly origin: NodeId;
  readonly past: readonly number[];
  readonly text: string;
}

const reliable: Module<{
  provides: Broadcast<Stamped>;
  uses: { links: Links<Stamped> };
  state: { seen: Set<string> };
}> = {
  name: "reliable broadcast",
  source: "a solution",
  init: () => ({ seen: new Set() }),
  upon: {
    request: { broadcast: (_s, io, message) => io.links.send(io.self, message) },
    links: {
      deliver(s, io, _from, message) {
        const key = `${message.origin}/${message.text}`;
        if (s.seen.has(key)) return;
        s.seen.add(key);
        for (const to of io.nodes) if (to !== io.self) io.links.send(to, message);
        io.up.deliver(message.origin, message);
      },
    },
  },
};

/** Holds a message back until its vector clock is reached. */
const causal: Module<{
  provides: Broadcast<string>;
  uses: { all: Broadcast<Stamped> };
  state: { sent: number; delivered: number[]; held: Stamped[] };
}> = {
  name: "causal broadcast",
  source: "a solution",
  init: ({ nodes }) => ({ sent: 0, delivered: nodes.map(() => 0), held: [] }),
  upon: {
    request: {
      broadcast(s, io, text) {
        io.all.broadcast({ origin: io.self, past: s.delivered.with(io.self, s.sent++), text });
      },
    },
    all: {
      deliver(s, io, _origin, message) {
        s.held.push(message);
        const isReady = (held: Stamped) => held.past.every((count, node) => count <= s.delivered[node]!);
        for (let next = s.held.find(isReady); next !== undefined; next = s.held.find(isReady)) {
          s.held.splice(s.held.indexOf(next), 1);
          s.delivered[next.origin]!++;
          io.up.deliver(next.origin, next.text);
        }
      },
    },
  },
};

export const protocol: Bound<Broadcast<string>> = stack(causal, { all: stack(reliable, { links: network() }) });
