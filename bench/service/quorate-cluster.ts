import type { ChildProcess } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { CertificateFiles } from "quorate/node";
import { etcdReplicaNodeOptions, makeLocalCluster, readLocalCluster, replicaNodeOptions } from "#internals";
import { awaitApplied } from "./catch-up.ts";
import { freePort, start } from "./processes.ts";
import type { LoopStalls, SystemOptions } from "./system.ts";

const loopWatch = new URL("loop-watch.js", import.meta.url).href;

interface Addresses {
  readonly id: number;
  readonly peer: string;
  readonly client: string;
}

/** The fields of a replica's configuration file that the benchmark reads. */
interface Configuration {
  readonly admin: string;
  readonly etcd?: { readonly address: string };
  readonly members: readonly Addresses[];
}

const freeAddress = async (): Promise<string> => `127.0.0.1:${await freePort()}`;

/** The files and processes of a local cluster of quorate. */
export class QuorateCluster {
  readonly clusterFile: string;
  readonly children = new Map<number, ChildProcess>();
  readonly #options: SystemOptions;
  readonly #command: string;

  private constructor(options: SystemOptions, command: string, clusterFile: string) {
    this.#options = options;
    this.#command = command;
    this.clusterFile = clusterFile;
  }

  /** Starts three replicas. Their settings are the defaults, unless the options raise the quota. */
  static async start(options: SystemOptions, command: string): Promise<QuorateCluster> {
    const { directory, tls, quotaBytes, machine } = options;
    const files = await makeLocalCluster({ directory, cluster: "bench", replicas: 3, open: tls !== true });
    const cluster = new QuorateCluster(options, command, files.clusterFile);
    for (const id of files.replicaFiles.keys()) {
      const etcd = options.servesEtcd === true ? { address: await freeAddress() } : undefined;
      writeFileSync(
        cluster.#fileOf(id),
        JSON.stringify({ ...cluster.#configurationOf(id), quotaBytes, etcd, machine }),
      );
      cluster.startOne(id);
    }
    return cluster;
  }

  get pids(): readonly number[] {
    return [...this.children.values()].map((child) => child.pid!);
  }

  get etcdEndpoints(): readonly string[] {
    return [...this.children.keys()].map((id) => this.#configurationOf(id).etcd!.address);
  }

  /** The files of a client; undefined for plain text. */
  get clientTls(): CertificateFiles | undefined {
    const { security } = readLocalCluster(this.#options.directory).file;
    return security.kind === "tls" ? security : undefined;
  }

  get loopStalls(): readonly LoopStalls[] {
    const ids = this.#options.watchesLoops === true ? [...this.children.keys()] : [];
    return ids.map((id) => JSON.parse(readFileSync(this.#watchFileOf(id), "utf8")) as LoopStalls);
  }

  logOf(id: number): string {
    return join(this.#options.directory, `replica-${id}`, "log");
  }

  startOne(id: number): void {
    const watch = this.#options.watchesLoops === true ? ["--import", loopWatch] : [];
    const options = this.#options.servesEtcd === true ? etcdReplicaNodeOptions : replicaNodeOptions;
    const args = [...watch, ...options, this.#command, "serve", "--config", this.#fileOf(id)];
    this.children.set(id, start(process.execPath, args, { ...process.env, QUORATE_LOOP_WATCH: this.#watchFileOf(id) }));
  }

  /** Writes the configuration of a replica that joins the cluster. */
  async configureJoiner(): Promise<Addresses> {
    const first = this.#configurationOf(0);
    const added = { id: this.children.size, peer: await freeAddress(), client: await freeAddress() };
    const own = { member: added.id, directory: `replica-${added.id}`, admin: await freeAddress(), joins: true };
    writeFileSync(this.#fileOf(added.id), JSON.stringify({ ...first, ...own, members: [...first.members, added] }));
    return added;
  }

  /** Asks each replica whether it is ready, and ignores the answer. */
  async probe(): Promise<void> {
    const pages = [...this.children.keys()].map((id) => `http://${this.#configurationOf(id).admin}/health/ready`);
    await Promise.allSettled(pages.map(async (page) => (await fetch(page)).text()));
  }

  /** Returns a replica's applied index, or -1 if it doesn't respond. */
  async appliedAt(id: number): Promise<number> {
    const page = await fetch(`http://${this.#configurationOf(id).admin}/metrics`)
      .then((response) => response.text())
      .catch(() => "");
    return Number(/^quorate_applied_index (\d+)$/m.exec(page)?.[1] ?? -1);
  }

  /** Waits until a replica has applied `index`, and returns the elapsed milliseconds. */
  awaitApplied(id: number, index: number): Promise<number> {
    return awaitApplied(this.children.get(id)!, () => this.appliedAt(id), index);
  }

  #fileOf(id: number): string {
    return join(this.#options.directory, `replica-${id}.json`);
  }

  #configurationOf(id: number): Configuration {
    return JSON.parse(readFileSync(this.#fileOf(id), "utf8")) as Configuration;
  }

  #watchFileOf(id: number): string {
    return join(this.#options.directory, `loop-${id}.json`);
  }
}
