import type { FileStore } from "../../../model/files/file-store.ts";
import type { IO, Links, Sessions } from "../../../model/index.ts";
import type { ReplicatedLog } from "../../consensus/raft/index.ts";
import type { HostedMachine } from "../apply/host-options.ts";
import type { SnapshotChunk } from "../apply/service-snapshot.ts";
import type { CommandRun, Entry } from "../entry.ts";
import type { CodeVersion } from "../transactions/decision.ts";
import type { ForwardingLimits, ForwardMessage } from "./forwarding.ts";
import type { HashReport } from "./hash-reports.ts";
import type { ServiceReplica } from "./replica-port.ts";
import type { ReplicaState } from "./replica-state.ts";

/** The replica's decisions that a test can override to inject a known bug. */
export interface ReplicaRules {
  /** Whether a linearizable query waits for a read index. */
  readonly waitsForLog: () => boolean;
  /**
   * The commands that a follower forwards to the leader. They must keep their session and sequence numbers, or
   * duplicates go undetected.
   */
  readonly forwardedAs: (run: CommandRun) => CommandRun;
  /** The queries that a progress report excludes. A report must exclude every query that has unsent results. */
  readonly reportedBehind: (ids: readonly number[]) => readonly number[];
  /** Whether a leader that has disk space still refuses commands once no majority has space. */
  readonly countsSpaceOfFollowers: () => boolean;
  /** Whether a snapshot begins and continues only if the disk has room for it. */
  readonly checksRoomForSnapshot: () => boolean;
  /** Whether commands that were refused for lack of space are logged nevertheless. */
  readonly logsRefused: () => boolean;
  /** The id offset of a leader's epoch. */
  readonly idOffsetOfTerm: (term: number, draw: () => number) => number;
}

export const replicaRules: ReplicaRules = {
  waitsForLog: () => true,
  forwardedAs: (run) => run,
  reportedBehind: (ids) => ids,
  countsSpaceOfFollowers: () => true,
  checksRoomForSnapshot: () => true,
  logsRefused: () => false,
  idOffsetOfTerm: (_term, draw) => draw(),
};

/** Describes a state machine that runs in transactions. */
export interface TransactionOptions extends CodeVersion {
  readonly name: string;
  /** Whether every member is known to run transactions too, although none announces that, as in a simulation. */
  readonly isOneRelease: boolean;
}

/** Options of a replica. */
export interface ReplicaOptions {
  /** Maximum pending commands of one session. Clients learn this limit when their session opens. */
  readonly commandsMax: number;
  /** Maximum pending commands of all clients together. */
  readonly waitingMax: number;
  /** Maximum pending queries of all clients together. */
  readonly queriesMax: number;
  /** Limits of a follower's pending forwarded requests. The default is 4,096 requests and 16 MiB of commands. */
  readonly forwarding?: ForwardingLimits;
  /** The interval at which the leader advances the service time. */
  readonly countMs: number;
  /** An idle leader logs the service time at least this often. */
  readonly passMs: number;
  /**
   * How long a long poll is held, and the interval between progress reports. The default is 1,000 ms. If a client has
   * thousands of polls, they are held up to four times as long.
   */
  readonly holdMs?: number;
  /** Minimum entries between two snapshots. An entry with commands counts once for each command. */
  readonly snapshotEvery: number;
  /** Whether to emit an `applied` indication for each applied command. */
  readonly tells: boolean;
  /** This replica's value of the state machine's `setting`. */
  readonly setting?: number | undefined;
  /** The state machine's `isKeepAlive`. */
  readonly isKeepAlive?: (command: unknown) => boolean;
  /** The state machine's `usesReserve`. */
  readonly usesReserve?: (command: unknown) => boolean;
  /** The memory that the state may take. A server sets it from the limits of its process. */
  readonly memoryBytes?: number;
  /** The state machine's `policy` at this replica. As leader, the replica writes it to the log. */
  readonly policy?: unknown;
  /** Whether the state machine keeps data in files, so that snapshots can refer to the files instead of copying them. */
  readonly keepsFiles: boolean;
  /** @internal Absent if replicas execute the commands. */
  readonly transactions?: TransactionOptions | undefined;
  readonly rules?: Partial<ReplicaRules>;
}

export type ReplicaSpec<Command, Answer, Query, Result> = {
  provides: ServiceReplica<Command, Answer, Query, Result>;
  uses: {
    log: ReplicatedLog<Entry, SnapshotChunk>;
    machine: HostedMachine<Answer, Query, Result>;
    peers: Links<HashReport>;
    forwards: Sessions<ForwardMessage<Answer, Result>>;
  };
  state: ReplicaState<Query>;
  disk: { files: FileStore | null };
  timers: {
    space: [];
    count: [];
    slice: [];
    serve: [];
    part: [id: number];
    progress: [];
    catchUp: [];
    retrySnapshot: [];
    base: [];
  };
  later: { chunk: [] };
};

/** Commands, queries and answers are opaque inside the replica. */
export type Replica = ReplicaState<unknown>;
export type ReplicaIO = IO<ReplicaSpec<unknown, unknown, unknown, unknown>>;

/** The options with their defaults filled in. */
export interface Settings extends Omit<ReplicaOptions, "rules"> {
  readonly forwarding: ForwardingLimits;
  readonly holdMs: number;
  readonly rules: ReplicaRules;
}
