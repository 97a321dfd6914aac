import { join } from "node:path";
import { KeyValueClient } from "quorate/client";
import { makeLocalCluster, readClusterFile, replicaNodeOptions } from "#internals";
import { cpuSeconds, start, terminate } from "./processes.ts";

export type Consensus = "raft" | "pbft";

/** Sums over all replicas since their start. */
export interface Counters {
  readonly messages: number;
  readonly syncs: number;
  readonly cpuSeconds: number;
}

/** A Raft or PBFT cluster of local processes. */
export interface ProtocolCluster {
  readonly consensus: Consensus;
  readonly replicas: number;
  readonly put: (key: string, value: Uint8Array) => Promise<unknown>;
  readonly counters: () => Promise<Counters>;
  readonly stop: () => Promise<void>;
}

const command = join(process.cwd(), "dist", "cli", "main.js");

const readMetric = (page: string, name: string): number =>
  Number(new RegExp(`^quorate_${name}_total (\\d+)$`, "m").exec(page)?.[1] ?? Number.NaN);

/** A busy machine takes a while to start 13 processes. */
const startMsMax = 120_000;

/** Starts a cluster and waits until it answers. */
export const startProtocol = async (
  directory: string,
  consensus: Consensus,
  replicas: number,
  clientCount: number,
): Promise<ProtocolCluster> => {
  const { replicaFiles, clusterFile } = await makeLocalCluster({
    directory,
    cluster: "bench",
    replicas,
    consensus,
    open: true,
  });
  const children = [...replicaFiles.values()].map((file) =>
    start(process.execPath, [...replicaNodeOptions, command, "serve", "--config", file]),
  );
  const { members } = readClusterFile(clusterFile);
  const clients: KeyValueClient[] = [];
  for (let count = 0; count < clientCount; count++)
    clients.push(await KeyValueClient.open({ cluster: clusterFile, timeoutMs: startMsMax }));
  try {
    for (const client of clients) await client.put("warm", "up");
  } catch (error) {
    await Promise.all(children.map(terminate));
    throw error;
  }
  let next = 0;
  return {
    consensus,
    replicas,
    put: (key, value) => clients[next++ % clientCount]!.put(key, value),
    async counters() {
      const pages = await Promise.all(
        members.map(async ({ admin }) => (await fetch(`http://${admin!.host}:${admin!.port}/metrics`)).text()),
      );
      const sum = (name: string): number => pages.reduce((total, page) => total + readMetric(page, name), 0);
      return {
        messages: sum("messages_sent"),
        syncs: sum("syncs"),
        cpuSeconds: cpuSeconds(children.map((child) => child.pid!)),
      };
    },
    async stop() {
      await Promise.all(clients.map((client) => client.close()));
      await Promise.all(children.map(terminate));
    },
  };
};
