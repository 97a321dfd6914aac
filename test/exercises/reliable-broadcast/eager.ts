import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "reliable-broadcast";

interface Broadcast extends Port {
  readonly requests: { readonly broadcast: (message: string) => void };
  readonly indications: { readonly deliver: (origin: NodeId, message: string) => void };
}

type Message = { readonly kind: "data"; readonly origin: NodeId; readonly text: string };

/** Every process relays a message when it first receives it. */
const eager: Module<{ provides: Broadcast; uses: { links: Links<Message> }; state: { seen: Set<string> } }> = {
  name: "eager reliable broadcast",
  source: "a solution",
  init: () => ({ seen: new Set() }),
  upon: {
    request: {
      broadcast(_s, io, text) {
        io.links.send(io.self, { kind: "data", origin: io.self, text });
      },
    },
    links: {
      deliver(s, io, from, message) {
        const key = `${message.origin}/${message.text}`;
        if (s.seen.has(key)) return;
        s.seen.add(key);
        io.up.deliver(message.origin, message.text);
        for (const to of io.nodes) if (to !== io.self && to !== from) io.links.send(to, message);
      },
    },
  },
};

export const protocol: Bound<Broadcast> = stack(eager, { links: network() });
