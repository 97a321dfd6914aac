/*
 * The leader's half of transactions. One transaction does what is owed, lets time pass, runs a batch of commands and asks
 * for the next deadline. If one of these steps fails, the transaction is undone, and runs again without that step.
 */
import { assert, clone, refusalOf } from "../../../model/index.ts";
import { type CommandRun, commandsOf, type RunEnd } from "../entry.ts";
import { plainBytes } from "../plain-bytes.ts";
import type { ClientSessions, Remembered, SessionLimits } from "../sessions/client-sessions.ts";
import { MachineStateError, synchronous, type Turn } from "../state-machine.ts";
import type { DecidedRun, Decision } from "../transactions/decision.ts";
import { type Difference, decisionBytesMax, tooLargeText } from "../transactions/difference.ts";
import { Transaction } from "../transactions/transaction.ts";
import { rethrowFatal, shortened, thrownMessage } from "./call-machine.ts";
import { applyRuns, type Execution, noProgress } from "./command-runs.ts";
import type { Host, HostIO, Settings } from "./host-options.ts";
import type { Batch } from "./host-tasks.ts";
import { payOwed } from "./machine-steps.ts";
import { deadlineOf, never, timerAlarms } from "./machine-timers.ts";

/** A step of the transaction. A number is the place of a command. */
type StepName = "owed" | "passTime" | "dueMs" | number;

/** What the attempts so far have taught. */
interface Plan {
  /** The steps to leave out, with their errors. */
  readonly failures: Map<StepName, string>;
  /** The decision ends after this many commands. The others are left to the next one. */
  commandsMax: number;
  /** After which steps the changes are checked, besides at the end. Each check costs as much as all changes so far. */
  checks: "none" | "timers" | "all";
  work: number;
}

/** Each failure repeats the commands before it, so a batch ends after this many, or after this much work. */
const failuresMax = 32;
const workMax = 4_194_304;
/** A batch also ends once its answers have this size. */
const answersBytesMax = 1_048_576;
/** The levels that the log and its messages wrap around an answer. */
const envelopeDepth = 10;
/** A batch is halved about ten times at most, and each time its failures must be found again. */
const attemptsMax = 32 * failuresMax;

const copyLiveSessions = (s: Host, runs: readonly CommandRun[], nowMs: number, { expiryMs }: SessionLimits) => {
  const sessions: ClientSessions<unknown> = new Map();
  for (const { session: id } of runs) {
    const session = s.sessions.get(id);
    if (session === undefined || session.activeAtMs + expiryMs < nowMs || sessions.has(id)) continue;
    sessions.set(id, { ...session, ends: new Map(session.ends) });
  }
  return sessions;
};

const loggedEnds = ({ ends, again }: RunEnd<unknown>): Decision["ends"] => {
  const logged: Decision["ends"][number][] = [...ends];
  for (const at of again) logged[at] = null;
  return logged;
};

/** One run of the transaction. */
class Attempt {
  readonly #s: Host;
  readonly #io: HostIO;
  readonly #settings: Settings;
  readonly #plan: Plan;
  readonly #transaction: Transaction;
  #commands = 0;
  #answersBytes = 0;
  /** A step has failed, and may have left changes in the draft. */
  #isSpoiled = false;

  constructor(s: Host, io: HostIO, settings: Settings, plan: Plan, transaction: Transaction) {
    this.#s = s;
    this.#io = io;
    this.#settings = settings;
    this.#plan = plan;
    this.#transaction = transaction;
  }

  /** Null if the plan has changed, and another attempt must follow. */
  decide({ timeMs, runs, setting }: Batch): Decision | null {
    const { machine } = this.#settings;
    const { index, transactions } = this.#s;
    const { owed, serial } = transactions!;
    if (owed !== undefined) this.#step("owed", (state) => payOwed(machine, state, owed, timeMs));
    if (machine.passTime !== undefined)
      this.#step("passTime", (state) => synchronous("passTime", machine.passTime!(state, timeMs)));
    const outcomes = this.#isSpoiled ? null : this.#runCommands({ timeMs, runs, setting });
    const dueMs = machine.dueMs && this.#step("dueMs", (state) => deadlineOf(machine.dueMs!(state)));
    const difference = this.#isSpoiled ? null : this.#finish();
    if (outcomes === null || difference === null) return null;
    return {
      after: serial,
      index: index + 1,
      ...(setting !== undefined && { setting }),
      changes: difference.changes,
      ...outcomes,
      version: machine.version,
      ...this.#timers(dueMs ?? never, timeMs),
      bytes: difference.bytes + this.#answersBytes + 64 * outcomes.runs.length,
    };
  }

  #runCommands({ timeMs, runs, setting }: Batch): Pick<Decision, "runs" | "ends"> {
    const { data, timeline, urls, index } = this.#s;
    const sessions = copyLiveSessions(this.#s, runs, timeMs, this.#settings.limits);
    const execution: Execution = {
      data,
      sessions,
      timeMs,
      timeline,
      urls,
      index: index + 1,
      runs,
      setting,
      nowMs: timeMs,
      commandsOf: (run) => commandsOf(run),
      execute: (command, _principal, turn) => this.#execute(command, turn),
      pauses: () => this.#isSpoiled || this.#commands >= this.#plan.commandsMax || this.#answersBytes > answersBytesMax,
    };
    const progress = noProgress();
    applyRuns(execution, this.#io, this.#settings, progress);
    const ends = progress.run === null ? progress.runs : [...progress.runs, progress.run];
    const decidedRun = (end: RunEnd<unknown>, at: number): DecidedRun => {
      const { session, doneBelow, first } = runs[at]!;
      const throttle = sessions.get(session)?.throttle;
      return { session, doneBelow, first, count: end.ends.length, ...(throttle && { throttle }) };
    };
    return { runs: ends.map(decidedRun), ends: ends.flatMap(loggedEnds) };
  }

  #execute(command: unknown, turn: Turn): Remembered<unknown> {
    const { failures } = this.#plan;
    this.#commands++;
    // Without the restore, a command could hand out a number for the second time.
    const owedError = failures.get("owed");
    if (owedError !== undefined) return { kind: "machine failed", error: `afterRestore or policy.adopt: ${owedError}` };
    const end = this.#step(turn.place, (state) => this.#answer(this.#settings.machine.apply(state, command, turn)));
    return end ?? { kind: "machine failed", error: failures.get(turn.place)! };
  }

  #answer(answer: unknown): Remembered<unknown> {
    const why = refusalOf(answer, "answer", envelopeDepth);
    if (why !== undefined) throw new TypeError(why);
    // Later commands may change the parts of the state that the answer refers to.
    const end = { kind: "answer", answer: clone(answer) } as const;
    const bytes = plainBytes(end);
    if (bytes > decisionBytesMax) throw new RangeError(tooLargeText);
    this.#answersBytes += bytes;
    return end;
  }

  /** Undefined if the step fails, now or in an earlier attempt. */
  #step<T>(name: StepName, run: (state: unknown) => T): T | undefined {
    const { failures, checks } = this.#plan;
    if (this.#isSpoiled || failures.has(name)) return undefined;
    try {
      const value = run(this.#transaction.lend());
      const fault =
        checks === "all" || (checks === "timers" && typeof name !== "number") ? this.#faultSoFar(name) : null;
      if (fault === null) return value;
      this.#fail(name, fault);
    } catch (error) {
      // The simulator's checks throw this. There, a failing timer is a violation too.
      const isFinding = typeof name !== "number" || error instanceof MachineStateError;
      if (this.#settings.stopsOnFault && isFinding) throw error;
      rethrowFatal(this.#settings.machine.name, error);
      this.#fail(name, thrownMessage(error));
    }
    return undefined;
  }

  #faultSoFar(name: StepName): string | null {
    // `dueMs` follows the commands, so it is to blame only if each of them was checked.
    if (name === "dueMs" && this.#plan.checks !== "all") return null;
    const difference = this.#difference();
    if (typeof difference !== "string") return null;
    this.#settings.supervisor?.onFault(new MachineStateError(difference));
    return difference;
  }

  #fail(name: StepName, why: string): void {
    const plan = this.#plan;
    this.#io.note("the machine failed", why);
    this.#isSpoiled = true;
    plan.failures.set(name, shortened(why));
    plan.work += this.#transaction.work + this.#transaction.disorderWork;
    const isLast = plan.failures.size >= failuresMax || plan.work > workMax;
    if (isLast && typeof name === "number") plan.commandsMax = this.#commands;
  }

  /** The changes so far, or why they can't be stored. Reading the draft may run user code, such as a getter. */
  #difference(): Difference | string {
    try {
      return this.#transaction.difference(decisionBytesMax - this.#answersBytes);
    } catch (error) {
      return thrownMessage(error);
    }
  }

  /** If the changes can't be stored, narrows the next attempt down towards the step that is to blame. */
  #finish(): Difference | null {
    const difference = this.#difference();
    if (typeof difference !== "string") return difference;
    const plan = this.#plan;
    // The bad value may have made later steps fail.
    plan.failures.clear();
    if (this.#commands <= 1) plan.checks = "all";
    else if (plan.checks === "none") plan.checks = "timers";
    else plan.commandsMax = this.#commands >> 1;
    return null;
  }

  #timers(dueMs: number, timeMs: number): Pick<Decision, "dueMs" | "fault" | "owes"> {
    const { failures } = this.#plan;
    if (failures.size === 0) return { dueMs };
    const { name } = this.#settings.machine;
    const owedError = failures.get("owed");
    const alarms = timerAlarms(name, failures.get("passTime"), failures.get("dueMs"));
    if (owedError !== undefined)
      alarms.unshift(
        `the machine "${name}" fails in afterRestore or policy.adopt: ${owedError}. So does every command`,
      );
    // `passTime` has just failed at this deadline. It would fail again at each of the entries that the deadline causes.
    const isStuck = failures.has("passTime") && dueMs <= timeMs;
    return {
      dueMs: isStuck ? never : dueMs,
      ...(alarms.length > 0 && { fault: alarms.join(". Also, ") }),
      ...(owedError !== undefined && { owes: true }),
    };
  }
}

/** Repairing the order of smaller Maps takes less time than waiting for a commit. */
const disorderWorkMax = 32_768;

/** Decides a batch, or its first commands. The state stays as it is until the decision comes back from the log. */
export const decide = (s: Host, io: HostIO, settings: Settings, asked: Batch): void => {
  assert(s.transactions?.version != null, "a decision needs a base");
  delete s.basing;
  const batch = { ...asked, timeMs: Math.max(s.timeMs, asked.timeMs) };
  const plan: Plan = { failures: new Map(), commandsMax: Number.POSITIVE_INFINITY, checks: "none", work: 0 };
  for (let attempts = 0; ; attempts++) {
    assert(attempts < attemptsMax, "each attempt at a decision leaves out more");
    const made = Transaction.run(s.data, settings.supervisor, (transaction) => {
      const decision = new Attempt(s, io, settings, plan, transaction).decide(batch);
      return decision && { decision, delaysQueries: transaction.disorderWork > disorderWorkMax };
    });
    if (made === null) continue;
    return io.up.decided!({ kind: "decision", timeMs: batch.timeMs, ...made.decision }, made.delaysQueries);
  }
};
