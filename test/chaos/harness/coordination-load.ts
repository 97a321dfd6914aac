import { setTimeout as sleep } from "node:timers/promises";
import type { CoordinationRecord } from "quorate/check";
import { CommandError, KeyValueClient, LockLostError, QueryError } from "#internals";
import type { Random } from "./random.ts";
import type { Tally } from "./tally.ts";

/** One iteration of a client's workload. It is repeated until the load stops. */
export type Workload = (client: KeyValueClient, load: CoordinationLoad) => Promise<void>;

/** The prefix of the keys that these workloads write. */
export const keyPrefix = "co/";

const timeoutMs = 3_000;
const pauseMsMax = 200;

/** Returns null for an error that an injected fault can cause, and rethrows any other. */
export const ignoreOutage = (error: unknown): null => {
  if (error instanceof CommandError || error instanceof QueryError || error instanceof LockLostError) return null;
  throw error;
};

/** Runs the clients that use watches, leases and locks, and records what they observe. */
export class CoordinationLoad {
  readonly records: CoordinationRecord[] = [];
  /** For each lock name, the highest fencing token with a successful write. */
  readonly tokens = new Map<string, number>();
  readonly tally: Tally;
  readonly random: Random;
  /** Stops the clients and returns the number of revisions that they created. Heal the cluster first. */
  finish: () => Promise<number> = async () => 0;
  #stopping = new AbortController();
  readonly #callers: Promise<void>[] = [];
  #names = 0;

  constructor(tally: Tally, random: Random) {
    this.tally = tally;
    this.random = random;
  }

  /** Aborted when the clients are stopped. */
  get signal(): AbortSignal {
    return this.#stopping.signal;
  }

  /** The number of terms that have had a leader. */
  get elections(): number {
    return this.tally.counts.get("elections") ?? 0;
  }

  /** Returns a string that is unique within the run. */
  unique(): string {
    return `u${++this.#names}`;
  }

  /** Starts one client per workload. */
  start(cluster: string, workloads: readonly Workload[]): void {
    this.#stopping = new AbortController();
    for (const workload of workloads) this.#callers.push(this.#repeat(cluster, workload));
  }

  /** Waits for the current iterations to finish, and closes the clients. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#callers);
  }

  async #repeat(cluster: string, workload: Workload): Promise<void> {
    await using client = await KeyValueClient.open({ cluster, timeoutMs });
    try {
      while (!this.signal.aborted) {
        await workload(client, this).catch(ignoreOutage);
        await sleep(this.random.between(0, pauseMsMax));
      }
    } catch (error) {
      if (error !== this.signal.reason) this.tally.violations.push(`a client failed: ${(error as Error).stack}`);
    }
  }
}
