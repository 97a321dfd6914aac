import { type Module, perNode } from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/broadcast.ts";
import type { OperationBasedType, ReplicatedData } from "./replicated-data.ts";
import { type Dot, type Seen, withDot } from "./seen.ts";

/** An operation sent to the other replicas. */
export interface NamedOperation<Operation> {
  readonly dot: Dot;
  readonly operation: Operation;
}

/**
 * Operation-based replication: a replica applies its own update at once and broadcasts the operation; the others apply
 * it on delivery. The guarantees depend on the broadcast below. Best-effort broadcast loses operations if the sender
 * crashes. Reliable broadcast suffices if all operations commute, and causal broadcast if only concurrent ones do.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, algorithm 2 (operation-based replication).
 */
export const operationBasedReplication = <State, Update, Operation, Value>(
  type: OperationBasedType<State, Update, Operation, Value>,
): Module<{
  provides: ReplicatedData<Update, Value>;
  uses: { broadcast: Broadcast<NamedOperation<Operation>> };
  state: { data: State; seen: Seen };
}> => ({
  name: `${type.name}, replicated`,
  source: "Shapiro, Preguiça, Baquero, Zawirski 2011, algorithm 2",
  init: ({ nodes }) => ({ data: type.initial, seen: perNode(nodes, () => ({ upTo: 0, beyond: [] })) }),
  upon: {
    request: {
      update(s, io, update) {
        const dot = { node: io.self, number: (s.seen[io.self]?.upTo ?? 0) + 1 };
        const operation = type.prepare(s.data, update, dot);
        s.data = type.apply(s.data, operation);
        s.seen = withDot(s.seen, dot);
        io.broadcast.broadcast({ dot, operation });
        io.up.changed(type.value(s.data), s.seen);
      },
    },
    broadcast: {
      deliver(s, io, origin, { dot, operation }) {
        if (origin === io.self) return;
        s.data = type.apply(s.data, operation);
        s.seen = withDot(s.seen, dot);
        io.up.changed(type.value(s.data), s.seen);
      },
    },
  },
});
