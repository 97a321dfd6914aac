import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { KeyValueClient } from "quorate/client";
import { type Build, currentBuild } from "./builds.ts";
import { cpuSeconds, stopWith, terminate } from "./processes.ts";
import { QuorateCluster } from "./quorate-cluster.ts";
import { fill, type OpenClient, serve, watch } from "./quorate-load.ts";
import { folderBytes, preparePageCache, readFolder } from "./restart.ts";
import type { LogFrom, Restart, System, SystemOptions } from "./system.ts";

const leaderMsMax = 120_000;

const leaderOf = async (client: KeyValueClient): Promise<number> => {
  for (const until = performance.now() + leaderMsMax; performance.now() < until; await sleep(20)) {
    const reports = await client.connection.status().catch(() => new Map());
    for (const report of reports.values()) if (report?.role === "leader") return report.member;
  }
  throw new Error("the cluster has no leader after two minutes");
};

const followerOf = async (client: KeyValueClient): Promise<number> => ((await leaderOf(client)) + 1) % 3;

/** Returns the applied index of a replica that must be running. */
const indexAt = async (cluster: QuorateCluster, id: number): Promise<number> => {
  await cluster.awaitApplied(id, 1);
  const index = await cluster.appliedAt(id);
  if (index < 0) throw new Error(`replica ${id} does not report its applied index`);
  return index;
};

const killLeader = async (cluster: QuorateCluster, client: KeyValueClient): Promise<number> => {
  const leader = await leaderOf(client);
  // The session of this client may have expired while other clients were measured.
  await client.put("warm", "up");
  const killed = performance.now();
  cluster.children.get(leader)!.kill("SIGKILL");
  await client.put("after", "1");
  const tookMs = performance.now() - killed;
  cluster.startOne(leader);
  // Wait until the restarted replica has caught up. Otherwise the next kill would leave no ready majority.
  await cluster.awaitApplied(leader, await indexAt(cluster, await leaderOf(client)));
  return tookMs;
};

const restartAll = async (cluster: QuorateCluster, client: KeyValueClient): Promise<number> => {
  await Promise.all([...cluster.children.values()].map((child) => child.kill("SIGKILL") && once(child, "exit")));
  const startedAt = [...cluster.children.keys()].map((id) => {
    const now = performance.now();
    cluster.startOne(id);
    return now;
  });
  await client.put("after", "1");
  return performance.now() - startedAt[1]!;
};

/** Stops a replica, runs `whileStopped`, and times its start. */
const restart = async <T>(
  cluster: QuorateCluster,
  id: number,
  whileStopped: () => T,
  signal: NodeJS.Signals = "SIGTERM",
) => {
  const index = await indexAt(cluster, id);
  await stopWith(cluster.children.get(id)!, signal);
  const prepared = whileStopped();
  cluster.startOne(id);
  const aliveMs = await cluster.awaitApplied(id, 0);
  const startMs = aliveMs + (await cluster.awaitApplied(id, index));
  return { ...prepared, aliveMs, startMs, startCpuSeconds: cpuSeconds([cluster.children.get(id)!.pid!]) };
};

const timeLogRead = (log: string, from: LogFrom): Pick<Restart, "logBytes" | "readMs"> => {
  preparePageCache(log, from);
  const readMs = readFolder(log);
  preparePageCache(log, from);
  return { logBytes: folderBytes(log), readMs };
};

const addEmpty = async (cluster: QuorateCluster, client: KeyValueClient): Promise<number> => {
  const index = await indexAt(cluster, await leaderOf(client));
  const { id, ...address } = await cluster.configureJoiner();
  await client.connection.setAddress(id, address);
  await client.connection.changeMembers({ learners: [id] });
  cluster.startOne(id);
  return cluster.awaitApplied(id, index);
};

/** Waits for the first write. The first watch turns the history on in a release that starts without it. */
const prepare = async (client: KeyValueClient): Promise<void> => {
  await client.put("warm", "up");
  const first = client.watch("warm");
  await first.started;
  first.close();
};

/** Three replicas of the key-value store, with its history on. */
export const startQuorate = async (options: SystemOptions, build: Build = currentBuild): Promise<System> => {
  const cluster = await QuorateCluster.start(options, build.command);
  const open: OpenClient = () => build.open({ cluster: cluster.clusterFile, timeoutMs: 30_000 });
  const client = await open();
  const stop = async (): Promise<void> => {
    await client.close();
    await Promise.all([...cluster.children.values()].map(terminate));
  };
  await prepare(client).catch((error: unknown) => stop().then(() => Promise.reject(error)));
  return {
    name: options.tls === true ? "with TLS" : build.name,
    pids: () => cluster.pids,
    serve: (workload) => serve(open, cluster.pids, workload),
    fill: (filling) =>
      fill(
        open,
        filling,
        [...cluster.children.keys()].map((id) => cluster.logOf(id)),
      ),
    revision: async () => (await client.range("warm")).revision,
    watch: (count) => watch(open, count),
    restartOne: async (signal) => (await restart(cluster, await followerOf(client), () => ({}), signal)).startMs,
    addEmpty: () => addEmpty(cluster, client),
    killLeader: () => killLeader(cluster, client),
    restartAll: () => restartAll(cluster, client),
    loopHeld: () => cluster.loopStalls,
    async restartFollower(from, times) {
      const id = await followerOf(client);
      const restarts: Restart[] = [];
      while (restarts.length < times)
        restarts.push(await restart(cluster, id, () => timeLogRead(cluster.logOf(id), from)));
      return restarts;
    },
    stop,
  };
};
