import { assert } from "../../../model/index.ts";
import { decodeWithoutNegativeZero } from "../../../model/plain/decode.ts";
import type { Principal } from "../access-control.ts";
import { withUrls } from "../client-urls.ts";
import { commandsOf, type End, type Entry, isKnownEntry, type MemberAddress, type RunEnd } from "../entry.ts";
import { isHashedAt } from "../replica/hash-reports.ts";
import { expireSessions, openSession, type Remembered, silentSessions } from "../sessions/client-sessions.ts";
import type { Turn } from "../state-machine.ts";
import { type Epoch, idOffsetMin, isPending, withEpoch } from "../timeline.ts";
import { heldPosition, wakeQueries } from "./answers.ts";
import { applyBase, applyDecision, applyFreeze, postpone, thaw } from "./apply-decided.ts";
import { callMachine, machineFailed } from "./call-machine.ts";
import { allRefused, applyRuns, type Execution, noProgress } from "./command-runs.ts";
import { type Applying, type Host, type HostIO, isDecided, type Settings } from "./host-options.ts";
import { wakeLiveQueries } from "./live-queries.ts";
import { configureMachine, executeCommand } from "./machine-steps.ts";
import { passTime, reportDeadline } from "./machine-timers.ts";
import { holdsNegativeZero } from "./negative-zero.ts";
import { isForeign, recordOwner } from "./session-owners.ts";
import { reportHash } from "./state-report.ts";
import { type Meter, newMeter } from "./work.ts";

type Execute = Entry & { readonly kind: "execute" };

/** Lets the state machine continue its unfinished work. Returns true if the work doesn't finish within this step. */
const pauses = (s: Host, { machine }: Settings, step: Meter): boolean => machine.proceed?.(s.data, step) === true;

const executeDirectly = (
  s: Host,
  io: HostIO,
  { machine }: Settings,
  command: unknown,
  principal: Principal | undefined,
  turn: Turn,
): Remembered<unknown> => {
  const end = callMachine(machine, io, () => executeCommand(machine, s.data, command, principal, turn));
  const isRefused = end.kind === "answer" && machine.answersArePlain !== true && holdsNegativeZero(end.answer);
  return isRefused ? machineFailed : end;
};

/** Applies the rest of the commands of an entry. Returns null if it pauses. */
const execute = (s: Host, io: HostIO, settings: Settings, applying: Applying, step: Meter): End<unknown> | null => {
  const { index, nowMs } = applying;
  const { runs, setting } = applying.entry as Execute;
  // A leader logs no such entry once it knows of the base.
  if (isDecided(s)) return { kind: "executed", runs: runs.map((run) => allRefused(run, "overloaded")) };
  const { data, sessions, timeMs, timeline, urls } = s;
  const execution: Execution = {
    data,
    sessions,
    timeMs,
    timeline,
    urls,
    index,
    runs,
    setting,
    nowMs,
    commandsOf: (run) => commandsOf(run, settings.machine.keepsNoBytes === true, decodeWithoutNegativeZero),
    execute: (command, principal, turn) => executeDirectly(s, io, settings, command, principal, turn),
    pauses: () => pauses(s, settings, step),
  };
  return applyRuns(execution, io, settings, applying) ? { kind: "executed", runs: applying.runs } : null;
};

const setAddress = (addresses: Map<number, MemberAddress>, member: number, address: MemberAddress | null): void => {
  if (address === null) addresses.delete(member);
  else addresses.set(member, address);
};

const applyOpen = (s: Host, settings: Settings, { index, nowMs }: Applying, principal?: Principal): End<unknown> => {
  const { sessions, timeline } = s;
  const { limits } = settings;
  let session = (timeline?.idOffset ?? 0) + index;
  while (sessions.has(session)) session++;
  if (!openSession(sessions, session, nowMs, limits))
    return { kind: "refused", why: "too many sessions", silent: silentSessions(sessions, nowMs, limits) };
  recordOwner(s, settings, session, principal);
  return { kind: "opened", session };
};

const applyClose = (s: Host, settings: Settings, { session, principal }: Entry & { readonly kind: "close" }): void => {
  if (principal === undefined || !isForeign(s, settings, session, principal)) s.sessions.delete(session);
};

const applyEpoch = (s: Host, epoch: Epoch): void => {
  if (isPending(epoch.restore, s.timeline)) {
    // Drop the sessions that were opened before the first epoch. Their ids are sequential, so after a restore two
    // clients may hold the same id. Later sessions have random ids and can stay.
    for (const session of s.sessions.keys()) if (session < idOffsetMin) s.sessions.delete(session);
  }
  s.timeline = withEpoch(s.timeline, epoch);
};

const endOf = (s: Host, io: HostIO, settings: Settings, applying: Applying): End<unknown> => {
  const { index, entry, nowMs } = applying;
  if (entry.kind === "decision") return applyDecision(s, io, settings, entry, nowMs);
  if (entry.kind === "open") return applyOpen(s, settings, applying, entry.principal);
  assert(isKnownEntry(entry), `entry ${index} is of a newer release: start this replica with the newest release`);
  if (s.transactions === undefined) configureMachine(settings.machine, s.data, entry, s);
  else postpone(s, entry);
  if (entry.kind === "base") applyBase(s, io, entry);
  if (entry.kind === "epoch") applyEpoch(s, entry);
  if (entry.kind === "close") applyClose(s, settings, entry);
  if (entry.kind === "address") setAddress(s.addresses, entry.member, entry.address);
  if (entry.kind === "urls") s.urls = withUrls(s.urls, entry.changed);
  return { kind: "done" };
};

/** Sets coverage marks for rare outcomes. */
const markRuns = (io: HostIO, runs: readonly RunEnd<unknown>[]): void => {
  for (const { ends, again } of runs) {
    if (again.length > 0) io.mark("a command comes again");
    const [first] = ends;
    // An expired session rejects the whole run, so the first outcome is enough.
    if (first?.kind === "refused" && first.why === "session expired") io.mark("a command of an expired session");
  }
};

const mayChangeState = ({ transactions }: Host, entry: Entry): boolean =>
  transactions === undefined || (entry.kind === "decision" ? entry.changes.length > 0 : entry.kind === "base");

/** After these entries, the slices of an unfinished base are of no use. */
const endsBase: readonly Entry["kind"][] = ["execute", "pass", "epoch", "enable", "decision"];

/** Settles whether this entry, and the following ones, run the state machine's code. */
const chooseMode = (s: Host, io: HostIO, settings: Settings, entry: Entry): void => {
  if (entry.kind === "freeze") return applyFreeze(s, io, settings, entry.machine);
  if (s.transactions === undefined) return;
  if (endsBase.includes(entry.kind)) delete s.base;
  if (!isDecided(s) && (entry.kind === "execute" || entry.kind === "pass")) thaw(s, io, settings);
};

/**
 * After this much work in the state machine's `proceed`, the entry pauses and the replica yields to messages and
 * timers.
 */
const stepWorkMax = 1_048_576;

/** Applies the rest of an entry. Returns false if it pauses. */
const advance = (s: Host, io: HostIO, settings: Settings, applying: Applying): boolean => {
  const { index, entry, position } = applying;
  const step = newMeter(stepWorkMax);
  if (pauses(s, settings, step)) return false;
  applying.end ??=
    entry.kind === "execute" ? execute(s, io, settings, applying, step) : endOf(s, io, settings, applying);
  const { end } = applying;
  if (end === null || pauses(s, settings, step)) return false;
  if (end.kind === "executed") markRuns(io, end.runs);
  io.up.applied(index, entry, end);
  wakeQueries(s, io, settings, position);
  if (s.live !== undefined && mayChangeState(s, entry)) wakeLiveQueries(s, io);
  if (entry.kind === "address") io.up.addresses(new Map(s.addresses));
  reportDeadline(s, io, settings);
  if (isHashedAt(index, settings.hashEvery)) reportHash(s, io, settings);
  return true;
};

/** Continues with an entry that has paused. */
export const resumeApplying = (s: Host, io: HostIO, settings: Settings): void => {
  if (advance(s, io, settings, s.applying!)) delete s.applying;
};

/** Applies the next entry of the log. If that pauses, it is left in `s.applying`. */
export const apply = (s: Host, io: HostIO, settings: Settings, index: number, entry: Entry): void => {
  const { limits, rules } = settings;
  assert(index > s.index, "entries are applied in the order of the log");
  assert(s.incoming === null, "no entry is applied while a snapshot is being restored");
  s.index = index;
  s.timeMs = Math.max(s.timeMs, entry.timeMs);
  const nowMs = rules.sessionTime(s.timeMs, () => io.clock("monotonic"));
  if (expireSessions(s.sessions, nowMs, limits) > 0) io.mark("a session expires");
  const position = heldPosition(s, settings);
  chooseMode(s, io, settings, entry);
  if (s.transactions === undefined) passTime(s, settings);
  const applying: Applying = { index, entry, nowMs, position, ...noProgress(), end: null };
  if (!advance(s, io, settings, applying)) s.applying = applying;
};
