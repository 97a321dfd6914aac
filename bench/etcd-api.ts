// `npm run bench -- etcd-api`: etcd's own Go client against three members of etcd and three replicas of quorate.
// Every write is synced, values have 256 bytes unless a row says otherwise, and there is no TLS. It needs Go, and
// about 8 GB in the temporary directory.
//   --etcd PATH   if etcd is not on PATH
//   --only etcd|quorate, --rows TEXT (those whose name contains it), --seconds N, --rounds N, --json

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { currentBuild } from "./service/builds.ts";
import { etcdName, startEtcd } from "./service/etcd.ts";
import {
  buildDriver,
  type DrivenCluster,
  type DrivenWorkload,
  drive,
  driveFailover,
  driveLoad,
  endpointsAt,
} from "./service/etcd-driver.ts";
import { killLeaders, medianMs, settleMs } from "./service/kills.ts";
import { cpuSeconds, terminate } from "./service/processes.ts";
import { QuorateCluster } from "./service/quorate-cluster.ts";
import { fillOutstanding, oneAtATime, pageKeys, type Shape, sharedClient, valueBytes } from "./service/workload.ts";
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";
import { machineText, option } from "./support/options.ts";

type Cluster = DrivenCluster & { readonly stop: () => Promise<void> };

interface Result {
  readonly value: number;
  readonly text: string;
}

interface Row {
  readonly what: string;
  readonly lowerIsBetter?: true;
  readonly measure: (cluster: Cluster) => Promise<Result>;
}

const seconds = Number(option("seconds") ?? 3);
const rounds = Number(option("rounds") ?? 3);
const keys = 10_000;
const separate: Shape = { name: "256 separate clients", clients: 256, outstanding: 256 };
const listers: Shape = { name: "16 at a time", clients: 4, outstanding: 16 };

const median = async (measure: () => Promise<Result>): Promise<Result> => {
  const results: Result[] = [];
  while (results.length < rounds) results.push(await measure());
  return results.sort((one, other) => one.value - other.value)[rounds >>> 1]!;
};

const load = (
  calls: string,
  operation: DrivenWorkload["operation"],
  shape: Shape,
  at: "leader" | "all" = "leader",
): Row => ({
  what: `${calls}, ${shape.name}${at === "all" ? ", at all members" : ""}`,
  measure: (cluster) =>
    median(async () => {
      const workload = { ...shape, operation, keys: operation === "page" ? keys - pageKeys : keys, seconds };
      const { perSecond, failed, cpuUs, clientCpuUs } = await driveLoad(cluster, workload, at);
      if (failed > 0) throw new Error(`${failed} ${calls} failed`);
      return {
        value: perSecond,
        text: `${figure(perSecond)}/s (CPU per call ${figure(cpuUs)} µs, client ${figure(clientCpuUs)})`,
      };
    }),
});

const fanOut = (watches: number, writers: number, at: "leader" | "all"): Row => ({
  what: `watch fan-out, ${figure(watches)} watches on 10 connections, puts: ${writers} at a time${at === "all" ? ", at all members" : ""}`,
  measure: (cluster) =>
    median(async () => {
      const task = { kind: "fan-out", name: "", clients: 10, outstanding: writers, watches, keys: 2_000 } as const;
      const value = await drive<number>(await endpointsAt(cluster, at), task);
      return { value, text: `${figure(value)} events/s` };
    }),
});

/** A fixed number for all rounds together, not a duration, so that fast machines stay within both stores' quotas. */
const largePutsTotal = 600;
const largePutsOutstanding = 8;

const putLargeValues = async (cluster: Cluster): Promise<Result> => {
  const count = Math.ceil(largePutsTotal / rounds);
  const task = { kind: "fill", keys: count, outstanding: largePutsOutstanding, valueBytes: 2 ** 20 } as const;
  let [startMs, cpuBefore] = [0, 0];
  await drive(await endpointsAt(cluster, "leader"), task, () => {
    [startMs, cpuBefore] = [performance.now(), cpuSeconds(cluster.pids())];
  });
  const value = (1_000 * count) / (performance.now() - startMs);
  const cpuUs = ((cpuSeconds(cluster.pids()) - cpuBefore) * 1e6) / count;
  return { value, text: `${figure(value)}/s (CPU per call ${figure(cpuUs)} µs)` };
};

const largePuts: Row = {
  what: `puts of 1 MiB, ${largePutsOutstanding} at a time`,
  async measure(cluster) {
    // The row before this one has just restarted a member.
    await sleep(settleMs);
    return median(() => putLargeValues(cluster));
  },
};

const failover: Row = {
  what: "writes resume after SIGKILL of the leader",
  lowerIsBetter: true,
  async measure(cluster) {
    const value = medianMs(await killLeaders({ name: "", killLeader: () => driveFailover(cluster) }, 5));
    return { value, text: `${figure(value)} ms` };
  },
};

const rows = [
  ...[sharedClient, separate, oneAtATime].map((shape) => load("puts", "put", shape)),
  load("puts", "put", sharedClient, "all"),
  load("transactions", "transaction", sharedClient),
  ...[sharedClient, separate, oneAtATime].map((shape) => load("linearizable gets", "linearizable get", shape)),
  load("linearizable gets", "linearizable get", sharedClient, "all"),
  load(`pages of ${pageKeys} keys`, "page", listers),
  ...(["leader", "all"] as const).flatMap((at) => [fanOut(1_000, 16, at), fanOut(100, 1, at)]),
  failover,
  // This row comes last, because its values would slow down the reads and restarts of the others.
  largePuts,
].filter(({ what }) => what.includes(option("rows") ?? ""));

const startQuorate = async (directory: string): Promise<Cluster> => {
  const cluster = await QuorateCluster.start({ directory, servesEtcd: true }, currentBuild.command);
  return {
    endpoints: cluster.etcdEndpoints,
    pids: () => cluster.pids,
    startAgain: (id) => cluster.startOne(id),
    stop: async () => void (await Promise.all([...cluster.children.values()].map(terminate))),
  };
};

const measureAll = async (name: string, cluster: Cluster): Promise<readonly Result[]> => {
  const results: Result[] = [];
  try {
    await drive(cluster.endpoints, { kind: "fill", keys, outstanding: fillOutstanding, valueBytes });
    // Warms up the JIT compiler and the caches.
    await driveLoad(cluster, { ...sharedClient, operation: "put", keys, seconds: 3 * seconds }, "all");
    for (const { what, measure } of rows) {
      results.push(await measure(cluster));
      console.error(`${name.padEnd(8)} ${what}: ${results.at(-1)!.text}`);
    }
  } finally {
    await cluster.stop();
  }
  return results;
};

const measurementOf = ({ what, lowerIsBetter }: Row, ours?: Result, theirs?: Result, peer = "etcd"): Measurement => ({
  what: `etcd's client, ${what}: as fast as etcd`,
  measured: ours && theirs ? (ours.value / theirs.value) ** (lowerIsBetter ? -1 : 1) : null,
  unit: "×",
  beside: `quorate ${ours?.text ?? "was left out"}; ${peer} ${theirs?.text ?? "was left out, or is not on PATH"}`,
});

const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"));
try {
  buildDriver();
  const only = option("only");
  const peer = only === "quorate" ? undefined : etcdName();
  const theirs = peer ? await measureAll("etcd", await startEtcd({ directory: join(directory, "etcd") })) : [];
  const ours = only === "etcd" ? [] : await measureAll("quorate", await startQuorate(join(directory, "quorate")));
  const measurements = rows.map((row, at) => measurementOf(row, ours[at], theirs[at], peer));
  const isJson = process.argv.includes("--json");
  console.log(
    isJson ? JSON.stringify({ measurements }, null, 2) : `${machineText()}\n${measurementsText(measurements)}`,
  );
} finally {
  rmSync(directory, { recursive: true, force: true });
}
