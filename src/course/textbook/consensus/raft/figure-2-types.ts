import type { Links, Log, Module, NodeId, Port, Spec } from "../../../../model/index.ts";

/**
 * A replicated log: clients propose commands at the leader, and every server indicates the committed ones in the same
 * order.
 */
export interface CommittedCommands<Command> extends Port {
  readonly requests: {
    /** Only a leader accepts commands. A client that gets no `committed` for its command retries. */
    readonly propose: (command: Command) => void;
  };
  readonly indications: {
    /** The command at `index` is committed: apply it to the state machine. */
    readonly committed: (index: number, term: number, command: Command) => void;
    /** This server was elected. */
    readonly elected: (term: number) => void;
  };
}

/** An entry of the log. */
export interface LogEntry<Command> {
  readonly term: number;
  readonly command: Command;
}

/** Index and term of the last entry of a log. */
export interface LastEntry {
  readonly index: number;
  readonly term: number;
}

/** The two RPCs as messages: their arguments and their results. */
export type Figure2Message<Command> =
  | { kind: "RequestVote"; term: number; lastLogIndex: number; lastLogTerm: number }
  | { kind: "RequestVoteReply"; term: number; voteGranted: boolean }
  | {
      kind: "AppendEntries";
      term: number;
      prevLogIndex: number;
      prevLogTerm: number;
      entries: readonly LogEntry<Command>[];
      leaderCommit: number;
    }
  // Replies may be lost, duplicated and reordered, so each one names the last entry that it confirms.
  | { kind: "AppendEntriesReply"; term: number; success: boolean; matchIndex: number };

/** The conditions of figure 2 that are easy to get wrong. Each can be broken separately. */
export interface Figure2Rules {
  /** The vote that a server stores: after a restart it must not vote for another candidate in the same term. */
  readonly storedVote: (votedFor: NodeId | null) => NodeId | null;
  /** Whether a server has not yet voted for another candidate in this term. */
  readonly mayVoteFor: (candidate: NodeId, votedFor: NodeId | null) => boolean;
  /** Whether the candidate's log is at least as up to date: the later last term wins, then the longer log (5.4.1). */
  readonly isUpToDate: (candidate: LastEntry, own: LastEntry) => boolean;
  /** The entry that votes compare: the last one of the log, not the last committed one. */
  readonly comparedEntry: (last: LastEntry, committed: LastEntry) => LastEntry;
  /** Whether the logs match up to the entry before the new ones (5.3). */
  readonly isMatch: (ownTerm: number, prevLogTerm: number) => boolean;
  /** Whether an entry of a follower conflicts with the leader's at the same index: they have different terms (5.3). */
  readonly isConflict: (ownTerm: number, newTerm: number) => boolean;
  /** The commit index of a follower: not beyond the last entry that the message confirms. */
  readonly followerCommit: (leaderCommit: number, lastNewIndex: number, lastLogIndex: number) => number;
  /** The index up to which a server applies entries: only committed ones. */
  readonly appliedUpTo: (commitIndex: number, lastLogIndex: number) => number;
  /** Whether a leader may commit an entry that a majority has: only one of its own term (5.4.2, figure 8). */
  readonly commitsByCounting: (entryTerm: number, currentTerm: number) => boolean;
}

/** What a server keeps, and what it uses. */
export interface Figure2Spec<Command> extends Spec {
  provides: CommittedCommands<Command>;
  uses: { links: Links<Figure2Message<Command>> };
  state: {
    role: "follower" | "candidate" | "leader";
    currentTerm: number;
    votedFor: NodeId | null;
    /** Volatile state on all servers. */
    commitIndex: number;
    lastApplied: number;
    /** Volatile state on leaders: by server. */
    nextIndex: number[];
    matchIndex: number[];
    /** On candidates: the servers that granted their vote. */
    votes: NodeId[];
    /**
     * Not in the figure: the number of elections that this server has started since its last commit. The elections of
     * the first two terms after the last committed entry's term don't count.
     */
    failedElections: number;
  };
  /** Persistent state on all servers. */
  disk: {
    termAndVote: { readonly currentTerm: number; readonly votedFor: NodeId | null };
    entries: Log<LogEntry<Command>>;
  };
  timers: { election: []; heartbeat: [] };
  later: { stored: [index: number] };
}

/** A server of Raft as in figure 2. */
export type Figure2<Command> = Module<Figure2Spec<Command>>;

/** Options of a server. */
export interface Figure2Options {
  /** Milliseconds. Each election timeout is random between this and twice this value. It doubles while terms commit nothing. */
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  /** With false, the timeout never doubles, as in the paper. Default: true. */
  readonly backsOff?: boolean;
  readonly rules?: Partial<Figure2Rules>;
}
