import type { Links, Module, NodeId, Sessions } from "../../../model/index.ts";
import type { ClientMessage, Hello } from "../../consensus/pbft/index.ts";

type Message = ClientMessage<Uint8Array, Uint8Array>;

/**
 * Provides a client's links on top of its connections. The client introduces itself at the start of each connection,
 * because a restarted replica knows neither the client's secret nor where to send its replies.
 */
export const clientSessions = (): Module<{
  provides: Links<Message>;
  uses: { sessions: Sessions<Message> };
  /** The identity in the latest greeting. */
  state: { client: NodeId | null };
}> => ({
  name: "connections of a PBFT client",
  source: "Castro and Liskov 1999, section 4.1",
  init: () => ({ client: null }),
  upon: {
    request: {
      send(s, io, to, message) {
        if (message.kind === "hello") s.client = message.hello.body.client;
        io.sessions.send(to, message);
      },
    },
    sessions: {
      opened: (s, io, to) =>
        io.sessions.send(to, { kind: "hello", hello: io.sign<Hello>({ client: s.client ?? io.self, to }) }),
      ended: () => undefined,
      deliver: (_s, io, from, message) => io.up.deliver(from, message),
    },
  },
});
