import { assert } from "../../../model/index.ts";
import type { Answered } from "../apply/host-options.ts";
import { sliceWork } from "../apply/work.ts";
import { follow, leaveFeed, markBehind, push } from "./feeds.ts";
import {
  addBatch,
  addDue,
  addOpen,
  makeReady,
  nextTask,
  type QueryBatch,
  removeClient,
  removeOpen,
} from "./query-schedule.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { repliesTo } from "./replica-state.ts";
import { refuseQueries } from "./replies.ts";

/** After this much work on queries, the replica yields to messages, timers and commands. */
const stepWorkMax = 1_048_576;

/** Gives the state machine its next task, if the state machine is idle and the work budget is not used up. */
const serve = (s: Replica, io: ReplicaIO): void => {
  const { schedule } = s;
  if (schedule.running !== null || schedule.work >= stepWorkMax) return;
  if (s.mode?.holdsQueries === true || s.deciding?.delaysQueries === true) return;
  const task = nextTask(schedule);
  schedule.running = task;
  if (task === null) return;
  if (typeof task === "number") return io.machine.more(task, schedule.open.get(task)!.principal);
  const { principal, follows = false } = task;
  if (principal !== undefined) io.machine.queryFor!(s.lastId + 1, task.queries, sliceWork, { principal, follows });
  else if (follows) io.machine.query(s.lastId + 1, task.queries, sliceWork, true);
  else io.machine.query(s.lastId + 1, task.queries, sliceWork);
  s.lastId += task.ids.length;
};

const endTask = (s: Replica, io: ReplicaIO, work: number): void => {
  s.schedule.running = null;
  s.schedule.work += work;
  if (s.schedule.work >= stepWorkMax) io.timers.serve.set(0);
  else serve(s, io);
};

/** Resumes answering with a fresh budget, after the replica has yielded. */
export const resumeAnswering = (s: Replica, io: ReplicaIO): void => {
  s.schedule.work = 0;
  serve(s, io);
};

/**
 * The budget of work keeps queries from delaying other input. So it starts afresh whenever no input is waiting. A budget
 * that is used up stays so: the replica has then yielded, and `resumeAnswering` renews the budget.
 */
export const resetWork = ({ schedule }: Replica): void => {
  if (schedule.work < stepWorkMax) schedule.work = 0;
};

/** Queues queries until the round-robin schedule reaches their client. */
export const ask = (s: Replica, io: ReplicaIO, asked: QueryBatch<unknown>): void => {
  addBatch(s.schedule, asked, "back");
  serve(s, io);
};

/**
 * Queues open queries that can continue: long answers that need their next part, and held queries that can be answered.
 */
export const onDue = (s: Replica, io: ReplicaIO, numbers: readonly number[]): void => {
  for (const number of numbers) {
    markBehind(s, number);
    addDue(s.schedule, number);
  }
  serve(s, io);
};

const drop = (s: Replica, io: ReplicaIO, number: number): void => {
  const { client, id, isFollowed } = removeOpen(s.schedule, number);
  if (isFollowed === true) leaveFeed(s, io, client, id);
  else io.timers.part.cancel(number);
  io.machine.drop(number);
};

/**
 * The number under which the replica keeps a client's followed query. Undefined if the client doesn't follow that id.
 */
const followedNumber = ({ schedule }: Replica, client: number, id: number): number | undefined => {
  const number = schedule.readers.get(client)?.numbers.get(id);
  return number !== undefined && schedule.open.get(number)!.isFollowed === true ? number : undefined;
};

/** Ends queries that a client follows. */
export const unfollow = (s: Replica, io: ReplicaIO, client: number, ids: readonly number[]): void => {
  for (const id of ids) {
    const number = followedNumber(s, client, id);
    if (number !== undefined) drop(s, io, number);
  }
};

const queriesPerHold = 1_000;
/** A long poll is held for at most this many times `holdMs`, which stays well below the default timeout of clients. */
const holdsMax = 4;

/**
 * How long to hold a client's long polls. Each poll that expires costs a reply and a new request, so the time grows
 * with the number of queries that the client has pending.
 */
const holdMsOf = ({ schedule }: Replica, { holdMs }: Settings, client: number): number =>
  holdMs * Math.min(holdsMax, 1 + Math.floor((schedule.readers.get(client)?.size ?? 0) / queriesPerHold));

/**
 * Sends the answers to a task, or their first parts. Queries that did not fit into the task's budget are queued again.
 */
export const onAnswered = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  first: number,
  index: number,
  answers: readonly Answered<unknown>[],
  work = 0,
): void => {
  const { schedule } = s;
  const asked = schedule.running;
  assert(asked !== null && typeof asked !== "number", "the state machine answers what it was asked");
  const { client, ids, queries, principal } = asked;
  for (const message of repliesTo(asked, index, answers, s)) io.up.reply(client, message);
  const holdMs = holdMsOf(s, settings, client);
  const held: number[] = [];
  const pushed = { ids: [] as number[], results: [] as unknown[] };
  const keep = (number: number, id: number, answer: Answered<unknown>): void => {
    // A retry of a followed query would repeat the results that are already on their way.
    if (followedNumber(s, client, id) !== undefined) return io.machine.drop(number);
    // If this query is a retry, drop the earlier attempt. Otherwise the client would receive interleaved parts of two
    // different answers.
    const earlier = schedule.readers.get(client)?.numbers.get(id);
    if (earlier !== undefined) drop(s, io, earlier);
    const query = { client, id, ...(principal !== undefined && { principal }) };
    if (answer.kind === "followed") {
      pushed.ids.push(id);
      pushed.results.push(answer.result);
      return follow(s, io, settings, number, query, answer.isCurrent);
    }
    const isHeld = answer.kind === "held";
    addOpen(schedule, number, { ...query, parts: isHeld ? 0 : 1 });
    io.timers.part.set(isHeld ? holdMs : 0, number);
    if (isHeld) held.push(id);
  };
  answers.forEach((answer, at) => {
    const staysOpen = answer.kind === "answer" ? !answer.isLast : answer.kind === "held" || answer.kind === "followed";
    if (staysOpen) keep(first + at, ids[at]!, answer);
  });
  if (held.length > 0) io.up.reply(client, { kind: "held", ids: held, holdMs });
  if (pushed.ids.length > 0) io.up.reply(client, { kind: "pushed", index, ...pushed, holdMs: settings.holdMs });
  addBatch(schedule, { ...asked, ids: ids.slice(answers.length), queries: queries.slice(answers.length) }, "front");
  endTask(s, io, work);
};

const sendPart = (s: Replica, io: ReplicaIO, number: number, index: number, answer: Answered<unknown>): void => {
  const { client, id, parts } = removeOpen(s.schedule, number);
  if (parts === 0) io.timers.part.cancel(number);
  assert(answer.kind !== "held" && answer.kind !== "followed", "a query is held only once");
  assert(answer.kind !== "unchanged" && answer.kind !== "other version", "only a followed query runs again");
  if (answer.kind !== "answer") return refuseQueries(s, io, client, [id], answer.kind, null);
  const { result, isLast } = answer;
  if (parts === 0 && isLast) return io.up.reply(client, { kind: "results", index, ids: [id], results: [result] });
  if (!isLast) {
    addOpen(s.schedule, number, { client, id, parts: parts + 1 });
    io.timers.part.set(0, number);
  }
  io.up.reply(client, { kind: "part", id, index, number: parts, result, isLast });
};

/** Sends the next part of an answer, the answer to a long poll, or the next result of a followed query. */
export const onPart = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  number: number,
  index: number,
  answer: Answered<unknown>,
  work = 0,
): void => {
  const query = s.schedule.open.get(number);
  if (query === undefined) return endTask(s, io, work);
  if (query.isFollowed !== true) sendPart(s, io, number, index, answer);
  else if (answer.kind === "followed") push(s, io, settings, number, index, answer);
  else if (answer.kind === "unchanged") s.feeds!.get(query.client)!.behind.delete(query.id);
  else {
    drop(s, io, number);
    io.up.reply(query.client, { kind: "unfollowed", id: query.id });
  }
  endTask(s, io, work);
};

/** Back-pressure: while a client reads its replies too slowly, its queries wait. */
export const onBackPressure = (s: Replica, io: ReplicaIO, client: number, keepsUp: boolean): void => {
  if (!keepsUp) return void s.schedule.slowClients.add(client);
  s.schedule.slowClients.delete(client);
  makeReady(s.schedule, client);
  serve(s, io);
};

/** Stops answering a client that has disconnected. */
export const dropAnswers = (s: Replica, io: ReplicaIO, client: number): void => {
  for (const number of s.schedule.readers.get(client)?.numbers.values() ?? []) drop(s, io, number);
  removeClient(s.schedule, client);
};
