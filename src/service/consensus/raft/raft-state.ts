import type { FileHead } from "../../../model/files/checked-file.ts";
import type { FileStore } from "../../../model/files/file-store.ts";
import type { IO, Log, NodeId, Sessions } from "../../../model/index.ts";
import type { DiskLoss } from "../../../model/runtime/disk-loss.ts";
import type { Configuration, MembershipChange } from "./configuration.ts";
import type { CheckedChunk, Doubt, Entry, RaftMessage, RemoteRead, SnapshotHead } from "./messages.ts";
import type { LogIndex, ReplicatedLog, RequestId, Role, Term } from "./replicated-log.ts";

/** The durable state besides the log. */
export interface TermAndVote {
  readonly term: Term;
  readonly votedFor: NodeId | null;
}

/** A snapshot on disk. Its chunks start at position `from` of the chunk log. */
export interface StoredSnapshot {
  readonly head: SnapshotHead;
  readonly from: number;
  /** The folder in which this process keeps the files that `head` lists. */
  readonly folder?: string;
}

/** The files of the incoming snapshot, as far as they have arrived. They all come from the leader of one term. */
export interface ReceivedFiles {
  readonly term: Term;
  readonly folder: string;
  readonly heads: FileHead[];
  pieces: number;
  /** The number of the sync that began after the last piece. */
  sync: number | null;
  /** How often in a row there was no room for the rest. */
  refusals?: number;
}

/** An AppendEntries message in flight: the index of its last entry, and the size of its entries. */
interface Inflight {
  readonly lastIndex: LogIndex;
  readonly bytes: number;
}

/** An encoded chunk that is sent in pieces. `sent` and `acknowledged` count bytes. */
export interface SplitChunk {
  readonly number: number;
  readonly bytes: Uint8Array;
  readonly checksum: number;
  sent: number;
  acknowledged: number;
}

/** A snapshot transfer to one follower. */
export interface Transfer {
  readonly snapshot: StoredSnapshot;
  /** The next chunk to send. */
  next: number;
  /** The follower last reported that it has all chunks below this one. */
  acknowledged: number;
  /** The value of `acknowledged` at the last heartbeat. If it hasn't changed since, a message was lost. */
  acknowledgedBefore: number;
  /** The next chunk that is too large for one message. No later chunk is sent before the follower has it. */
  split?: SplitChunk;
  /** The number of quorum checks in a row that found the follower at the same position. */
  stalled?: { readonly position: number; readonly checks: number };
  /** The transfer replaces the follower's damaged files. */
  isRepair?: true;
}

/**
 * What a leader knows of one follower or learner. It lasts for one term, and is never stored. `phase` decides what the
 * leader sends:
 *
 * - `probe`: the leader looks for the last index at which the logs match, with one message of entries at a time. Every
 *   follower starts here. It returns here after a refusal, a new session, or a transfer that was abandoned.
 * - `replicate`: the logs match, so the leader sends entries without waiting for replies, as far as `inflight` allows.
 * - `snapshot`: the follower needs entries that the leader has discarded, or has damaged files. It receives chunks and
 *   heartbeats, but no entries.
 */
export interface Progress {
  readonly node: NodeId;
  phase: "probe" | "replicate" | "snapshot";
  /**
   * The first entry of the next message. It is at least 1, and at most one above the leader's last index.
   *
   * - `probe`: a guess, which sending doesn't change. A refusal replaces it.
   * - `replicate`: the first entry that has not been sent. It is above `matchIndex`.
   * - `snapshot`: unused, so `matchIndex` may overtake it. If the transfer stalls, probing resumes here.
   */
  nextIndex: LogIndex;
  /**
   * The follower has confirmed in this term that its durable log matches the leader's up to here. Commitment counts this
   * index in every phase. It starts at 0, and never exceeds the leader's last index. It decreases only if the follower
   * refuses an index that it had confirmed, which shows lost entries, and then falls to 0.
   */
  matchIndex: LogIndex;
  /**
   * A probe is unanswered, so no further one is sent. Each heartbeat clears this, in case the probe was lost. It is false
   * in the other phases.
   */
  awaits: boolean;
  /** The follower has replied since the last quorum check. It starts as true, since the follower has had no chance yet. */
  isActive: boolean;
  /** The next flush sends an AppendEntries message, even if there is nothing new. Any such message clears this. */
  heartbeatDue: boolean;
  /** The commit index in the last AppendEntries message. If the leader's is higher, the follower has yet to learn of it. */
  commitSent: LogIndex;
  /** The round in the last AppendEntries message. If `Leading.round` is higher, the next flush sends one. */
  roundSent: number;
  /**
   * The highest round in any reply, also in a refusal. The follower still accepted this leader after that round began,
   * which is what a linearizable read needs to know. It never decreases.
   */
  roundAcknowledged: number;
  /**
   * The messages with entries that were sent in the phase `replicate`, oldest first. A reply that raises `matchIndex` in
   * that phase removes those that it confirms. While the list is at `inflightMessagesMax` or `inflightBytesMax`, the
   * follower receives no further entries. The other phases neither add to the list nor obey it. A snapshot transfer
   * may leave outdated messages in it, but `replicate` never begins with a full list.
   */
  readonly inflight: Inflight[];
  /** The sum of the `bytes` in `inflight`. Only the last message may take it beyond `inflightBytesMax`. */
  inflightBytes: number;
  /** The snapshot that is being sent. It is set in the phase `snapshot`, and null in the others. */
  transfer: Transfer | null;
  /**
   * The last index of the snapshot with files that was last sent to the follower. While this is set, the leader keeps
   * more of its log, so that the follower needs no second snapshot. It is deleted once the follower has confirmed the
   * commit index, or needs only entries that the leader keeps anyway.
   */
  installs?: LogIndex;
  /**
   * Set while the follower's last successful reply says that its files are damaged. The repair needs a snapshot of at
   * least this index. A transfer ends only when this is deleted, or when it is abandoned.
   */
  needsSnapshot?: LogIndex;
  /** The follower's damaged files are unusable, so it can't serve as a leader. Ignore it unless `needsSnapshot` is set. */
  lacksFiles?: boolean;
}

/** Reads that share a round. All of them arrived before it started. */
export interface ReadBatch {
  readonly round: number;
  readonly readIndex: LogIndex;
  readonly ids: readonly RequestId[];
  readonly remote: readonly RemoteRead[];
}

/** A pending membership change at the leader. */
export interface OpenChange {
  readonly id: RequestId;
  readonly change: MembershipChange;
  /** The new voters that still have to catch up. Null once the change is in the log. */
  waitsFor: readonly NodeId[] | null;
  /**
   * With `keepsMajority`, once the new voters have caught up: the round that a majority of the voters must answer, and
   * the index up to which these must have the log.
   */
  proof?: { readonly round: number; readonly index: LogIndex };
}

/** State that only a leader has. */
export interface Leading {
  /** By id. Null for itself and for processes that aren't members. */
  progress: (Progress | null)[];
  /** Index of its no-op. Before that is committed, the leader doesn't know the commit index. */
  readonly firstIndex: LogIndex;
  /**
   * The no-op was not committed within an election timeout, for example because a follower of the quorum has no disk
   * space.
   */
  isBlocked?: true;
  /** The commit index at the last heartbeat. Only kept while the leader's files are damaged. */
  commitBefore?: LogIndex;
  /** The leader has requested a notification when the log is durable up to here. */
  storeAsked: LogIndex;
  /** The bytes of the uncommitted entries. */
  tailBytes: number;
  /** A new commit index waits to be sent with entries, or is due to be sent alone. */
  commitNews: "none" | "waits" | "due";
  round: number;
  /** Start time of each unconfirmed round. Only used for leases. */
  readonly roundStarts: { readonly round: number; readonly at: number }[];
  /** Milliseconds on its monotonic clock. */
  leaseUntil: number;
  /** No more leases in this term: the leader itself has allowed another server to start an election. */
  leaseForfeited: boolean;
  queuedIds: RequestId[];
  queuedRemote: RemoteRead[];
  readonly batches: ReadBatch[];
  change: OpenChange | null;
  /** A transfer of the leadership. `id` is null if the leader started it by itself. */
  transfer: { readonly id: RequestId | null; readonly to: NodeId; sent: boolean } | null;
}

/** The state of a process whose disk is full. While it is the leader, it looks for a successor. */
interface NoSpace {
  /** The request that reported the full disk. */
  readonly id: RequestId;
  /** Number of requests to the voters in this term. */
  requests: number;
  replies: readonly { readonly node: NodeId; readonly hasSpace: boolean }[];
  /** The user was notified that no server can take over in this term. */
  isRefused: boolean;
}

/** A snapshot that the user is saving. */
interface Saving {
  readonly index: LogIndex;
  readonly from: number;
  count: number;
  bytes: number;
  checksum: number;
}

/**
 * The number, size and running checksum of the chunks of the incoming snapshot so far. Updated with each chunk, since
 * earlier chunks may be on disk only.
 */
export interface ReceivedChunks {
  count: number;
  bytes: number;
  checksum: number;
}

/** A configuration, and the index from which it applies. */
export interface ConfigurationAt {
  readonly index: LogIndex;
  readonly configuration: Configuration;
}

/** The volatile state of a server. Term, vote, log and snapshots are on disk. */
export interface RaftState {
  role: Role;
  /** As on disk. Never decreases. */
  currentTerm: Term;
  /** As on disk. Once set, it stays for the rest of the term. */
  votedFor: NodeId | null;
  leader: NodeId | null;
  /** Never decreases, and never passes the end of the log. Entries up to here are never truncated. */
  commitIndex: LogIndex;
  /**
   * Entries up to here have been indicated, in order and without gaps. At most `commitIndex`, and at least
   * `lastIncludedIndex` unless the snapshot is still being indicated.
   */
  lastApplied: LogIndex;
  /** From the complete snapshot on disk, or 0 without one. */
  lastIncludedIndex: LogIndex;
  lastIncludedTerm: Term;
  /**
   * The index and term of the last discarded entry. A follower that receives an older snapshot may need the entries
   * right after this one, and AppendEntries must name the term of the entry before those that it carries.
   */
  forgotten: { readonly index: LogIndex; readonly term: Term };
  /** The local log is durable up to here. A leader counts itself only up to this index, which lies within its log. */
  storedIndex: LogIndex;
  /** All configurations in the log and the one before it, oldest first. The last one applies, committed or not. */
  configurations: ConfigurationAt[];
  /** A message from a leader arrived within the minimum election timeout, so this server votes for no other. */
  isLoyal: boolean;
  /** During an election: the servers that granted their vote. */
  votesGranted: NodeId[];
  /** The leader requested this election. */
  isTransfer: boolean;
  /** Null unless this server is the leader. A leader never truncates its log. */
  leading: Leading | null;
  /**
   * The requested leadership transfer for which this server stepped down. Set until this server knows the next leader.
   */
  succession?: { readonly id: RequestId; readonly to: NodeId };
  /** Null while this process has disk space. */
  noSpace: NoSpace | null;
  /**
   * The bytes of the reserve that a follower with a full disk must not use for commands. Set by the request
   * `keepSpace`.
   */
  keptBytes?: number;
  /**
   * Set while the follower is behind for lack of space: in `term`, it had no room for an entry of `bytes`. If `bytes`
   * is 0, it had no room for a snapshot.
   */
  lack?: { readonly term: Term; readonly bytes: number };
  /** A session with a voter has opened since the start. Only kept with `startStepMs`. */
  hasMetVoter?: true;
  /** Number of unanswered reads of this process. */
  readsOpen: number;
  /** Reads of this process that were sent to the leader, by the serial number of the request. */
  asked: { readonly serial: number; readonly leader: NodeId; readonly ids: readonly RequestId[] }[];
  toAsk: RequestId[];
  serial: number;
  /** Reads that wait until the state is recent enough. */
  confirmed: { readonly readIndex: LogIndex; readonly ids: readonly RequestId[] }[];
  /** Next snapshot chunk to indicate to the user. Null if there is none left. */
  handover: number | null;
  saving: Saving | null;
  received: ReceivedChunks | null;
  /** The pieces so far of the next chunk of the incoming snapshot. */
  pieces?: {
    readonly term: Term;
    readonly lastIncludedIndex: LogIndex;
    readonly number: number;
    readonly parts: Uint8Array[];
    length: number;
  };
  receivedFiles?: ReceivedFiles | null;
  /** How many folders this incarnation has created for received files. Gives each folder a new name. */
  folders?: number;
  /** Files that the user has dropped, but that a snapshot still needs. */
  unusedFiles?: readonly string[];
  /**
   * A running total of the bytes of applied commands, counted from `keepSpace` or the first snapshot with files.
   * `logMarks` records the total at each snapshot, which tells how much log a follower lacks.
   */
  appliedBytes?: number;
  logMarks?: readonly { readonly index: LogIndex; readonly bytes: number }[];
  /**
   * Set if the server started without some of its synced writes, or may have. Cleared once it has all committed entries
   * again.
   */
  doubt?: Doubt;
  /** During an election: the granted votes that prove nothing about the candidate's log. */
  doubtfulVotes?: { readonly node: NodeId; readonly isCertain: boolean }[];
  /** The last term in which this incarnation was the leader. Only kept with `repairs`. */
  ledTerm?: Term;
  /**
   * Set if a file of the snapshot is damaged. With `isUsable`, the state can still be restored, and most reads succeed.
   */
  damage?: { readonly file: string; readonly isUsable: boolean };
  /** The latest leadership indication. */
  said: { readonly role: Role; readonly term: Term; readonly leader: NodeId | null };
}

/** The module's types. */
export interface RaftSpec<Command, Chunk> {
  provides: ReplicatedLog<Command, Chunk>;
  uses: { sessions: Sessions<RaftMessage<Command, Chunk>> };
  state: RaftState;
  disk: {
    termAndVote: TermAndVote;
    entries: Log<Entry<Command>>;
    snapshot: StoredSnapshot | null;
    /** The snapshot being received from a leader, with the chunks so far. */
    incoming: StoredSnapshot | null;
    chunks: Log<CheckedChunk<Chunk>>;
    files: FileStore | null;
    /** Set by the host if it finds at a start that synced writes are lost, or may be. */
    loss: DiskLoss | null;
    /** This server has had no room for an entry or a snapshot from a leader, and has not caught up since. */
    isBehind: boolean;
  };
  timers: {
    /** No message from a leader for the minimum election timeout. */
    silence: [];
    election: [];
    heartbeat: [];
    /** A new commit index has waited long enough for entries to be sent with. */
    commit: [];
    quorum: [];
    transfer: [];
    catchUp: [];
    /** The disk didn't finish in time. */
    disk: [];
    /** There is more to indicate than one step allows. */
    apply: [];
    /** A request to the leader wasn't answered. */
    read: [serial: number];
  };
  later: {
    stored: [term: Term, index: LogIndex];
    saved: [index: LogIndex];
    unneeded: [names: readonly string[]];
    repaired: [];
  };
}

/** Commands and chunks are opaque inside the protocol. */
export type RaftIO = IO<RaftSpec<unknown, unknown>>;
