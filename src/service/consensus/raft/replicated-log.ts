import type { LocalFiles } from "../../../model/files/checked-file.ts";
import type { NodeId, Port } from "../../../model/index.ts";
import type { Configuration, MembershipChange } from "./configuration.ts";

/** A period that starts with an election and has at most one leader. Terms only increase. */
export type Term = number & { readonly brand?: "Term" };

/** A position in the log. The first entry has index 1; 0 is before every entry. */
export type LogIndex = number & { readonly brand?: "LogIndex" };

/**
 * Identifies a request, so that the user can match the answer. Unique among the pending requests of this process. It
 * isn't sent to other processes.
 */
export type RequestId = number & { readonly brand?: "RequestId" };

/**
 * Why a request was refused. Except for the last two reasons, it had no effect, and won't have one unless it is sent again.
 *
 * - `not leader`: ask the leader, if one is named.
 * - `overloaded`: too many uncommitted entries; retry later.
 * - `transferring`: the leader is handing over; the successor is named.
 * - `busy`: another membership change or transfer is in progress.
 * - `too early`: a new leader hasn't committed an entry in its term yet.
 * - `impossible`: a change that leaves no voters or names an unknown process; a transfer to a non-voter.
 * - `disk full`: the disk of this leader is full, and no voter with space could lead instead.
 * - `lags`: the new voter or leader didn't catch up in time. A new voter stays a learner.
 * - `no majority`: the voters that a change would leave have no majority that answers. A new voter stays a learner.
 * - `not elected`: a transfer ended the term, but another process than the successor won an election. It is named.
 * - `outcome unknown`: the leader stepped down during a membership change, or the result of a transfer's election is not
 *   known in time. The request may have taken effect, or still may.
 */
export type Refusal =
  | "not leader"
  | "overloaded"
  | "transferring"
  | "busy"
  | "too early"
  | "impossible"
  | "disk full"
  | "lags"
  | "no majority"
  | "not elected"
  | "outcome unknown";

/**
 * What a process is repairing.
 *
 * - `last write`: it is unreadable, which a power loss explains as well as damage.
 * - `log`: synced entries are lost.
 * - `files`: the files of the snapshot are damaged. The log is whole.
 */
export type Repair = "last write" | "log" | "files";

/** The role of a process. A learner is a follower that never starts an election. */
export type Role = "follower" | "pre-candidate" | "candidate" | "leader";

/**
 * A log that every replica sees in the same order, and that survives the crash of any minority.
 *
 * **Requests.** Unless this process crashes, each proposal, read, transfer and membership change ends exactly once, also
 * if roles or members change meanwhile.
 *
 * **Proposals.** A `propose` request is answered by `refused` (it certainly had no effect) or by `appended(id, index,
 * term)`: the command is in this leader's log and *may* be committed. The outcome is known when `index` is committed:
 * with the same term it is this command; with another term this command will never be committed at any index. If the
 * process loses its leadership, the outcome stays open, and the user should keep listening. After a crash it is
 * unknown.
 *
 * **Applying.** `committed` indicates every index once per incarnation, in order and without gaps, from the index after
 * the last restored snapshot. So after a restart the user starts with an empty state, receives the snapshot on disk
 * through `restored` (if there is one), and then the entries after it again.
 *
 * **Reading.** `readReady` is indicated after every entry that was committed when `read` was requested. A user that
 * applies entries as they are indicated can answer the read from its state at once, and the result is linearizable.
 *
 * **Snapshots.** In both directions, a snapshot is a sequence of chunks of plain data, numbered from 0, with the last
 * one marked. The user saves a snapshot with `saveSnapshot`, at any pace. The chunks of one index are consecutive, and
 * a different index starts a new snapshot. A chunk is a slice of the user's state at that index, and should be at most
 * about 64 KiB. Once the last chunk is durable, the log up to that index may be discarded. `restored` returns the
 * chunks, each in a separate step: number 0 means to discard all state, and after the last one the state is that of
 * `index`. While a snapshot is being restored, no entries are indicated and no reads are answered.
 *
 * **Files.** The last chunk may name durable files that belong to the snapshot. The log keeps them, sends them to other
 * processes, and names them with the first chunk that it restores. From then on the user may append to them, and must drop
 * them in the end.
 *
 * The user of the log must not write to disk in the steps of these handlers if the leader should send entries in
 * parallel with its own disk write: its messages would wait for those writes.
 *
 * Source: Ongaro and Ousterhout 2014, In Search of an Understandable Consensus Algorithm; Ongaro 2014, Consensus:
 * Bridging Theory and Practice.
 */
export interface ReplicatedLog<Command, Chunk> extends Port {
  readonly requests: {
    /** Appends a command. This process must be the leader. */
    readonly propose: (id: RequestId, command: Command) => void;
    /** Requests a notification when the local state includes everything committed by now. */
    readonly read: (id: RequestId) => void;
    /**
     * Asks this leader to transfer the leadership to another voter. Meanwhile it refuses proposals, for at most one
     * election timeout. The transfer has succeeded if `leadership` names that voter before the request is refused.
     */
    readonly transferLeadership: (id: RequestId, to: NodeId) => void;
    /**
     * Reports whether this process has disk space. Initially it does. Without space, this process leaves elections to
     * others if possible, and as leader hands over to a voter with space. In each term without such a voter, `id` is
     * refused (`disk full`). Not every log supports this request.
     */
    readonly diskSpace?: (id: RequestId, hasSpace: boolean) => void;
    /**
     * Lets this process fall behind instead of waiting for disk space. As a follower with a full disk, it accepts
     * commands only while `bytes` of the host's reserve stay unused. With 0, it accepts all commands that fit. It also
     * declines snapshots that don't fit, and keeps fewer entries behind its own snapshot. The option `bytesOf` must
     * give the size of commands and of chunks.
     */
    readonly keepSpace?: (bytes: number) => void;
    /** Asks this leader to change the members: one change at a time, by joint consensus. */
    readonly changeMembers: (id: RequestId, change: MembershipChange) => void;
    /** Chunk `number` of a snapshot of the state right after `index`. This process must have indicated that index. */
    readonly saveSnapshot: (index: LogIndex, number: number, chunk: Chunk, isLast: boolean) => void;
    /** In place of `saveSnapshot`, for the last chunk of a snapshot that refers to files. They must be durable. */
    readonly saveWithFiles?: (index: LogIndex, number: number, chunk: Chunk, files: LocalFiles) => void;
    /** Discards the chunks of the snapshot that is being saved. */
    readonly dropSnapshot?: () => void;
    /** Removes these files as soon as no snapshot needs them. Not every log supports files. */
    readonly dropFiles?: (names: readonly string[]) => void;
    /** At the start, before any file is written: removes all files that are not part of the snapshot. */
    readonly sweepFiles?: () => void;
  };
  readonly indications: {
    /** The proposal is in the log of this process, the leader. It isn't committed yet. */
    readonly appended: (id: RequestId, index: LogIndex, term: Term) => void;
    /** The request has failed. Names the leader if it is known. */
    readonly refused: (id: RequestId, reason: Refusal, leader: NodeId | null) => void;
    /**
     * The next index is committed. `command` is null if the entry has none: the leader's first entry, or a membership
     * change.
     */
    readonly committed: (index: LogIndex, term: Term, command: Command | null) => void;
    /** Every entry up to `index` was indicated, which is recent enough for the read. */
    readonly readReady: (id: RequestId, index: LogIndex) => void;
    /** The next chunk of a snapshot of the state right after `index`. */
    readonly restored: (index: LogIndex, number: number, chunk: Chunk, isLast: boolean) => void;
    /** In place of `restored`, for the first chunk of a snapshot that refers to files. */
    readonly restoredWithFiles?: (index: LogIndex, chunk: Chunk, isLast: boolean, files: LocalFiles) => void;
    /** This process has saved a snapshot of `index`: it is complete and durable. */
    readonly snapshotSaved: (index: LogIndex) => void;
    /**
     * Only after `keepSpace`. True: this follower has no room for what its leader sends. False: it has caught up again.
     */
    readonly fallsBehind?: (isBehind: boolean) => void;
    /** The role of this process, or its known term or leader, has changed. */
    readonly leadership: (role: Role, term: Term, leader: NodeId | null) => void;
    /** The configuration of this process has changed. It may be uncommitted, and may be reverted. */
    readonly membership: (configuration: Configuration, index: LogIndex) => void;
    /** A membership change requested here is committed, and the configuration is no longer joint. */
    readonly membersChanged: (id: RequestId, index: LogIndex) => void;
    /** This process is repairing damage to its disk. Null means that the repair is complete. */
    readonly repairing?: (repair: Repair | null) => void;
    /** A follower of this leader has lost entries that it had acknowledged. It receives them again. */
    readonly entriesLost?: (follower: NodeId) => void;
    /** A follower with damaged files needs a newer snapshot than this leader has. Repeated until there is one. */
    readonly snapshotWanted?: () => void;
  };
}

/** Handlers for all indications of a log that do nothing. Spread them, and override the ones that you need. */
export const logIgnored: { readonly [Name in keyof ReplicatedLog<never, never>["indications"]]: () => void } = {
  appended: () => undefined,
  refused: () => undefined,
  committed: () => undefined,
  readReady: () => undefined,
  restored: () => undefined,
  snapshotSaved: () => undefined,
  leadership: () => undefined,
  membership: () => undefined,
  membersChanged: () => undefined,
  repairing: () => undefined,
  entriesLost: () => undefined,
  snapshotWanted: () => undefined,
};
