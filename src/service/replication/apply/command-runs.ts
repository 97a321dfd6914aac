/* Passes runs of commands through their sessions, which catch duplicates and throttle, to the state machine. */
import type { Principal } from "../access-control.ts";
import type { CommandEnd, CommandRun, RunEnd } from "../entry.ts";
import type { CommandFailure } from "../outcome.ts";
import { plainBytes } from "../plain-bytes.ts";
import { admit, type ClientSession, enterSession, type Remembered } from "../sessions/client-sessions.ts";
import { charge, defer } from "../sessions/throttle.ts";
import type { Turn } from "../state-machine.ts";
import { callMachine, machineFailed } from "./call-machine.ts";
import type { Host, HostIO, RunsProgress, Settings } from "./host-options.ts";
import { type LogContext, turnAt } from "./machine-steps.ts";
import { isForeign } from "./session-owners.ts";
import { isAnswerTooLarge } from "./work.ts";

/** A batch of commands, and how they reach the state machine: directly, or in a transaction. */
export interface Execution extends LogContext, Pick<Host, "data" | "sessions"> {
  readonly index: number;
  readonly runs: readonly CommandRun[];
  readonly setting: number | undefined;
  /** The time by which sessions expire. */
  readonly nowMs: number;
  /** Null if the run is malformed. */
  readonly commandsOf: (run: CommandRun) => readonly unknown[] | null;
  readonly execute: (command: unknown, principal: Principal | undefined, turn: Turn) => Remembered<unknown>;
  /** Asked after each command. */
  readonly pauses: () => boolean;
}

export const noProgress = (): RunsProgress => ({ runs: [], run: null, place: 0 });

const isKeepAlive = (machine: Settings["machine"], io: HostIO, command: unknown): boolean => {
  if (machine.isKeepAlive === undefined) return false;
  const end = callMachine(machine, io, () => machine.isKeepAlive!(command) === true);
  return end.kind === "answer" && end.answer;
};

/**
 * Applies one command, unless its session is throttled. `session` is null only if a test has injected a bug through the
 * rule `appliesUnknown`.
 */
const applyCommand = (
  execution: Execution,
  io: HostIO,
  { machine, limits, rules }: Settings,
  session: ClientSession<unknown> | null,
  sequence: number,
  command: unknown,
  at: Turn,
  principal: Principal | undefined,
): CommandEnd<unknown> => {
  const isMetered = session !== null && at.meter !== undefined;
  if (isMetered && defer(session, sequence, isKeepAlive(machine, io, command), limits))
    return { kind: "refused", why: "overloaded" };
  const applied = execution.execute(command, principal, at);
  const work = at.meter?.spent || plainBytes(applied);
  if (isMetered) charge(session, work);
  // An oversized answer could be sent neither to the client nor, as part of a snapshot, to another replica.
  const end = isAnswerTooLarge(applied, work) ? machineFailed : applied;
  if (session !== null && rules.remembers()) session.ends.set(sequence, end);
  return end;
};

export const allRefused = ({ count }: CommandRun, why: CommandFailure): RunEnd<unknown> => ({
  ends: new Array<CommandEnd<unknown>>(count).fill({ kind: "refused", why }),
  again: [],
});

/** Applies the rest of a run of consecutive commands from one session. Returns null if it pauses. */
const applyRun = (
  execution: Execution,
  io: HostIO,
  settings: Settings,
  progress: RunsProgress,
  run: CommandRun,
): RunEnd<unknown> | null => {
  const { limits, rules } = settings;
  const { index, sessions, nowMs, setting } = execution;
  if (progress.run === null && isForeign(execution, settings, run.session, run.principal))
    return allRefused(run, "session expired");
  const session = progress.run === null ? enterSession(sessions, run, nowMs) : (sessions.get(run.session) ?? null);
  if (session === null && !rules.appliesUnknown()) return allRefused(run, "session expired");
  const commands = execution.commandsOf(run);
  if (commands === null) return allRefused(run, "malformed");
  progress.run ??= { ends: [], again: [] };
  const { ends, again } = progress.run;
  for (let at = ends.length; at < commands.length; at++) {
    const sequence = run.first + at;
    const admission = session === null ? null : admit(session, sequence, limits);
    if (admission?.kind === "again") {
      again.push(at);
      ends.push(admission.end);
    } else if (admission?.kind === "refused") ends.push(admission);
    else {
      const command = rules.resolve(commands[at], () => io.clock("monotonic"));
      const turn = turnAt(execution, index, progress.place + at, setting);
      ends.push(applyCommand(execution, io, settings, session, sequence, command, turn, run.principal));
      if (execution.pauses()) return null;
    }
  }
  return progress.run;
};

/** Applies the rest of a batch, and adds the outcomes to `progress`. Returns false if it pauses. */
export const applyRuns = (execution: Execution, io: HostIO, settings: Settings, progress: RunsProgress): boolean => {
  const { runs } = execution;
  while (progress.runs.length < runs.length) {
    const run = runs[progress.runs.length]!;
    const end = applyRun(execution, io, settings, progress, run);
    if (end === null) return false;
    progress.runs.push(end);
    progress.run = null;
    progress.place += run.count;
  }
  return true;
};
