import { type Bound, type Links, type Module, type NodeId, shared, stack } from "../../../model/index.ts";
import type { ReplicaMessage } from "../messages.ts";
import type { PbftReplica } from "../replica.ts";
import type { ReplicaService } from "../state.ts";

const source = "Bano et al. 2021, Twins: BFT Systems Made Robust";

/** Links of one twin. They reach a random part of the replicas, and another part after each of its view changes. */
const partitionedLinks = <Operation>(): Module<{
  provides: Links<ReplicaMessage<Operation>>;
  uses: { links: Links<ReplicaMessage<Operation>> };
  state: { view: number; reached: readonly NodeId[] | null };
}> => ({
  name: "links of a twin",
  source,
  init: () => ({ view: 0, reached: null }),
  upon: {
    request: {
      send(s, io, to, message) {
        if (message.kind === "view-change" && message.change.body.view > s.view)
          Object.assign(s, { view: message.change.body.view, reached: null });
        s.reached ??= io.nodes.filter(() => io.random("partition", 3) < 2);
        if (s.reached.includes(to)) io.links.send(to, message);
      },
    },
    links: {
      deliver(s, io, from, message) {
        if (s.reached?.includes(from) !== false) io.up.deliver(from, message);
      },
    },
  },
});

/** Gives each request to one of two replicas, so that they order different batches. */
const eitherReplica = <Operation, Result>(): Module<{
  provides: ReplicaService<Operation, Result>;
  uses: { first: ReplicaService<Operation, Result>; second: ReplicaService<Operation, Result> };
  state: Record<never, never>;
}> => ({
  name: "twins",
  source,
  init: () => ({}),
  upon: {
    request: {
      greet: (_s, io, connection, hello) => io.first.greet(connection, hello),
      request: (_s, io, request) => (io.random("twin", 2) === 0 ? io.first : io.second).request(request),
      askStatus: (_s, io) => io.first.askStatus(),
    },
    first: {
      welcome: (_s, io, connection, client, sequence) => io.up.welcome(connection, client, sequence),
      reply: (_s, io, reply) => io.up.reply(reply),
      status: (_s, io, status, application) => io.up.status(status, application),
    },
    second: { welcome: () => undefined, reply: (_s, io, reply) => io.up.reply(reply), status: () => undefined },
  },
});

/**
 * A traitor made of two correct replicas with one identity and one key. Neither knows what the other has signed, so
 * together they equivocate, vote twice and forget, with messages that are all well-formed.
 */
export const twins = <Operation, Result>(
  replica: PbftReplica<Operation, Result>,
  peers: Bound<Links<ReplicaMessage<Operation>>>,
): Bound<ReplicaService<Operation, Result>> => {
  const links = shared(peers);
  const twin = stack(replica, { replicas: stack(partitionedLinks<Operation>(), { links }) });
  return stack(eitherReplica<Operation, Result>(), { first: twin, second: twin });
};
