import type { ReplicatedLog } from "../../consensus/raft/index.ts";
import type { IO, Links, Sessions } from "../../model/index.ts";
import type { HostedMachine } from "../apply/host-options.ts";
import type { SnapshotChunk } from "../apply/service-snapshot.ts";
import type { CommandRun, Entry } from "../entry.ts";
import type { ForwardingLimits, ForwardMessage } from "./forwarding.ts";
import type { HashReport } from "./hash-reports.ts";
import type { ServiceReplica } from "./replica-port.ts";
import type { ReplicaState } from "./replica-state.ts";

/** The decisions of a replica that can be wrong by themselves. */
export interface ReplicaRules {
  /** Whether a linearizable query waits until the log says that the state is new enough. */
  readonly waitsForLog: () => boolean;
  /** How a follower forwards commands: under the client's session and numbers, or copies could not be recognized. */
  readonly forwardedAs: (run: CommandRun) => CommandRun;
}

/** The correct decisions. */
export const replicaRules: ReplicaRules = { waitsForLog: () => true, forwardedAs: (run) => run };

/** How a replica works. */
export interface ReplicaOptions {
  /** How many commands of one session may be unanswered at a time; clients are told. */
  readonly commandsMax: number;
  /** Commands that may wait for their turn at a time, of all clients. */
  readonly waitingMax: number;
  /** Queries that may wait for the log at a time. */
  readonly queriesMax: number;
  /** What a follower may have forwarded at a time; 4,096 requests and 16 MiB of commands when absent. */
  readonly forwarding?: ForwardingLimits;
  /** Milliseconds by which the leader counts the service's time. */
  readonly countMs: number;
  /** So much time passes at most without an entry that carries it. */
  readonly passMs: number;
  /** Milliseconds for which a query waits for a change; 1,000 when absent. Up to four times that if a client has thousands. */
  readonly holdMs?: number;
  /** So many entries from one snapshot to the next, where one with commands counts as many as it has. */
  readonly snapshotEvery: number;
  /** Whether it tells of every command that had its turn. */
  readonly tells: boolean;
  /** What the machine's `setting` is here. */
  readonly setting?: number | undefined;
  /**
   * When leaders log epochs, which keep ids unique across restores: `always`, or once every member has `announced` that
   * it knows them. When absent, only a log that has epochs gets more.
   */
  readonly epochs?: "always" | "announced";
  readonly rules?: Partial<ReplicaRules>;
}

/** The types of the replica's module. */
export type ReplicaSpec<Command, Answer, Query, Result> = {
  provides: ServiceReplica<Command, Answer, Query, Result>;
  uses: {
    log: ReplicatedLog<Entry, SnapshotChunk>;
    machine: HostedMachine<Answer, Query, Result>;
    peers: Links<HashReport>;
    forwards: Sessions<ForwardMessage<Answer, Result>>;
  };
  state: ReplicaState<Query>;
  timers: { count: []; slice: []; serve: []; part: [id: number] };
};

/** Inside the replica commands, queries and answers are opaque. */
export type Replica = ReplicaState<unknown>;
/** What its handlers get as `io`. */
export type ReplicaIO = IO<ReplicaSpec<unknown, unknown, unknown, unknown>>;

/** The options, completed. */
export interface Settings extends Omit<ReplicaOptions, "rules"> {
  readonly forwarding: ForwardingLimits;
  readonly holdMs: number;
  readonly rules: ReplicaRules;
}
