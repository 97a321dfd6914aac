// A graph of messages, as in Git: each names only its direct predecessors, and is relayed when it is delivered.
import { type Bound, type IO, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "causal-broadcast";

interface Broadcast extends Port {
  readonly requests: { readonly broadcast: (message: string) => void };
  readonly indications: { readonly deliver: (origin: NodeId, message: string) => void };
}

interface Message {
  readonly kind: "data";
  readonly id: string;
  readonly origin: NodeId;
  readonly parents: readonly string[];
  readonly text: string;
}

interface State {
  sent: number;
  delivered: Set<string>;
  /** The delivered messages that are not a parent of another delivered message. */
  heads: readonly string[];
  /** Received messages that wait for a parent. */
  buffer: Map<string, Message>;
}

interface Spec {
  provides: Broadcast;
  uses: { links: Links<Message> };
  state: State;
}

const deliverAndRelay = (s: State, io: IO<Spec>, message: Message): void => {
  s.delivered.add(message.id);
  s.heads = [...s.heads.filter((head) => !message.parents.includes(head)), message.id];
  for (const node of io.nodes) {
    if (node !== io.self && node !== message.origin) io.links.send(node, message);
  }
  io.up.deliver(message.origin, message.text);
};

const nextReady = (s: State): Message | undefined =>
  [...s.buffer.values()].find(({ parents }) => parents.every((parent) => s.delivered.has(parent)));

const causalBroadcast: Module<Spec> = {
  name: "causal broadcast",
  source: "my solution",
  init: () => ({ sent: 0, delivered: new Set(), heads: [], buffer: new Map() }),
  upon: {
    request: {
      broadcast(s, io, text) {
        s.sent += 1;
        deliverAndRelay(s, io, { kind: "data", id: `${io.self}.${s.sent}`, origin: io.self, parents: s.heads, text });
      },
    },
    links: {
      deliver(s, io, _from, message) {
        if (s.delivered.has(message.id)) return;
        s.buffer.set(message.id, message);
        let ready = nextReady(s);
        while (ready !== undefined) {
          s.buffer.delete(ready.id);
          deliverAndRelay(s, io, ready);
          ready = nextReady(s);
        }
      },
    },
  },
};

export const protocol: Bound<Broadcast> = stack(causalBroadcast, { links: network() });
