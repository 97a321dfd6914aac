import { assert } from "../../../model/index.ts";
import type { Principal } from "../access-control.ts";
import { withUrls } from "../client-urls.ts";
import {
  type CommandEnd,
  type CommandRun,
  commandsOf,
  type End,
  type Entry,
  isKnownEntry,
  type MemberAddress,
  type RunEnd,
} from "../entry.ts";
import type { CommandFailure } from "../outcome.ts";
import { plainBytes } from "../plain-bytes.ts";
import { isHashedAt } from "../replica/hash-reports.ts";
import {
  admit,
  type ClientSession,
  enterSession,
  expireSessions,
  openSession,
  silentSessions,
} from "../sessions/client-sessions.ts";
import { charge, defer } from "../sessions/throttle.ts";
import type { Turn } from "../state-machine.ts";
import { type Epoch, idOffsetMin, isPending, withEpoch } from "../timeline.ts";
import { heldPosition, wakeQueries } from "./answers.ts";
import { callMachine, machineFailed } from "./call-machine.ts";
import type { Applying, Host, HostIO, Settings } from "./host-options.ts";
import { configureMachine, executeCommand, turnAt } from "./machine-steps.ts";
import { passTime, reportDeadline } from "./machine-timers.ts";
import { isForeign, recordOwner } from "./session-owners.ts";
import { reportHash } from "./state-report.ts";
import { isAnswerTooLarge, type Meter, newMeter } from "./work.ts";

type Execute = Entry & { readonly kind: "execute" };

const isKeepAlive = (machine: Settings["machine"], io: HostIO, command: unknown): boolean => {
  const end = callMachine(machine, io, () => machine.isKeepAlive?.(command) === true);
  return end.kind === "answer" && end.answer;
};

/**
 * Applies one command, unless its session is throttled. `session` is null only if a test has injected a bug through the
 * rule `appliesUnknown`.
 */
const applyCommand = (
  s: Host,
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
  const applied = callMachine(machine, io, () => executeCommand(machine, s.data, command, principal, at));
  const work = at.meter?.spent || plainBytes(applied);
  if (isMetered) charge(session, work);
  // An oversized answer could be sent neither to the client nor, as part of a snapshot, to another replica.
  const end = isAnswerTooLarge(applied, work) ? machineFailed : applied;
  if (session !== null && rules.remembers()) session.ends.set(sequence, end);
  return end;
};

const allRefused = ({ count }: CommandRun, why: CommandFailure): RunEnd<unknown> => ({
  ends: new Array<CommandEnd<unknown>>(count).fill({ kind: "refused", why }),
  again: [],
});

/** Lets the state machine continue its unfinished work. Returns true if the work doesn't finish within this step. */
const pauses = (s: Host, { machine }: Settings, step: Meter): boolean => machine.proceed?.(s.data, step) === true;

/** Applies the rest of a run of consecutive commands from one session. Returns null if it pauses. */
const applyRun = (
  s: Host,
  io: HostIO,
  settings: Settings,
  applying: Applying,
  run: CommandRun,
  step: Meter,
): RunEnd<unknown> | null => {
  const { machine, limits, rules } = settings;
  const { index, entry, nowMs, place } = applying;
  if (applying.run === null && isForeign(s, settings, run.session, run.principal))
    return allRefused(run, "session expired");
  const session = applying.run === null ? enterSession(s.sessions, run, nowMs) : (s.sessions.get(run.session) ?? null);
  if (session === null && !rules.appliesUnknown()) return allRefused(run, "session expired");
  const commands = commandsOf<unknown>(run, machine.keepsNoBytes === true);
  if (commands === null) return allRefused(run, "malformed");
  applying.run ??= { ends: [], again: [] };
  const { ends, again } = applying.run;
  for (let at = ends.length; at < commands.length; at++) {
    const sequence = run.first + at;
    const admission = session === null ? null : admit(session, sequence, limits);
    if (admission?.kind === "again") {
      again.push(at);
      ends.push(admission.end);
    } else if (admission?.kind === "refused") ends.push(admission);
    else {
      const command = rules.resolve(commands[at], () => io.clock("monotonic"));
      const turn = turnAt(s, index, place + at, (entry as Execute).setting);
      ends.push(applyCommand(s, io, settings, session, sequence, command, turn, run.principal));
      if (pauses(s, settings, step)) return null;
    }
  }
  return applying.run;
};

const applyRuns = (s: Host, io: HostIO, settings: Settings, applying: Applying, step: Meter): End<unknown> | null => {
  const { runs } = applying.entry as Execute;
  while (applying.runs.length < runs.length) {
    const run = runs[applying.runs.length]!;
    const end = applyRun(s, io, settings, applying, run, step);
    if (end === null) return null;
    applying.runs.push(end);
    applying.run = null;
    applying.place += run.count;
  }
  return { kind: "executed", runs: applying.runs };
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

const endOf = (s: Host, settings: Settings, applying: Applying): End<unknown> => {
  const { index, entry } = applying;
  if (entry.kind === "open") return applyOpen(s, settings, applying, entry.principal);
  assert(isKnownEntry(entry), `entry ${index} is of a newer release: start this replica with the newest release`);
  configureMachine(settings.machine, s.data, entry, s);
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
  applying.end ??= entry.kind === "execute" ? applyRuns(s, io, settings, applying, step) : endOf(s, settings, applying);
  const { end } = applying;
  if (end === null || pauses(s, settings, step)) return false;
  if (end.kind === "executed") markRuns(io, end.runs);
  io.up.applied(index, entry, end);
  wakeQueries(s, io, settings, position);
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
  passTime(s, settings);
  const applying: Applying = { index, entry, nowMs, position, runs: [], run: null, place: 0, end: null };
  if (!advance(s, io, settings, applying)) s.applying = applying;
};
