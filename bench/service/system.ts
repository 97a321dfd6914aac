import type { LoadResult } from "./load.ts";
import type { Workload } from "./workload.ts";

export interface Served extends LoadResult {
  /** CPU time of all replicas per call. */
  readonly cpuUs: number;
  /** CPU time of the process with the clients per call. */
  readonly clientCpuUs: number;
}

/** Idle watches of one client. */
export interface Watches {
  readonly clientPid: number;
  /** Checks that a watch still gets its event, then ends the client. */
  readonly close: () => Promise<void>;
}

/** When to stop filling: at a number of keys, or when a replica's log reaches a size (1 MB is 10^6 bytes). */
export type Filling =
  | { readonly kind: "keys"; readonly count: number; readonly valueBytes?: number }
  | { readonly kind: "log"; readonly mb: number };

/** A key-value store under test: three local replica processes that sync every write. */
export interface System {
  readonly name: string;
  readonly pids: () => readonly number[];
  /** Runs a workload through the system's own client. */
  readonly serve: (workload: Workload) => Promise<Served>;
  /** Puts distinct keys and returns their number. */
  readonly fill: (filling: Filling) => Promise<number>;
  /** The current revision of the store. */
  readonly revision: () => Promise<number>;
  /** Starts watches, each on its own key. */
  readonly watch: (count: number) => Promise<Watches>;
  /** Stops a follower and starts it. Returns the milliseconds from its start until it has applied all that it had. */
  readonly restartOne: (signal: NodeJS.Signals) => Promise<number>;
  /** Adds a replica without data as a learner. Returns the milliseconds until it has caught up. */
  readonly addEmpty: () => Promise<number>;
  /** Kills the leader and returns the milliseconds until a put succeeds. Then restarts the killed replica. */
  readonly killLeader: () => Promise<number>;
  /** The event loop stalls of each replica since its start. */
  readonly loopHeld?: () => readonly LoopStalls[];
  /** Restarts a follower `times` times, with its log in the page cache or only on disk. */
  readonly restartFollower?: (from: LogFrom, times: number) => Promise<readonly Restart[]>;
  /** Kills and restarts all replicas. Returns the milliseconds from the second replica's start until a put succeeds. */
  readonly restartAll?: () => Promise<number>;
  readonly stop: () => Promise<void>;
}

/** Whether the log is read from the page cache or from disk. */
export type LogFrom = "memory" | "disk";

/** The timing of one restart. `readMs`, a plain sequential read of the log, is the baseline. */
export interface Restart {
  readonly logBytes: number;
  readonly readMs: number;
  /** The time until the replica serves metrics. Its state may still be empty. */
  readonly aliveMs: number;
  /** The time until it has restored its snapshot and applied the rest of its log. */
  readonly startMs: number;
  /** The CPU time that the process had used by `startMs`. */
  readonly startCpuSeconds: number;
}

/** The event loop stalls of one replica. */
export interface LoopStalls {
  readonly heldMsMax: number;
  /** The most CPU time that the main thread used in one stall. */
  readonly ownMsMax: number;
  /** The garbage collection time within that stall. */
  readonly ownCollectingMs: number;
  /** The number of stalls with more than 20 ms of CPU time. */
  readonly over20: number;
  /** How many of those were mostly garbage collection. */
  readonly over20Collecting: number;
}

export interface SystemOptions {
  /** The file of a custom state machine, which quorate then runs in place of the store. */
  readonly machine?: string;
  /** Measure event loop stalls, at a small cost in throughput. */
  readonly watchesLoops?: boolean;
  readonly tls?: boolean;
  /** Serves etcd's API too. */
  readonly servesEtcd?: boolean;
  /** Raises the quota of the store. */
  readonly quotaBytes?: number;
  /** An empty directory for this system's data. */
  readonly directory: string;
}
