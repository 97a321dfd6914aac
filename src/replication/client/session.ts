import type { ToClient, ToReplica } from "../service-messages.ts";
import type { Client, ClientIO } from "./client-options.ts";
import { forgetSession } from "./client-state.ts";

/** Sends a message to the target, if there is one. */
export const send = (s: Client, io: ClientIO, message: ToReplica<unknown>): void => {
  if (s.target !== null) io.servers.send(s.target, message);
};

/** Asks for a session. */
export const openSession = (s: Client, io: ClientIO): void => {
  s.opening = ++s.lastToken;
  send(s, io, { kind: "open", token: s.opening });
};

/** The session that was asked for is open. */
export const onOpened = (s: Client, io: ClientIO, message: ToClient<never, never> & { kind: "opened" }): void => {
  const { session, commandsMax } = message;
  // A reply to an earlier request counts as well: where syncs are slow, each arrives after the next request.
  if (s.opening === 0) return send(s, io, { kind: "close", session });
  s.opening = 0;
  s.session = { id: session, commandsMax, next: 0 };
};

/** Ends the session, unless commands are pending in it. */
export const leave = (s: Client, io: ClientIO): void => {
  if (s.session === null) return;
  if (s.commands.size > 0) return io.note("commands are open: the session stays");
  send(s, io, { kind: "close", session: s.session.id });
  forgetSession(s, s.session.id);
};
