import type { NodeId } from "../../../model/index.ts";
import { type RaftRules, raftRules } from "./raft-rules.ts";

/** Timing and limits of a server. Times are milliseconds on its own clock. */
export interface RaftOptions<Command> {
  /** The initial voters. Default: all processes. A process that will join later starts with none. */
  readonly voters?: readonly NodeId[];
  /** The initial learners. */
  readonly learners?: readonly NodeId[];
  /** The minimum election timeout. The maximum is twice as long. */
  readonly electionTimeoutMs?: number;
  /** Milliseconds between heartbeats. */
  readonly heartbeatMs?: number;
  /**
   * How long a leader delays a new commit index to send it together with new entries. Followers learn of a commit up to
   * this much later. Requests to the leader aren't delayed, and linearizable reads at followers fetch the commit index
   * themselves.
   *
   * With 0, the default, each commit costs one message per follower and its reply. With null, the commit index is only
   * sent with the next entries or heartbeat, as in Ongaro's version, which halves the number of messages. Null isn't
   * the default because it makes stale reads at a deposed leader so rare that random runs miss them.
   */
  readonly commitPatienceMs?: number | null;
  /** The size of a command in bytes, and after `keepSpace` also that of a chunk. Default: each counts as 1. */
  readonly bytesOf?: (command: Command) => number;
  /** Maximum number of entries per message. */
  readonly entriesPerMessageMax?: number;
  /** Maximum bytes of entries per message. A single larger entry is sent alone. */
  readonly bytesPerMessageMax?: number;
  /** Maximum number of messages with entries in flight per follower. */
  readonly inflightMessagesMax?: number;
  /** Maximum bytes of entries in flight per follower. */
  readonly inflightBytesMax?: number;
  /** Maximum number of uncommitted entries at a leader. Beyond it, commands are refused. */
  readonly tailEntriesMax?: number;
  /** Maximum bytes of uncommitted entries. */
  readonly tailBytesMax?: number;
  /** Maximum number of entries indicated to the user per step. */
  readonly appliedPerStepMax?: number;
  /** Maximum bytes indicated per step. A single larger entry is indicated alone. */
  readonly appliedBytesPerStepMax?: number;
  /**
   * If more than this many bytes of committed entries wait to be applied, they are not applied in a step that stores
   * new entries, but in the next step. Otherwise the write would have to wait for them.
   */
  readonly appliedBeforeStoreBytesMax?: number;
  /** Number of entries kept behind a snapshot, for followers that lag slightly. */
  readonly entriesKept?: number;
  /** Maximum bytes kept behind a snapshot. */
  readonly bytesKept?: number;
  /**
   * Number of entries kept behind a snapshot while a follower is receiving an older one. That follower will need them
   * next.
   */
  readonly entriesKeptInTransfer?: number;
  /** Maximum number of snapshot chunks in flight per follower. */
  readonly chunksInFlightMax?: number;
  /** Maximum number of pending reads per process. */
  readonly readsMax?: number;
  /** A leader whose writes aren't durable after this time steps down. */
  readonly diskPatienceMs?: number;
  /** How long new voters may take to catch up. */
  readonly catchUpMs?: number;
  /** A new voter has caught up if it lags by at most this many entries. */
  readonly catchUpEntries?: number;
  /**
   * Whether a leader changes the voters only if a majority of the new voters answers it after the request, within an
   * election timeout. By default it doesn't check, and a change may then leave the cluster without a leader.
   */
  readonly keepsMajority?: boolean;
  /**
   * Delay between the elections that voters start when the leader's session ends: each waits according to its position
   * among the voters. Null: they wait for the normal election timeout.
   */
  readonly hastyStepMs?: number | null;
  /**
   * Speeds up the first election after a start. Once its first session with a voter opens, a voter starts a pre-vote
   * after this delay times its position among the voters. A pre-candidate also repeats its requests when a session
   * opens. With null, the default, both wait for the election timeout.
   */
  readonly startStepMs?: number | null;
  /**
   * Answers reads without contacting other servers while a lease is valid. This is linearizable only if the clock rates
   * of all voters differ by at most `partsPerMillion`, which isn't checked. Null: every read contacts a quorum.
   */
  readonly lease?: { readonly partsPerMillion: number } | null;
  /**
   * Recovers from the permanent loss of a majority: this server boots into a configuration in which it is the only
   * voter. All entries in its log become committed, but acknowledged entries may be missing. The other servers must
   * never return.
   */
  readonly isSurvivor?: boolean;
  /**
   * Whether a server with a damaged disk starts, and repairs the disk from the leader. Repair needs sessions that
   * deliver no message from an earlier incarnation. With null, the default, the host refuses to start on such a disk.
   */
  readonly repairs?: "always" | null;
  /** Rules to replace. */
  readonly rules?: Partial<RaftRules>;
}

/** The options with their defaults filled in. */
export interface Settings extends Required<Omit<RaftOptions<unknown>, "rules" | "voters" | "learners">> {
  readonly rules: RaftRules;
  readonly voters: readonly NodeId[] | null;
  readonly learners: readonly NodeId[];
}

/** Fills in the defaults. */
export const settingsOf = <Command>(options: RaftOptions<Command>): Settings => {
  const { rules, bytesOf, voters, learners, ...others } = options;
  const electionTimeoutMs = options.electionTimeoutMs ?? 150;
  return {
    electionTimeoutMs,
    heartbeatMs: 50,
    commitPatienceMs: 0,
    entriesPerMessageMax: 1_024,
    bytesPerMessageMax: 1 << 20,
    inflightMessagesMax: 256,
    inflightBytesMax: 8 << 20,
    tailEntriesMax: 100_000,
    tailBytesMax: 64 << 20,
    appliedPerStepMax: 1_000,
    appliedBytesPerStepMax: 1 << 20,
    appliedBeforeStoreBytesMax: 16 << 10,
    entriesKept: 5_000,
    bytesKept: 8 << 20,
    entriesKeptInTransfer: 200_000,
    chunksInFlightMax: 4,
    readsMax: 100_000,
    diskPatienceMs: 10 * electionTimeoutMs,
    catchUpMs: 10_000,
    catchUpEntries: 100,
    keepsMajority: false,
    hastyStepMs: 10,
    startStepMs: null,
    lease: null,
    isSurvivor: false,
    repairs: null,
    ...others,
    bytesOf: (bytesOf ?? (() => 1)) as (command: unknown) => number,
    voters: voters ?? null,
    learners: learners ?? [],
    rules: { ...raftRules, ...rules },
  };
};
