import { type Bound, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

export const exercise = "vector-clocks";

type Vector = readonly number[];

interface StampedEvents extends Port {
  readonly requests: { readonly local: (name: string) => void; readonly send: (to: NodeId, name: string) => void };
  readonly indications: {
    readonly stamped: (name: string, vector: Vector) => void;
    readonly deliver: (from: NodeId, name: string, vector: Vector) => void;
  };
}

/** The events in a causal past, each with its process. */
type Past = ReadonlyMap<string, NodeId>;

/** Any increasing numbers will do. */
const vectorOf = (past: Past, nodes: readonly NodeId[]): Vector =>
  nodes.map((node) => 10 * [...past.values()].filter((owner) => owner === node).length);

/** Keeps the set of all earlier events, and counts them. */
const histories: Module<{ provides: StampedEvents; uses: { links: Links<[string, Past]> }; state: { past: Past } }> = {
  name: "causal histories",
  source: "a solution",
  init: () => ({ past: new Map() }),
  upon: {
    request: {
      local(s, io, name) {
        s.past = new Map(s.past).set(name, io.self);
        io.up.stamped(name, vectorOf(s.past, io.nodes));
      },
      send(s, io, to, name) {
        s.past = new Map([...s.past, [name, io.self]]);
        io.up.stamped(name, vectorOf(s.past, io.nodes));
        io.links.send(to, [name, s.past]);
      },
    },
    links: {
      deliver(s, io, from, [name, past]) {
        s.past = new Map([...s.past, ...past, [`got ${name}`, io.self]]);
        io.up.deliver(from, name, vectorOf(s.past, io.nodes));
      },
    },
  },
};

export const protocol: Bound<StampedEvents> = stack(histories, { links: network() });
