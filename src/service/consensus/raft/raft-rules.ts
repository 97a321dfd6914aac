import { majorityOf, type NodeId } from "../../../model/index.ts";
import { type Configuration, hasQuorum, isJoint } from "./configuration.ts";
import type { ConfigurationAt } from "./raft-state.ts";
import type { LogIndex, Role, Term } from "./replicated-log.ts";

/** Index and term of the last entry of a log. */
export interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/** The facts about a server that decide whether it may vote, apart from the comparison of the logs. */
export interface VoteCase {
  readonly isTransfer: boolean;
  /** The server received a message from a leader within the minimum election timeout. */
  readonly isLoyal: boolean;
  /** The server is a voter in its own configuration. */
  readonly isVoter: boolean;
}

/** A granted vote, and the state of the candidate that receives it. */
export interface VoteGiven {
  readonly isPreVote: boolean;
  /** The term of the vote. */
  readonly term: Term;
  readonly role: Role;
  readonly currentTerm: Term;
}

/** The rules of Raft. Each can be broken separately. */
export interface RaftRules {
  /** Whether term and vote are durable before the vote is sent. */
  readonly storesVote: () => boolean;
  /**
   * Whether the candidate's log is at least as up to date as this one: the later last term wins, then the longer log
   * (5.4.1).
   */
  readonly isUpToDate: (candidate: LogEnd, own: LogEnd) => boolean;
  /** The log position that votes compare: the last entry, not the last committed one. */
  readonly endForVote: (last: LogEnd, committed: LogEnd) => LogEnd;
  /**
   * Whether the server may vote, apart from the logs. A learner may, because the candidate may already know that it has
   * become a voter.
   */
  readonly mayVote: (vote: VoteCase) => boolean;
  /**
   * Whether an election starts with a pre-vote (9.6). An election that the leader has requested doesn't: all servers
   * still hear from that leader, and would refuse the pre-vote.
   */
  readonly preVotes: (isTransfer: boolean) => boolean;
  /** The term in a pre-vote reply. A refusal contains the server's own term, so that a lagging candidate learns it. */
  readonly preVoteReplyTerm: (voteGranted: boolean, asked: Term, own: Term) => Term;
  /** Whether a pre-vote raises the receiver's term. It must not: no server is in that term yet. */
  readonly preVoteRaisesTerm: () => boolean;
  /**
   * Whether a pre-candidate withdraws when it grants a pre-vote to another pre-candidate, whose log is at least as
   * good. This only affects how long elections take. Messages between two servers arrive in order, so the other server
   * receives the granted pre-vote after this server's own request.
   */
  readonly givesWay: (candidate: NodeId, self: NodeId) => boolean;
  /** Whether a vote counts: only in the election for which it was requested. */
  readonly countsVote: (vote: VoteGiven) => boolean;
  /** Whether a leader that can't reach a quorum for an election timeout steps down (6.2). */
  readonly checksQuorum: () => boolean;
  /** Which messages reset a follower's election timeout: only those of its leader. */
  readonly isSignOfLeader: (kind: string) => boolean;

  /** The highest index stored by enough voters. */
  readonly heldByQuorum: (configuration: Configuration, matchIndex: (node: NodeId) => LogIndex) => LogIndex;
  /** Whether enough voters agree: in a joint configuration, a majority of each set. */
  readonly hasQuorum: (configuration: Configuration, agrees: (node: NodeId) => boolean) => boolean;
  /**
   * Whether a leader may commit an entry because enough voters store it: only an entry of its own term (5.4.2, figure
   * 8).
   */
  readonly mayCommit: (entryTerm: Term, currentTerm: Term) => boolean;
  /** The commit index of a follower: never beyond the entries that the message confirms. */
  readonly followerCommit: (leaderCommit: LogIndex, lastNew: LogIndex, lastLogIndex: LogIndex) => LogIndex;
  /** The index up to which entries may be indicated to the user. */
  readonly mayApply: (commitIndex: LogIndex, lastLogIndex: LogIndex) => LogIndex;
  /** The next batch of indications starts where the previous one ended. */
  readonly appliedAfterPage: (pageEnd: LogIndex, commitIndex: LogIndex) => LogIndex;
  /** The index up to which a leader counts its own log towards a quorum: as far as its entries are durable. */
  readonly countsItself: (storedIndex: LogIndex, lastLogIndex: LogIndex) => LogIndex;
  /**
   * Whether a notification that the log is durable refers to this leader's log, and not to a log that has been
   * truncated since.
   */
  readonly countsStored: (noticeTerm: Term, currentTerm: Term) => boolean;
  /**
   * The index up to which the local log is durable, after a notification. Notifications arrive in the order of the
   * writes.
   */
  readonly storedAfter: (known: LogIndex, notice: LogIndex) => LogIndex;
  /**
   * The index up to which the local log is durable after a truncation. Entries that replace the removed ones aren't
   * durable yet.
   */
  readonly storedAfterCut: (known: LogIndex, end: LogIndex) => LogIndex;
  /** Whether a follower replies before its entries are durable. */
  readonly acknowledgesEarly: () => boolean;
  /** Whether a stored entry conflicts with the leader's: they have different terms. */
  readonly conflicts: (ownTerm: Term, leaderTerm: Term) => boolean;
  /** Whether a reply belongs to the current term. An earlier one may refer to entries that were replaced since. */
  readonly countsReply: (replyTerm: Term, currentTerm: Term) => boolean;
  /** Entries covered by the follower's snapshot are committed, so they match. */
  readonly matchesBelowSnapshot: () => boolean;
  /** The next index to try after a follower's rejection. */
  readonly nextAfterRefusal: (hint: LogIndex, matchIndex: LogIndex, nextIndex: LogIndex) => LogIndex;
  /**
   * Whether later entries are added to a message after one entry didn't fit. They must not be, even if they are
   * smaller, since that would leave a gap.
   */
  readonly packsOn: (isFull: boolean) => boolean;
  /** Whether a leader refuses proposals while it is handing over. */
  readonly refusesInTransfer: () => boolean;
  /** Whether the successor may start its election: once it has the whole log. */
  readonly mayHandOver: (matchIndex: LogIndex, lastLogIndex: LogIndex) => boolean;

  /** Whether a leader with a full disk hands over to a voter with space. */
  readonly leavesForSpace: () => boolean;
  /** Whether a follower with a full disk takes only the entries and snapshots that fit. */
  readonly followerChecksRoom: () => boolean;

  /**
   * Whether a membership change may start: only after the leader has committed an entry of its own term (Ongaro 2015,
   * raft-dev).
   */
  readonly mayChangeMembers: (committedInTerm: boolean) => boolean;
  /**
   * Whether a change is in progress. Another one may start only after it has completed and the latest configuration is
   * committed.
   */
  readonly isChanging: (isOpen: boolean, latestIndex: LogIndex, commitIndex: LogIndex) => boolean;
  /** Whether a change goes through a joint configuration: if the voters change. */
  readonly goesJoint: (before: Configuration, after: Configuration) => boolean;
  /**
   * The joint configuration to leave once it is committed. Based on the latest configuration, not the committed one, so
   * that it is left only once.
   */
  readonly jointToLeave: (latest: ConfigurationAt, committed: ConfigurationAt) => ConfigurationAt | null;
  /** Whether truncating an entry also reverts the configuration in it. */
  readonly rollsBackConfiguration: () => boolean;

  /** Whether a leader confirms with a quorum that it still is leader before it answers a read (6.4). */
  readonly readsAskQuorum: () => boolean;
  /** Whether the leader may answer reads: it knows the commit index once it has committed an entry of its own term. */
  readonly mayRead: (committedInTerm: boolean) => boolean;
  /** Whether a read may be answered: once every entry up to its index has been indicated. */
  readonly answersRead: (lastApplied: LogIndex, readIndex: LogIndex) => boolean;
  /** Whether a reply belongs to the current incarnation of the process. */
  readonly isOwnRead: (asked: number, incarnation: number) => boolean;
  /** The clock that measures leases. */
  readonly leaseClock: () => "monotonic" | "wall";
  /**
   * Whether a follower may start an election as soon as its leader's session ends. Not while it must respect that
   * leader's lease.
   */
  readonly mayHasten: (leaseOwed: boolean) => boolean;

  /** Whether a server that has lost synced writes, or may have, marks its votes as doubtful. */
  readonly doubtsOwnLog: (isCertain: boolean) => boolean;
  /**
   * Whether a server with a doubtful vote has all committed entries again. It needs an entry of the leader's term, and
   * all entries up to the leader's commit index.
   */
  readonly hasCaughtUp: (hasEntryOfTerm: boolean, hasCommitted: boolean) => boolean;
  /** Whether a leader sends entries again when a follower rejects an index that it had already confirmed. */
  readonly resendsLost: () => boolean;

  /** Whether to install a snapshot: only if it is newer than the local commit index. */
  readonly installs: (lastIncludedIndex: LogIndex, commitIndex: LogIndex) => boolean;
}

/** The highest index stored by a majority. */
export const majorityAmong = (voters: readonly NodeId[], matchIndex: (node: NodeId) => LogIndex): LogIndex => {
  const majority = majorityOf(voters.length);
  let held = 0;
  for (const voter of voters) {
    const index = matchIndex(voter);
    if (index <= held) continue;
    let count = 0;
    for (const other of voters) if (matchIndex(other) >= index) count++;
    if (count >= majority) held = index;
  }
  return held;
};

/** Ongaro's rules. */
export const raftRules: RaftRules = {
  storesVote: () => true,
  isUpToDate: (candidate, own) =>
    candidate.term > own.term || (candidate.term === own.term && candidate.index >= own.index),
  endForVote: (last) => last,
  mayVote: ({ isTransfer, isLoyal }) => isTransfer || !isLoyal,
  preVotes: (isTransfer) => !isTransfer,
  preVoteReplyTerm: (voteGranted, asked, own) => (voteGranted ? asked : own),
  preVoteRaisesTerm: () => false,
  countsVote: ({ isPreVote, term, role, currentTerm }) =>
    isPreVote ? role === "pre-candidate" && term === currentTerm + 1 : role === "candidate" && term === currentTerm,
  givesWay: (candidate, self) => candidate < self,
  checksQuorum: () => true,
  isSignOfLeader: (kind) => kind === "AppendEntries" || kind === "InstallSnapshot",
  heldByQuorum: ({ voters, votersOutgoing }, matchIndex) => {
    const held = majorityAmong(voters, matchIndex);
    return votersOutgoing.length === 0 ? held : Math.min(held, majorityAmong(votersOutgoing, matchIndex));
  },
  hasQuorum,
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
  followerCommit: (leaderCommit, lastNew) => Math.min(leaderCommit, lastNew),
  mayApply: (commitIndex) => commitIndex,
  appliedAfterPage: (pageEnd) => pageEnd,
  countsItself: (storedIndex) => storedIndex,
  countsStored: (noticeTerm, currentTerm) => noticeTerm === currentTerm,
  storedAfter: (known, notice) => Math.max(known, notice),
  storedAfterCut: (known, end) => Math.min(known, end),
  acknowledgesEarly: () => false,
  conflicts: (ownTerm, leaderTerm) => ownTerm !== leaderTerm,
  countsReply: (replyTerm, currentTerm) => replyTerm === currentTerm,
  matchesBelowSnapshot: () => true,
  nextAfterRefusal: (hint, matchIndex) => Math.max(matchIndex, hint) + 1,
  packsOn: (isFull) => !isFull,
  refusesInTransfer: () => true,
  mayHandOver: (matchIndex, lastLogIndex) => matchIndex === lastLogIndex,
  leavesForSpace: () => true,
  followerChecksRoom: () => true,
  mayChangeMembers: (committedInTerm) => committedInTerm,
  isChanging: (isOpen, latestIndex, commitIndex) => isOpen || latestIndex > commitIndex,
  goesJoint: () => true,
  jointToLeave: (latest, committed) => (latest === committed && isJoint(latest.configuration) ? latest : null),
  rollsBackConfiguration: () => true,
  readsAskQuorum: () => true,
  mayRead: (committedInTerm) => committedInTerm,
  answersRead: (lastApplied, readIndex) => lastApplied >= readIndex,
  isOwnRead: (asked, incarnation) => asked === incarnation,
  leaseClock: () => "monotonic",
  mayHasten: (leaseOwed) => !leaseOwed,
  doubtsOwnLog: () => true,
  hasCaughtUp: (hasEntryOfTerm, hasCommitted) => hasEntryOfTerm && hasCommitted,
  resendsLost: () => true,
  installs: (lastIncludedIndex, commitIndex) => lastIncludedIndex > commitIndex,
};

/** The rules of figure 2 of the paper: no pre-vote, no loyalty to a current leader, no quorum check. */
export const figure2Rules: Partial<RaftRules> = {
  preVotes: () => false,
  mayVote: () => true,
  checksQuorum: () => false,
};
