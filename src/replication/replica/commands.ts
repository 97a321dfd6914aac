import { assert, type NodeId } from "../../model/index.ts";
import { type CommandRun, commandsOf, type End, type Entry, type RunEnd } from "../entry.ts";
import type { CommandFailure } from "../outcome.ts";
import type { Refused } from "../service-messages.ts";
import { withEpoch } from "../timeline.ts";
import { beginEpoch } from "./epochs.ts";
import { endRestores } from "./operations.ts";
import type { Replica, ReplicaIO, Settings } from "./replica-options.ts";
import { entriesOf, executeEntry, type Sent, type Waiting, weightOf } from "./replica-state.ts";
import { answer, refuse, refuseRun, refuseSession } from "./replies.ts";

/** Refuses what waits for an entry that did not get into the log. */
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

/** Puts an entry into the log, if this replica leads. */
const propose = (s: Replica, io: ReplicaIO, settings: Settings, waiting: Waiting, entry: Entry): void => {
  if (s.role !== "leader") return refuseWaiting(s, io, waiting, "not leader", s.leader);
  beginEpoch(s, io, settings);
  const id = ++s.lastId;
  s.proposed.set(id, waiting);
  io.log.propose(id, entry);
};

/** A leader without disk space takes no commands. If another replica is to lead, clients are notified once it does. */
const refuseFull = (s: Replica, io: ReplicaIO, sent: Sent): void => {
  if (s.handsOver) s.seeking.add(sent.client);
  refuseRun(s, io, sent, s.handsOver ? "not leader" : "disk full", null);
};

/** Takes commands of a client. They wait until no more input is at hand. */
export const takeCommands = (
  s: Replica,
  io: ReplicaIO,
  { waitingMax }: Settings,
  client: number,
  run: CommandRun,
): void => {
  if (s.role !== "leader") return refuseRun(s, io, { client, run }, "not leader", s.leader);
  if (s.isFull) return refuseFull(s, io, { client, run });
  if (s.commands + run.count > waitingMax) return refuseRun(s, io, { client, run }, "overloaded", null);
  s.commands += run.count;
  s.sent.push({ client, run });
};

/** Commands that came together go into the log together. */
export const proposeCommands = (s: Replica, io: ReplicaIO, settings: Settings): void => {
  const { sent, timeMs } = s;
  if (sent.length === 0) return;
  s.sent = [];
  if (sent.length > 1) io.mark("a batch of commands");
  for (const some of entriesOf(sent)) {
    const entry = executeEntry(timeMs, some, settings.setting);
    propose(s, io, settings, { kind: "execute", sent: some, commands: weightOf(entry), term: 0 }, entry);
  }
};

/** Opens a session for a client. */
export const openSession = (s: Replica, io: ReplicaIO, settings: Settings, client: number, token: number): void => {
  if (s.proposed.size + s.waiting.size >= settings.waitingMax)
    return refuseSession(s, io, client, token, "overloaded", null);
  propose(s, io, settings, { kind: "open", client, token, term: 0 }, { kind: "open", timeMs: s.timeMs });
};

/** Ends a session; nothing waits for it. */
const endSession = (s: Replica, io: ReplicaIO, session: number): void =>
  io.log.propose(++s.lastId, { kind: "close", timeMs: s.timeMs, session });

/** A client leaves its session. */
export const closeSession = (s: Replica, io: ReplicaIO, settings: Settings, session: number): void => {
  if (s.role !== "leader") return;
  // Commands that were sent before are applied before.
  proposeCommands(s, io, settings);
  endSession(s, io, session);
};

/** Ends a silent session and asks for the new one again. False where there is none: the client is refused. */
const makeRoom = (s: Replica, io: ReplicaIO, settings: Settings, waiting: Waiting, end: End<unknown>): boolean => {
  if (waiting.kind !== "open" || end.kind !== "refused" || s.role !== "leader") return false;
  const session = end.silent.find((silent) => !s.closing.has(silent));
  if (session === undefined) return false;
  s.closing.add(session);
  endSession(s, io, session);
  openSession(s, io, settings, waiting.client, waiting.token);
  return true;
};

/** An entry of this leader is in the log. It may still be lost with its leader. */
export const onAppended = (s: Replica, id: number, index: number, term: number): void => {
  const waiting = s.proposed.get(id);
  if (waiting === undefined) return;
  s.proposed.delete(id);
  waiting.term = term;
  s.waiting.set(index, waiting);
};

/** An entry is committed: the state machine applies it. */
export const onCommitted = (s: Replica, io: ReplicaIO, index: number, term: number, entry: Entry | null): void => {
  assert(index === s.commit + 1, "committed entries arrive in order and without gaps");
  s.commit = index;
  s.applied = index;
  if (entry === null) return;
  // Only the leader writes its log, and clients that waited here were released when this replica stopped leading.
  assert((s.waiting.get(index)?.term ?? term) === term, `index ${index} holds what this leader did not put there`);
  s.timeMs = Math.max(s.timeMs, entry.timeMs);
  s.carriedMs = s.timeMs;
  s.committedMs = Math.max(s.committedMs, entry.timeMs);
  io.machine.apply(index, entry);
  if (entry.kind !== "epoch") return;
  s.timeline = withEpoch(s.timeline, entry);
  endRestores(s, io);
};

/** Tells the user of this replica what came of each command that was applied for the first time. */
const announce = (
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

/** The state machine has applied an entry: clients get their answers. */
export const onApplied = (
  s: Replica,
  io: ReplicaIO,
  settings: Settings,
  index: number,
  entry: Entry,
  end: End<unknown>,
): void => {
  if (settings.tells && entry.kind === "execute" && end.kind === "executed") announce(io, index, entry.runs, end.runs);
  const waiting = s.waiting.get(index);
  if (waiting !== undefined) {
    s.waiting.delete(index);
    s.commands -= waiting.kind === "execute" ? waiting.commands : 0;
    if (!makeRoom(s, io, settings, waiting, end)) answer(s, io, waiting, end, settings.commandsMax);
  }
  if (entry.kind === "close") s.closing.delete(entry.session);
};
