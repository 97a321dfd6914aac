import type { NodeId } from "../../../model/index.ts";
import { isVoter, membersOf } from "./configuration.ts";
import { seekSpaceAnew } from "./disk-space.ts";
import { endLack } from "./full-follower.ts";
import { append, configurationOfServer, endOfCommitted, endOfLog, lastLogIndex } from "./log.ts";
import { endDoubtAsLeader, votesShowCompleteLog, weighVote } from "./lost-entries.ts";
import type { RequestVote, RequestVoteReply, TimeoutNow } from "./messages.ts";
import { trackMembers } from "./progress.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import { awaitElection, becomeFollower, defersToOthers, enterTerm, sayLeadership } from "./roles.ts";

const askForVotes = (s: RaftState, io: RaftIO, kind: RequestVote["kind"]): void => {
  const { index: lastLogIndex, term: lastLogTerm } = endOfLog(s, io);
  const term = kind === "RequestVote" ? s.currentTerm : s.currentTerm + 1;
  const { voters, votersOutgoing } = configurationOfServer(s);
  for (const node of membersOf({ voters, votersOutgoing, learners: [] }))
    if (node !== io.self) io.sessions.send(node, { kind, term, lastLogIndex, lastLogTerm, isTransfer: s.isTransfer });
};

/** Becomes leader. It first commits an entry of its own term, and with it all earlier entries (8). */
const becomeLeader = (s: RaftState, io: RaftIO, settings: Settings): void => {
  s.role = "leader";
  s.leader = io.self;
  s.isLoyal = true;
  s.votesGranted = [];
  io.timers.election.cancel();
  io.timers.silence.cancel();
  let tailBytes = 0;
  for (let index = Math.max(s.lastApplied, s.lastIncludedIndex) + 1; index <= lastLogIndex(io); index++) {
    const entry = io.disk.entries.at(index);
    tailBytes += entry.kind === "command" ? settings.bytesOf(entry.command) : 0;
  }
  s.leading = {
    progress: [],
    firstIndex: lastLogIndex(io) + 1,
    storeAsked: 0,
    tailBytes,
    commitNews: "none",
    round: 0,
    roundStarts: [],
    leaseUntil: 0,
    leaseForfeited: false,
    queuedIds: [],
    queuedRemote: [],
    batches: [],
    change: null,
    transfer: null,
  };
  trackMembers(s, io);
  append(s, io, { kind: "no-op", term: s.currentTerm });
  io.timers.heartbeat.set(settings.heartbeatMs);
  io.timers.quorum.set(settings.electionTimeoutMs);
  endDoubtAsLeader(s, io, settings);
  endLack(s, io);
  if (s.damage?.isUsable === true) io.timers.apply.set(0);
  sayLeadership(s, io);
  seekSpaceAnew(s, io, settings);
};

const countVotes = (s: RaftState, io: RaftIO, settings: Settings): void => {
  if (!settings.rules.hasQuorum(configurationOfServer(s), (node) => s.votesGranted.includes(node))) return;
  if (!votesShowCompleteLog(s)) return;
  if (s.role === "pre-candidate") campaign(s, io, settings);
  else becomeLeader(s, io, settings);
};

const voteForItself = (s: RaftState, io: RaftIO): void => {
  s.votesGranted = [io.self];
  if (s.doubtfulVotes !== undefined) delete s.doubtfulVotes;
  weighVote(s, io, io.self, s.doubt);
};

/** Becomes candidate in a new term and votes for itself. */
const campaign = (s: RaftState, io: RaftIO, settings: Settings): void => {
  s.role = "candidate";
  s.leader = null;
  enterTerm(s, io, settings, s.currentTerm + 1, io.self);
  voteForItself(s, io);
  sayLeadership(s, io);
  awaitElection(s, io, settings);
  askForVotes(s, io, "RequestVote");
  countVotes(s, io, settings);
};

/** Starts a pre-vote: the term only increases if the election can be won (9.6). */
const preCampaign = (s: RaftState, io: RaftIO, settings: Settings): void => {
  s.role = "pre-candidate";
  s.leader = null;
  voteForItself(s, io);
  sayLeadership(s, io);
  awaitElection(s, io, settings);
  askForVotes(s, io, "RequestPreVote");
  countVotes(s, io, settings);
};

/**
 * Whether this server may start an election. Voters may, and so may removed ones until they know that their removal is
 * committed: the remaining voters may lack that entry, and then no other server could win (4.2.2). A removed server's
 * own vote doesn't count.
 */
const mayStand = (s: RaftState, io: RaftIO): boolean => {
  const { configurations, commitIndex } = s;
  for (let at = configurations.length - 1; at >= 0; at--) {
    if (isVoter(configurations[at]!.configuration, io.self)) return true;
    if (configurations[at]!.index <= commitIndex) return false;
  }
  return false;
};

/** The election timeout has passed: starts an election. */
export const standForElection = (s: RaftState, io: RaftIO, settings: Settings): void => {
  s.isLoyal = false;
  if (!mayStand(s, io)) {
    // Forget the leader. A removed server never learns of a new leader, so its requests would wait for the old one
    // forever.
    if (s.leader !== null) becomeFollower(s, io, settings, s.currentTerm, null);
    return awaitElection(s, io, settings);
  }
  if (settings.rules.preVotes(s.isTransfer)) preCampaign(s, io, settings);
  else campaign(s, io, settings);
};

/**
 * Starts a pre-vote early when a session opens, since the session may complete a quorum. After a restart of all servers
 * there is no leader to wait for. If there is a leader, the pre-vote just fails. The timer is set only once, so a
 * flapping session can't postpone an election.
 */
export const hastenElection = (s: RaftState, io: RaftIO, { startStepMs, rules }: Settings, peer: NodeId): void => {
  if (startStepMs === null || !rules.preVotes(false)) return;
  const { voters } = configurationOfServer(s);
  if (!voters.includes(peer)) return;
  const isFirst = s.hasMetVoter === undefined;
  s.hasMetVoter = true;
  if (s.role === "pre-candidate") return askForVotes(s, io, "RequestPreVote");
  if (!isFirst || s.role !== "follower" || s.isLoyal || defersToOthers(s)) return;
  const place = voters.indexOf(io.self) + 1;
  if (place > 0) io.timers.election.set(place * startStepMs);
};

/** The leader hands over: this server starts an election immediately, without a pre-vote. */
export const onTimeoutNow = (s: RaftState, io: RaftIO, settings: Settings, { term }: TimeoutNow): void => {
  if (term !== s.currentTerm || s.role !== "follower") return io.note("too late to take over", term);
  io.mark("stands because the leader hands over");
  s.isTransfer = true;
  standForElection(s, io, settings);
};

/** Answers a RequestVote, which may be a pre-vote. */
export const onRequestVote = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  candidate: NodeId,
  { kind, term, lastLogIndex, lastLogTerm, isTransfer }: RequestVote,
): void => {
  const { rules } = settings;
  const isPreVote = kind === "RequestPreVote";
  const isNew = isPreVote ? term > s.currentTerm : term === s.currentTerm;
  const isFree = isPreVote || s.votedFor === null || s.votedFor === candidate;
  const isVoting = isVoter(configurationOfServer(s), io.self);
  const own = rules.endForVote(endOfLog(s, io), endOfCommitted(s, io));
  const voteGranted =
    isNew &&
    isFree &&
    rules.mayVote({ isTransfer, isLoyal: s.isLoyal, isVoter: isVoting }) &&
    rules.isUpToDate({ index: lastLogIndex, term: lastLogTerm }, own);
  // If two pre-candidates promised each other their votes, both would start an election and split the votes. So one of
  // them gives way.
  if (voteGranted && isPreVote && s.role === "pre-candidate" && rules.givesWay(candidate, io.self))
    becomeFollower(s, io, settings, s.currentTerm, null);
  if (voteGranted && !isPreVote) {
    if (s.votedFor === null) enterTerm(s, io, settings, term, candidate);
    s.isLoyal = false;
    awaitElection(s, io, settings);
  }
  io.sessions.send(candidate, {
    kind: isPreVote ? "RequestPreVoteReply" : "RequestVoteReply",
    term: isPreVote ? rules.preVoteReplyTerm(voteGranted, term, s.currentTerm) : s.currentTerm,
    voteGranted,
    ...(voteGranted && s.doubt && { doubt: s.doubt }),
  });
};

/** Counts a vote or a pre-vote. */
export const onRequestVoteReply = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  voter: NodeId,
  { kind, term, voteGranted, doubt }: RequestVoteReply,
): void => {
  const isPreVote = kind === "RequestPreVoteReply";
  const { role, currentTerm } = s;
  if (!voteGranted || s.votesGranted.includes(voter)) return;
  if (!settings.rules.countsVote({ isPreVote, term, role, currentTerm })) return io.note("from an earlier election");
  s.votesGranted.push(voter);
  weighVote(s, io, voter, doubt);
  countVotes(s, io, settings);
};

/**
 * A leader that can't reach a quorum for an election timeout steps down, so that its clients look for another leader.
 */
export const checkQuorum = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { leading } = s;
  if (leading === null) return;
  io.timers.quorum.set(settings.electionTimeoutMs);
  const isReached = settings.rules.hasQuorum(
    configurationOfServer(s),
    (node) => node === io.self || leading.progress[node]?.isActive === true,
  );
  if (!isReached && settings.rules.checksQuorum()) {
    io.mark("steps down without a quorum");
    return becomeFollower(s, io, settings, s.currentTerm, null);
  }
  for (const progress of leading.progress) if (progress !== null) progress.isActive = false;
};
