import { isPending } from "../timeline.ts";
import { addDue, addOpen, type OpenQuery, type QueryBatch } from "./query-schedule.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";

/*
 * A *followed* query is a long poll that stays open: the replica pushes each result, and then holds the query again. A
 * client's followed queries form its *feed*. A query is *behind* while it has unsent results. The replica keeps only
 * the position of such a query, so a slow client costs no memory for results. A *progress report* tells a client that
 * all its queries, except those that are behind, are complete up to a position.
 *
 * The state machine's indications arrive in order. So when the indication `position` arrives, `behind` holds exactly
 * the queries that had unsent results at that position, and a progress report never overtakes a result.
 */

/**
 * A report with a new position makes the client do work for each of its queries. So large feeds get a new position less
 * often: for every `queriesPerRepeat` queries in a feed, one more periodic report just repeats the last position. Such
 * a report shows only that the replica still reaches the leader.
 */
const queriesPerRepeat = 2_000;
const repeatsMax = 9;

/** Sends the next result of a followed query, and queues the query again if it has more results. */
export const push = (
  s: Replica,
  io: ReplicaIO,
  { holdMs }: Settings,
  number: number,
  index: number,
  { result, isCurrent }: { readonly result: unknown; readonly isCurrent: boolean },
): void => {
  const { client, id } = s.schedule.open.get(number)!;
  io.up.reply(client, { kind: "pushed", index, ids: [id], results: [result], holdMs });
  if (isCurrent) s.feeds!.get(client)!.behind.delete(id);
  else addDue(s.schedule, number);
};

/** Adds a query to its client's feed. The caller sends the first result. */
export const follow = (
  s: Replica,
  io: ReplicaIO,
  { holdMs }: Settings,
  number: number,
  query: Omit<OpenQuery, "parts">,
  isCurrent: boolean,
): void => {
  const { client, id } = query;
  s.feeds ??= new Map();
  if (s.feeds.size === 0) io.timers.progress.set(holdMs);
  const feed = s.feeds.get(client) ?? { size: 0, behind: new Set<number>(), asking: "no", reported: 0, repeatsLeft: 0 };
  s.feeds.set(client, feed);
  feed.size++;
  addOpen(s.schedule, number, { ...query, parts: 0, isFollowed: true });
  if (isCurrent) return;
  feed.behind.add(id);
  addDue(s.schedule, number);
};

/** Removes a query from its client's feed. */
export const leaveFeed = ({ feeds }: Replica, io: ReplicaIO, client: number, id: number): void => {
  const feed = feeds!.get(client)!;
  feed.behind.delete(id);
  feed.size--;
  if (feed.size === 0) feeds!.delete(client);
  if (feeds!.size === 0) io.timers.progress.cancel();
};

/** Records that a followed query has unsent results. Does nothing for other queries. */
export const markBehind = ({ schedule, feeds }: Replica, number: number): void => {
  const query = schedule.open.get(number);
  if (query?.isFollowed === true) feeds!.get(query.client)!.behind.add(query.id);
};

/**
 * Starts a progress report. The report waits for a read index, so a replica that is cut off sends no reports, and its
 * clients move to another replica. Each client has at most one pending report.
 */
export const askProgress = (s: Replica, client: number, isPeriodic = false): void => {
  const feed = s.feeds?.get(client);
  if (feed === undefined) return;
  if (!isPeriodic) feed.repeatsLeft = 0;
  if (feed.asking === "no") s.batch.push({ client, ids: [], queries: [], isProgress: true });
  feed.asking = feed.asking === "no" ? "once" : "again";
};

/** Starts the periodic report to every client. All these reports share one read index. */
export const onProgressDue = (s: Replica, io: ReplicaIO, { holdMs }: Settings): void => {
  for (const [client, { asking }] of s.feeds!) if (asking === "no") askProgress(s, client, true);
  io.timers.progress.set(holdMs);
};

/** Continues the progress reports in a batch of queries, once the batch's read index was reached or refused. */
export const onProgressRead = (
  s: Replica,
  io: ReplicaIO,
  batch: readonly QueryBatch<unknown>[],
  isReached: boolean,
): void => {
  if (s.feeds === undefined) return;
  const clients: number[] = [];
  for (const { client, isProgress } of batch) {
    const feed = isProgress === true ? s.feeds.get(client) : undefined;
    if (feed === undefined) continue;
    const asksAgain = feed.asking === "again";
    feed.asking = "no";
    if (asksAgain) askProgress(s, client);
    clients.push(client);
  }
  if (clients.length > 0 && isReached && !isPending(s.restore, s.timeline)) io.machine.askPosition!(clients);
};

/** Reports a position to some clients, or to all if `clients` is null. */
export const reportProgress = (
  s: Replica,
  io: ReplicaIO,
  { rules }: Settings,
  position: number,
  clients: readonly number[] | null,
): void => {
  for (const client of clients ?? s.feeds?.keys() ?? []) {
    const feed = s.feeds?.get(client);
    if (feed === undefined || s.schedule.slowClients.has(client)) continue;
    if (clients !== null && feed.repeatsLeft > 0) feed.repeatsLeft--;
    else {
      feed.reported = position;
      // If the client has requested another report, that report must have a new position too.
      feed.repeatsLeft = feed.asking === "no" ? Math.min(repeatsMax, Math.floor(feed.size / queriesPerRepeat)) : 0;
    }
    io.up.reply(client, { kind: "progress", position: feed.reported, behind: rules.reportedBehind([...feed.behind]) });
  }
};
