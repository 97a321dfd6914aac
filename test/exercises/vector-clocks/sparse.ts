// Sparse vector clocks: a map that has entries only for the processes in an event's past.
import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "vector-clocks";

type Vector = readonly number[];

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

type Clock = ReadonlyMap<NodeId, number>;

type Message = { readonly kind: "data"; readonly name: string; readonly clock: Clock };

const countOf = (clock: Clock, node: NodeId): number => clock.get(node) ?? 0;

const incremented = (clock: Clock, node: NodeId): Clock => new Map(clock).set(node, countOf(clock, node) + 1);

const merged = (own: Clock, received: Clock): Clock => {
  const result = new Map(own);
  for (const [node, count] of received) {
    if (count > countOf(own, node)) result.set(node, count);
  }
  return result;
};

const vectorOf = (clock: Clock, nodes: readonly NodeId[]): Vector => nodes.map((node) => countOf(clock, node));

const vectorClock: Module<{
  provides: StampedEvents;
  uses: { links: Links<Message> };
  state: { clock: Clock };
}> = {
  name: "vector clock",
  source: "my solution",
  init: () => ({ clock: new Map() }),
  upon: {
    request: {
      local(s, io, name) {
        s.clock = incremented(s.clock, io.self);
        io.up.stamped(name, vectorOf(s.clock, io.nodes));
      },
      send(s, io, to, name) {
        s.clock = incremented(s.clock, io.self);
        io.up.stamped(name, vectorOf(s.clock, io.nodes));
        io.links.send(to, { kind: "data", name, clock: s.clock });
      },
    },
    links: {
      deliver(s, io, from, message) {
        s.clock = incremented(merged(s.clock, message.clock), io.self);
        io.up.deliver(from, message.name, vectorOf(s.clock, io.nodes));
      },
    },
  },
};

export const protocol: Bound<StampedEvents> = stack(vectorClock, { links: network() });
