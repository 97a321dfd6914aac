import { setTimeout as sleep } from "node:timers/promises";
import { type DrivenCluster, type DrivenWorkload, driveFailover, driveLoad, driveTimed } from "./etcd-driver.ts";
import { killLeaders, medianMs, settleMs } from "./kills.ts";
import { oneAtATime, pageKeys, type Shape, sharedClient, valueBytes } from "./workload.ts";

/** The number of keys that a cluster must have before a row is measured. */
export const filledKeys = 10_000;

export interface Effort {
  readonly seconds: number;
  readonly rounds: number;
}

export interface Result {
  /** In the unit of the row. */
  readonly value: number;
  /** The CPU time of all replicas, and of the client, per call or event. */
  readonly cpuUs?: number;
  readonly clientCpuUs?: number;
  /** The mean time from the start of a put until a watch has its event. Without it, a row would reward delay. */
  readonly ageMs?: number;
}

export interface Row {
  readonly what: string;
  readonly unit: "calls/s" | "events/s" | "ms";
  /** Runs once for each system, before the rounds. */
  readonly prepare?: (cluster: DrivenCluster, effort: Effort) => Promise<void>;
  /** Runs one round. */
  readonly measure: (cluster: DrivenCluster, effort: Effort) => Promise<Result>;
}

type At = "leader" | "all";

const separate: Shape = { name: "256 separate clients", clients: 256, outstanding: 256 };
const listers: Shape = { name: "16 at a time", clients: 4, outstanding: 16 };

const atText = (at: At): string => (at === "all" ? ", at all members" : "");

const load = (calls: string, operation: DrivenWorkload["operation"], shape: Shape, at: At = "leader"): Row => ({
  what: `${calls}, ${shape.name}${atText(at)}`,
  unit: "calls/s",
  async measure(cluster, { seconds }) {
    const workload = { ...shape, operation, keys: filledKeys - (operation === "page" ? pageKeys : 0), seconds };
    const { perSecond, failed, cpuUs, clientCpuUs } = await driveLoad(cluster, workload, at);
    if (failed > 0) throw new Error(`${failed} ${calls} failed`);
    return { value: perSecond, cpuUs, clientCpuUs };
  },
});

const puts = (shape: Shape, at?: At): Row => load("puts", "put", shape, at);
const gets = (shape: Shape, at?: At): Row => load("linearizable gets", "linearizable get", shape, at);

/** Rounds with a fixed number of puts have their full size from this duration on. */
const fullSeconds = 2;

const shortened = (count: number, seconds: number): number => Math.ceil(count * Math.min(1, seconds / fullSeconds));

/** Concurrent puts take other paths, so Node optimizes the code of single puts only after thousands of these. */
const warmUpPuts = 15_000;

const warmPut: Row = {
  ...load("warm puts", "put", oneAtATime),
  async prepare(cluster, { seconds }) {
    // Overwrite existing keys, so that the later rows find the same number of them.
    const task = { kind: "fill", keys: shortened(warmUpPuts / 2, seconds), outstanding: 1, valueBytes } as const;
    for (let half = 0; half < 2; half++) await driveTimed(cluster, task, "leader");
  },
};

const fanOut = (watches: number, writers: number, at: At): Row => ({
  what: `watch fan-out, ${watches.toLocaleString("en-US")} watches on 10 connections, puts: ${writers} at a time${atText(at)}`,
  unit: "events/s",
  async measure(cluster, { seconds }) {
    const keys = shortened(2_000, seconds);
    const task = { kind: "fan-out", name: "", clients: 10, outstanding: writers, watches, keys } as const;
    const { result, cpuUs } = await driveTimed<{ perSecond: number; ageMs: number }>(cluster, task, at);
    return { value: result.perSecond, ageMs: result.ageMs, cpuUs: cpuUs / (keys * watches) };
  },
});

/** A fixed number for all rounds together, not a duration, so that fast machines stay within both stores' quotas. */
const largePutsTotal = 600;
const largePutsOutstanding = 8;

const largePuts: Row = {
  what: `puts of 1 MiB, ${largePutsOutstanding} at a time`,
  unit: "calls/s",
  async measure(cluster, { seconds, rounds }) {
    const keys = shortened(largePutsTotal / rounds, seconds);
    const task = { kind: "fill", keys, outstanding: largePutsOutstanding, valueBytes: 2 ** 20 } as const;
    // The other system may still be writing its last round to the disk.
    await sleep(settleMs);
    const { tookMs, cpuUs } = await driveTimed(cluster, task, "leader");
    return { value: (1_000 * keys) / tookMs, cpuUs: cpuUs / keys };
  },
};

const failover: Row = {
  what: "writes resume after SIGKILL of the leader",
  unit: "ms",
  measure: async (cluster) => ({
    value: medianMs(await killLeaders({ name: "", killLeader: () => driveFailover(cluster) }, 5)),
  }),
};

/** The rows by name, in the order in which they run. */
export const etcdApiRows: ReadonlyMap<string, Row> = new Map([
  ["shared-puts", puts(sharedClient)],
  ["separate-puts", puts(separate)],
  ["one-put", puts(oneAtATime)],
  ["one-warm-put", warmPut],
  ["spread-puts", puts(sharedClient, "all")],
  ["transactions", load("transactions", "transaction", sharedClient)],
  ["shared-gets", gets(sharedClient)],
  ["separate-gets", gets(separate)],
  ["one-get", gets(oneAtATime)],
  ["spread-gets", gets(sharedClient, "all")],
  ["pages", load(`pages of ${pageKeys} keys`, "page", listers)],
  ["fan-out", fanOut(1_000, 16, "leader")],
  ["small-fan-out", fanOut(100, 1, "leader")],
  ["spread-fan-out", fanOut(1_000, 16, "all")],
  ["spread-small-fan-out", fanOut(100, 1, "all")],
  ["failover", failover],
  // This row comes last, because its values would slow down the reads and restarts of the others.
  ["large-puts", largePuts],
]);
