// Checks that a message changes its receiver only in the ways that Raft allows.
import { ensure, ensureEqual } from "../../../../../test/support/for-seeds.ts";
import { hashPlain53 } from "../../../../model/index.ts";
import { isVoter } from "../configuration.ts";
import { configurationOfServer, endOfLog } from "../log.ts";
import type { AppendEntriesReply, InstallSnapshotReply, RequestVote, RequestVoteReply } from "../messages.ts";
import type { Progress } from "../raft-state.ts";
import type { Message, Server } from "./step-checks.ts";

/** Delivers the message, and returns the receiver's replies. */
type Deliver = () => readonly Message[];

const timersOf = ({ node }: Server) => ["election", "silence"].map((name) => node.timerNamed(name)?.dueMs ?? null);

const expectNoEffect = (server: Server, deliver: Deliver, what: string): void => {
  const before = [hashPlain53(server.s), timersOf(server)];
  deliver();
  ensureEqual([hashPlain53(server.s), timersOf(server)], before, `state and timers after ${what}`);
};

const expectVote = (server: Server, from: number, m: RequestVote, deliver: Deliver): void => {
  const { s, io } = server;
  const { currentTerm, votedFor, isLoyal, role } = s;
  const own = endOfLog(s, io);
  const timers = timersOf(server);
  const isPreVote = m.kind === "RequestPreVote";
  const isFree = m.term > currentTerm || (!isPreVote && (votedFor ?? from) === from);
  const isUpToDate = (m.lastLogTerm - own.term || m.lastLogIndex - own.index) >= 0;
  const isHeard = m.isTransfer || !isLoyal;
  const grants = isFree && isUpToDate && isHeard;
  const isGranted = deliver().some((reply) => "voteGranted" in reply && reply.voteGranted);
  ensureEqual(isGranted, grants, "the vote");
  const term = isPreVote || !isHeard ? currentTerm : m.term;
  const vote = grants && !isPreVote ? from : term > currentTerm ? null : votedFor;
  ensureEqual([s.currentTerm, s.votedFor], [term, vote], "term and vote");
  if (role === "follower" && (isPreVote || !grants)) ensureEqual(timersOf(server), timers, "timers without a vote");
};

const isAwaited = ({ s }: Server, from: number, { kind, term, voteGranted }: RequestVoteReply): boolean =>
  voteGranted &&
  !s.votesGranted.includes(from) &&
  (kind === "RequestVoteReply" ? s.role === "candidate" : s.role === "pre-candidate" && term === s.currentTerm + 1);

const isOfTransfer = ({ s }: Server, from: number, { lastIncludedIndex, checksum }: InstallSnapshotReply): boolean => {
  const head = s.leading?.progress[from]?.transfer?.snapshot.head;
  return head?.lastIncludedIndex === lastIncludedIndex && head.checksum === checksum;
};

const isOutdated = ({ phase, nextIndex, matchIndex, transfer }: Progress, reply: AppendEntriesReply): boolean => {
  if (transfer !== null) return !reply.success || reply.matchIndex < transfer.snapshot.head.lastIncludedIndex;
  if (phase === "replicate") return reply.matchIndex <= matchIndex;
  return reply.success ? reply.matchIndex < matchIndex : reply.matchIndex !== nextIndex - 1;
};

const expectInTerm = (server: Server, from: number, m: Message, deliver: Deliver): void => {
  const { s, io, node, settings } = server;
  const progress = s.leading?.progress[from];
  const isLate = m.term === s.currentTerm && s.role !== "follower";
  if (m.kind === "TimeoutNow" && isLate) return expectNoEffect(server, deliver, "a late TimeoutNow");
  if (m.kind === "InstallSnapshotReply" && !isOfTransfer(server, from, m)) {
    const transfer = { ...progress?.transfer };
    deliver();
    return ensureEqual({ ...progress?.transfer }, transfer, "a transfer after a reply about another snapshot");
  }
  if (m.kind === "AppendEntriesReply" && m.term === s.currentTerm && progress != null && isOutdated(progress, m)) {
    const { phase, nextIndex, transfer } = progress;
    deliver();
    return ensure(
      progress.phase === phase && progress.nextIndex === nextIndex && progress.transfer === transfer,
      "an outdated reply restarts nothing",
    );
  }
  const matchIndex = progress?.matchIndex ?? 0;
  const term = s.currentTerm;
  deliver();
  const mayBeLost = m.kind === "AppendEntriesReply" && !m.success && m.matchIndex <= matchIndex;
  ensure(
    mayBeLost || (progress?.matchIndex ?? 0) >= matchIndex,
    "a match index decreases only when the follower refuses what it has confirmed",
  );
  if (m.kind === "TimeoutNow" && isVoter(configurationOfServer(s), io.self))
    ensureEqual(s.currentTerm, Math.max(term, m.term) + 1, "the term of a successor");
  if (m.kind !== "AppendEntries" && m.kind !== "InstallSnapshot") return;
  const silenceMs = node.clock.nowMs + settings.electionTimeoutMs;
  ensureEqual([s.leader, timersOf(server)], [from, [null, silenceMs]], "leader and timers of a follower");
};

/** Delivers a message, and checks its effect. */
export const checkDelivery = (server: Server, from: number, m: Message, deliver: Deliver): void => {
  const { s } = server;
  const isRead = m.kind === "ReadIndex" || m.kind === "ReadIndexReply";
  if (m.term < s.currentTerm && !isRead) return expectNoEffect(server, deliver, "a message of an earlier term");
  if (m.kind === "RequestVote" || m.kind === "RequestPreVote") return expectVote(server, from, m, deliver);
  const raisesTerm = m.term > s.currentTerm && !(m.kind === "RequestPreVoteReply" && m.voteGranted);
  if ("voteGranted" in m && !raisesTerm && !isAwaited(server, from, m))
    return expectNoEffect(server, deliver, "a vote that doesn't count");
  expectInTerm(server, from, m, deliver);
  ensure(!raisesTerm || s.currentTerm >= m.term, "a server adopts a higher term");
};
