import type { NodeId } from "../../../model/index.ts";
import type { ReplicaStatus, ServiceReplica, ToClient, ToReplica } from "../../replication/index.ts";

/** The message of a replica with a new data directory that waits for other voters. */
export const waitingText = (missing: readonly NodeId[]): string =>
  `waiting for replica ${missing.join(", ")}: a new cluster starts once all its voters are running`;

/** The status of a replica that waits until its cluster is founded. */
const statusOf = (voters: readonly NodeId[]): ReplicaStatus => ({
  role: "follower",
  term: 0,
  leader: null,
  applied: 0,
  commit: 0,
  stateHash: null,
  hashedAt: 0,
  stateFault: null,
  configuration: { voters, votersOutgoing: [], learners: [] },
  snapshot: 0,
  waiting: 0,
  divergedAt: null,
});

const refusalOf = (message: ToReplica<unknown>): ToClient<never, never> | null => {
  const refusal = { why: "not leader", leader: null } as const;
  if (message.kind === "open") return { kind: "open refused", token: message.token, ...refusal };
  if (message.kind === "query") return { kind: "queries refused", ids: message.ids, ...refusal };
  if (message.kind !== "execute") return null;
  const { session, first, count } = message.run;
  return { kind: "commands refused", session, first, count, ...refusal };
};

/** The port of a replica whose commands and queries are opaque to the server around it. */
export type ReplicaPort = ServiceReplica<unknown, unknown, unknown, unknown>;

const ignore = (): void => undefined;

/** Ignores the requests to a replica that has stopped, or has not started yet. */
export const absentReplica: ReplicaPort["requests"] = {
  receive: ignore,
  left: ignore,
  keepsUp: ignore,
  askStatus: ignore,
  operate: ignore,
  takeCommands: ignore,
  learnFeatures: ignore,
};

/**
 * Stands in for a replica while its cluster is not founded and its stack has not started. It has no data and knows no
 * leader, so clients retry as during an election.
 */
export const waitingReplica = (
  voters: readonly NodeId[],
  on: Pick<ReplicaPort["indications"], "reply" | "status" | "operated">,
): ReplicaPort["requests"] => ({
  ...absentReplica,
  askStatus: () => on.status(statusOf(voters)),
  operate: (id) => on.operated(id, "not leader", null),
  receive(client, message) {
    const refusal = refusalOf(message);
    if (refusal !== null) on.reply(client, refusal);
  },
});
