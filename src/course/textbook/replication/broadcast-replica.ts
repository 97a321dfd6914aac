import { equal, type Module, type Port } from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/index.ts";
import type { OperationBasedType } from "../convergence/index.ts";

/** A data type whose updates travel by broadcast. */
export interface BroadcastData<State, Update, Operation> extends OperationBasedType<State, Update, Operation, unknown> {
  /** An operation that repeats all updates in a state, and so makes up for lost ones. Only idempotent types have one. */
  readonly repeat?: (state: State) => Operation;
}

interface Replica<Update> extends Port {
  readonly requests: { readonly update: (update: Update) => void };
  readonly indications: { readonly changed: (value: unknown) => void };
}

/** Options of a replica. */
export interface BroadcastReplicaOptions {
  /** A known bug to inject. */
  readonly bug?: "applies-own-update-first" | undefined;
}

const repeatMs = 100;

/**
 * A replica that applies updates in the order in which the broadcast delivers them. The weaker the broadcast, the more
 * the updates must tolerate.
 *
 * Source: Kleppmann, Distributed Systems, 5.3, "Replication using broadcast".
 */
export const broadcastReplica = <State, Update, Operation>(
  type: BroadcastData<State, Update, Operation>,
  { bug }: BroadcastReplicaOptions,
): Module<{
  provides: Replica<Update>;
  uses: { broadcast: Broadcast<Operation> };
  state: { data: State; shown: unknown; updates: number };
  timers: { repeat: [] };
}> => {
  const ownUpdates = bug === "applies-own-update-first" ? "at once" : "on delivery";
  return {
    name: `${type.name}, replicated by broadcast`,
    source: "Kleppmann, Distributed Systems, 5.3",
    init: () => ({ data: type.initial, shown: type.value(type.initial), updates: 0 }),
    whenever(s, io) {
      const value = type.value(s.data);
      if (equal(value, s.shown)) return;
      s.shown = value;
      io.up.changed(value);
      if (type.repeat !== undefined) io.timers.repeat.set(repeatMs);
    },
    upon: {
      request: {
        update(s, io, update) {
          const operation = type.prepare(s.data, update, { node: io.self, number: ++s.updates });
          if (ownUpdates === "at once") s.data = type.apply(s.data, operation);
          io.broadcast.broadcast(operation);
        },
      },
      broadcast: {
        deliver(s, io, origin, operation) {
          if (origin !== io.self || ownUpdates === "on delivery") s.data = type.apply(s.data, operation);
        },
      },
      timer: { repeat: (s, io) => io.broadcast.broadcast(type.repeat!(s.data)) },
    },
  };
};
