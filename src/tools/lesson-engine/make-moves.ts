/*
 * Turns moves into a script, one move at a time, because the steps of a move depend on the run so far.
 */

import { describe, type Edit, type TraceEvent } from "../../model/index.ts";
import { thrownId } from "../checkers/properties/thrown-id.ts";
import { type Prepared, type SavedStep, type Snapshot, UsageError } from "../simulator/index.ts";
import { losses, lossesWithSender } from "../simulator/replay/loss-decisions.ts";
import { dueMsOf, inputSteps, noSuchMessage, onTheirWay } from "./input-steps.ts";
import { allArrive, type Messages, type Move } from "./moves.ts";
import { runScript, type ScriptedRun } from "./run-script.ts";

/** A move that was made. Its events happened from `fromMs` until the next move. */
export interface MadeMove {
  readonly move: Move;
  readonly fromMs: number;
  /**
   * The messages that the move lost, by their position among all sends. Event ids would not do, because they change
   * when an earlier message is lost.
   */
  readonly lost: readonly number[];
  readonly snapshot: Snapshot;
}

/** A run and the moves that led to it. */
export interface Progress {
  readonly prepared: Prepared;
  readonly run: ScriptedRun;
  readonly made: readonly MadeMove[];
}

interface Effect {
  readonly run: ScriptedRun;
  readonly lost: readonly number[];
}

/** The duration of a disk write. It is just under the millisecond that lies between two moves. */
const syncMs = 0.9;
const wavesMax = 200;

const lastMsOf = ({ script }: ScriptedRun): number => script.steps.at(-1)?.ms ?? 0;

export const sendsOf = ({ events }: Snapshot): readonly TraceEvent[] => events.filter(({ kind }) => kind === "send");

/**
 * Steps that let each process flush its batches and writes. If a process has nothing to flush, as most do, the run
 * skips its steps.
 */
const housekeeping = (processes: readonly string[], ms: number): readonly SavedStep[] =>
  processes.flatMap((process): readonly SavedStep[] => [
    { ms, step: "settle", process },
    { ms, step: "sync", process },
  ]);

const extended = (
  prepared: Prepared,
  { script, snapshot, taken }: ScriptedRun,
  steps: readonly SavedStep[],
  decisions: readonly Edit[],
  ms: number,
): ScriptedRun => {
  const run = runScript(prepared, {
    steps: [...taken, ...steps, ...housekeeping(snapshot.names, ms + syncMs)],
    decisions: [...script.decisions, ...decisions],
  });
  // Report a handler's exception at once. Otherwise a later move would fail for lack of a message, and hide the cause.
  const thrown = run.result.violations.find(({ property }) => property === thrownId);
  if (thrown !== undefined) throw new UsageError(`the run fails (${thrown.property}): ${thrown.clause}`);
  const skipped = steps.find((step) => !run.taken.includes(step));
  if (skipped === undefined) return run;
  const { ms: _ms, ...input } = skipped;
  throw new UsageError(`the system model does not allow ${describe(input, 120)} here`);
};

const nextMsOf = (run: ScriptedRun): number => Math.floor(lastMsOf(run)) + 1;

const withInputs = (prepared: Prepared, run: ScriptedRun, move: Extract<Move, { kind: "inputs" }>): ScriptedRun => {
  const earliestMs = Math.max(nextMsOf(run), Math.ceil(dueMsOf(move.inputs, run)));
  const { atMs = earliestMs } = move;
  if (!Number.isInteger(atMs) || atMs < earliestMs)
    throw new UsageError(
      `a move at ${atMs} ms is too early or not at a whole millisecond: write at least ${earliestMs}`,
    );
  return extended(prepared, run, inputSteps(move.inputs, atMs, run), [], atMs);
};

/**
 * Loses messages. A reliable network can lose a message only if its sender or its receiver has crashed, and the loss
 * happens at the moment when the message would arrive.
 */
const withLoss = (prepared: Prepared, before: ScriptedRun, messages: Messages): Effect => {
  const wanted = onTheirWay(messages, before);
  if (wanted.length === 0) throw noSuchMessage(messages, before);
  const ms = nextMsOf(before);
  const isReliable = prepared.model.network === "reliable";
  const messagesLost = wanted.map(({ item: { from, to, order } }) => [from, to, order] as const);
  const decisions = (isReliable ? lossesWithSender : losses)(before.snapshot.names.length, ...messagesLost);
  const run = extended(prepared, before, isReliable ? wanted.map(({ step }) => ({ ...step, ms })) : [], decisions, ms);
  const lost = wanted.map(({ item }) => sendsOf(before.snapshot).findIndex(({ id }) => id === item.event));
  const sends = sendsOf(run.snapshot);
  if (!lost.every((at) => run.snapshot.events.some(({ kind, cause }) => kind === "drop" && cause === sends[at]?.id)))
    throw new UsageError(
      `the network does not lose this message from ${messages.from} to ${messages.to}: the run needs a fair-loss network with a loss above 0, or a sender that has crashed`,
    );
  return { run, lost };
};

const drained = (prepared: Prepared, before: ScriptedRun, messages: Messages): ScriptedRun => {
  let run = before;
  for (let waves = 0; onTheirWay(messages, run).length > 0; waves++) {
    if (waves === wavesMax) throw new UsageError(`messages still cause others after ${wavesMax} waves: name fewer`);
    run = effectOf(prepared, run, allArrive(messages)).run;
  }
  return run;
};

const effectOf = (prepared: Prepared, run: ScriptedRun, move: Move): Effect => {
  switch (move.kind) {
    case "inputs":
      return { run: withInputs(prepared, run, move), lost: [] };
    case "loss":
      return withLoss(prepared, run, move.messages);
    case "decisions":
      return { run: extended(prepared, run, [], move.edits, Math.floor(lastMsOf(run))), lost: [] };
    case "drain":
      return { run: drained(prepared, run, move.messages), lost: [] };
    case "summary":
      return move.moves.reduce(
        (before: Effect, one) => {
          const after = effectOf(prepared, before.run, one);
          return { run: after.run, lost: [...before.lost, ...after.lost] };
        },
        { run, lost: [] },
      );
  }
};

/**
 * Throws if a script delays a message beyond the bound of its timing model. In an eventually synchronous model, the
 * bound applies only from `gstMs` on, and only after all partitions have healed.
 */
const refuseLateMessages = ({ model, dials }: Prepared, { pending, snapshot }: ScriptedRun): void => {
  if (model.timing !== "synchronous" && model.timing !== "eventually-synchronous") return;
  const healedMs = snapshot.events.findLast(({ kind, name }) => kind === "fault" && name === "partition end")?.at ?? 0;
  const timelyFromMs = model.timing === "synchronous" ? 0 : Math.max(dials.gstMs, healedMs);
  const deadlineOf = ({ at }: TraceEvent): number => Math.max(at, timelyFromMs) + dials.delayMsMax;
  const ends = [
    ...snapshot.events.flatMap(({ kind, cause, at }) => (kind === "deliver" ? { cause, at } : [])),
    ...pending.flatMap(({ item }) =>
      item.kind === "message" && snapshot.isUp(item.to) && snapshot.isUp(item.from)
        ? { cause: item.event, at: snapshot.nowMs }
        : [],
    ),
  ];
  for (const send of sendsOf(snapshot))
    if (send.node !== send.peer && ends.some(({ cause, at }) => cause === send.id && at > deadlineOf(send)))
      throw new UsageError(
        `the message ${describe(send.data, 60)} from ${snapshot.names[send.node!]} to ${snapshot.names[send.peer!]} has not arrived at ${deadlineOf(send)} ms, which the ${model.timing} model forbids: deliver it earlier, or give the run another timing`,
      );
};

/** In the synchronous model, a timer must not fire later than its due time plus the longest message delay. */
const refuseLateTimers = ({ model, dials }: Prepared, { timers, names }: Snapshot, { nowMs, isUp }: Snapshot): void => {
  const late = timers.find(({ node, dueAtMs }) => isUp(node) && nowMs - dueAtMs > dials.delayMsMax);
  if (model.timing === "synchronous" && late !== undefined)
    throw new UsageError(
      `the timer ${late.name} of ${names[late.node]} was due at ${late.dueAtMs} ms, and the synchronous model forbids that it waits until ${nowMs} ms: let it fire earlier, or give the run another timing`,
    );
};

/** A run in which the processes have only started. */
export const startOf = (prepared: Prepared, decisions: readonly Edit[]): Progress => {
  const names = prepared.setup.processes.map(({ name }) => name);
  return { prepared, run: runScript(prepared, { steps: housekeeping(names, syncMs), decisions }), made: [] };
};

/** Continues a run. Throws `UsageError` if a move is not possible. */
export const makeMoves = (start: Progress, moves: readonly Move[]): Progress =>
  moves.reduce(({ prepared, run: before, made }, move) => {
    if (move.kind === "drain") throw new UsageError("`drains` has no row of its own: put it inside a summary");
    const { run, lost } = effectOf(prepared, before, move);
    refuseLateMessages(prepared, run);
    // For a summary, check only the timers that are still set at its end, because its own moves may have fired the
    // others in time.
    refuseLateTimers(prepared, (move.kind === "summary" ? run : before).snapshot, run.snapshot);
    return { prepared, run, made: [...made, { move, fromMs: nextMsOf(before), lost, snapshot: run.snapshot }] };
  }, start);
