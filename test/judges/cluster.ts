import type { NodeId } from "../../src/model/index.ts";
import { freePorts } from "../../src/service/server/local-cluster/free-ports.ts";
import { readClusterFile } from "../../src/service/wire/index.ts";
import { eventually, ReplicaProcesses } from "../e2e/processes/replica-processes.ts";

/** What a client of etcd's API needs to reach a store. */
export interface EtcdAccess {
  readonly endpoints: readonly string[];
  /** The files of a client; undefined for plain text. */
  readonly tls: { readonly authority: string; readonly certificate: string; readonly key: string } | undefined;
}

interface ClusterOptions {
  readonly replicas?: number;
  /** Further fields of each replica's file, and of its `etcd` section. */
  readonly fields?: object;
  readonly etcd?: object;
  /** Receives the directory of the cluster. */
  readonly beforeStart?: (directory: string) => void;
}

/** Replica processes on loopback that serve etcd's API. Replica N has the endpoint at index N. */
export class EtcdCluster implements EtcdAccess, AsyncDisposable {
  readonly processes: ReplicaProcesses;
  readonly endpoints: readonly string[];
  readonly tls: EtcdAccess["tls"];

  private constructor(processes: ReplicaProcesses, ports: readonly number[], hasTls: boolean) {
    this.processes = processes;
    this.endpoints = ports.map((port) => `${hasTls ? "https" : "http"}://127.0.0.1:${port}`);
    const { security } = readClusterFile(processes.cluster.clusterFile);
    this.tls =
      hasTls && security.kind === "tls"
        ? { authority: security.authorityFile, certificate: security.certificateFile, key: security.keyFile }
        : undefined;
  }

  /** Starts an empty store, and waits until it has a leader. */
  static async start(
    security: "tls" | "plain",
    { replicas = 3, fields = {}, etcd = {}, beforeStart }: ClusterOptions = {},
  ): Promise<EtcdCluster> {
    const ports = await freePorts(replicas);
    const ids = [...ports.keys()];
    const processes = await ReplicaProcesses.start(fields, replicas, { later: ids });
    const section = { ...etcd, ...(security === "plain" && { security: { kind: "open" } }) };
    for (const id of ids) processes.change(id, { etcd: { address: `127.0.0.1:${ports[id]}`, ...section } });
    const cluster = new EtcdCluster(processes, ports, security === "tls");
    try {
      beforeStart?.(processes.cluster.directory);
      await Promise.all(ids.map((id) => processes.startOne(id)));
      await cluster.leader();
      return cluster;
    } catch (error) {
      await processes[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** The variables that etcdctl reads. The drivers in other languages read them too. */
  get environment(): Readonly<Record<string, string>> {
    const { endpoints, tls } = this;
    return {
      ETCDCTL_ENDPOINTS: endpoints.join(","),
      ...(tls && { ETCDCTL_CACERT: tls.authority, ETCDCTL_CERT: tls.certificate, ETCDCTL_KEY: tls.key }),
    };
  }

  /** Waits until exactly one replica reports that it leads. */
  async leader(): Promise<NodeId> {
    await using client = await this.processes.client();
    let leaders: readonly NodeId[] = [];
    await eventually("one replica leads", async () => {
      const reports = [...(await client.connection.status())];
      leaders = reports.filter(([, report]) => report?.role === "leader").map(([id]) => id);
      return leaders.length === 1;
    });
    return leaders[0]!;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.processes[Symbol.asyncDispose]();
  }
}
