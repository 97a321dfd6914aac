import { assert, type NodeId } from "../../../model/index.ts";
import { endRequestsOfLeader, endSuccession, refuseAsked } from "./pending-requests.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import { mayUseState } from "./repair-status.ts";
import type { Term } from "./replicated-log.ts";
import { collectFiles } from "./snapshot-files.ts";

/** Indicates the leadership if it has changed, and ends the requests that depended on it. */
export const sayLeadership = (s: RaftState, io: RaftIO): void => {
  const { currentTerm, said } = s;
  // A leader that can't use its state only replicates its log. It is indicated as a candidate, because its user could
  // neither check nor answer a request.
  const isHidden = s.role === "leader" && !mayUseState(s);
  const [role, leader] = isHidden ? (["candidate", null] as const) : [s.role, s.leader];
  if (said.role === role && said.term === currentTerm && said.leader === leader) return;
  s.said = { role, term: currentTerm, leader };
  io.up.leadership(role, currentTerm, leader);
  refuseAsked(s, io);
  if (leader !== null) endSuccession(s, io);
};

/** Enters a term, with or without a vote. Both are durable before any message of the term is sent. */
export const enterTerm = (s: RaftState, io: RaftIO, { rules }: Settings, term: Term, votedFor: NodeId | null): void => {
  assert(term >= s.currentTerm, "the term never decreases");
  assert(term > s.currentTerm || s.votedFor === null, "a server votes at most once in a term");
  s.currentTerm = term;
  s.votedFor = votedFor;
  if (rules.storesVote()) io.disk.termAndVote.set({ term, votedFor });
};

/** A server without disk space or with damaged files would be a poor leader, so it lets others start an election first. */
export const defersToOthers = ({ noSpace, damage }: RaftState): boolean => noSpace !== null || damage !== undefined;

const forOthers = (s: RaftState, { electionTimeoutMs }: Settings): number =>
  defersToOthers(s) ? electionTimeoutMs : 0;

/** Waits for a leader for a random time, then starts an election. */
export const awaitElection = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const from = settings.electionTimeoutMs + forOthers(s, settings);
  io.timers.silence.cancel();
  io.timers.election.set({ from, to: from + settings.electionTimeoutMs });
};

/**
 * A message from the leader: for the minimum election timeout, this server neither starts an election nor votes for
 * another server.
 */
export const hearLeader = (s: RaftState, io: RaftIO, { electionTimeoutMs }: Settings): void => {
  if (!s.isLoyal) io.timers.election.cancel();
  s.isLoyal = true;
  io.timers.silence.set(electionTimeoutMs);
};

/**
 * No leader was heard for the minimum election timeout. This server may vote again, and starts an election within one
 * more such timeout.
 */
export const missLeader = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const from = forOthers(s, settings);
  s.isLoyal = false;
  io.timers.election.set({ from, to: from + settings.electionTimeoutMs });
};

/** Ends everything that only a leader does. */
const abdicate = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { leading } = s;
  if (leading === null) return;
  s.leading = null;
  // The snapshot transfers have ended with the leadership, so their files may be unused now.
  collectFiles(s, io);
  io.timers.heartbeat.cancel();
  io.timers.commit.cancel();
  io.timers.quorum.cancel();
  io.timers.transfer.cancel();
  io.timers.catchUp.cancel();
  io.timers.disk.cancel();
  endRequestsOfLeader(s, io, settings, leading);
};

/** Follows a leader, if one is known, in a term that isn't lower than the current one. */
export const becomeFollower = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  term: Term,
  leader: NodeId | null,
): void => {
  const wasFollower = s.role === "follower";
  if (term > s.currentTerm) enterTerm(s, io, settings, term, null);
  s.role = "follower";
  s.leader = leader;
  s.votesGranted = [];
  s.isTransfer = false;
  if (!wasFollower) {
    abdicate(s, io, settings);
    s.isLoyal = false;
    awaitElection(s, io, settings);
  }
  sayLeadership(s, io);
};
