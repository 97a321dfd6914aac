import type { Labels } from "../../../../tools/simulator/index.ts";
import { linkLabels } from "../../links/labels.setup.ts";

/** Diagram labels for the messages of Raft, where `t2` is term 2 and `4/t2` the entry at index 4 with term 2. */
export const raftMessageLabels: Labels = {
  ...linkLabels,
  RequestVote: "RequestVote(t{term}, last {lastLogIndex}/t{lastLogTerm})",
  RequestPreVote: "RequestPreVote(t{term}, last {lastLogIndex}/t{lastLogTerm})",
  RequestVoteReply: "RequestVoteReply(t{term}, {voteGranted:yes/no})",
  RequestPreVoteReply: "RequestPreVoteReply(t{term}, {voteGranted:yes/no})",
  AppendEntries: "AppendEntries(t{term}, {entries?}, prev {prevLogIndex}/t{prevLogTerm}, commit {leaderCommit})",
  AppendEntriesReply: "AppendEntriesReply(t{term}, {success:yes/no}, index {matchIndex})",
  command: "{command}",
  "no-op": "no-op",
  configuration: "configuration",
  InstallSnapshot: "InstallSnapshot(t{term}, last {head.lastIncludedIndex}/t{head.lastIncludedTerm}, chunk {number})",
  InstallSnapshotReply: "InstallSnapshotReply(t{term}, last {lastIncludedIndex}, next {next})",
  ReadIndex: "ReadIndex(t{term})",
  ReadIndexReply: "ReadIndexReply(t{term}, index {readIndex})",
  TimeoutNow: "TimeoutNow(t{term})",
  DiskSpace: "DiskSpace(t{term})",
  DiskSpaceReply: "DiskSpaceReply(t{term}, {hasSpace:yes/no})",
  "note candidate ignored: there is a current leader": "ignores candidate {0:process} (t{1}): has a leader",
};

/** Diagram labels for the scenarios of Raft, whose commands are known. */
export const raftLabels: Labels = {
  ...raftMessageLabels,
  transfer: "transfer({to:process})",
  "request transferLeadership": "transferLeadership({0:process})",
  removed: "(remove {removed:process})",
  voters: "add {voters:process}",
  "voters, removed": "add {voters:process}, remove {removed:process}",
  "indication membership": "membership({0.voters:process}, learners {0.learners:process?})",
  "indication leadership": "leadership({0:text}, t{1}, {2:process?})",
  "term, command": "t{term} {command}",
  "id, value": "op({value?})",
  "indication refused": "refused({0}, {1}, leader {2:process?})",
};
