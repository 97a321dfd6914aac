/*
 * A server whose disk has lost synced entries keeps its term and vote, and follows a leader like any server that lags.
 * But a vote also says "I have no committed entry that the candidate lacks", and this server can't say that until it
 * has all committed entries again. So its vote is doubtful: it counts towards the majority that excludes a second
 * leader, but the other votes must show that the candidate's log is complete.
 *
 * Source: Alagappan et al. 2018, Protocol-Aware Recovery for Consensus-Based Storage. In the paper, a leader asks its
 * followers about each damaged entry. Here a server doesn't know which entries it has lost, so the election settles the
 * question for all of them at once.
 */
import { majorityOf, type NodeId } from "../../../model/index.ts";
import { configurationOfServer, endOfLog, termAt } from "./log.ts";
import type { Doubt } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import { sayRepair } from "./repair-status.ts";
import type { LogIndex } from "./replicated-log.ts";

/** At the start, makes this server's vote doubtful if the host reports that synced entries are lost, or may be. */
export const findLoss = (s: RaftState, io: RaftIO, { rules, isSurvivor }: Settings): void => {
  const { value: loss } = io.disk.loss;
  if (loss === null) return;
  if (isSurvivor || !rules.doubtsOwnLog(loss === "certain")) return io.disk.loss.set(null);
  io.mark(loss === "certain" ? "has lost synced entries" : "may have lost its last write");
  s.doubt = { term: s.currentTerm, isCertain: loss === "certain" };
};

/**
 * The latest term of which this candidate is known to have all committed entries: either it led that term, or it has an
 * entry from a later leader.
 */
const completeThrough = (s: RaftState, io: RaftIO): number => Math.max(s.ledTerm ?? 0, endOfLog(s, io).term - 1);

/** Records the doubt that came with a vote, unless the candidate has everything that the voter can have lost. */
export const weighVote = (s: RaftState, io: RaftIO, node: NodeId, doubt: Doubt | undefined): void => {
  if (doubt === undefined || doubt.term <= completeThrough(s, io)) return;
  s.doubtfulVotes = [...(s.doubtfulVotes ?? []), { node, isCertain: doubt.isCertain }];
};

/**
 * Whether the votes prove that the candidate has every committed entry. They do if every possible majority includes a
 * voter that granted its vote without doubt.
 *
 * If all voters have voted, only a certain loss counts as doubt, and an unreadable last write does not. At most a
 * minority of the disks is damaged, so on the other disks such a write was torn by a power loss, and was never
 * acknowledged.
 */
export const votesShowCompleteLog = (s: RaftState): boolean => {
  const { votesGranted, doubtfulVotes } = s;
  if (doubtfulVotes === undefined) return true;
  const isCovered = (voters: readonly NodeId[]): boolean => {
    const silent = voters.filter((node) => !votesGranted.includes(node));
    const doubtful = doubtfulVotes.filter(
      ({ node, isCertain }) => voters.includes(node) && (isCertain || silent.length > 0),
    );
    return silent.length + doubtful.length < majorityOf(voters.length);
  };
  const { voters, votersOutgoing } = configurationOfServer(s);
  return isCovered(voters) && isCovered(votersOutgoing);
};

/** Ends this server's doubt about its own log when it becomes leader, since a new leader has all committed entries. */
export const endDoubtAsLeader = (s: RaftState, io: RaftIO, { repairs }: Settings): void => {
  if (repairs !== null) s.ledTerm = s.currentTerm;
  if (s.doubt !== undefined) io.whenDurable.repaired();
};

/**
 * Ends the doubt once the log, which matches the leader's up to `lastNew`, has all committed entries again. That takes
 * two things: an entry of the leader's term, which follows all committed entries of earlier terms, and all entries up
 * to `leaderCommit`.
 *
 * The leader may also still count this server for entries that it acknowledged before the loss. The log then has those
 * entries too, because a leader sends nothing that ends below its `matchIndex` for this server.
 */
export const onMatchInDoubt = (
  s: RaftState,
  io: RaftIO,
  { rules }: Settings,
  lastNew: LogIndex,
  leaderCommit: LogIndex,
): void => {
  if (rules.hasCaughtUp(termAt(s, io, lastNew) === s.currentTerm, lastNew >= leaderCommit)) io.whenDurable.repaired();
};

/** Ends the doubt. Called only once the entries are durable, because the host stores `loss` ahead of the log. */
export const onRepaired = (s: RaftState, io: RaftIO): void => {
  if (s.doubt === undefined) return;
  io.mark("has all committed entries again");
  delete s.doubt;
  io.disk.loss.set(null);
  sayRepair(s, io);
};
