import type { ToClient, ToReplica } from "../service-messages.ts";
import type { Client, ClientIO } from "./client-options.ts";
import { forgetSession } from "./client-state.ts";

/** Sends a message to the target, if there is one. */
export const send = (s: Client, io: ClientIO, message: ToReplica<unknown>): void => {
  if (s.target !== null) io.servers.send(s.target, message);
};

export const openSession = (s: Client, io: ClientIO): void => {
  s.opening = ++s.lastToken;
  s.openingSince = s.ticks;
  send(s, io, { kind: "open", token: s.opening });
};

/** Repeats a request for a session that has not succeeded for a whole tick, while the target replied to other requests. */
export const retryOpening = (s: Client, io: ClientIO): void => {
  if (s.opening !== 0 && s.commands.size > 0 && s.openingSince < s.ticks - 1) openSession(s, io);
};

export const onOpened = (s: Client, io: ClientIO, message: ToClient<never, never> & { kind: "opened" }): void => {
  const { session, commandsMax } = message;
  // Close the session if none is wanted. Otherwise accept it, even if it answers an earlier attempt: with a slow disk,
  // every reply arrives only after the client has retried.
  if (s.opening === 0) return send(s, io, { kind: "close", session });
  s.opening = 0;
  s.session = { id: session, commandsMax, next: 0 };
};

/** Closes the session, unless commands are pending. */
export const leave = (s: Client, io: ClientIO): void => {
  if (s.session === null) return;
  if (s.commands.size > 0) return io.note("commands are open: the session stays");
  send(s, io, { kind: "close", session: s.session.id });
  forgetSession(s, s.session.id);
};
