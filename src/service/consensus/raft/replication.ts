import { assert, type NodeId } from "../../../model/index.ts";
import { advanceCommit } from "./commitment.ts";
import { onRepairRequest } from "./damaged-files.ts";
import { handOver } from "./leadership-transfer.ts";
import { configurationOfServer, lastLogIndex, lastPossibleMatch, termAt } from "./log.ts";
import { continueChange } from "./membership.ts";
import type { AppendEntriesReply, Entry } from "./messages.ts";
import { clearInflight, freeInflight, probe, replicate } from "./progress.ts";
import type { Settings } from "./raft-options.ts";
import type { Leading, Progress, RaftIO, RaftState } from "./raft-state.ts";
import { confirmReads, openRound, renewLease } from "./read-index.ts";
import type { LogIndex } from "./replicated-log.ts";
import { beginTransfer, sendChunks } from "./snapshot-sending.ts";

/** Entries for one message, shared by followers at the same index. */
interface Pack {
  readonly from: LogIndex;
  readonly entries: readonly Entry<unknown>[];
  readonly bytes: number;
}

const bytesOfEntry = (entry: Entry<unknown>, { bytesOf }: Settings): number =>
  entry.kind === "command" ? bytesOf(entry.command) : 1;

/** The next entries that fit into a message, without gaps. A single entry that is too large is sent alone. */
const pack = (io: RaftIO, settings: Settings, from: LogIndex): Pack => {
  const { entriesPerMessageMax, bytesPerMessageMax, rules } = settings;
  const log = io.disk.entries;
  const end = log.end;
  const entries: Entry<unknown>[] = [];
  let bytes = 0;
  for (let index = from; index < end && entries.length < entriesPerMessageMax; index++) {
    const entry = log.at(index);
    const size = bytesOfEntry(entry, settings);
    const isFull = entries.length > 0 && bytes + size > bytesPerMessageMax;
    if (isFull && !rules.packsOn(isFull)) break;
    if (isFull) continue;
    entries.push(entry);
    bytes += size;
  }
  return { from, entries, bytes };
};

const nothing: readonly Entry<unknown>[] = [];

const sendEntries = (
  s: RaftState,
  io: RaftIO,
  { repairs }: Settings,
  leading: Leading,
  progress: Progress,
  prevLogIndex: LogIndex,
  prevLogTerm: number,
  entries: readonly Entry<unknown>[],
): void => {
  // A follower that has lost entries may end its doubt at any message that matches its log. It must then have all
  // entries for which this leader still counts it. A message that ends at index 0 ends no doubt.
  const lastIndex = prevLogIndex + entries.length;
  assert(
    repairs === null || lastIndex === 0 || lastIndex >= progress.matchIndex,
    "a leader sends nothing that ends below the match index",
  );
  progress.heartbeatDue = false;
  progress.commitSent = s.commitIndex;
  progress.roundSent = leading.round;
  io.sessions.send(progress.node, {
    kind: "AppendEntries",
    term: s.currentTerm,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: s.commitIndex,
    round: leading.round,
  });
};

/** Sends a message without entries: a new commit index, a round, or a heartbeat that is due. */
const sendHeartbeat = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading, progress: Progress): void => {
  const prevLogIndex = progress.phase === "snapshot" ? 0 : progress.nextIndex - 1;
  const prevLogTerm = termAt(s, io, prevLogIndex);
  // The follower's next entries were discarded, so it needs a snapshot. Stop waiting for replies to messages in flight:
  // if such a message were lost without a rejection or an end of the session, the snapshot would be delayed forever.
  if (prevLogTerm === null && progress.phase === "replicate") probe(progress, progress.matchIndex + 1);
  // Index 0 is in every log: if the follower needs a snapshot, the message only announces the leader.
  if (prevLogTerm === null || progress.phase === "snapshot")
    sendEntries(s, io, settings, leading, progress, 0, 0, nothing);
  else sendEntries(s, io, settings, leading, progress, prevLogIndex, prevLogTerm, nothing);
};

/** Whether more messages may be in flight to a follower. */
const hasRoom = (progress: Progress, settings: Settings): boolean =>
  progress.phase === "probe"
    ? !progress.awaits
    : progress.inflight.length < settings.inflightMessagesMax && progress.inflightBytes < settings.inflightBytesMax;

/** Sends a follower its missing entries, up to the in-flight limit. Returns the last pack. */
const sendLog = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  leading: Leading,
  progress: Progress,
  shared: Pack | null,
): Pack | null => {
  assert(
    progress.phase !== "replicate" || progress.matchIndex < progress.nextIndex,
    "replication continues above the match index",
  );
  let last = shared;
  while (progress.nextIndex <= lastLogIndex(io) && hasRoom(progress, settings)) {
    const prevLogIndex = progress.nextIndex - 1;
    const prevLogTerm = termAt(s, io, prevLogIndex);
    if (prevLogTerm === null) {
      beginTransfer(s, io, progress);
      break;
    }
    if (last === null || last.from !== progress.nextIndex) last = pack(io, settings, progress.nextIndex);
    const { entries, bytes } = last;
    sendEntries(s, io, settings, leading, progress, prevLogIndex, prevLogTerm, entries);
    if (progress.phase === "probe") {
      progress.awaits = true;
      break;
    }
    progress.nextIndex += entries.length;
    progress.inflight.push({ lastIndex: progress.nextIndex - 1, bytes });
    progress.inflightBytes += bytes;
  }
  return last;
};

/** Whether a new commit index can wait for the next entries. */
const awaitsEntries = (io: RaftIO, { commitPatienceMs }: Settings, leading: Leading): boolean => {
  if (commitPatienceMs === 0 || leading.commitNews === "due") return false;
  if (commitPatienceMs === null) return true;
  if (leading.commitNews === "none") io.timers.commit.set(commitPatienceMs);
  leading.commitNews = "waits";
  return true;
};

/** A new commit index has waited long enough for entries. */
export const onCommitPatience = (s: RaftState): void => {
  if (s.leading !== null) s.leading.commitNews = "due";
};

/** Sends log, commit index and round to every member, up to its in-flight limit. */
const sendToAll = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  let shared: Pack | null = null;
  for (const progress of leading.progress) {
    if (progress === null) continue;
    if (progress.phase !== "snapshot") shared = sendLog(s, io, settings, leading, progress, shared);
    if (progress.phase === "snapshot") sendChunks(s, io, settings, progress);
    const hasNews = progress.commitSent < s.commitIndex && progress.phase !== "snapshot" && !progress.awaits;
    const owesCommit = hasNews && !awaitsEntries(io, settings, leading);
    if (progress.heartbeatDue || owesCommit || progress.roundSent < leading.round)
      sendHeartbeat(s, io, settings, leading, progress);
  }
  if (leading.commitNews === "due") leading.commitNews = "none";
};

/** Requests a notification when the appended entries are durable. If the disk takes too long, the leader steps down. */
const askStored = (s: RaftState, io: RaftIO, { diskPatienceMs }: Settings, leading: Leading): void => {
  const last = lastLogIndex(io);
  if (last <= leading.storeAsked) return;
  if (leading.storeAsked <= s.storedIndex) io.timers.disk.set(diskPatienceMs);
  leading.storeAsked = last;
  io.whenDurable.stored(s.currentTerm, last);
};

/**
 * No more input is available, so everything collected is sent together. Entries are sent while the local disk still
 * writes them (10.2.1 of the dissertation): the leader counts itself only afterwards.
 */
export const flush = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { leading } = s;
  if (leading === null) return;
  openRound(s, io, settings, leading);
  io.early(() => sendToAll(s, io, settings, leading));
  askStored(s, io, settings, leading);
};

/** Whether there is nothing to send to a follower. False for a follower that is receiving a snapshot. */
const isUpToDate = (
  s: RaftState,
  settings: Settings,
  leading: Leading,
  progress: Progress,
  lastIndex: LogIndex,
): boolean => {
  if (progress.heartbeatDue || progress.phase === "snapshot" || progress.roundSent < leading.round) return false;
  if (progress.nextIndex <= lastIndex && hasRoom(progress, settings)) return false;
  const mayWait = settings.commitPatienceMs === null || leading.commitNews === "waits";
  return progress.commitSent >= s.commitIndex || progress.awaits || mayWait;
};

/** Whether `flush` would do nothing: always for followers, and for a leader after most replies. */
export const hasNothingToSend = (s: RaftState, io: RaftIO, settings: Settings): boolean => {
  const { leading } = s;
  if (leading === null) return true;
  const { queuedIds, queuedRemote, commitNews, progress } = leading;
  const lastIndex = lastLogIndex(io);
  if (queuedIds.length > 0 || queuedRemote.length > 0 || commitNews === "due" || lastIndex > leading.storeAsked)
    return false;
  for (const one of progress) if (one !== null && !isUpToDate(s, settings, leading, one, lastIndex)) return false;
  return true;
};

/** The index up to which the leader counts its own log. */
const matchIndexOf = (
  s: RaftState,
  io: RaftIO,
  { rules }: Settings,
  leading: Leading,
): ((node: NodeId) => LogIndex) => {
  const own = rules.countsItself(s.storedIndex, lastLogIndex(io));
  return (node: NodeId): LogIndex => (node === io.self ? own : (leading.progress[node]?.matchIndex ?? 0));
};

/**
 * Commits entries stored by enough voters. Only entries of the current term are counted; earlier ones are committed
 * with them.
 */
const commitByCounting = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  const { rules } = settings;
  const held = rules.heldByQuorum(configurationOfServer(s), matchIndexOf(s, io, settings, leading));
  if (held <= s.commitIndex) return;
  const term = termAt(s, io, held);
  if (term === null || !rules.mayCommit(term, s.currentTerm)) return;
  advanceCommit(s, io, settings, held);
};

/** The local log is durable up to an index. */
export const onStored = (s: RaftState, io: RaftIO, settings: Settings, term: number, index: LogIndex): void => {
  const { leading } = s;
  if (leading === null || !settings.rules.countsStored(term, s.currentTerm))
    return io.note("stored in an earlier term");
  assert(index <= lastLogIndex(io), "a leader's durable index lies within its log");
  s.storedIndex = settings.rules.storedAfter(s.storedIndex, index);
  if (s.storedIndex >= leading.storeAsked) io.timers.disk.cancel();
  else io.timers.disk.set(settings.diskPatienceMs);
  commitByCounting(s, io, settings, leading);
};

const onMatch = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  leading: Leading,
  progress: Progress,
  index: LogIndex,
) => {
  if (progress.phase !== "replicate") {
    if (index < progress.matchIndex) return;
    progress.matchIndex = index;
    // A snapshot is being sent, and the log doesn't reach back to the follower's position yet.
    if (progress.phase === "snapshot" && index < (progress.transfer?.snapshot.head.lastIncludedIndex ?? 0)) return;
    if (progress.phase === "snapshot" && progress.needsSnapshot !== undefined) return;
    replicate(progress);
    // A repair may have begun with a full window. No reply would ever free it, since no entries could be sent.
    if (!hasRoom(progress, settings)) clearInflight(progress);
  } else {
    // Index 0 means that the follower has no room for the entries in flight. The leader has discarded them by now, so
    // it falls back to a snapshot, which may be smaller.
    if (index === 0 && s.keptBytes !== undefined && termAt(s, io, progress.matchIndex) === null)
      return probe(progress, progress.matchIndex + 1);
    if (index <= progress.matchIndex) return;
    progress.matchIndex = index;
    if (progress.nextIndex <= index) progress.nextIndex = index + 1;
    freeInflight(progress, index);
  }
  // The follower has caught up after its snapshot. From here on, the leader keeps no more log for it than for any other
  // follower.
  if (progress.installs !== undefined && index >= s.commitIndex) delete progress.installs;
  if (index > s.commitIndex) commitByCounting(s, io, settings, leading);
  if (leading.change !== null) continueChange(s, io, settings, leading);
  if (leading.transfer !== null) handOver(s, io, settings, leading);
};

const onRefusal = (
  s: RaftState,
  io: RaftIO,
  { rules, repairs }: Settings,
  progress: Progress,
  reply: AppendEntriesReply,
): void => {
  const { matchIndex: refused, hintIndex, hintTerm } = reply;
  const isLate = progress.phase === "probe" ? refused !== progress.nextIndex - 1 : refused <= progress.matchIndex;
  if (isLate || progress.phase === "snapshot") return io.note("a late refusal", refused);
  // Within a session replies arrive in order, so a follower that rejects entries it has confirmed must have lost them.
  // On links that reorder messages, the rejection may just be old, and then the entries are sent again needlessly.
  if (refused <= progress.matchIndex && rules.resendsLost()) {
    progress.matchIndex = 0;
    if (repairs !== null) io.up.entriesLost?.(progress.node);
  }
  const { index } = lastPossibleMatch(s, io, hintIndex, hintTerm);
  probe(progress, Math.max(1, rules.nextAfterRefusal(index, progress.matchIndex, progress.nextIndex)));
};

/** A follower answered. */
export const onAppendEntriesReply = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  from: NodeId,
  reply: AppendEntriesReply,
): void => {
  const { leading } = s;
  const progress = leading?.progress[from];
  if (leading === null || progress === undefined || progress === null)
    return io.note("a reply to no pending request", from);
  progress.isActive = true;
  if (reply.success) onRepairRequest(progress, reply);
  if (reply.success) onMatch(s, io, settings, leading, progress, reply.matchIndex);
  else onRefusal(s, io, settings, progress, reply);
  if (reply.round <= progress.roundAcknowledged) return;
  progress.roundAcknowledged = reply.round;
  confirmReads(s, io, settings);
  if (s.leading?.change?.proof !== undefined) continueChange(s, io, settings, leading);
};

/** Messages of an ended session may be lost. In a new session, the leader restarts from the last known match. */
export const onSession = (s: RaftState, peer: NodeId): void => {
  const progress = s.leading?.progress[peer];
  if (progress === undefined || progress === null) return;
  // Try the oldest kept entries before a snapshot: the follower may have more entries than it has confirmed, and no
  // room for a snapshot.
  const oldest = s.keptBytes === undefined ? 0 : s.forgotten.index;
  if (progress.transfer !== null) progress.transfer.next = progress.transfer.acknowledged;
  else probe(progress, Math.max(progress.matchIndex, oldest) + 1);
};

/** Sends heartbeats to the followers, and retries unanswered messages. */
export const onHeartbeat = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { leading } = s;
  if (leading === null) return;
  io.timers.heartbeat.set(settings.heartbeatMs);
  renewLease(io, settings, leading);
  for (const progress of leading.progress) {
    if (progress === null) continue;
    progress.heartbeatDue = true;
    progress.awaits = false;
    const { transfer } = progress;
    if (transfer === null) continue;
    if (transfer.acknowledged === transfer.acknowledgedBefore) transfer.next = transfer.acknowledged;
    transfer.acknowledgedBefore = transfer.acknowledged;
  }
};
