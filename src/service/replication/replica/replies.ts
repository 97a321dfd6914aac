import type { NodeId } from "../../../model/index.ts";
import type { End } from "../entry.ts";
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

/** Refuses commands that arrived together. */
export const refuseRun = (
  s: Replica,
  io: ReplicaIO,
  { client, run }: Sent,
  why: Refused<CommandFailure>,
  leader: NodeId | null,
): void => {
  const { session, first, count } = run;
  reply(s, io, client, { kind: "commands refused", session, first, count, why, leader });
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

/** Answers all requests that waited for an entry, once that entry is applied. */
export const answer = (s: Replica, io: ReplicaIO, waiting: Waiting, end: End<unknown>, commandsMax: number): void => {
  if (end.kind === "refused") refuse(s, io, waiting, end.why, null);
  else if (end.kind === "opened" && waiting.kind === "open")
    reply(s, io, waiting.client, { kind: "opened", token: waiting.token, session: end.session, commandsMax });
  else if (end.kind === "executed" && waiting.kind === "execute")
    end.runs.forEach(({ ends }, at) => {
      const { client, run } = waiting.sent[at]!;
      reply(s, io, client, { kind: "executed", session: run.session, first: run.first, ends });
    });
};

/** Tells clients which replica is the leader. */
export const redirect = (s: Replica, io: ReplicaIO, clients: ReadonlySet<number>): void => {
  for (const client of clients) reply(s, io, client, { kind: "redirect", leader: s.leader });
};
