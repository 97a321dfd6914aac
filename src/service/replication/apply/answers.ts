import type { Principal } from "../access-control.ts";
import { pinOf } from "../files/file-table.ts";
import { plainBytes } from "../plain-bytes.ts";
import { received } from "../received.ts";
import { type Part, synchronous } from "../state-machine.ts";
import { understands } from "../transactions/decision.ts";
import { Transaction } from "../transactions/transaction.ts";
import { attempt, callMachine, machineFailed } from "./call-machine.ts";
import { dropHeld, hold, noHeldQueries, wake, wakeConcerned } from "./held-queries.ts";
import { type Answered, type Answering, type Host, type HostIO, isDecided, type Settings } from "./host-options.ts";
import { pinnedTable, settingsOn } from "./hosted-files.ts";
import { answerLive } from "./live-queries.ts";
import { isAnswerTooLarge, isExhausted, type Meter, newMeter } from "./work.ts";

/** The fixed cost of a query, outside the state machine. */
const queryWork = 256;
/** The cost assumed if the state machine reports none. It may have scanned its whole state. */
const unknownWork = 65_536;

/**
 * Computes an answer or its next part. The first part pins a view of the state, which the later parts read. So rights
 * are checked only for the first part, and hold for all parts.
 */
const answerFromView = (
  s: Host,
  io: HostIO,
  settings: Settings,
  id: number,
  { index, view, query, cursor, pin, isWhole }: Answering<unknown, unknown>,
  meter: Meter,
  principal: Principal | undefined,
): Answered<unknown> => {
  const { machine, slicing } = settings;
  const { access } = machine;
  const parts = isWhole === true ? undefined : machine.parts;
  const end = callMachine<Part<unknown>>(machine, io, () => {
    const guarded = cursor === null ? (access?.query(view, query, principal) ?? null) : null;
    if (guarded !== null) return { result: guarded, next: null, work: plainBytes(guarded) };
    return parts === undefined ? { result: machine.query(view, query), next: null } : parts.part(view, query, cursor);
  });
  if (cursor !== null) s.answering.delete(id);
  if (end.kind !== "answer") {
    meter.spent += unknownWork;
    return end;
  }
  const { result, next, work = unknownWork + plainBytes(result) } = end.answer;
  meter.spent += queryWork + work;
  if (isAnswerTooLarge(result, work)) return { kind: "too large" };
  if (next !== null) {
    const fixed = attempt(settings, () => (cursor === null ? synchronous("slicing.view", slicing.view(view)) : view));
    if (fixed.kind === "fault") return machineFailed;
    const pinned = s.table && { pin: pin ?? pinOf(s.table) };
    s.answering.set(id, { index, view: fixed.value, query, cursor: next, ...pinned });
    io.mark("an answer in parts");
  }
  return { kind: "answer", result, isLast: next === null };
};

/** Each query is a transaction of its own, so that it can't even change what the next query of its batch sees. */
const answer: typeof answerFromView = (s, io, settings, id, answering, meter, principal) => {
  // A long answer needs `parts`, and so never meets a transaction.
  if (!isDecided(s)) return answerFromView(s, io, settings, id, answering, meter, principal);
  if (!understands(settings.code, s.transactions!.version!)) return { kind: "other version" };
  return Transaction.run(s.data, settings.supervisor, (transaction) => {
    const one = answerFromView(s, io, settings, id, { ...answering, view: transaction.lend() }, meter, principal);
    meter.spent += transaction.work;
    return one;
  });
};

/** A followed query is answered in one piece. */
const answerLiveQuery = (
  s: Host,
  io: HostIO,
  settings: Settings,
  id: number,
  query: unknown,
  meter: Meter,
  principal: Principal | undefined,
): Answered<unknown> =>
  answerLive(s, id, query, (copy) => {
    const answering = { index: s.index, view: s.data, query: copy, cursor: null, isWhole: true } as const;
    return answer(s, io, settings, id, answering, meter, principal);
  });

/** Answers a followed query, and keeps the query for its next result unless this result is the last. */
const answerFollowed = (
  s: Host,
  io: HostIO,
  settings: Settings,
  id: number,
  query: unknown,
  meter: Meter,
  principal: Principal | undefined,
): Answered<unknown> => {
  const polling = settings.machine.polling!;
  const one = answer(s, io, settings, id, { index: s.index, view: s.data, query, cursor: null }, meter, principal);
  if (one.kind !== "answer" || !one.isLast) return one;
  const next = polling.following!.next(query, one.result, polling.position(s.data));
  if (next === null) return one;
  s.followed ??= noHeldQueries();
  if (next.isCurrent) hold(s.followed, polling, id, next.query);
  else s.followed.woken.set(id, next.query);
  return { kind: "followed", result: one.result, isCurrent: next.isCurrent };
};

/** Answers a batch of queries, each with its first part, until the work exceeds `workMax`. */
export const answerQueries = (
  s: Host,
  io: HostIO,
  settings: Settings,
  first: number,
  queries: readonly unknown[],
  workMax?: number,
  follows = false,
  principal?: Principal,
): void => {
  const { index, data: view } = s;
  const { polling } = settings.machine;
  const meter = newMeter(workMax);
  const answers: Answered<unknown>[] = [];
  for (const query of received(queries)) {
    if (isExhausted(meter)) break;
    const id = first + answers.length;
    if (follows && polling === undefined) {
      answers.push(answerLiveQuery(s, io, settings, id, query, meter, principal));
      continue;
    }
    const one =
      follows && polling?.following !== undefined
        ? answerFollowed(s, io, settings, id, polling.following.first(query), meter, principal)
        : answer(s, io, settings, id, { index, view, query, cursor: null }, meter, principal);
    const isHeld = one.kind === "answer" && one.isLast && polling?.isEmpty(one.result) === true;
    if (isHeld) hold(s.held, polling, id, query);
    answers.push(isHeld ? { kind: "held" } : one);
  }
  io.up.answered(first, index, answers, meter.spent);
};

/** The state machine's change counter (such as its revision), or null if no query is waiting for a change. */
export const heldPosition = (s: Host, { machine }: Settings): number | null =>
  s.held.waiting.size === 0 && !s.followed?.waiting.size ? null : machine.polling!.position(s.data);

/**
 * Reports which held queries are affected by the changes after `position`. They are answered in later steps, because one
 * write may affect too many to answer at once.
 */
export const wakeQueries = (s: Host, io: HostIO, { machine }: Settings, position: number | null): void => {
  const version = machine.access?.version(s.data) ?? 0;
  const rightsHaveChanged = version !== (s.accessVersion ?? 0);
  if (rightsHaveChanged) s.accessVersion = version;
  if (position === null) return;
  const { held, followed } = s;
  const polling = machine.polling!;
  const since = polling.changesSince(s.data, position);
  // If rights have changed, every query runs again, so that a watch that has lost its right ends even if its keys never
  // change.
  const changes = rightsHaveChanged ? { horizon: since.horizon ?? 0, concern: () => true } : since;
  const { horizon = 0 } = changes;
  const polls = wakeConcerned(held, polling, changes, position, horizon !== held.horizon);
  held.horizon = horizon;
  const ids = followed === undefined ? polls : polls.concat(wakeConcerned(followed, polling, changes, position, false));
  if (ids.length > 0) io.up.woken(ids);
  // Send a progress report once the state machine's `horizon` has passed the position of the last report. Otherwise a
  // client whose queries see no changes would be left with a position that is too old to resume from at another
  // replica.
  if (followed === undefined || horizon <= followed.horizon + 1) return;
  followed.horizon = polling.position(s.data);
  io.up.position!(followed.horizon, null);
};

/** Computes the next part of an answer, or answers a held query. */
export const answerFurther = (s: Host, io: HostIO, settings: Settings, id: number, principal?: Principal): void => {
  const { held, followed, index, data: view } = s;
  const meter = newMeter();
  const live = s.live?.get(id);
  if (live !== undefined) {
    const next = answerLiveQuery(s, io, settings, id, live.query, meter, principal);
    return io.up.further(id, index, next, meter.spent);
  }
  if (followed?.woken.has(id) === true) {
    const query = followed.woken.get(id);
    followed.woken.delete(id);
    const next = answerFollowed(s, io, settings, id, query, meter, principal);
    return io.up.further(id, index, next, meter.spent);
  }
  if (held.waiting.has(id)) wake(held, settings.machine.polling!, id, heldPosition(s, settings)!);
  const answering: Answering<unknown, unknown> | undefined = held.woken.has(id)
    ? { index, view, query: held.woken.get(id), cursor: null }
    : s.answering.get(id);
  if (answering === undefined) return;
  dropHeld(held, id);
  const part = answer(s, io, settingsOn(io, settings, pinnedTable(s, answering.pin)), id, answering, meter, principal);
  io.up.further(id, answering.index, part, meter.spent);
};
