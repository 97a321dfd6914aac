import { execFile } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import type { NodeId } from "../../src/model/index.ts";
import { type ConnectOptions, KeyValueClient } from "../../src/service/client/index.ts";
import { type CertificateFiles, issueCertificates } from "../../src/service/host/index.ts";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import { addressText } from "../../src/service/wire/index.ts";
import { ServeProcess } from "../support/serve-process.ts";
import { changeFile, localizeCluster, previousRelease, type Release, type StoredCluster, unpack } from "./release.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** Which code a replica runs. */
export type Build = "previous" | "current";

/** A cluster on data that a release stored. Each replica runs either the previous release or the current build. */
export class MixedCluster implements AsyncDisposable {
  readonly cluster: StoredCluster;
  readonly #folder: string;
  readonly #running = new Map<NodeId, ServeProcess>();

  private constructor(folder: string, cluster: StoredCluster) {
    this.#folder = folder;
    this.cluster = cluster;
  }

  /** Unpacks the data of a release without starting a replica. */
  static async of(release: Release, data: "key-value" | "bank" | "ledger" | "pbft"): Promise<MixedCluster> {
    const folder = mkdtempSync(join(tmpdir(), "quorate-released-"));
    // A state machine in the data imports the package.
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(root, join(folder, "node_modules", "quorate"));
    return new MixedCluster(folder, await localizeCluster(unpack(release, data, join(folder, "data"))));
  }

  /** Gives the replicas and the client new certificates. Call it before the replicas start. */
  async addTls(): Promise<void> {
    const { directory, file, clusterFile, replicaFiles } = this.cluster;
    const plan = { directory: join(directory, "tls"), cluster: file.cluster, members: [...replicaFiles.keys()] };
    const { members, clients } = await issueCertificates({ ...plan, clients: ["client"] });
    const secure = (path: string, { authorityFile, certificateFile, keyFile }: CertificateFiles): void =>
      changeFile(path, {
        security: { kind: "tls", authority: authorityFile, certificate: certificateFile, key: keyFile },
      });
    secure(clusterFile, clients.get("client")!);
    for (const [id, path] of replicaFiles) secure(path, members.get(id)!);
  }

  /** Opens a client. That of the previous release has today's type. */
  async client(build: Build, login: Pick<ConnectOptions, "user" | "password"> = {}): Promise<KeyValueClient> {
    const url = pathToFileURL(join(this.#packageOf(build), "dist", "entries", "client.js")).href;
    const entry = build === "current" ? { KeyValueClient } : await import(/* @vite-ignore */ url);
    return entry.KeyValueClient.open({ cluster: this.cluster.clusterFile, timeoutMs: 120_000, ...login });
  }

  /** Runs a command on the cluster, and returns its JSON output. */
  async json(build: Build, ...args: readonly string[]): Promise<unknown> {
    const all = [this.commandOf(build), ...args, "--json", "--cluster", this.cluster.clusterFile];
    return JSON.parse((await promisify(execFile)(process.execPath, all)).stdout);
  }

  commandOf(build: Build): string {
    return join(this.#packageOf(build), "dist", "cli", "main.js");
  }

  async startAll(build: Build): Promise<void> {
    await Promise.all([...this.cluster.replicaFiles.keys()].map((id) => this.start(id, build)));
  }

  /** Starts a replica and waits until it accepts client connections. */
  async start(id: NodeId, build: Build): Promise<void> {
    const running = new ServeProcess(this.cluster.replicaFiles.get(id)!, [this.commandOf(build)]);
    this.#running.set(id, running);
    await running.serving();
  }

  /** Throws with the output of a replica that has ended by itself. */
  assertRunning(): void {
    for (const [id, { child, output }] of this.#running)
      if (child.exitCode !== null) throw new Error(`replica ${id} (${child.spawnargs[1]}) ended: ${output}`);
  }

  async metricsOf(id: NodeId): Promise<string> {
    const { admin } = readReplicaConfiguration(this.cluster.replicaFiles.get(id)!);
    return (await fetch(`http://${addressText(admin!)}/metrics`)).text();
  }

  /** The output of a running replica so far. */
  outputOf(id: NodeId): string {
    return this.#running.get(id)!.output;
  }

  /** Stops a replica and returns its output. */
  async stop(id: NodeId, signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<string> {
    const running = this.#running.get(id)!;
    this.#running.delete(id);
    return (await running.stop(signal)).output;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#running.keys()].map((id) => this.stop(id, "SIGKILL")));
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #packageOf(build: Build): string {
    if (build === "current") return root;
    const folder = join(this.#folder, "build");
    if (!existsSync(folder)) {
      unpack(previousRelease, "build", folder);
      symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
    }
    return folder;
  }
}
