export const task: string = `Give each event a vector, so that comparing two vectors tells whether one event
happened before the other. An event is a request \`local\`, a request \`send\`, or
an indication \`deliver\`. Event a happened before b if a precedes b in one
process, if a sends the message that b delivers, or if a chain of such steps
leads from a to b. If neither happened before the other, they are concurrent.

A vector is an array with one integer for each process. V ≤ W if no entry of V
is greater than that of W, and V < W if also V ≠ W.

Export a stack as \`protocol\`. Every process runs it. Names are distinct texts.

- Request \`local(name)\`: an event without a message.
- Request \`send(to, name)\`: send the name to another process.
- Indication \`stamped(name, vector)\`: the vector of a \`local\` or \`send\` event.
- Indication \`deliver(from, name, vector)\`: a message has arrived. The vector is
  that of the delivery, not that of the send.`;

export const starter: string = `import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "vector-clocks";

type Vector = readonly number[];

/** The interface that is graded. Don't change it. */
interface StampedEvents extends Port {
  readonly requests: {
    readonly local: (name: string) => void;
    readonly send: (to: NodeId, name: string) => void;
  };
  readonly indications: {
    readonly stamped: (name: string, vector: Vector) => void;
    readonly deliver: (from: NodeId, name: string, vector: Vector) => void;
  };
}

/** What your processes send to each other. */
type Message = { readonly kind: "data"; readonly name: string };

const vectorClock: Module<{
  provides: StampedEvents;
  uses: { links: Links<Message> };
  state: { clock: number[] };
}> = {
  name: "vector clock",
  source: "my solution",
  init: ({ nodes }) => ({ clock: nodes.map(() => 0) }),
  // To do: the clock never advances. This process is number io.self.
  upon: {
    request: {
      local(s, io, name) {
        io.up.stamped(name, [...s.clock]);
      },
      send(s, io, to, name) {
        io.up.stamped(name, [...s.clock]);
        io.links.send(to, { kind: "data", name });
      },
    },
    links: {
      deliver(s, io, from, message) {
        io.up.deliver(from, message.name, [...s.clock]);
      },
    },
  },
};

export const protocol: Bound<StampedEvents> = stack(vectorClock, { links: network() });
`;
