import type { NodeId } from "../../../model/index.ts";
import { configurationOfServer } from "./log.ts";
import type { ReadIndex, ReadIndexReply } from "./messages.ts";
import { answerRemoteRead, refuseReads } from "./pending-requests.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftRules } from "./raft-rules.ts";
import type { Leading, RaftIO, RaftState, ReadBatch } from "./raft-state.ts";
import { mayUseState } from "./repair-status.ts";
import type { RequestId } from "./replicated-log.ts";

/** Answers the reads for which the state is now recent enough, in the order of their confirmation. */
export const answerReads = (s: RaftState, io: RaftIO, rules: RaftRules): void => {
  if (s.handover !== null) return;
  let answered = 0;
  for (const { readIndex, ids } of s.confirmed) {
    if (!rules.answersRead(s.lastApplied, readIndex)) break;
    answered++;
    s.readsOpen -= ids.length;
    for (const id of ids) io.up.readReady(id, s.lastApplied);
  }
  if (answered > 0) s.confirmed.splice(0, answered);
};

/** This server was still the leader after these reads were requested, so they may use its commit index. */
const confirm = (s: RaftState, io: RaftIO, { ids, remote, readIndex }: ReadBatch): void => {
  if (ids.length > 0) s.confirmed.push({ readIndex, ids });
  // Refuse the read of a server that is not a member: it gets no entries, so it would never reach the read index.
  for (const read of remote) answerRemoteRead(s, io, read, s.leading!.progress[read.from] ? readIndex : null);
};

const holdsLease = (io: RaftIO, { lease, rules }: Settings, leading: Leading): boolean =>
  lease !== null && !leading.leaseForfeited && io.clock(rules.leaseClock()) < leading.leaseUntil;

/** The next messages ask every member for an answer that is newer than this moment. */
export const beginRound = (io: RaftIO, { lease, rules }: Settings, leading: Leading): void => {
  leading.round++;
  if (lease !== null) leading.roundStarts.push({ round: leading.round, at: io.clock(rules.leaseClock()) });
};

/**
 * Starts a round for all waiting reads: the next messages ask every member to confirm this leader. Reads wait until the
 * leader has committed an entry of its term, because before that it doesn't know the commit index.
 */
export const openRound = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  const { rules } = settings;
  const { queuedIds, queuedRemote } = leading;
  if (queuedIds.length === 0 && queuedRemote.length === 0) return;
  // A leader is blocked if it can't commit its no-op. But its log has all committed entries, so if every entry before
  // the no-op is known to be committed, the leader knows the commit index anyway.
  const knownFrom = leading.isBlocked === true ? leading.firstIndex - 1 : leading.firstIndex;
  if (!rules.mayRead(s.commitIndex >= knownFrom)) return;
  const batch = { round: leading.round + 1, readIndex: s.commitIndex, ids: queuedIds, remote: queuedRemote };
  leading.queuedIds = [];
  leading.queuedRemote = [];
  if (!rules.readsAskQuorum() || holdsLease(io, settings, leading)) {
    // A follower can only answer its reads once it knows this commit index, so send it.
    if (queuedRemote.length > 0) leading.commitNews = "due";
    confirm(s, io, batch);
    return answerReads(s, io, rules);
  }
  beginRound(io, settings, leading);
  leading.batches.push(batch);
  confirmReads(s, io, settings);
};

/** Heartbeats renew the lease, if leases are enabled. */
export const renewLease = (io: RaftIO, settings: Settings, leading: Leading): void => {
  if (settings.lease !== null) beginRound(io, settings, leading);
};

/**
 * The lease counts from the start of the round, not from the replies: until their minimum election timeout has passed,
 * the followers vote for no other server. The margin allows for faster clocks.
 */
const extendLease = (settings: Settings, leading: Leading, confirmed: number): void => {
  const { lease, electionTimeoutMs } = settings;
  const { roundStarts } = leading;
  if (lease === null) return;
  const lastsMs = electionTimeoutMs * (1 - lease.partsPerMillion / 1e6);
  while (roundStarts.length > 0 && roundStarts[0]!.round <= confirmed)
    leading.leaseUntil = Math.max(leading.leaseUntil, roundStarts.shift()!.at + lastsMs);
};

/** The latest round that a server has answered. The leader itself answers each round at once. */
export const roundOf = (io: RaftIO, leading: Leading, node: NodeId): number =>
  node === io.self ? leading.round : (leading.progress[node]?.roundAcknowledged ?? 0);

/** A quorum has answered a round, so this server was the leader when the round started. */
export const confirmReads = (s: RaftState, io: RaftIO, settings: Settings): void => {
  const { leading } = s;
  if (leading === null || (leading.batches.length === 0 && settings.lease === null)) return;
  const confirmed = settings.rules.heldByQuorum(configurationOfServer(s), (node) => roundOf(io, leading, node));
  extendLease(settings, leading, confirmed);
  const { batches } = leading;
  let count = 0;
  while (count < batches.length && batches[count]!.round <= confirmed) confirm(s, io, batches[count++]!);
  if (count === 0) return;
  batches.splice(0, count);
  answerReads(s, io, settings.rules);
};

/** A read request at this process. */
export const read = (s: RaftState, io: RaftIO, { readsMax }: Settings, id: RequestId): void => {
  if (s.readsOpen >= readsMax) return io.up.refused(id, "overloaded", s.leader);
  if (!mayUseState(s) || (s.leading === null && s.leader === null)) return io.up.refused(id, "not leader", null);
  s.readsOpen++;
  if (s.leading !== null) s.leading.queuedIds.push(id);
  else s.toAsk.push(id);
};

/** A follower sends one request to the leader for all its reads. */
export const askLeader = (s: RaftState, io: RaftIO, { electionTimeoutMs }: Settings): void => {
  if (s.toAsk.length === 0) return;
  const ids = s.toAsk;
  const { leader } = s;
  s.toAsk = [];
  if (leader === null || leader === io.self) return refuseReads(s, io, ids);
  const serial = ++s.serial;
  s.asked.push({ serial, leader, ids });
  io.timers.read.set(2 * electionTimeoutMs, serial);
  io.sessions.send(leader, { kind: "ReadIndex", term: s.currentTerm, incarnation: io.incarnation, serial });
};

/** Removes and returns the pending request with this serial number, or null if it was answered already. */
const takeAsked = (s: RaftState, io: RaftIO, serial: number): readonly RequestId[] | null => {
  const at = s.asked.findIndex((question) => question.serial === serial);
  if (at < 0) return null;
  io.timers.read.cancel(serial);
  return s.asked.splice(at, 1)[0]!.ids;
};

/** The leader didn't answer in time. It may no longer be leader. The reads had no effect. */
export const giveUpAsking = (s: RaftState, io: RaftIO, serial: number): void => {
  const ids = takeAsked(s, io, serial);
  if (ids !== null) refuseReads(s, io, ids);
};

/** A follower requests a read index. */
export const onReadIndex = (s: RaftState, io: RaftIO, from: NodeId, { incarnation, serial }: ReadIndex): void => {
  if (s.leading !== null) s.leading.queuedRemote.push({ from, incarnation, serial });
  else answerRemoteRead(s, io, { from, incarnation, serial }, null);
};

/** The leader's answer. */
export const onReadIndexReply = (s: RaftState, io: RaftIO, { rules }: Settings, m: ReadIndexReply): void => {
  if (!rules.isOwnRead(m.incarnation, io.incarnation))
    return io.mark("hears an answer to a question of its earlier life");
  const ids = takeAsked(s, io, m.serial);
  if (ids === null) return io.note("an answer to no pending request", m.serial);
  if (m.readIndex === null) return refuseReads(s, io, ids);
  s.confirmed.push({ readIndex: m.readIndex, ids });
  answerReads(s, io, rules);
};
