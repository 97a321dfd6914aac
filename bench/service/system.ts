import type { LoadResult } from "./load.ts";
import type { Workload } from "./workload.ts";

/** How a system served a workload. */
export interface Served extends LoadResult {
  /** CPU time of all replicas per call. */
  readonly cpuUs: number;
}

/** How much is put: a number of keys, or keys until the log of a replica has this many megabytes (10^6). */
export type Filling = { readonly kind: "keys"; readonly count: number } | { readonly kind: "log"; readonly mb: number };

/** One replicated key-value store under measurement: three replicas as processes on this machine, synced to disk. */
export interface System {
  readonly name: string;
  /** Process ids of the replicas that run. */
  readonly pids: () => readonly number[];
  /** Runs a workload through the system's own client. */
  readonly serve: (workload: Workload) => Promise<Served>;
  /** Puts each key once, and returns their number. */
  readonly fill: (filling: Filling) => Promise<number>;
  /** Kills the leader with SIGKILL; the milliseconds until a put succeeds again. The replica is started again after that. */
  readonly killLeader: () => Promise<number>;
  /** The longest that the event loop of each replica was held since its start. */
  readonly loopHeld?: () => readonly LoopHeld[];
  /**
   * Stops a follower, then reads its log once and starts it until it answers, so often: with its files in the kernel's
   * memory, or from the disk.
   */
  readonly restartFollower?: (from: LogFrom, times: number) => Promise<readonly Restart[]>;
  /** Kills all replicas and starts them again; the milliseconds from the start of the second to the first put. */
  readonly restartAll?: () => Promise<number>;
  readonly stop: () => Promise<void>;
}

/** Where the files of a log are when they are read: in the kernel's memory, or on the disk alone. */
export type LogFrom = "memory" | "disk";

/** One start of a stopped replica, beside one reading of all its log by a process that does nothing else. */
export interface Restart {
  readonly logBytes: number;
  readonly readMs: number;
  /** From the start of the process until its log is read and it answers, maybe with nothing. */
  readonly aliveMs: number;
  /** Until it has all that it had before: its last snapshot is restored, what came after is applied. */
  readonly startMs: number;
  /** Processor time that the process had taken by then, in seconds. */
  readonly startCpuSeconds: number;
}

/** How an event loop was held. Milliseconds. */
export interface LoopHeld {
  readonly heldMsMax: number;
  /** The most processor time of its own thread in one of those times; the rest of it waited for a core. */
  readonly ownMsMax: number;
  /** What the collector took of the thread about then. */
  readonly ownCollectingMs: number;
  /** How often the thread itself took more than 20 ms. */
  readonly over20: number;
  /** In how many of these the collector took more than half. */
  readonly over20Collecting: number;
}

/** What a system is started with. */
export interface SystemOptions {
  /** Looks how long event loops are held, which costs a little. */
  readonly watchesLoops?: boolean;
  readonly tls?: boolean;
  /** A folder of its own, empty. */
  readonly directory: string;
}
