import type { NodeId } from "../../src/model/index.ts";
import { type KeyValueClient, leaderIn, OperatorError } from "../../src/service/client/index.ts";
import { eventually } from "../e2e/processes/replica-processes.ts";
import type { Build, MixedCluster } from "./mixed-cluster.ts";

/** A client that puts keys sequentially and records the acknowledged ones. */
interface Writer {
  readonly name: Build;
  readonly client: KeyValueClient;
  readonly acknowledged: string[];
  over: Promise<void>;
}

/** What a client reads back after the load. */
export interface Found {
  readonly keys: readonly string[];
  /** The number of revisions since the load started. */
  readonly changes: number;
}

/** One client of each build, both writing continuously. A failed write fails the test. */
export class Load implements AsyncDisposable {
  readonly #cluster: MixedCluster;
  readonly #writers: readonly Writer[];
  readonly #startedAt: number;
  #isOver = false;

  private constructor(cluster: MixedCluster, writers: readonly Writer[], startedAt: number) {
    this.#cluster = cluster;
    this.#writers = writers;
    this.#startedAt = startedAt;
    for (const writer of writers) writer.over = this.#write(writer);
  }

  static async start(cluster: MixedCluster): Promise<Load> {
    const writers: Writer[] = [];
    for (const name of ["previous", "current"] as const)
      writers.push({ name, client: await cluster.client(name), acknowledged: [], over: Promise.resolve() });
    return new Load(cluster, writers, await writers[0]!.client.put("load", "begins"));
  }

  /** Waits until each client has 20 more acknowledged writes. */
  async awaitProgress(): Promise<void> {
    const before = this.#writers.map(({ acknowledged }) => acknowledged.length);
    const awaitProgress = eventually("both clients write", () =>
      this.#writers.every(({ acknowledged }, at) => acknowledged.length >= before[at]! + 20),
    );
    await Promise.race([awaitProgress, ...this.#writers.map(({ over }) => over)]);
  }

  /** Transfers leadership to a replica, using the current client. */
  async makeLeader(id: NodeId): Promise<void> {
    const { connection } = this.#writers[1]!.client;
    await eventually(`replica ${id} leads`, async () => {
      this.#cluster.assertRunning();
      const leader = leaderIn([...(await connection.status()).values()])?.member;
      if (leader === id) return true;
      // The transfer can fail if the target is still catching up or another leader change is in progress.
      await connection.transferLeadership(id).catch((error: unknown) => {
        if (!(error instanceof OperatorError)) throw error;
      });
      return false;
    });
  }

  /** Stops writing. Returns the acknowledged keys, and what each client reads back. */
  async end(): Promise<{ readonly acknowledged: readonly string[]; readonly found: readonly Found[] }> {
    this.#isOver = true;
    await Promise.all(this.#writers.map(({ over }) => over));
    const acknowledged = this.#writers.flatMap((writer) => writer.acknowledged).sort();
    const found: Found[] = [];
    for (const { client } of this.#writers) {
      const entries = await client.list("load/");
      const lastRevision = Math.max(...entries.map(({ modRevision }) => modRevision));
      found.push({
        keys: entries.map(({ key }) => Buffer.from(key).toString()),
        changes: lastRevision - this.#startedAt,
      });
    }
    return { acknowledged, found };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#writers.map(({ client }) => client.close()));
  }

  async #write({ name, client, acknowledged }: Writer): Promise<void> {
    for (let count = 0; !this.#isOver; count++) {
      const key = `load/${name}/${String(count).padStart(6, "0")}`;
      await client.put(key, String(count));
      acknowledged.push(key);
    }
  }
}
