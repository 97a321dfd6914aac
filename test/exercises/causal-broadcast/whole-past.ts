import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "causal-broadcast";

interface Broadcast<M> extends Port {
  readonly requests: { readonly broadcast: (message: M) => void };
  readonly indications: { readonly deliver: (origin: NodeId, message: M) => void };
}

type History = readonly (readonly [origin: NodeId, text: string])[];

/** Never waits: a message carries everything that its sender has delivered. */
const causal: Module<{ provides: Broadcast<string>; uses: { links: Links<History> }; state: { past: History } }> = {
  name: "causal broadcast",
  source: "a solution",
  init: () => ({ past: [] }),
  upon: {
    request: {
      broadcast(s, io, text) {
        s.past = [...s.past, [io.self, text]];
        io.up.deliver(io.self, text);
        for (const to of io.nodes) if (to !== io.self) io.links.send(to, s.past);
      },
    },
    links: {
      deliver(s, io, from, history) {
        const news = history.filter(([origin, text]) => !s.past.some(([o, t]) => o === origin && t === text));
        if (news.length === 0) return;
        s.past = [...s.past, ...news];
        for (const [origin, text] of news) io.up.deliver(origin, text);
        for (const to of io.nodes) if (to !== io.self && to !== from) io.links.send(to, history);
      },
    },
  },
};

export const protocol: Bound<Broadcast<string>> = stack(causal, { links: network() });
