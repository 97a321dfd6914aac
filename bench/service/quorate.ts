import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { KeyValueClient } from "quorate/client";
import { makeLocalCluster } from "quorate/node";
import { type ClusterFile, readClusterFile, replicaNodeOptions } from "#internals";
import { load } from "./load.ts";
import { cpuSeconds, start, terminate } from "./processes.ts";
import { folderBytes, preparePageCache, readFolder } from "./restart.ts";
import type { Filling, LoopStalls, Restart, Served, System, SystemOptions } from "./system.ts";
import { keyOf, sharedClient, valueBytes, type Workload } from "./workload.ts";

const loopWatch = new URL("loop-watch.js", import.meta.url).href;
const command = join(process.cwd(), "dist", "cli", "main.js");

const leaderOf = async (client: KeyValueClient): Promise<number> => {
  for (;;) {
    const reports = await client.connection.status().catch(() => new Map());
    for (const report of reports.values()) if (report?.role === "leader") return report.member;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
};

/** Returns a replica's applied index, or -1 if it doesn't respond. */
const appliedAt = async ({ members }: ClusterFile, id: number): Promise<number> => {
  const { admin } = members.find((member) => member.id === id)!;
  const page = await fetch(`http://${admin!.host}:${admin!.port}/metrics`).catch(() => null);
  return Number(/^quorate_applied_index (\d+)$/m.exec((await page?.text()) ?? "")?.[1] ?? -1);
};

/** Waits until a replica has applied `index`, and returns the elapsed milliseconds. */
const awaitApplied = async (file: ClusterFile, id: number, index: number): Promise<number> => {
  const started = performance.now();
  while ((await appliedAt(file, id)) < index) await new Promise((resolve) => setTimeout(resolve, 20));
  return performance.now() - started;
};

const value = Buffer.alloc(valueBytes, "x");
/** The log size is checked once per this many keys. */
const keysPerSizeCheck = 1_024;

const calls: Record<Workload["operation"], (client: KeyValueClient, key: string) => Promise<unknown>> = {
  put: (client, key) => client.put(key, value),
  "linearizable get": (client, key) => client.get(key),
  "serializable get": (client, key) => client.get(key, "serializable"),
};

const serve = async (cluster: string, pids: readonly number[], workload: Workload): Promise<Served> => {
  const { operation, outstanding, seconds, keys } = workload;
  const clients: KeyValueClient[] = [];
  try {
    while (clients.length < workload.clients) {
      clients.push(await KeyValueClient.open({ cluster, timeoutMs: 30_000 }));
      await clients.at(-1)!.put("warm", "up");
    }
    const before = cpuSeconds(pids);
    const result = await load(outstanding, seconds, (count, caller) =>
      calls[operation](clients[caller % clients.length]!, keyOf((count * 7_919) % keys)),
    );
    return { ...result, cpuUs: ((cpuSeconds(pids) - before) * 1e6) / result.calls };
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
};

const fill = async (client: KeyValueClient, filling: Filling, logs: readonly string[]): Promise<number> => {
  let keys = 0;
  let isFull = false;
  const wantsMore = (): boolean => {
    if (filling.kind === "keys") return keys < filling.count;
    isFull ||= keys % keysPerSizeCheck === 0 && logs.some((log) => folderBytes(log) >= filling.mb * 1e6);
    return !isFull;
  };
  const caller = async (): Promise<void> => {
    while (wantsMore()) await client.put(keyOf(keys++), value);
  };
  await Promise.all(Array.from({ length: sharedClient.outstanding }, caller));
  return keys;
};

/** Three replicas of the key-value store with their default settings. */
export const startQuorate = async ({
  directory,
  watchesLoops = false,
  tls = false,
}: SystemOptions): Promise<System> => {
  const { replicaFiles, clusterFile } = await makeLocalCluster({
    directory,
    cluster: "bench",
    replicas: 3,
    open: !tls,
  });
  const file = readClusterFile(clusterFile);
  const children = new Map<number, ChildProcess>();
  const watchFile = (id: number): string => join(directory, `loop-${id}.json`);
  const startOne = (id: number): void => {
    const watch = watchesLoops ? ["--import", loopWatch] : [];
    const args = [...watch, ...replicaNodeOptions, command, "serve", "--config", replicaFiles.get(id)!];
    children.set(id, start(process.execPath, args, { ...process.env, QUORATE_LOOP_WATCH: watchFile(id) }));
  };
  const logOf = (id: number): string => join(directory, `replica-${id}`, "log");
  for (const id of replicaFiles.keys()) startOne(id);
  const client = await KeyValueClient.open({ cluster: clusterFile, timeoutMs: 30_000 });
  let leader = await leaderOf(client);
  await client.put("warm", "up");
  const pids = (): readonly number[] => [...children.values()].map((child) => child.pid!);
  return {
    name: tls ? "with TLS" : "quorate",
    pids,
    serve: (workload) => serve(clusterFile, pids(), workload),
    fill: (filling) => fill(client, filling, [...children.keys()].map(logOf)),
    async killLeader() {
      leader = await leaderOf(client);
      // The session of this client may have expired while other clients were measured.
      await client.put("warm", "up");
      const killed = performance.now();
      children.get(leader)!.kill("SIGKILL");
      await client.put("after", "1");
      const tookMs = performance.now() - killed;
      startOne(leader);
      // Wait until the restarted replica has caught up. Otherwise the next kill would leave no ready majority.
      await awaitApplied(file, leader, await appliedAt(file, await leaderOf(client)));
      return tookMs;
    },
    async restartAll() {
      await Promise.all([...children.values()].map((child) => child.kill("SIGKILL") && once(child, "exit")));
      const startedAt = [...children.keys()].map((id) => {
        const now = performance.now();
        startOne(id);
        return now;
      });
      await client.put("after", "1");
      return performance.now() - startedAt[1]!;
    },
    loopHeld: () =>
      (watchesLoops ? [...children.keys()] : []).map(
        (id) => JSON.parse(readFileSync(watchFile(id), "utf8")) as LoopStalls,
      ),
    async restartFollower(from, times) {
      leader = await leaderOf(client);
      const id = [...children.keys()].find((one) => one !== leader)!;
      const restarts: Restart[] = [];
      for (let done = 0; done < times; done++) {
        const index = await appliedAt(file, id);
        await terminate(children.get(id)!);
        const logBytes = folderBytes(logOf(id));
        preparePageCache(logOf(id), from);
        const readMs = readFolder(logOf(id));
        preparePageCache(logOf(id), from);
        startOne(id);
        const aliveMs = await awaitApplied(file, id, 0);
        const startMs = aliveMs + (await awaitApplied(file, id, index));
        restarts.push({ logBytes, readMs, aliveMs, startMs, startCpuSeconds: cpuSeconds([children.get(id)!.pid!]) });
      }
      return restarts;
    },
    async stop() {
      await client.close();
      await Promise.all([...children.values()].map(terminate));
    },
  };
};
