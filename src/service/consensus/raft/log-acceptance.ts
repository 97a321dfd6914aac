import type { NodeId } from "../../../model/index.ts";
import { advanceCommit, advanceCommitWithEntries } from "./commitment.ts";
import { repairRequest } from "./damaged-files.ts";
import { endLack, entriesThatFit, lacksRoom } from "./full-follower.ts";
import { append, cutFrom, lastLogIndex, lastPossibleMatch, termAt } from "./log.ts";
import { onMatchInDoubt } from "./lost-entries.ts";
import type { AppendEntries, Entry } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import type { LogIndex } from "./replicated-log.ts";

/**
 * Confirms that the log matches the leader's up to `matchIndex`. The runtime delays this reply until the entries are
 * durable.
 */
const accept = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  to: NodeId,
  matchIndex: LogIndex,
  round: number,
): void => {
  if (settings.rules.acknowledgesEarly()) io.early(() => sayAccepted(s, io, to, matchIndex, round));
  else sayAccepted(s, io, to, matchIndex, round);
};

const sayAccepted = (s: RaftState, io: RaftIO, to: NodeId, matchIndex: LogIndex, round: number): void =>
  io.sessions.send(to, {
    kind: "AppendEntriesReply",
    term: s.currentTerm,
    success: true,
    matchIndex,
    hintIndex: 0,
    hintTerm: 0,
    round,
    ...repairRequest(s),
  });

/**
 * Rejects entries because the log doesn't match at `prevLogIndex`. The reply names the highest index that can still
 * match.
 */
const refuse = (s: RaftState, io: RaftIO, to: NodeId, m: AppendEntries<unknown>): void => {
  const { index, term } = lastPossibleMatch(s, io, m.prevLogIndex, m.prevLogTerm);
  io.sessions.send(to, {
    kind: "AppendEntriesReply",
    term: s.currentTerm,
    success: false,
    matchIndex: m.prevLogIndex,
    hintIndex: index,
    hintTerm: term,
    round: m.round,
  });
};

/**
 * Stores the leader's entries after `prevLogIndex`. Existing entries stay, and the log is only truncated at a conflict:
 * a late message with few entries must not remove entries that a later message brought. Returns the index of the
 * message's last entry that the log holds afterwards.
 */
const store = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  prevLogIndex: LogIndex,
  entries: readonly Entry<unknown>[],
): LogIndex => {
  const { rules } = settings;
  const last = lastLogIndex(io);
  let at = 0;
  while (at < entries.length && prevLogIndex + 1 + at <= last) {
    const index = prevLogIndex + 1 + at;
    if (index > s.lastIncludedIndex && rules.conflicts(termAt(s, io, index) ?? 0, entries[at]!.term)) {
      cutFrom(s, io, settings, index);
      break;
    }
    at++;
  }
  const end = at + entriesThatFit(s, io, settings, entries, at);
  for (; at < end; at++) append(s, io, entries[at]!);
  return prevLogIndex + end;
};

/** Entries from the leader, or a heartbeat. The sender is known to be the leader of the current term. */
export const onAppendEntries = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  leader: NodeId,
  m: AppendEntries<unknown>,
): void => {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit, round } = m;
  const { rules } = settings;
  // Below its snapshot a server no longer knows the terms. But those entries are committed, so they match.
  if (prevLogIndex < s.lastIncludedIndex && rules.matchesBelowSnapshot())
    return accept(s, io, settings, leader, s.commitIndex, round);
  if (termAt(s, io, prevLogIndex) !== prevLogTerm) {
    if (prevLogIndex <= lastLogIndex(io)) cutFrom(s, io, settings, Math.max(prevLogIndex, s.lastIncludedIndex + 1));
    // A follower without room confirms index 0, which is in every log. That answers the round without asking for
    // entries.
    return lacksRoom(s, io, settings) ? accept(s, io, settings, leader, 0, round) : refuse(s, io, leader, m);
  }
  const lastNew = store(s, io, settings, prevLogIndex, entries);
  if (s.lack !== undefined && lastNew >= leaderCommit && !lacksRoom(s, io, settings)) endLack(s, io);
  const commit = rules.followerCommit(leaderCommit, lastNew, lastLogIndex(io));
  if (commit > s.commitIndex) {
    if (entries.length > 0) advanceCommitWithEntries(s, io, settings, commit);
    else advanceCommit(s, io, settings, commit);
  }
  if (s.doubt !== undefined) onMatchInDoubt(s, io, settings, lastNew, leaderCommit);
  accept(s, io, settings, leader, lastNew, round);
};
