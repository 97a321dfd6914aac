import type { NodeId } from "../../../../model/index.ts";
import type { Configuration } from "../../../../service/consensus/raft/configuration.ts";
import type { Doubt, Entry, RaftMessage } from "../../../../service/consensus/raft/messages.ts";
import type { RaftState } from "../../../../service/consensus/raft/raft-state.ts";

/** A message between scripted servers. */
export type Message = RaftMessage<string, readonly string[]>;

/** The name of a server in scripts: `s1` for id 0. */
export const nameOf = (node: NodeId): string => `s${node + 1}`;

const namesOf = (nodes: readonly NodeId[]): string => nodes.map(nameOf).join(" ");

/**
 * Formats a cluster's membership, such as `s1 s2` or `s1 s2, learners s4`. In a joint configuration, the old voters
 * follow the word "before": `s1 s2, before s1 s3`.
 */
export const membersText = ({ voters, votersOutgoing, learners }: Configuration): string =>
  [
    namesOf(voters),
    ...(votersOutgoing.length === 0 ? [] : [`before ${namesOf(votersOutgoing)}`]),
    ...(learners.length === 0 ? [] : [`learners ${namesOf(learners)}`]),
  ].join(", ");

const contentText = (entry: Entry<string>): string => {
  if (entry.kind === "command") return entry.command;
  return entry.kind === "no-op" ? "-" : `[${membersText(entry.configuration)}]`;
};

/** Formats each entry as `index/term content`. For example, `3/1 a` is the command `a` at index 3, from term 1. */
const entriesText = (entries: readonly Entry<string>[], prevLogIndex: number): string =>
  entries.map((entry, at) => `${prevLogIndex + 1 + at}/${entry.term} ${contentText(entry)}`).join(", ");

const appendText = (m: Extract<Message, { kind: "AppendEntries" }>): string => {
  const entries = m.entries.length === 0 ? "" : `: ${entriesText(m.entries, m.prevLogIndex)}`;
  const round = m.round === 0 ? "" : `; round ${m.round}`;
  return `after ${m.prevLogIndex}/${m.prevLogTerm}${entries}; commit ${m.leaderCommit}${round}`;
};

const partsOf = (m: Message): string => {
  switch (m.kind) {
    case "RequestVote":
    case "RequestPreVote":
      return `log ends ${m.lastLogIndex}/${m.lastLogTerm}${m.isTransfer ? ", transfer" : ""}`;
    case "RequestVoteReply":
    case "RequestPreVoteReply":
      return m.voteGranted ? `granted${m.doubt === undefined ? "" : ", doubtful"}` : "refused";
    case "AppendEntries":
      return appendText(m);
    case "AppendEntriesReply":
      return m.success
        ? `match ${m.matchIndex}${m.round === 0 ? "" : `; round ${m.round}`}`
        : `no match at ${m.matchIndex}, try ${m.hintIndex}/${m.hintTerm}`;
    case "InstallSnapshot":
      return `of ${m.head.lastIncludedIndex}/${m.head.lastIncludedTerm}, chunk ${m.number + 1} of ${m.head.chunks}`;
    case "InstallSnapshotReply":
      return `of ${m.lastIncludedIndex}, next is chunk ${m.next + 1}`;
    case "TimeoutNow":
      return "start an election at once";
    case "DiskSpace":
      return "is there space?";
    case "DiskSpaceReply":
      return m.hasSpace ? "space" : "no space";
    case "ReadIndex":
      return `question ${m.serial}`;
    case "ReadIndexReply":
      return `question ${m.serial}: ${m.readIndex === null ? "no leader" : m.readIndex}`;
  }
};

/** Formats a message on one line: kind, term and content. Log positions are written as index/term. */
export const messageText = (m: Message): string => `${m.kind} t${m.term} ${partsOf(m)}`;

/** Formats what a server knows about the completeness of its log. */
export const doubtText = (doubt: Doubt | undefined): string => {
  if (doubt === undefined) return "trusts its log";
  return doubt.isCertain ? "doubts its log" : "doubts its last write";
};

/** Formats a server's role and term, such as `leads in term 2` or `follows s1 in term 2`. */
export const roleText = ({ role, currentTerm, leader }: Pick<RaftState, "role" | "currentTerm" | "leader">): string => {
  if (role === "leader") return `leads in term ${currentTerm}`;
  if (role !== "follower") return `is a ${role} in term ${currentTerm}`;
  return `follows ${leader === null ? "no leader" : nameOf(leader)} in term ${currentTerm}`;
};
