import { isPending } from "../timeline.ts";
import { ask, dropAnswers } from "./answering.ts";
import { onProgressRead } from "./feeds.ts";
import type { QueryBatch } from "./query-schedule.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { takeBatch } from "./replica-state.ts";
import { refuseQueries } from "./replies.ts";
import { standsStill } from "./standstill.ts";

/**
 * Whether the replica can accept these queries. Once `queriesMax` is reached, it accepts another 10%, but only from
 * clients with few pending queries. So one busy client cannot lock out the others.
 */
const hasRoom = ({ queries, schedule }: Replica, queriesMax: number, { client, ids }: QueryBatch<unknown>): boolean => {
  const excess = queries + schedule.size + ids.length - queriesMax;
  if (excess <= 0) return true;
  return excess <= queriesMax / 10 && (schedule.readers.get(client)?.size ?? 0) + ids.length <= queriesMax / 1_000;
};

/**
 * Whether the state machine has got neither an entry nor a snapshot. The first entry is an epoch, which brings the
 * leader's policy. Without that, the store would refuse a query about leases as malformed.
 */
const isBlank = ({ timeline, weight, snapshotAt }: Replica): boolean =>
  timeline === null && weight === 0 && snapshotAt === 0;

/** Passes queries to the state machine. If that is blank, it refuses them, and the clients retry. */
const askUnlessBlank = (s: Replica, io: ReplicaIO, asked: QueryBatch<unknown>): void => {
  if (!isBlank(s)) ask(s, io, asked);
  else if (s.role === "leader") refuseQueries(s, io, asked.client, asked.ids, "overloaded", null);
  else refuseQueries(s, io, asked.client, asked.ids, "not leader", s.leader);
};

/** Accepts a client's queries. Linearizable ones first wait for a read index from the log. */
export const queueQueries = (
  s: Replica,
  io: ReplicaIO,
  { queriesMax, rules }: Settings,
  asked: QueryBatch<unknown>,
  isLinearizable: boolean,
): void => {
  const { client, ids } = asked;
  if (!hasRoom(s, queriesMax, asked)) return refuseQueries(s, io, client, ids, "overloaded", null);
  if (standsStill(s)) return refuseQueries(s, io, client, ids, "not leader", s.leader);
  if (!rules.waitsForLog()) return ask(s, io, asked);
  if (!isLinearizable) {
    // A replica that has just started has an empty state, which is older than what it served before the restart.
    if (s.applied === 0 && s.leader === null) return refuseQueries(s, io, client, ids, "not leader", null);
    return askUnlessBlank(s, io, asked);
  }
  s.queries += ids.length;
  s.batch.push(asked);
};

/** Requests one read index for the whole batch of linearizable queries. */
export const requestReadIndex = (s: Replica, io: ReplicaIO): void => {
  if (s.batch.length === 0) return;
  if (s.batch.length > 1) io.mark("a batch of queries");
  const id = ++s.lastId;
  s.reading.set(id, s.batch);
  s.batch = [];
  io.log.read(id);
};

/** Schedules the queries of a batch, once the state has reached the batch's read index. */
export const onReadReady = (s: Replica, io: ReplicaIO, id: number): void => {
  // Until the restore is applied, the state has old revisions and leases. Clients retry.
  const isStale = isPending(s.restore, s.timeline);
  const batch = takeBatch(s, id);
  onProgressRead(s, io, batch, true);
  for (const asked of batch) {
    if (asked.isProgress === true) continue;
    if (isStale) refuseQueries(s, io, asked.client, asked.ids, "overloaded", null);
    else askUnlessBlank(s, io, asked);
  }
};

/** Refuses the queries of a batch whose read index the log has refused. */
export const onReadRefused = (
  s: Replica,
  io: ReplicaIO,
  id: number,
  why: "overloaded" | "not leader",
  leader: number | null,
): void => {
  const batch = takeBatch(s, id);
  onProgressRead(s, io, batch, false);
  for (const { client, ids, isProgress } of batch)
    if (isProgress !== true) refuseQueries(s, io, client, ids, why, leader);
};

/** Drops the queries of a client that has disconnected. */
export const dropQueries = (s: Replica, io: ReplicaIO, client: number): void => {
  const without = (batch: readonly QueryBatch<unknown>[]): QueryBatch<unknown>[] => {
    for (const asked of batch) if (asked.client === client) s.queries -= asked.ids.length;
    return batch.filter((asked) => asked.client !== client);
  };
  s.batch = without(s.batch);
  // Also drop the queries that wait for a read index: a followed query that starts after its client has left would
  // never end.
  for (const [id, batch] of s.reading) s.reading.set(id, without(batch));
  dropAnswers(s, io, client);
};
