/*
 * A request that waits for other servers must be refused as soon as its answer can no longer come. If it were left
 * pending, the client's retry would hide the omission, but only after a timeout.
 */

import type { NodeId } from "../../../model/index.ts";
import type { RemoteRead } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { Leading, RaftIO, RaftState } from "./raft-state.ts";
import type { LogIndex, RequestId } from "./replicated-log.ts";

/**
 * The election timeouts that a former leader waits for the result of its transfer. After a failed election the next one
 * starts within two timeouts, so this leaves time for one split vote.
 */
const successionTimeouts = 4;

/** Refuses these reads. They had no effect. */
export const refuseReads = (s: RaftState, io: RaftIO, ids: readonly RequestId[]): void => {
  s.readsOpen -= ids.length;
  for (const id of ids) io.up.refused(id, "not leader", s.leader === io.self ? null : s.leader);
};

/** Answers a follower's request for a read index. Null refuses it. */
export const answerRemoteRead = (
  s: RaftState,
  io: RaftIO,
  { from, incarnation, serial }: RemoteRead,
  readIndex: LogIndex | null,
): void => io.sessions.send(from, { kind: "ReadIndexReply", term: s.currentTerm, incarnation, serial, readIndex });

/** Refuses the reads that wait for a reply of this peer, or of any peer. */
export const refuseAsked = (s: RaftState, io: RaftIO, peer?: NodeId): void => {
  const { asked } = s;
  if (asked.length === 0) return;
  s.asked = asked.filter(({ leader }) => peer !== undefined && leader !== peer);
  for (const { serial, leader, ids } of asked) {
    if (peer !== undefined && leader !== peer) continue;
    io.timers.read.cancel(serial);
    refuseReads(s, io, ids);
  }
};

/**
 * Refuses the reads whose read index is above the commit index, when no leader sends entries any more. If this server
 * was removed, no leader ever will, so the reads would wait forever.
 */
export const refuseReadsAhead = (s: RaftState, io: RaftIO): void => {
  const first = s.confirmed.findIndex(({ readIndex }) => readIndex > s.commitIndex);
  if (first >= 0) for (const { ids } of s.confirmed.splice(first)) refuseReads(s, io, ids);
};

/**
 * Ends the pending requests of a leader that has stepped down. Only a leadership transfer stays pending, if the
 * successor's election may have begun.
 */
export const endRequestsOfLeader = (s: RaftState, io: RaftIO, settings: Settings, leading: Leading): void => {
  const { queuedIds, queuedRemote, batches, change, transfer } = leading;
  for (const { ids, remote } of [{ ids: queuedIds, remote: queuedRemote }, ...batches]) {
    refuseReads(s, io, ids);
    for (const read of remote) answerRemoteRead(s, io, read, null);
  }
  // The outcome is unknown, because the next leader completes the change if it has the change's entries.
  if (change !== null) io.up.refused(change.id, "outcome unknown", s.leader);
  if (transfer === null || transfer.id === null) return;
  if (!transfer.sent) return io.up.refused(transfer.id, "not leader", s.leader);
  s.succession = { id: transfer.id, to: transfer.to };
  io.timers.transfer.set(successionTimeouts * settings.electionTimeoutMs);
};

/** Ends the transfer for which this server stepped down: the next leader is known, or it is too late to wait for one. */
export const endSuccession = (s: RaftState, io: RaftIO): void => {
  const { succession, leader } = s;
  if (succession === undefined) return;
  delete s.succession;
  io.timers.transfer.cancel();
  if (leader !== succession.to)
    io.up.refused(succession.id, leader === null ? "outcome unknown" : "not elected", leader);
};
