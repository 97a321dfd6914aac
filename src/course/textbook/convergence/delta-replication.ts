import { type IO, type Links, type Module, perNode } from "../../../model/index.ts";
import type { DeltaType, ReplicatedData } from "./replicated-data.ts";
import { hasSeenAllOf, type Seen, unionOfSeen, withDot } from "./seen.ts";

/**
 * A `delta` message carries the join of the sender's unacknowledged deltas before number `end`. An `ack` acknowledges
 * those deltas.
 */
export type DeltaMessage<State> =
  | { readonly kind: "delta"; readonly end: number; readonly delta: State; readonly seen: Seen }
  | { readonly kind: "ack"; readonly end: number };

/** Options of replication by deltas. */
export interface DeltaReplicationOptions<State, Update, Value> {
  readonly type: DeltaType<State, Update, Value>;
  /** Milliseconds between two rounds of sending: at least this, at most twice this. */
  readonly gossipMs?: number;
  /** Deltas that are kept. A replica that needs an older one gets the whole state. */
  readonly deltasMax?: number;
  /** A known bug to inject. */
  readonly bug?: "assumes-delta-arrives" | undefined;
}

interface DeltaSpec<State, Update, Value> {
  provides: ReplicatedData<Update, Value>;
  uses: { links: Links<DeltaMessage<State>> };
  /**
   * `end` counts all deltas so far, and `deltas` holds the latest of them. `acked` says how many each replica has
   * acknowledged.
   */
  state: { data: State; seen: Seen; deltas: State[]; end: number; acked: number[] };
  timers: { ship: [] };
}

/**
 * Replicas send what changed instead of their whole state. A delta is a small state, so duplicates do no harm. Each message
 * starts at the last acknowledged delta, so a replica never has a gap and passes through the same states as with whole
 * states.
 *
 * Source: Almeida, Shoker, Baquero 2018, Delta State Replicated Data Types, anti-entropy with causal consistency.
 */
export const deltaReplication = <State, Update, Value>({
  type,
  gossipMs = 20,
  deltasMax = 64,
  bug,
}: DeltaReplicationOptions<State, Update, Value>): Module<DeltaSpec<State, Update, Value>> => {
  type S = DeltaSpec<State, Update, Value>;
  const period = { from: gossipMs, to: 2 * gossipMs };
  const join = (s: S["state"], io: IO<S>, delta: State, seen: Seen): void => {
    s.data = type.merge(s.data, delta);
    s.seen = seen;
    s.deltas.push(delta);
    s.acked[io.self] = ++s.end;
    if (s.deltas.length > deltasMax) s.deltas.shift();
    io.up.changed(type.value(s.data), s.seen);
  };
  return {
    name: `${type.name} by deltas`,
    source: "Almeida, Shoker, Baquero 2018",
    marks: ["whole state sent"],
    init: ({ nodes }) => ({
      data: type.initial,
      seen: perNode(nodes, () => ({ upTo: 0, beyond: [] })),
      deltas: [],
      end: 0,
      acked: perNode(nodes, () => 0),
    }),
    start: (_s, io) => io.timers.ship.set(period),
    upon: {
      request: {
        update(s, io, update) {
          const dot = { node: io.self, number: s.seen[io.self]!.upTo + 1 };
          join(s, io, type.delta(s.data, update, dot), withDot(s.seen, dot));
        },
      },
      links: {
        deliver(s, io, from, m) {
          if (m.kind === "ack") s.acked[from] = Math.max(s.acked[from]!, m.end);
          else {
            if (!hasSeenAllOf(s.seen, m.seen)) join(s, io, m.delta, unionOfSeen(s.seen, m.seen));
            io.links.send(from, { kind: "ack", end: m.end });
          }
        },
      },
      timer: {
        ship(s, io) {
          for (const peer of io.nodes) {
            const missing = s.end - s.acked[peer]!;
            if (missing <= 0) continue;
            if (missing > s.deltas.length) io.mark("whole state sent");
            const delta = missing > s.deltas.length ? s.data : s.deltas.slice(-missing).reduce(type.merge);
            io.links.send(peer, { kind: "delta", end: s.end, delta, seen: s.seen });
            if (bug === "assumes-delta-arrives") s.acked[peer] = s.end;
          }
          io.timers.ship.set(period);
        },
      },
    },
  };
};
