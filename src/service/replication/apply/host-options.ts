import type { LocalFiles } from "../../../model/files/checked-file.ts";
import type { FileStore } from "../../../model/files/file-store.ts";
import type { IO, Port } from "../../../model/index.ts";
import type { Principal } from "../access-control.ts";
import type { BackupStep } from "../backup-step.ts";
import type { CommandEnd, DecisionEntry, End, Entry, MemberAddress, RunEnd } from "../entry.ts";
import type { FileTable, Pin } from "../files/file-table.ts";
import type { Volume } from "../files/volume.ts";
import type { ClientSessions, SessionLimits } from "../sessions/client-sessions.ts";
import type { MachineOnVolume, Slicing, StateHash, StateMachine, StateSize } from "../state-machine.ts";
import type { Handles } from "../transactions/changes.ts";
import type { CodeVersion } from "../transactions/decision.ts";
import type { Supervisor } from "../transactions/transaction.ts";
import type { HeldQueries } from "./held-queries.ts";
import type { Basing, Batch, Hashing, LiveQuery } from "./host-tasks.ts";
import type { IncomingSnapshot, OutgoingSnapshot, ServiceData, SnapshotChunk } from "./service-snapshot.ts";

/** The state machine's answer to a query, a part of that answer, or the reason why there is none. */
export type Answered<Result> =
  | { readonly kind: "answer"; readonly result: Result; readonly isLast: boolean }
  /** The result is empty, so the query is held. A `woken` indication follows if the result may have changed. */
  | { readonly kind: "held" }
  /** A result of a followed query. If it is current, the query is held. Otherwise `more` fetches the next result. */
  | { readonly kind: "followed"; readonly result: Result; readonly isCurrent: boolean }
  /** A followed query has run again, with the same result. */
  | { readonly kind: "unchanged" }
  /** The state has a version that this replica's code doesn't understand. */
  | { readonly kind: "other version" }
  /** The result exceeds the size limit. */
  | { readonly kind: "too large" }
  | { readonly kind: "machine failed" };

/** What a replica must know about a state that runs in transactions, or is about to. */
export interface Mode {
  /** The version of the state. Null until its first base is complete. */
  readonly version: number | null;
  readonly holdsQueries: boolean;
}

/** The disk space that a state takes. */
export interface StateMeasure {
  /** The state machine's estimate; null if it has none. */
  readonly checkpointBytes: number | null;
  readonly filesBytes: number;
  /** The part of the files that neither the state nor a view of it refers to. */
  readonly unusedBytes: number;
  /** The state machine's `maintain` has more to do, which may leave more files unused. */
  readonly isCleaning: boolean;
}

/**
 * A state machine together with its client sessions: the replicated state of a service. Only log entries and snapshots
 * change it.
 */
export interface HostedMachine<Answer, Query, Result> extends Port {
  readonly requests: {
    /** Before the first entry: keeps the state on files from now on, if the state machine and the host can. */
    readonly openFiles?: () => void;
    /** Applies the next entry. Indexes must increase. */
    readonly apply: (index: number, entry: Entry) => void;
    /** Runs a batch as a transaction, without changing the state. A `decided` indication follows. */
    readonly decide?: (batch: Batch) => void;
    /** Requests the next slice of a base. A `baseSliced` or `baseFailed` indication follows. */
    readonly sliceBase?: (timeMs: number) => void;
    /**
     * Answers queries from the current state, and long ones with their first part. The queries get consecutive ids,
     * starting at `first`. Once the work exceeds `workMax`, the remaining queries are skipped.
     */
    readonly query: (first: number, queries: readonly Query[], workMax?: number, follows?: boolean) => void;
    /** In place of `query`, for queries whose sender is known. */
    readonly queryFor?: (
      first: number,
      queries: readonly Query[],
      workMax: number,
      sender: { readonly principal: Principal; readonly follows: boolean },
    ) => void;
    /** Requests a `position` indication, which echoes `clients`. Allowed only after some query was followed. */
    readonly askPosition?: (clients: readonly number[]) => void;
    /** Requests the next part of a long answer, or the answer to a held query. */
    readonly more: (id: number, principal?: Principal) => void;
    /** Discards a held query, or the rest of a long answer. */
    readonly drop: (id: number) => void;
    /** Requests a `hashNow` indication. */
    readonly askHash: () => void;
    /** Starts a snapshot of the current state, and abandons any snapshot in progress. It is a checkpoint if that is allowed and the state has files. */
    readonly snapshot: (mayBeCheckpoint?: boolean) => void;
    /** Requests the next chunk of the snapshot in progress. */
    readonly slice: () => void;
    /** Abandons the snapshot in progress. */
    readonly dropSnapshot?: () => void;
    /** Requests a `measured` indication. */
    readonly measure?: () => void;
    /** Restores a chunk of a snapshot. Chunks must arrive in order. The last one replaces the state. */
    readonly restore: (index: number, number: number, chunk: SnapshotChunk, isLast: boolean) => void;
    /** In place of `restore`, for the first chunk of a checkpoint. */
    readonly restoreWithFiles?: (index: number, header: SnapshotChunk, files: LocalFiles) => void;
    /** Pins a view of the current state for a backup. */
    readonly beginBackup?: (id: number, principal?: Principal) => void;
    /** Requests the next chunks of a backup. */
    readonly continueBackup?: (id: number) => void;
    /** Discards the view of a backup. */
    readonly endBackup?: (id: number) => void;
  };
  readonly indications: {
    /** The answer to `beginBackup` or `continueBackup`. */
    readonly backedUp?: (id: number, step: BackupStep) => void;
    /** The entry to log. With `delaysQueries`, a query would be slow until that entry is applied. */
    readonly decided?: (entry: DecisionEntry, delaysQueries: boolean) => void;
    /** The entry to log. Null if the state machine has done other work, and must be asked again. */
    readonly baseSliced?: (entry: Entry | null) => void;
    /** The state is not plain data, or `migrate` has failed. */
    readonly baseFailed?: () => void;
    /** Emitted whenever the mode changes. Null if replicas execute the commands. */
    readonly mode?: (mode: Mode | null) => void;
    /** An entry was applied. */
    readonly applied: (index: number, entry: Entry, end: End<Answer>) => void;
    /** The hash of the state right after an index. All replicas hash at the same indexes. */
    readonly hashed: (index: number, hash: number) => void;
    /**
     * The answer to `askHash`, with the size of the state. `alarm` says why the state can't be hashed or saved, or why
     * its timers fail.
     */
    readonly hashNow: (index: number, hash: StateHash, size?: StateSize | null, alarm?: string) => void;
    /** The next service time at which the state machine has work to do. Emitted only if it has `dueMs`. */
    readonly due: (timeMs: number) => void;
    /**
     * The addresses of members that have joined or moved. Emitted after each change, and after a snapshot is restored.
     */
    readonly addresses: (addresses: ReadonlyMap<number, MemberAddress>) => void;
    /** The answers to a batch of queries, or their first parts, from the state right after `index`. */
    readonly answered: (first: number, index: number, answers: readonly Answered<Result>[], work?: number) => void;
    /** The results of these held queries may have changed. Fetch them with `more`. */
    readonly woken: (ids: readonly number[]) => void;
    /**
     * The state machine's position. `clients` is null if this report doesn't answer `askPosition`, but is sent because
     * the state machine's `horizon` has passed the last report.
     */
    readonly position?: (position: number, clients: readonly number[] | null) => void;
    /** The next part of an answer, from the state right after `index`. */
    readonly further: (id: number, index: number, answer: Answered<Result>, work?: number) => void;
    /** A chunk of the snapshot of the state right after `index`. */
    readonly sliced: (index: number, number: number, chunk: SnapshotChunk, isLast: boolean) => void;
    /** The state can't be saved, so the snapshot in progress is abandoned. */
    readonly snapshotFailed?: () => void;
    /** In place of `sliced`, for the last chunk of a checkpoint. Its files are durable. */
    readonly slicedWithFiles?: (index: number, number: number, chunk: SnapshotChunk, files: LocalFiles) => void;
    /** Neither the state nor a view of it refers to these files any longer. */
    readonly unusedFiles?: (names: readonly string[]) => void;
    /** The answer to `measure`. */
    readonly measured?: (measure: StateMeasure) => void;
    /** A snapshot was restored. It has the state right after `index`, at the service time `timeMs`. */
    readonly restored: (index: number, timeMs: number) => void;
  };
}

/**
 * The decisions that ensure that every replica applies a command once and in the same way. Tests override them to
 * inject known bugs.
 */
export interface HostRules {
  /** The command that the state machine receives. It must not depend on the replica's clock. */
  readonly resolve: <Command>(command: Command, clockMs: () => number) => Command;
  /** The time by which sessions expire. It must come from the log, not from the replica's clock. */
  readonly sessionTime: (ofLogMs: number, ofReplicaMs: () => number) => number;
  /** Whether a command of an unknown session is applied. */
  readonly appliesUnknown: () => boolean;
  /** Whether the outcome of a command is cached in its session. */
  readonly remembers: () => boolean;
  /** The sessions that a snapshot contains. */
  readonly kept: <Answer>(sessions: ClientSessions<Answer>) => ClientSessions<Answer>;
  /** The state into which a snapshot is restored. It must be the empty one. */
  readonly restoredInto: <State>(empty: State, present: State) => State;
}

export const hostRules: HostRules = {
  resolve: (command) => command,
  sessionTime: (ofLogMs) => ofLogMs,
  appliesUnknown: () => false,
  remembers: () => true,
  kept: (sessions) => sessions,
  restoredInto: (empty) => empty,
};

/** Options of `machineHost`. They must be the same at every replica of a service. */
export interface MachineHostOptions {
  readonly limits: SessionLimits;
  /** Log entries between two hashes of the state. The first hashes are taken at shorter intervals. */
  readonly hashEvery: number;
  /** @internal */
  readonly supervisor?: Supervisor | undefined;
  readonly rules?: Partial<HostRules>;
}

/** A long answer in progress. `view` is an immutable view of the state right after `index`. */
export interface Answering<State, Query> {
  readonly index: number;
  readonly view: State;
  readonly query: Query;
  readonly cursor: unknown;
  readonly pin?: Pin | undefined;
  /** Set if the query is answered in one piece, even if the state machine has `parts`. */
  readonly isWhole?: true;
}

/** How far the commands of a batch are applied. */
export interface RunsProgress {
  /** The outcomes of the completed runs. `run` has the outcomes so far of the run in progress. */
  readonly runs: RunEnd<unknown>[];
  run: { readonly ends: CommandEnd<unknown>[]; readonly again: number[] } | null;
  /** The number of commands in the complete runs. */
  place: number;
}

/** An entry that is being applied. */
export interface Applying extends RunsProgress {
  readonly index: number;
  readonly entry: Entry;
  /** The time by which sessions expire. */
  readonly nowMs: number;
  /** The position of the state before the entry, for held queries. */
  readonly position: number | null;
  end: End<unknown> | null;
}

/** The replicated state, and the local state of queries and snapshots. */
export interface HostState<State, Answer, Query> extends ServiceData<State, Answer> {
  /**
   * The log index of the last applied entry or restored snapshot. It never decreases, but may skip numbers: Raft's
   * internal entries, such as membership changes, never reach the state machine.
   */
  index: number;
  /**
   * The most recent hash of the state. It is cached because hashing may read the whole state, and clients can request
   * it through the status as often as they like.
   */
  lastHash: { readonly index: number; readonly hash: StateHash } | null;
  /** The index at the last status. */
  reportedAt?: number;
  hashing?: Hashing;
  /** The version of the last snapshot that was restored, if it is older than the state machine and has no base. */
  restoredVersion?: number;
  /** The base that the log has begun, and the number of its slices so far. */
  base?: { readonly handles: Handles; slices: number };
  basing?: Basing;
  /** Why this replica could not make a base when it led. */
  baseFault?: string;
  /** Why the state can't be saved, and why the latest calls of `passTime` and `dueMs` failed. Absent without a fault. */
  savingFault?: string;
  passTimeFault?: string;
  dueMsFault?: string;
  taking: OutgoingSnapshot<State> | null;
  backups?: Map<number, OutgoingSnapshot<State>>;
  /** The snapshot being restored. No entry is applied until it is complete. */
  incoming: IncomingSnapshot<State, Answer> | null;
  answering: Map<number, Answering<State, Query>>;
  readonly held: HeldQueries<Query>;
  /** Absent until a query is followed. */
  followed?: HeldQueries<Query>;
  /** The followed queries of a state machine without `polling`. */
  live?: Map<number, LiveQuery>;
  /** The last `version` of the access control. Absent while that is 0. */
  accessVersion?: number;
  /** The files of `data`. This and the following fields are absent if the state is kept in memory. */
  table?: FileTable;
  /** The file tables of states that a snapshot has replaced. Each stays while a view still reads its files. */
  retired?: readonly FileTable[];
  /** How many tables this incarnation has made. */
  folders?: number;
  isMaintaining?: boolean;
  /** The entry whose work takes several steps. */
  applying?: Applying;
  /** The requests that wait for `applying` to finish, with their arguments, oldest first. */
  deferred?: (readonly [name: string, ...unknown[]])[];
}

export type HostSpec<State, Answer, Query, Result> = {
  provides: HostedMachine<Answer, Query, Result>;
  uses: Record<never, never>;
  state: HostState<State, Answer, Query>;
  disk: { files: FileStore | null };
  timers: { slice: []; maintain: []; proceed: []; hash: [] };
};

/** States, commands, queries and answers are opaque inside the host. */
export type Host = HostState<unknown, unknown, unknown>;
export type HostIO = IO<HostSpec<unknown, unknown, unknown, unknown>>;

/** Whether the state has a base, so that only decisions change it. */
export const isDecided = ({ transactions }: Pick<Host, "transactions">): boolean =>
  transactions !== undefined && transactions.version !== null;

type AnyOnVolume = MachineOnVolume<unknown, unknown, unknown, unknown, unknown>;

/** The state machine, and the options with their defaults filled in. */
export interface Settings extends Omit<MachineHostOptions, "rules"> {
  readonly machine: StateMachine<unknown, unknown, unknown, unknown, unknown> &
    Partial<Pick<AnyOnVolume, "checkpointing" | "maintain" | "proceed" | "checkpointBytes">>;
  readonly slicing: Slicing<unknown>;
  readonly onVolume: ((volume: Volume) => AnyOnVolume) | undefined;
  readonly stopsOnFault: boolean;
  readonly isTransactional: boolean;
  readonly code: CodeVersion;
  readonly rules: HostRules;
}
