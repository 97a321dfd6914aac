import { assert, type NodeId } from "../../../model/index.ts";
import { isVoter } from "./configuration.ts";
import { onDiskSpaceReply, onDiskSpaceRequest } from "./disk-space.ts";
import { onRequestVote, onRequestVoteReply, onTimeoutNow } from "./election.ts";
import { configurationOfServer } from "./log.ts";
import { onAppendEntries } from "./log-acceptance.ts";
import type { RaftMessage } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import { onReadIndex, onReadIndexReply } from "./read-index.ts";
import { onAppendEntriesReply } from "./replication.ts";
import { becomeFollower, hearLeader } from "./roles.ts";
import { onInstallSnapshot } from "./snapshot-receiving.ts";
import { onInstallSnapshotReply } from "./snapshot-sending.ts";

type Message = RaftMessage<unknown, unknown>;

const isFromLeader = ({ kind }: Message): boolean => kind === "AppendEntries" || kind === "InstallSnapshot";

/** Whether a message with a higher term raises the local one. A pre-vote doesn't: no server is in that term yet. */
const raisesTerm = (m: Message, { rules }: Settings): boolean => {
  if (m.kind === "RequestPreVote") return rules.preVoteRaisesTerm();
  return m.kind !== "RequestPreVoteReply" || !m.voteGranted;
};

/** A follower with a current leader ignores vote requests, even with a higher term (6 and 4.2.3). */
const isIgnored = (s: RaftState, io: RaftIO, m: Message, { rules }: Settings): boolean =>
  m.kind === "RequestVote" &&
  m.term > s.currentTerm &&
  !rules.mayVote({
    isTransfer: m.isTransfer,
    isLoyal: s.isLoyal,
    isVoter: isVoter(configurationOfServer(s), io.self),
  });

/** Rejects a message from a leader or candidate of an earlier term, so that the sender learns the current term. */
const refuseStale = (s: RaftState, io: RaftIO, from: NodeId, m: Message): void => {
  const term = s.currentTerm;
  if (m.kind === "RequestVote") io.sessions.send(from, { kind: "RequestVoteReply", term, voteGranted: false });
  else if (m.kind === "RequestPreVote")
    io.sessions.send(from, { kind: "RequestPreVoteReply", term, voteGranted: false });
  else if (isFromLeader(m))
    io.sessions.send(from, {
      kind: "AppendEntriesReply",
      term,
      success: false,
      matchIndex: 0,
      hintIndex: 0,
      hintTerm: 0,
      round: 0,
    });
  else if (m.kind === "AppendEntriesReply" && s.leading !== null)
    io.mark("leads again, and hears an answer to its earlier term");
  else io.note("from an earlier term", m.term);
};

/** Whether a message from an earlier term is still meaningful. */
const outlivesTerm = (s: RaftState, m: Message, { rules }: Settings): boolean =>
  m.kind === "ReadIndex" ||
  m.kind === "ReadIndexReply" ||
  (m.kind === "AppendEntriesReply" && rules.countsReply(m.term, s.currentTerm));

const dispatch = (s: RaftState, io: RaftIO, settings: Settings, from: NodeId, m: Message): void => {
  switch (m.kind) {
    case "AppendEntries":
      return onAppendEntries(s, io, settings, from, m);
    case "AppendEntriesReply":
      return onAppendEntriesReply(s, io, settings, from, m);
    case "RequestVote":
    case "RequestPreVote":
      return onRequestVote(s, io, settings, from, m);
    case "RequestVoteReply":
    case "RequestPreVoteReply":
      return onRequestVoteReply(s, io, settings, from, m);
    case "InstallSnapshot":
      return onInstallSnapshot(s, io, settings, from, m);
    case "InstallSnapshotReply":
      return onInstallSnapshotReply(s, io, from, m);
    case "TimeoutNow":
      return onTimeoutNow(s, io, settings, m);
    case "DiskSpace":
      return onDiskSpaceRequest(s, io, from);
    case "DiskSpaceReply":
      return onDiskSpaceReply(s, io, settings, from, m);
    case "ReadIndex":
      return onReadIndex(s, io, from, m);
    case "ReadIndexReply":
      return onReadIndexReply(s, io, settings, m);
  }
};

/** Receives a message: first compares the terms, then handles it. */
export const receive = (s: RaftState, io: RaftIO, settings: Settings, from: NodeId, m: Message): void => {
  if (isIgnored(s, io, m, settings)) return io.note("candidate ignored: there is a current leader", from, m.term);
  if (m.term > s.currentTerm && raisesTerm(m, settings))
    becomeFollower(s, io, settings, m.term, isFromLeader(m) ? from : null);
  else if (m.term < s.currentTerm && !outlivesTerm(s, m, settings)) return refuseStale(s, io, from, m);
  if (isFromLeader(m)) {
    assert(s.role !== "leader", "a leader received a message from another leader of the same term");
    if (s.role !== "follower" || s.leader !== from) becomeFollower(s, io, settings, s.currentTerm, from);
  }
  if (settings.rules.isSignOfLeader(m.kind)) hearLeader(s, io, settings);
  dispatch(s, io, settings, from, m);
};
