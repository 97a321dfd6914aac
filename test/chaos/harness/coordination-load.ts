import { setTimeout as sleep } from "node:timers/promises";
import type { CoordinationRecord } from "quorate/check";
import { CommandError, KeyValueClient, LockLostError, QueryError } from "#internals";
import type { Random } from "./random.ts";
import type { Tally } from "./tally.ts";

/** One turn of a client, repeated until the run ends. */
export type Turn = (client: KeyValueClient, load: CoordinationLoad) => Promise<void>;

/** All keys that these clients write begin with it. */
export const folder = "co/";

const timeoutMs = 3_000;
const pauseMsMax = 200;

/** Null for the errors that faults may cause. Any other error is a violation. */
export const unlessOutage = (error: unknown): null => {
  if (error instanceof CommandError || error instanceof QueryError || error instanceof LockLostError) return null;
  throw error;
};

/** Clients that use watches, leases and locks, and what they observed. */
export class CoordinationLoad {
  readonly records: CoordinationRecord[] = [];
  /** The greatest token that has written, by the name of the lock. */
  readonly tokens = new Map<string, number>();
  readonly tally: Tally;
  readonly random: Random;
  /** Stops the clients once the cluster is healed, and returns the number of revisions that they caused. */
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

  /** Terms with a leader so far. */
  get elections(): number {
    return this.tally.counts.get("elections") ?? 0;
  }

  /** A value or name that is used once. */
  unique(): string {
    return `u${++this.#names}`;
  }

  /** Starts a client for each of these. */
  start(cluster: string, turns: readonly Turn[]): void {
    this.#stopping = new AbortController();
    for (const turn of turns) this.#callers.push(this.#repeat(cluster, turn));
  }

  /** Lets pending turns end, and closes the clients. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#callers);
  }

  async #repeat(cluster: string, turn: Turn): Promise<void> {
    await using client = await KeyValueClient.open({ cluster, timeoutMs });
    try {
      while (!this.signal.aborted) {
        await turn(client, this).catch(unlessOutage);
        await sleep(this.random.between(0, pauseMsMax));
      }
    } catch (error) {
      if (error !== this.signal.reason) this.tally.wrongs.push(`a client failed: ${(error as Error).stack}`);
    }
  }
}
