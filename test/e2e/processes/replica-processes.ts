import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import type { NodeId } from "../../../src/model/index.ts";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { type LocalCluster, makeLocalCluster } from "../../../src/service/server/index.ts";
import type { ReplicaReport } from "../../../src/service/wire/index.ts";
import { builtCommand, type ServeEnd, ServeProcess } from "../../support/serve-process.ts";
import { until } from "../../support/until.ts";

/** Runs `quorate` and waits for it to exit. */
export const quorate = (
  ...args: readonly string[]
): { readonly status: number | null; readonly stdout: string; readonly output: string } => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [builtCommand, ...args], { encoding: "utf8" });
  return { status, stdout, output: stdout + stderr };
};

/** Polls until the condition holds. `what` names it in the failure. */
export const eventually = async (what: string, holds: () => Promise<boolean> | boolean): Promise<void> => {
  await until(holds, what);
};

/** A cluster on this machine whose replicas are `quorate serve` processes. */
export class ReplicaProcesses implements AsyncDisposable {
  readonly folder: string;
  readonly cluster: LocalCluster;
  readonly #running = new Map<NodeId, ServeProcess>();

  private constructor(folder: string, cluster: LocalCluster) {
    this.folder = folder;
    this.cluster = cluster;
  }

  /** Creates a cluster, merges `fields` into each replica's config, and starts all replicas except those in `later`. */
  static async start(
    fields: object = {},
    replicas = 3,
    { consensus = "raft", later = [] }: { consensus?: "raft" | "pbft"; later?: readonly NodeId[] } = {},
  ): Promise<ReplicaProcesses> {
    const folder = mkdtempSync(join(tmpdir(), "quorate-processes-"));
    const cluster = await makeLocalCluster({ directory: join(folder, "data"), cluster: "test", replicas, consensus });
    const processes = new ReplicaProcesses(folder, cluster);
    for (const id of cluster.replicaFiles.keys()) processes.change(id, fields);
    const first = [...cluster.replicaFiles.keys()].filter((id) => !later.includes(id));
    await Promise.all(first.map((id) => processes.startOne(id)));
    return processes;
  }

  fileOf(id: NodeId): string {
    return join(this.cluster.directory, `replica-${id}.json`);
  }

  /** Merges fields into a replica's config file. */
  change(id: NodeId, fields: object): void {
    const file = this.fileOf(id);
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), ...fields }));
  }

  /** Starts a replica and waits until it serves. */
  async startOne(id: NodeId): Promise<void> {
    const running = new ServeProcess(this.fileOf(id));
    this.#running.set(id, running);
    await running.serving();
  }

  /** Starts a replica that is expected to refuse, and waits for its exit. It may listen before its peers refuse it. */
  refusal(file: string): Promise<ServeEnd> {
    const started = new ServeProcess(file);
    onTestFinished(() => void started.child.kill("SIGKILL"));
    return started.ended;
  }

  /** The output of a running replica so far. */
  outputOf(id: NodeId): string {
    return this.#running.get(id)!.output;
  }

  pidOf(id: NodeId): number {
    return this.#running.get(id)!.child.pid!;
  }

  /** Kills a replica and waits for its exit. */
  async end(id: NodeId, signal: "SIGKILL" | "SIGTERM" = "SIGKILL"): Promise<ServeEnd> {
    const running = this.#running.get(id)!;
    this.#running.delete(id);
    return running.stop(signal);
  }

  client(timeoutMs = 10_000): Promise<KeyValueClient> {
    return KeyValueClient.open({ cluster: this.cluster.clusterFile, timeoutMs });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#running.keys()].map((id) => this.end(id)));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Waits until all replicas respond and have hashed the same index, and returns their reports. */
export const reportsAtOneIndex = async (client: KeyValueClient): Promise<readonly ReplicaReport[]> => {
  let reports: readonly (ReplicaReport | null)[] = [];
  await eventually("all replicas stand at one index", async () => {
    reports = [...(await client.connection.status()).values()];
    return !reports.includes(null) && new Set(reports.map((report) => report!.hashedAt)).size === 1;
  });
  return reports as readonly ReplicaReport[];
};
