import type { NodeId } from "../../../model/index.ts";
import type { CommandEnd, End } from "../entry.ts";
import type { CommandFailure, QueryFailure } from "../outcome.ts";
import type { Refused, ToClient } from "../service-messages.ts";
import { takeGuest, withForwardOffer } from "./forwarding.ts";
import type { Replica, ReplicaIO } from "./replica-options.ts";
import type { Sent, Waiting } from "./replica-state.ts";

/** Replies to a client of this replica, or to the replica that forwarded the request. */
export const reply = (s: Replica, io: ReplicaIO, client: number, message: ToClient<unknown, unknown>): void => {
  if (client >= 0) return io.up.reply(client, withForwardOffer(s.forwarding, message));
  const guest = takeGuest(s.forwarding, client);
  if (guest !== undefined) io.forwards.send(guest.from, { kind: "reply", life: guest.life, id: guest.id, message });
};

/** Sends the outcomes of commands that arrived together. */
export const replyEnds = (
  s: Replica,
  io: ReplicaIO,
  { client, run: { session, first }, earlier }: Sent,
  later: readonly CommandEnd<unknown>[],
): void => {
  const ends = earlier === undefined ? later : [...earlier, ...later];
  reply(s, io, client, { kind: "executed", session, first: first - (earlier?.length ?? 0), ends });
};

/** Refuses commands that arrived together. */
export const refuseRun = (
  s: Replica,
  io: ReplicaIO,
  sent: Sent,
  why: Refused<CommandFailure>,
  leader: NodeId | null,
): void => {
  const { session, first, count } = sent.run;
  // The client retries either way, and then learns who leads.
  const end = { kind: "refused", why: why === "not leader" ? "overloaded" : why } as const;
  if (sent.earlier !== undefined) return replyEnds(s, io, sent, new Array<CommandEnd<unknown>>(count).fill(end));
  reply(s, io, sent.client, { kind: "commands refused", session, first, count, why, leader });
};

export const refuseSession = (
  s: Replica,
  io: ReplicaIO,
  client: number,
  token: number,
  why: Refused<CommandFailure>,
  leader: NodeId | null,
): void => reply(s, io, client, { kind: "open refused", token, why, leader });

/** Refuses all requests that wait for one entry. */
export const refuse = (
  s: Replica,
  io: ReplicaIO,
  waiting: Waiting,
  why: Refused<CommandFailure>,
  leader: NodeId | null,
): void => {
  if (waiting.kind === "open") return refuseSession(s, io, waiting.client, waiting.token, why, leader);
  for (const sent of waiting.sent) refuseRun(s, io, sent, why, leader);
};

/** Refuses queries that arrived together. */
export const refuseQueries = (
  s: Replica,
  io: ReplicaIO,
  client: number,
  ids: readonly number[],
  why: Refused<QueryFailure>,
  leader: NodeId | null,
): void => reply(s, io, client, { kind: "queries refused", ids, why, leader });

/** Answers a request for a session, once its entry is applied. */
export const answerOpen = (
  s: Replica,
  io: ReplicaIO,
  { client, token }: Waiting & { readonly kind: "open" },
  end: End<unknown>,
  commandsMax: number,
): void => {
  if (end.kind === "refused") refuseSession(s, io, client, token, end.why, null);
  else if (end.kind === "opened") reply(s, io, client, { kind: "opened", token, session: end.session, commandsMax });
};

/** Tells clients which replica is the leader. */
export const redirect = (s: Replica, io: ReplicaIO, clients: ReadonlySet<number>): void => {
  for (const client of clients) reply(s, io, client, { kind: "redirect", leader: s.leader });
};
