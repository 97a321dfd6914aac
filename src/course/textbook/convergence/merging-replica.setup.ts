import { equal, type Links, type Module, perNode } from "../../../model/index.ts";
import type { ReplicatedData, StateBasedType } from "./replicated-data.ts";
import { type Seen, unionOfSeen, withDot } from "./seen.ts";
import type { Gossip } from "./state-based-replication.ts";

/**
 * A replica that sends its state on request, and merges every state that it receives. `stateBasedReplication` skips old
 * states, which would hide a merge that is not idempotent. Only the checkers depend on `seen`.
 */
export const mergingReplica = <State, Update, Value>(
  type: StateBasedType<State, Update, Value>,
): Module<{
  provides: ReplicatedData<Update, Value> & { readonly requests: { readonly send: (to: number) => void } };
  uses: { links: Links<Gossip<State>> };
  state: { data: State; seen: Seen };
}> => ({
  name: type.name,
  source: "Shapiro, Preguiça, Baquero, Zawirski 2011, algorithm 1",
  init: ({ nodes }) => ({ data: type.initial, seen: perNode(nodes, () => ({ upTo: 0, beyond: [] })) }),
  upon: {
    request: {
      update(s, io, update) {
        const dot = { node: io.self, number: s.seen[io.self]!.upTo + 1 };
        s.data = type.update(s.data, update, dot);
        s.seen = withDot(s.seen, dot);
        io.up.changed(type.value(s.data), s.seen);
      },
      send(s, io, to) {
        io.links.send(to, { state: s.data, seen: s.seen });
      },
    },
    links: {
      deliver(s, io, _from, { state, seen }) {
        const before = [s.data, s.seen];
        s.data = type.merge(s.data, state);
        s.seen = unionOfSeen(s.seen, seen);
        if (!equal(before, [s.data, s.seen])) io.up.changed(type.value(s.data), s.seen);
      },
    },
  },
});
