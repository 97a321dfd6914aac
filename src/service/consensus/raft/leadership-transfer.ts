import type { NodeId } from "../../../model/index.ts";
import { isVoter } from "./configuration.ts";
import { configurationOfServer, lastLogIndex } from "./log.ts";
import { endSuccession } from "./pending-requests.ts";
import type { Settings } from "./raft-options.ts";
import type { Leading, Progress, RaftIO, RaftState } from "./raft-state.ts";
import type { RequestId } from "./replicated-log.ts";
import { becomeFollower } from "./roles.ts";

/** Of the other voters that qualify, the one with the most advanced log. */
export const bestSuccessor = (
  s: RaftState,
  leading: Leading,
  qualifies: (progress: Progress) => boolean = () => true,
): NodeId | null => {
  let best: Progress | null = null;
  for (const progress of leading.progress) {
    if (progress === null || !isVoter(configurationOfServer(s), progress.node) || !qualifies(progress)) continue;
    if (best === null || progress.matchIndex > best.matchIndex) best = progress;
  }
  return best?.node ?? null;
};

/**
 * Tells the successor to start an election. From now on it may win votes even from servers that still hear from this
 * leader, and the message may arrive late. So this leader can't rely on a lease for the rest of its term.
 */
const tellToStand = (s: RaftState, io: RaftIO, leading: Leading, successor: NodeId): void => {
  leading.leaseForfeited = true;
  io.sessions.send(successor, { kind: "TimeoutNow", term: s.currentTerm });
};

/**
 * Tells the successor to start an election, but only once it has the whole log. Before that, it would lose the
 * election.
 */
export const handOver = (s: RaftState, io: RaftIO, { rules }: Settings, leading: Leading): void => {
  const { transfer } = leading;
  if (transfer === null || transfer.sent) return;
  const progress = leading.progress[transfer.to];
  // If the successor's session has ended, wait for a reply from the successor first. A successor that is down is thus
  // never told to start an election, so the transfer certainly has no effect.
  if (progress?.phase !== "replicate" || !rules.mayHandOver(progress.matchIndex, lastLogIndex(io))) return;
  transfer.sent = true;
  io.mark("hands over");
  // The successor has the whole log, so there is no need to wait for the local disk.
  io.early(() => tellToStand(s, io, leading, transfer.to));
};

/**
 * Starts a leadership transfer. The leader takes no proposals until it has ended. `id` is null if the leader starts the
 * transfer by itself.
 */
export const beginLeadershipTransfer = (
  s: RaftState,
  io: RaftIO,
  settings: Settings,
  leading: Leading,
  id: RequestId | null,
  to: NodeId,
): void => {
  leading.transfer = { id, to, sent: false };
  io.timers.transfer.set(settings.electionTimeoutMs);
  handOver(s, io, settings, leading);
};

/** A request to transfer the leadership. */
export const transferLeadership = (s: RaftState, io: RaftIO, settings: Settings, id: RequestId, to: NodeId): void => {
  const { leading } = s;
  if (leading === null) return io.up.refused(id, "not leader", s.leader);
  const isAsked = leading.transfer !== null && leading.transfer.id !== null;
  if (isAsked || leading.change !== null) return io.up.refused(id, "busy", io.self);
  if (to === io.self || !isVoter(configurationOfServer(s), to)) return io.up.refused(id, "impossible", io.self);
  beginLeadershipTransfer(s, io, settings, leading, id, to);
};

/** Records a voter's latest report about its disk space. */
export const rememberSpace = (noSpace: NonNullable<RaftState["noSpace"]>, node: NodeId, hasSpace: boolean): void => {
  noSpace.replies = [...noSpace.replies.filter((reply) => reply.node !== node), { node, hasSpace }];
};

/** The transfer timed out. If this server still leads, it accepts proposals again. */
export const giveUpTransfer = (s: RaftState, io: RaftIO): void => {
  const { leading } = s;
  if (leading === null) return endSuccession(s, io);
  if (leading.transfer === null) return;
  const { id, to, sent } = leading.transfer;
  leading.transfer = null;
  // Once the message is sent, the outcome is unknown: a paused successor still starts its election when it resumes.
  if (id !== null) io.up.refused(id, sent ? "outcome unknown" : "lags", io.self);
  // The voter is only chosen again after it has reported free space again.
  else if (s.noSpace !== null) rememberSpace(s.noSpace, to, false);
};

/**
 * Handles a stalled disk. A leader that still sends heartbeats but can't commit its own entries would lead forever, so
 * it steps down. The messages that it sends here must not wait for the stalled disk.
 */
export const leaveForDisk = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { leading } = s;
  if (leading === null) return;
  io.mark("steps down because its disk is stuck");
  const successor = bestSuccessor(s, leading);
  if (successor !== null) io.early(() => tellToStand(s, io, leading, successor));
  becomeFollower(s, io, settings, s.currentTerm, null);
};
