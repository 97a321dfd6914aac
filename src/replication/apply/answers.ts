import { pinOf } from "../files/file-table.ts";
import { plainBytes } from "../plain-bytes.ts";
import type { Part } from "../state-machine.ts";
import { callMachine } from "./call-machine.ts";
import { dropHeld, hold, wake, wakeConcerned } from "./held-queries.ts";
import type { Answered, Answering, Host, HostIO, Settings } from "./host-options.ts";
import { pinnedTable, settingsOn } from "./hosted-files.ts";
import { isAnswerTooLarge, isExhausted, type Meter, newMeter } from "./work.ts";

/** The fixed cost of a query, outside the state machine. */
const queryWork = 256;
/** The cost assumed if the state machine reports none. It may have scanned its whole state. */
const unknownWork = 65_536;

/** Computes an answer or its next part. The first part pins a view of the state, which the later parts read. */
const answer = (
  s: Host,
  io: HostIO,
  { machine, slicing }: Settings,
  id: number,
  { index, view, query, cursor, pin }: Answering<unknown, unknown>,
  meter: Meter,
): Answered<unknown> => {
  const { parts } = machine;
  const end = callMachine<Part<unknown>>(machine, io, () =>
    parts === undefined ? { result: machine.query(view, query), next: null } : parts.part(view, query, cursor),
  );
  if (cursor !== null) s.answering.delete(id);
  if (end.kind !== "answer") {
    meter.spent += unknownWork;
    return end;
  }
  const { result, next, work = unknownWork + plainBytes(result) } = end.answer;
  meter.spent += queryWork + work;
  if (isAnswerTooLarge(result, work)) return { kind: "too large" };
  if (next !== null) {
    const pinned = s.table && { pin: pin ?? pinOf(s.table) };
    s.answering.set(id, { index, view: cursor === null ? slicing.view(view) : view, query, cursor: next, ...pinned });
    io.mark("an answer in parts");
  }
  return { kind: "answer", result, isLast: next === null };
};

/** Answers a batch of queries, each with its first part, until the work exceeds `workMax`. */
export const answerQueries = (
  s: Host,
  io: HostIO,
  settings: Settings,
  first: number,
  queries: readonly unknown[],
  workMax?: number,
): void => {
  const { index, data: view } = s;
  const { polling } = settings.machine;
  const meter = newMeter(workMax);
  const answers: Answered<unknown>[] = [];
  for (const query of queries) {
    if (isExhausted(meter)) break;
    const id = first + answers.length;
    const one = answer(s, io, settings, id, { index, view, query, cursor: null }, meter);
    const isHeld = one.kind === "answer" && one.isLast && polling?.isEmpty(one.result) === true;
    if (isHeld) hold(s.held, polling, id, query);
    answers.push(isHeld ? { kind: "held" } : one);
  }
  io.up.answered(first, index, answers, meter.spent);
};

/** The state machine's change counter (such as its revision), or null if no long poll is waiting for a change. */
export const heldPosition = (s: Host, { machine }: Settings): number | null =>
  s.held.waiting.size === 0 ? null : machine.polling!.position(s.data);

/**
 * Reports which long polls are affected by the changes after `position`. They are answered in later steps, because one
 * write may affect too many to answer at once.
 */
export const wakeQueries = (s: Host, io: HostIO, { machine }: Settings, position: number | null): void => {
  if (position === null) return;
  const ids = wakeConcerned(s.held, machine.polling!, s.data, position);
  if (ids.length > 0) io.up.woken(ids);
};

/** Computes the next part of an answer, or answers a held query. */
export const answerFurther = (s: Host, io: HostIO, settings: Settings, id: number): void => {
  const { held, index, data: view } = s;
  if (held.waiting.has(id)) wake(held, settings.machine.polling!, id, heldPosition(s, settings)!);
  const answering: Answering<unknown, unknown> | undefined = held.woken.has(id)
    ? { index, view, query: held.woken.get(id), cursor: null }
    : s.answering.get(id);
  if (answering === undefined) return;
  dropHeld(held, id);
  const meter = newMeter();
  const part = answer(s, io, settingsOn(io, settings, pinnedTable(s, answering.pin)), id, answering, meter);
  io.up.further(id, answering.index, part, meter.spent);
};
