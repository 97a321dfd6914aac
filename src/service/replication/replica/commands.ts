import { assert } from "../../../model/index.ts";
import type { Principal } from "../access-control.ts";
import { withUrls } from "../client-urls.ts";
import { effectsOf } from "../effects.ts";
import type { CommandRun, End, Entry } from "../entry.ts";
import { withEpoch } from "../timeline.ts";
import { admitWithoutSpace, takeAdmitted } from "./admission.ts";
import { decideNext } from "./deciding.ts";
import { beginEpoch } from "./epochs.ts";
import { endRestores } from "./operations.ts";
import { answerBatch, propose } from "./proposals.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { entriesOf, executeEntry, type Waiting, weightOf } from "./replica-state.ts";
import { answerOpen, refuseRun, refuseSession } from "./replies.ts";
import { hasRoomForSession, lacksSpace } from "./space.ts";
import { adoptUrls } from "./url-records.ts";

/** Queues a client's commands for the next batch. */
export const queueCommands = (s: Replica, io: ReplicaIO, settings: Settings, client: number, run: CommandRun): void => {
  if (s.role !== "leader") return refuseRun(s, io, { client, run }, "not leader", s.leader);
  if (lacksSpace(s) && !admitWithoutSpace(s, io, settings, { client, run })) return;
  if (s.commands + run.count > settings.waitingMax) return refuseRun(s, io, { client, run }, "overloaded", null);
  s.commands += run.count;
  s.sent.push({ client, run });
};

/** Proposes the queued commands, in as few entries as their size allows. */
export const proposeCommands = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  if (decideNext(s, io, settings) || s.sent.length === 0) return;
  const { timeMs } = s;
  const sent = takeAdmitted(s, io, settings);
  if (sent.length > 1) io.mark("a batch of commands");
  for (const some of entriesOf(sent)) {
    const entry = executeEntry(timeMs, some, settings.setting);
    beginEpoch(s, io, settings);
    propose(s, io, { kind: "execute", sent: some, commands: weightOf(entry), term: 0 }, entry);
  }
};

export const openSession = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  client: number,
  token: number,
  principal?: Principal,
): void => {
  if (s.proposed.size + s.waiting.size >= settings.waitingMax)
    return refuseSession(s, io, client, token, "overloaded", null);
  if (s.role === "leader" && !hasRoomForSession(s, io)) return refuseSession(s, io, client, token, "disk full", null);
  const stamp = principal !== undefined && { principal };
  beginEpoch(s, io, settings);
  propose(s, io, { kind: "open", client, token, term: 0, ...stamp }, { kind: "open", timeMs: s.timeMs, ...stamp });
};

/** Proposes closing a session. No client gets a reply. */
const endSession = (s: Replica, io: ReplicaIO, session: number, principal?: Principal): void =>
  io.log.propose(++s.lastId, {
    kind: "close",
    timeMs: s.timeMs,
    session,
    ...(principal !== undefined && { principal }),
  });

/** Closes a session at its client's request. */
export const closeSession = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  session: number,
  principal?: Principal,
): void => {
  if (s.role !== "leader" || !hasRoomForSession(s, io)) return;
  // Queued commands must be logged before their session closes.
  proposeCommands(s, io, settings);
  if (s.sent.every(({ run }) => run.session !== session)) endSession(s, io, session, principal);
};

/** The sessions with commands that this leader has accepted, and not yet applied. */
const busySessions = ({ sent, proposed, waiting }: Replica): ReadonlySet<number> => {
  const inLog = [...proposed.values(), ...waiting.values()].flatMap((one) => (one.kind === "execute" ? one.sent : []));
  return new Set([...sent, ...inLog].map(({ run }) => run.session));
};

/**
 * Called when a client's new session was rejected because the table is full. Evicts an idle session and tries to open
 * the new one again. Returns false if no session can be evicted.
 */
const evictAndReopen = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  waiting: Waiting,
  end: End<unknown>,
): boolean => {
  if (waiting.kind !== "open" || end.kind !== "refused" || s.role !== "leader") return false;
  const candidates = end.silent.filter((silent) => !s.closing.has(silent));
  if (candidates.length === 0) return false;
  // The state machine doesn't know yet that these sessions are active again.
  const busy = busySessions(s);
  const session = candidates.find((silent) => !busy.has(silent));
  if (session === undefined) return false;
  s.closing.add(session);
  endSession(s, io, session);
  openSession(s, io, settings, waiting.client, waiting.token, waiting.principal);
  return true;
};

/**
 * Records the index at which the leader's log has appended a proposal. The entry may still be lost if the leader
 * changes.
 */
export const onAppended = (s: Replica, id: number, index: number, term: number): void => {
  const waiting = s.proposed.get(id);
  if (waiting === undefined) return;
  s.proposed.delete(id);
  waiting.term = term;
  s.waiting.set(index, waiting);
};

const noteForDeciding = (s: Replica, term: number, { kind }: Entry): void => {
  if (kind === "execute") s.hasExecuted = true;
  // The state machine will report this too, but a query could overtake that report.
  if (kind === "freeze") s.mode ??= { version: null, holdsQueries: true };
  if (s.deciding === undefined || term !== s.term) return;
  if (kind === "epoch") s.deciding.hasEpoch = true;
  if (kind === "epoch" || kind === "enable") s.deciding.isDue = true;
};

/** Passes a committed entry to the state machine. */
export const onCommitted = (s: Replica, io: ReplicaIO, index: number, term: number, entry: Entry | null): void => {
  assert(index === s.commit + 1, "committed entries arrive in order and without gaps");
  s.commit = index;
  s.applied = index;
  if (entry === null) return;
  // A leader's entries are never overwritten, and `waiting` is cleared when the leader steps down.
  assert((s.waiting.get(index)?.term ?? term) === term, `entry ${index} is not the one that this leader proposed`);
  s.timeMs = Math.max(s.timeMs, entry.timeMs);
  // Once there are decisions, other entries no longer run the state machine's timers.
  if (s.mode === undefined || entry.kind === "decision" || entry.kind === "pass") s.carriedMs = s.timeMs;
  s.committedMs = Math.max(s.committedMs, entry.timeMs);
  if (entry.kind === "execute" || (entry.kind === "decision" && entry.runs.length > 0)) s.executedMs = s.committedMs;
  noteForDeciding(s, term, entry);
  io.machine.apply(index, entry);
  if (entry.kind === "urls") adoptUrls(s, io, withUrls(s.urls, entry.changed));
  if (entry.kind !== "epoch") return;
  s.timeline = withEpoch(s.timeline, entry);
  endRestores(s, io);
};

/** Emits `applied` for each command of an entry, except for duplicates and rejected commands. */
const emitApplied = (io: ReplicaIO, index: number, entry: Entry, end: End<unknown>): void => {
  for (const { place, command, end: outcome } of effectsOf(entry, end)) io.up.applied(index, place, command, outcome);
};

/** Replies to the clients of an entry that the state machine has applied. */
export const onApplied = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  index: number,
  entry: Entry,
  end: End<unknown>,
): void => {
  if (settings.tells) emitApplied(io, index, entry, end);
  const waiting = s.waiting.get(index);
  if (waiting !== undefined) {
    s.waiting.delete(index);
    if (waiting.kind === "execute") answerBatch(s, io, waiting, end);
    else if (!evictAndReopen(s, io, settings, waiting, end)) answerOpen(s, io, waiting, end, settings.commandsMax);
  }
  if (entry.kind === "close") s.closing.delete(entry.session);
};
