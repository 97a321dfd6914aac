import { clone } from "../../../model/index.ts";
import { copyInitial } from "../../../model/plain/copy-initial.ts";
import type { Principal } from "../../../service/replication/access-control.ts";
import {
  configureMachine,
  executeCommand,
  type LogContext,
  owedAfter,
  payOwed,
  turnAt,
} from "../../../service/replication/apply/machine-steps.ts";
import { withUrls } from "../../../service/replication/client-urls.ts";
import { effectsOf } from "../../../service/replication/effects.ts";
import type { End, Entry } from "../../../service/replication/entry.ts";
import type { StateMachine, Turn } from "../../../service/replication/state-machine.ts";
import { withEpoch } from "../../../service/replication/timeline.ts";
import { type Owed, runsInTransactions } from "../../../service/replication/transactions/decision.ts";

/** A state machine whose types are not known. */
export type UnknownMachine = StateMachine<unknown, unknown, unknown, unknown, unknown>;

/** The arguments of the indication `applied` at the port `replica.machine`. */
export type Applied = readonly [index: number, entry: Entry, end: End<unknown>];

/** The start of an entry: time passes, and the entry may bring a policy, a restore or a feature. */
export interface EntryStep {
  readonly kind: "entry";
  readonly entry: Entry;
  readonly context: LogContext;
  /** Only with a decision: what earlier entries have left to it. */
  readonly owed?: Owed | undefined;
}

/** A command that reached the state machine, which excludes duplicates and rejected commands. */
export interface CommandStep {
  readonly kind: "command";
  readonly command: unknown;
  readonly principal: Principal | undefined;
  readonly turn: Turn;
}

export type LogStep = EntryStep | CommandStep;

/** How far a property has read the log of a run. */
export interface LogCursor {
  index: number;
  readonly context: LogContext;
  /** Present from `freeze` on. From then on only decisions have steps. */
  transactions?: { readonly owed: Owed | undefined };
}

export const startOfLog = (): LogCursor => ({ index: 0, context: { timeMs: 0, timeline: null } });

const commandStepsOf = ([index, entry, end]: Applied, context: LogContext): readonly CommandStep[] => {
  if (entry.kind !== "execute" && entry.kind !== "decision") return [];
  return effectsOf(entry, end).map(({ place, command, principal }) => {
    const turn = turnAt(context, entry.kind === "decision" ? entry.index : index, place, entry.setting);
    return { kind: "command", command, principal, turn };
  });
};

const entryStepsOf = (cursor: LogCursor, entry: Entry): readonly EntryStep[] => {
  const { context, transactions } = cursor;
  const step: EntryStep = { kind: "entry", entry, context: { ...context } };
  if (transactions === undefined && entry.kind !== "freeze") return [step];
  const isDecision = entry.kind === "decision";
  cursor.transactions = { owed: isDecision ? undefined : owedAfter(transactions?.owed, entry, context.timeline) };
  return isDecision ? [{ ...step, owed: transactions?.owed }] : [];
};

/** Moves the cursor past an entry, and returns its steps. An entry that another replica has applied before has none. */
export const readEntry = (cursor: LogCursor, applied: Applied): readonly LogStep[] => {
  const [index, entry] = applied;
  if (index <= cursor.index) return [];
  cursor.index = index;
  const { context } = cursor;
  context.timeMs = Math.max(context.timeMs, entry.timeMs);
  const start = entryStepsOf(cursor, entry);
  if (entry.kind === "epoch") context.timeline = withEpoch(context.timeline, entry);
  if (entry.kind === "urls") context.urls = withUrls(context.urls, entry.changed);
  return [...start, ...commandStepsOf(applied, context)];
};

/** With transactions, an object that a state has in two places is one object in every copy too. */
export const copyOfState = (machine: UnknownMachine, state: unknown): unknown =>
  runsInTransactions(machine) ? copyInitial(state) : clone(state);

/** Whether `takeEntryStep` may change a state of this state machine. */
export const mayChangeState = ({ passTime }: UnknownMachine, { entry, owed }: EntryStep): boolean =>
  passTime !== undefined || owed !== undefined || entry.kind === "epoch" || entry.kind === "enable";

export const takeEntryStep = (machine: UnknownMachine, state: unknown, { entry, context, owed }: EntryStep): void => {
  if (owed !== undefined) payOwed(machine, state, owed, context.timeMs);
  machine.passTime?.(state, context.timeMs);
  configureMachine(machine, state, entry, context);
};

/** A step may be taken several times, so the state machine gets its own copy of the command, and its own meter. */
export const takeCommandStep = (machine: UnknownMachine, state: unknown, step: CommandStep): unknown =>
  executeCommand(machine, state, clone(step.command), step.principal, clone(step.turn));

/** The result of a query of a simulated client, which has no principal. */
export const resultOfQuery = (machine: UnknownMachine, state: unknown, query: unknown): unknown =>
  machine.access?.query(state, clone(query), undefined) ??
  machine.query(runsInTransactions(machine) ? copyInitial(state) : state, clone(query));
