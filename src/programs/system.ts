import type { Specification } from "../tools/checkers/index.ts";

/** A machine that runs one program. */
export interface ProgramHost {
  /** The program's file, relative to the system's file. */
  readonly run: string;
  readonly args?: readonly string[];
  /** The program's whole environment. It inherits nothing from yours. */
  readonly env?: { readonly [name: string]: string };
  /** The working folder, relative to the system's file. Default: the folder of that file. */
  readonly cwd?: string;
  /** Node's options `--import`, `--require`, `-r`, `--env-file` and `--env-file-if-exists`, with paths from `cwd`. */
  readonly nodeOptions?: readonly string[];
  /** Files to load in place of modules, as `standIns` of the system. These take precedence. */
  readonly standIns?: { readonly [specifier: string]: string };
  /** A folder that exists from the start. If it is set, only files in it get damaged. */
  readonly disk?: string;
  /** Whether the program starts again a second after it has ended by itself. Default: `on-failure`. */
  readonly restart?: "always" | "on-failure" | "never";
  /** The program waits for `sim.start`. */
  readonly manual?: boolean;
  /** An uncaught exception ends the program, but is no violation. */
  readonly mayThrow?: boolean;
}

/** A quorate cluster. Programs connect to it with the cluster file `/etc/quorate/NAME.json`. */
export interface ClusterHosts {
  /** The number of replicas. Their hosts are `NAME-0`, `NAME-1`, and so on. */
  readonly cluster: number;
}

/** The options of a real Postgres server. It listens on port 5432, and accepts any password. */
export interface PostgresOptions {
  /** A superuser, beside `postgres`. Default: `postgres`. */
  readonly user?: string;
  /** Default: the user's name. */
  readonly database?: string;
  /**
   * A script for `psql`, relative to the system's file, such as the output of `pg_dump`. Or a program, such as your
   * migrations, which reaches the server by its host name and must exit with 0. Each run starts from its result.
   */
  readonly init?: string | Pick<ProgramHost, "run" | "args" | "env" | "cwd" | "nodeOptions" | "standIns">;
  /** As in `postgresql.conf`. */
  readonly settings?: { readonly [name: string]: string | number | boolean };
}

/** The options of a real Redis or Valkey server. It listens on port 6379, and accepts any password. */
export interface RedisOptions {
  /** As in `redis.conf`. */
  readonly settings?: { readonly [name: string]: string | number | boolean };
}

/** A machine that runs a real database server. It needs Linux, the server and a C compiler. */
export type DatabaseHost = { readonly postgres: PostgresOptions } | { readonly redis: RedisOptions };

/** The most faults of each kind in one run. */
export interface SystemFaults {
  /** The process is killed. Its connections close, and all that it wrote stays. */
  readonly crashes?: number;
  /** The machine stops. Its peers are not told, and unsynced data and names may be lost or torn. */
  readonly powerLosses?: number;
  readonly partitions?: number;
  /** A connection breaks, and the data in flight is lost. */
  readonly resets?: number;
  /** A connection stalls. */
  readonly delays?: number;
  readonly pauses?: number;
  readonly clockSteps?: number;
  readonly fullDisks?: number;
  /** The process is killed, and one of its files is cut, removed, or has a bit flipped. */
  readonly damagedDisks?: number;
  /** For a while, the process can open almost no further file or connection. */
  readonly descriptorLimits?: number;
  /** The hosts that faults hit. Default: all but the test's own. */
  readonly hosts?: readonly string[];
  /** The longest fault, downtime and clock step. Default: 10,000. */
  readonly durationMsMax?: number;
}

/** How a program ended: with an exit code, or by a signal. */
export interface Exit {
  readonly code: number | null;
  readonly signal: string | null;
}

/** A fault that has been injected. */
export interface InjectedFault {
  /** Its field in the budget, such as `crashes`. */
  readonly kind: Exclude<keyof SystemFaults, "hosts" | "durationMsMax">;
  readonly host: string;
  readonly isOver: boolean;
}

/** What a test can ask of the simulator. */
export interface Simulator {
  /**
   * Makes a call that faults may break, and returns its outcome as `Promise.allSettled` would. Only a failed assertion
   * rejects. The first call starts the faults.
   */
  call<Output>(name: string, work: () => Output): Promise<PromiseSettledResult<Awaited<Output>>>;
  /** The same with an input, which the story shows. With `linearizable`, such calls form the history. */
  call<Output>(name: string, input: unknown, work: () => Output): Promise<PromiseSettledResult<Awaited<Output>>>;
  /**
   * Ends the faults, perhaps with a last crash, power loss or damaged disk. Resolves once all faults are over and the
   * crashed programs run again. Rejects if a program keeps exiting with an error.
   */
  healed(): Promise<void>;
  /** A whole number from 0 to `below - 1`. Shrinking moves it towards 0. */
  draw(below: number): number;
  /** The faults so far. */
  faults(): readonly InjectedFault[];
  /** Starts a program that is not running. The changes also apply to its later restarts. */
  start(host: string, changes?: Pick<ProgramHost, "args" | "env">): Promise<void>;
  /** Sends a signal, SIGTERM by default, and waits until the program has ended. It stays down until `start`. */
  stop(host: string, signal?: string): Promise<Exit>;
  /** Sends a signal to a program, if it is running. */
  signal(host: string, signal: string): void;
  /** Resolves once the program has ended, at once if it is down already. */
  exited(host: string): Promise<Exit>;
  /** What the program has written to stdout and stderr, in all its starts: the last million characters. */
  output(host: string): string;
  /** Runs a function in which the synchronous functions of `node:fs` work on the disk of another host. */
  onDisk<Result>(host: string, work: () => Result): Result;
}

/** Hosts, a budget of faults, and a test. */
export interface System {
  /** By host name. They start in this order, 100 ms apart. */
  readonly hosts: { readonly [name: string]: ProgramHost | ClusterHosts | DatabaseHost };
  /**
   * Files that the test and all programs load in place of modules, also inside packages. A key is the exact text of an
   * `import` or `require`, and its file is relative to the system's file: `{ sharp: "./fake-sharp.cjs" }`.
   */
  readonly standIns?: { readonly [specifier: string]: string };
  /** Default: one crash, partition, reset, delay and pause. */
  readonly faults?: SystemFaults;
  /** How long a call may take after the latest fault. Default: 120,000. */
  readonly timeoutMs?: number;
  /** Checks the calls that have an input against this specification, such as `specifications.register(null)`. */
  readonly linearizable?: Specification<unknown, unknown, unknown>;
  /** Runs on a host of its own, called `test`, a second after the last program has started. */
  test(sim: Simulator): unknown;
}

/** Describes a system of ordinary Node programs, for `quorate run` and `assertHolds`. */
export const system = (definition: System): System => ({ ...definition, kind: "system" }) as System;

export const isSystem = (value: unknown): value is System => Object(value).kind === "system";
