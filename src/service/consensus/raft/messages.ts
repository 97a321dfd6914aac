import type { SnapshotFiles } from "../../../model/files/checked-file.ts";
import type { NodeId } from "../../../model/index.ts";
import type { Configuration } from "./configuration.ts";
import type { LogIndex, Term } from "./replicated-log.ts";

/**
 * An entry of the log. The leader's first entry of a term is a no-op: by committing it, the leader commits all earlier
 * entries.
 */
export type Entry<Command> =
  | { readonly kind: "command"; readonly term: Term; readonly command: Command }
  | { readonly kind: "no-op"; readonly term: Term }
  | { readonly kind: "configuration"; readonly term: Term; readonly configuration: Configuration };

/** The metadata of a snapshot, without its chunks. */
export interface SnapshotHead {
  readonly lastIncludedIndex: LogIndex;
  readonly lastIncludedTerm: Term;
  /** The configuration at that index. */
  readonly configuration: Configuration;
  readonly chunks: number;
  /** The size of all chunks together, if the server that saved them measured it. */
  readonly bytes?: number;
  /**
   * The checksum over the checksums of all chunks. The index alone doesn't identify the chunks, since two replicas may
   * split the same state differently.
   */
  readonly checksum: number;
  /** The files that the chunks refer to. */
  readonly files?: SnapshotFiles;
}

/** A chunk with its checksum, as stored and sent. */
export interface CheckedChunk<Chunk> {
  readonly chunk: Chunk;
  readonly checksum: number;
}

/** Requests a vote. A pre-vote asks whether the vote would be granted in the given term, and changes no state. */
export interface RequestVote {
  readonly kind: "RequestVote" | "RequestPreVote";
  readonly term: Term;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /** The leader itself requested this election, so a server may vote although it still hears from that leader. */
  readonly isTransfer: boolean;
}

/**
 * Marks a vote as doubtful. The voter may have lost entries that it acknowledged in `term` or earlier, so its vote
 * doesn't prove that the candidate has them.
 */
export interface Doubt {
  readonly term: Term;
  /** Whether entries are certainly lost. If not, the last write may only have been torn. */
  readonly isCertain: boolean;
}

/** The reply to a vote or pre-vote request. */
export interface RequestVoteReply {
  readonly kind: "RequestVoteReply" | "RequestPreVoteReply";
  /** For a granted pre-vote this is the requested term. Otherwise the candidate would discard the reply as stale. */
  readonly term: Term;
  readonly voteGranted: boolean;
  /** Only with a granted vote. */
  readonly doubt?: Doubt;
}

/** Entries, or none for a heartbeat. */
export interface AppendEntries<Command> {
  readonly kind: "AppendEntries";
  readonly term: Term;
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry<Command>[];
  readonly leaderCommit: LogIndex;
  /**
   * The number of the leader's current round, in which it confirms with a quorum that it still leads. The reply repeats
   * the number.
   */
  readonly round: number;
}

/**
 * The reply. If `success` is true, the follower's log matches the leader's up to `matchIndex`. Otherwise `matchIndex`
 * is the `prevLogIndex` that didn't match, and the logs can't match above `hintIndex`, where the follower has
 * `hintTerm`.
 */
export interface AppendEntriesReply {
  readonly kind: "AppendEntriesReply";
  readonly term: Term;
  readonly success: boolean;
  readonly matchIndex: LogIndex;
  readonly hintIndex: LogIndex;
  readonly hintTerm: Term;
  readonly round: number;
  /** The follower's files are damaged. It needs a snapshot of at least this index. */
  readonly needsSnapshot?: LogIndex;
  /** Only with `needsSnapshot`: the follower's files are unusable, so it could not serve any reads as leader. */
  readonly lacksFiles?: true;
}

/**
 * A chunk of a snapshot. A transfer sends the chunks first, and then the pieces of the snapshot's files, as bytes,
 * under the following chunk numbers.
 */
export interface InstallSnapshot<Chunk> {
  readonly kind: "InstallSnapshot";
  readonly term: Term;
  readonly head: SnapshotHead;
  readonly number: number;
  readonly checked: CheckedChunk<Chunk>;
  /**
   * Set if the chunk is sent in pieces. `checked` then has the bytes of the encoded chunk from `offset` on, and the
   * checksum of the whole chunk.
   */
  readonly piece?: { readonly offset: number; readonly chunkBytes: number };
}

/** Names a snapshot, and the next chunk of it that the follower needs. That is 0 if the follower has none yet. */
export interface InstallSnapshotReply {
  readonly kind: "InstallSnapshotReply";
  readonly term: Term;
  readonly lastIncludedIndex: LogIndex;
  readonly checksum: number;
  readonly next: number;
  /** The bytes of that chunk that have arrived in pieces. */
  readonly offset?: number;
}

/** Start an election at once: the leader hands over. */
export interface TimeoutNow {
  readonly kind: "TimeoutNow";
  readonly term: Term;
}

/** A leader without disk space asks a voter whether it has space. */
export interface DiskSpace {
  readonly kind: "DiskSpace";
  readonly term: Term;
}

/** The answer to `DiskSpace`. */
export interface DiskSpaceReply {
  readonly kind: "DiskSpaceReply";
  readonly term: Term;
  readonly hasSpace: boolean;
}

/**
 * A follower requests a read index. Its incarnation prevents it from accepting a reply to a request from before a
 * crash.
 */
export interface ReadIndex {
  readonly kind: "ReadIndex";
  readonly term: Term;
  readonly incarnation: number;
  readonly serial: number;
}

/**
 * The answer to `ReadIndex`. The index is at least the commit index at the time of the request, or null if the server
 * that was asked isn't the leader.
 */
export interface ReadIndexReply {
  readonly kind: "ReadIndexReply";
  readonly term: Term;
  readonly incarnation: number;
  readonly serial: number;
  readonly readIndex: LogIndex | null;
}

/** All messages between servers. */
export type RaftMessage<Command, Chunk> =
  | RequestVote
  | RequestVoteReply
  | AppendEntries<Command>
  | AppendEntriesReply
  | InstallSnapshot<Chunk>
  | InstallSnapshotReply
  | TimeoutNow
  | DiskSpace
  | DiskSpaceReply
  | ReadIndex
  | ReadIndexReply;

/** A read that a follower has sent to the leader. It identifies the follower and its request. */
export interface RemoteRead {
  readonly from: NodeId;
  readonly incarnation: number;
  readonly serial: number;
}
