/* Every replica's half of transactions: applies `freeze`, bases and decisions. Only `thaw` runs user code. */
import type { CommandEnd, End, Entry, RunEnd } from "../entry.ts";
import { type ClientSession, enterSession } from "../sessions/client-sessions.ts";
import { applyChanges, type ChangeListener, handlesOf, noHandles } from "../transactions/changes.ts";
import type { BaseSlice, DecidedRun, Decision, Transactions } from "../transactions/decision.ts";
import { buildWithDraft, mirror } from "../transactions/draft.ts";
import { preserve } from "../transactions/state-view.ts";
import type { Host, HostIO, Settings } from "./host-options.ts";
import { owedAfter, payOwed } from "./machine-steps.ts";
import { never } from "./machine-timers.ts";
import { SnapshotVersionError } from "./service-snapshot.ts";

/** Tells the replica how the state may be used from now on. */
export const reportMode = ({ transactions }: Host, io: HostIO): void =>
  io.up.mode!(transactions ? { version: transactions.version, holdsQueries: transactions.isNew === true } : null);

export const applyFreeze = (s: Host, io: HostIO, { machine, isTransactional }: Settings, name: string): void => {
  if (name !== machine.name || !isTransactional)
    throw new SnapshotVersionError(
      `the log is of the state machine ${name}, which runs in transactions; this replica runs ${machine.name}` +
        `${isTransactional ? "" : ", which does not"}: start it with the program that the other replicas run`,
    );
  if (s.transactions !== undefined) return;
  s.transactions = { serial: s.index, version: null, dueMs: never, isNew: true };
  reportMode(s, io);
};

/** A leader has given up the first base, and lets replicas execute commands again. */
export const thaw = (s: Host, io: HostIO, { machine }: Settings): void => {
  const { owed } = s.transactions!;
  delete s.transactions;
  if (owed !== undefined) payOwed(machine, s.data, owed, s.timeMs);
  reportMode(s, io);
};

/** Leaves to the next decision what an epoch or an `enable` asks for. The timeline must not include the entry yet. */
export const postpone = (s: Host, entry: Entry): void => {
  if (entry.kind !== "epoch" && entry.kind !== "enable") return;
  const owed = owedAfter(s.transactions!.owed, entry, s.timeline);
  s.transactions = { ...s.transactions!, serial: s.index, ...(owed && { owed }) };
};

export const applyBase = (s: Host, io: HostIO, { after, number, changes, version, isLast }: BaseSlice): void => {
  if (after !== s.transactions?.serial) return;
  if (number === 0) s.base = { handles: noHandles(), slices: 0 };
  if (number !== s.base?.slices) return;
  buildWithDraft(s.base.handles, changes);
  s.base.slices++;
  if (!isLast) return;
  s.data = s.base.handles.found[0];
  s.transactions = { ...s.transactions, serial: s.index, version };
  delete s.base;
  delete s.baseFault;
  delete s.savingFault;
  delete s.passTimeFault;
  delete s.dueMsFault;
  io.mark("a base");
  reportMode(s, io);
};

const listenerOf = ({ taking, backups, hashing }: Host): ChangeListener => {
  const views = [taking?.view, hashing?.view];
  for (const backup of backups?.values() ?? []) views.push(backup.view);
  const before = (container: object): void => {
    for (const view of views) if (view !== undefined) preserve(view, container);
  };
  return { before, after: mirror };
};

const expired: CommandEnd<unknown> = { kind: "refused", why: "session expired" };

/** The outcomes are final, even if the session has closed since the decision was made. */
const recordRun = (
  session: ClientSession<unknown> | null,
  { rules }: Settings,
  { first, throttle }: DecidedRun,
  logged: Decision["ends"],
): RunEnd<unknown> => {
  const again: number[] = [];
  const ends = logged.map((end, at) => {
    if (end === null) again.push(at);
    else if (end.kind !== "refused" && rules.remembers()) session?.ends.set(first + at, end);
    return end ?? session?.ends.get(first + at) ?? expired;
  });
  if (session !== null && throttle !== undefined) session.throttle = throttle;
  return { ends, again };
};

const afterDecision = (index: number, { owed }: Transactions, { version, dueMs, fault, owes }: Decision) => ({
  serial: index,
  version,
  dueMs,
  ...(fault !== undefined && { fault }),
  ...(owes && owed && { owed }),
});

/** A decision that was made on another state has no effect, and no outcomes. Its leader then decides again. */
export const applyDecision = (
  s: Host,
  io: HostIO,
  settings: Settings,
  decision: Decision,
  nowMs: number,
): End<unknown> => {
  const before = s.transactions;
  if (before === undefined || decision.after !== before.serial) return { kind: "executed", runs: [] };
  applyChanges(handlesOf(s.data as object), decision.changes, listenerOf(s));
  delete s.baseFault;
  s.transactions = afterDecision(s.index, before, decision);
  if (before.isNew === true || before.version !== decision.version) reportMode(s, io);
  let place = 0;
  const runs = decision.runs.map((run) => {
    place += run.count;
    const logged = decision.ends.slice(place - run.count, place);
    return recordRun(enterSession(s.sessions, run, nowMs), settings, run, logged);
  });
  return { kind: "executed", runs };
};
