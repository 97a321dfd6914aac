import type { Links, Module, Nothing } from "../../../model/index.ts";
import { type ClientMessage, isClientMessage } from "./messages.ts";
import type { ReplicaService } from "./state.ts";

/** Connects a replica to clients that reach it over links, as in a simulation. */
export const clientLinks = <Operation, Result>(): Module<{
  provides: Nothing;
  uses: { replica: ReplicaService<Operation, Result>; clients: Links<ClientMessage<Operation, Result>> };
  state: Record<never, never>;
}> => ({
  name: "links to the clients",
  source: "Castro and Liskov 1999, section 4.1",
  init: () => ({}),
  upon: {
    request: {},
    clients: {
      deliver(_s, io, from, m) {
        if (!isClientMessage(m)) io.note("ignores an invalid message of a client:", from);
        else if (m.kind === "request") io.replica.request(m.request);
        else if (m.kind === "hello") io.replica.greet(from, m.hello);
      },
    },
    replica: {
      welcome(_s, io, connection, _client, sequence) {
        io.clients.send(connection, { kind: "welcome", sequence });
      },
      reply(_s, io, reply) {
        if (io.nodes.includes(reply.body.client)) io.clients.send(reply.body.client, { kind: "reply", reply });
      },
      status: () => undefined,
    },
  },
});
