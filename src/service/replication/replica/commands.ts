import { assert, type NodeId } from "../../../model/index.ts";
import type { Principal } from "../access-control.ts";
import { withUrls } from "../client-urls.ts";
import { type CommandRun, commandsOf, type End, type Entry, type RunEnd } from "../entry.ts";
import type { CommandFailure } from "../outcome.ts";
import type { Refused } from "../service-messages.ts";
import { withEpoch } from "../timeline.ts";
import { admitWithoutSpace, takeAdmitted } from "./admission.ts";
import { beginEpoch } from "./epochs.ts";
import { endRestores } from "./operations.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { entriesOf, executeEntry, type Waiting, weightOf } from "./replica-state.ts";
import { answer, refuse, refuseRun, refuseSession } from "./replies.ts";
import { hasRoomForSession, lacksSpace } from "./space.ts";
import { adoptUrls } from "./url-records.ts";

/** Rejects the requests of an entry that was not appended to the log. */
export const refuseWaiting = (
  s: Replica,
  io: ReplicaIO,
  waiting: Waiting,
  why: Refused<CommandFailure>,
  leader: NodeId | null,
): void => {
  if (waiting.kind === "execute") s.commands -= waiting.commands;
  refuse(s, io, waiting, why, leader);
};

const propose = (s: Replica, io: ReplicaIO, settings: Settings, waiting: Waiting, entry: Entry): void => {
  if (s.role !== "leader") return refuseWaiting(s, io, waiting, "not leader", s.leader);
  beginEpoch(s, io, settings);
  const id = ++s.lastId;
  s.proposed.set(id, waiting);
  io.log.propose(id, entry);
};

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
  if (s.sent.length === 0) return;
  const { timeMs } = s;
  const sent = takeAdmitted(s, io, settings);
  if (sent.length > 1) io.mark("a batch of commands");
  for (const some of entriesOf(sent)) {
    const entry = executeEntry(timeMs, some, settings.setting);
    propose(s, io, settings, { kind: "execute", sent: some, commands: weightOf(entry), term: 0 }, entry);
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
  propose(
    s,
    io,
    settings,
    { kind: "open", client, token, term: 0, ...stamp },
    { kind: "open", timeMs: s.timeMs, ...stamp },
  );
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

/** Passes a committed entry to the state machine. */
export const onCommitted = (s: Replica, io: ReplicaIO, index: number, term: number, entry: Entry | null): void => {
  assert(index === s.commit + 1, "committed entries arrive in order and without gaps");
  s.commit = index;
  s.applied = index;
  if (entry === null) return;
  // A leader's entries are never overwritten, and `waiting` is cleared when the leader steps down.
  assert((s.waiting.get(index)?.term ?? term) === term, `entry ${index} is not the one that this leader proposed`);
  s.timeMs = Math.max(s.timeMs, entry.timeMs);
  s.carriedMs = s.timeMs;
  s.committedMs = Math.max(s.committedMs, entry.timeMs);
  if (entry.kind === "execute") s.executedMs = s.committedMs;
  io.machine.apply(index, entry);
  if (entry.kind === "urls") adoptUrls(s, io, withUrls(s.urls, entry.changed));
  if (entry.kind !== "epoch") return;
  s.timeline = withEpoch(s.timeline, entry);
  endRestores(s, io);
};

/** Emits `applied` for each command of an entry, except for duplicates and rejected commands. */
const emitApplied = (
  io: ReplicaIO,
  index: number,
  runs: readonly CommandRun[],
  ends: readonly RunEnd<unknown>[],
): void => {
  let place = 0;
  runs.forEach((run, at) => {
    const commands = commandsOf<unknown>(run) ?? [];
    const { ends: all, again } = ends[at]!;
    all.forEach((end, number) => {
      if (end.kind !== "refused" && !again.includes(number))
        io.up.applied(index, place + number, commands[number], end);
    });
    place += run.count;
  });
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
  if (settings.tells && entry.kind === "execute" && end.kind === "executed")
    emitApplied(io, index, entry.runs, end.runs);
  const waiting = s.waiting.get(index);
  if (waiting !== undefined) {
    s.waiting.delete(index);
    s.commands -= waiting.kind === "execute" ? waiting.commands : 0;
    if (!evictAndReopen(s, io, settings, waiting, end)) answer(s, io, waiting, end, settings.commandsMax);
  }
  if (entry.kind === "close") s.closing.delete(entry.session);
};
