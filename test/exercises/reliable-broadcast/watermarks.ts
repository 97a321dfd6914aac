// Flooding with sequence numbers: a watermark for each origin detects duplicates, and relays skip known holders.
import { type Bound, type IO, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "reliable-broadcast";

interface Broadcast extends Port {
  readonly requests: { readonly broadcast: (message: string) => void };
  readonly indications: { readonly deliver: (origin: NodeId, message: string) => void };
}

interface Message {
  readonly kind: "data";
  readonly origin: NodeId;
  readonly sequence: number;
  readonly text: string;
  /** The processes that this copy has passed through. They have the message already. */
  readonly path: readonly NodeId[];
}

/** The delivered messages of one origin: all below the watermark, and those that arrived out of order. */
interface Delivered {
  watermark: number;
  readonly ahead: Set<number>;
}

interface Spec {
  provides: Broadcast;
  uses: { links: Links<Message> };
  state: { nextSequence: number; delivered: Delivered[] };
}

const contains = ({ watermark, ahead }: Delivered, sequence: number): boolean =>
  sequence < watermark || ahead.has(sequence);

const add = (delivered: Delivered, sequence: number): void => {
  delivered.ahead.add(sequence);
  while (delivered.ahead.has(delivered.watermark)) {
    delivered.ahead.delete(delivered.watermark);
    delivered.watermark += 1;
  }
};

const receive = (s: Spec["state"], io: IO<Spec>, message: Message): void => {
  const delivered = s.delivered[message.origin]!;
  if (contains(delivered, message.sequence)) return;
  add(delivered, message.sequence);
  const path = [...message.path, io.self];
  for (const node of io.nodes) {
    if (!path.includes(node)) io.links.send(node, { ...message, path });
  }
  io.up.deliver(message.origin, message.text);
};

const reliableBroadcast: Module<Spec> = {
  name: "reliable broadcast",
  source: "my solution",
  init: ({ nodes }) => ({ nextSequence: 0, delivered: nodes.map(() => ({ watermark: 0, ahead: new Set() })) }),
  upon: {
    request: {
      broadcast(s, io, text) {
        const sequence = s.nextSequence;
        s.nextSequence += 1;
        receive(s, io, { kind: "data", origin: io.self, sequence, text, path: [] });
      },
    },
    links: {
      deliver(s, io, _from, message) {
        receive(s, io, message);
      },
    },
  },
};

export const protocol: Bound<Broadcast> = stack(reliableBroadcast, { links: network() });
