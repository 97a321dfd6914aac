// `npm run chaos -- --storage`: kills replicas in the middle of the work on their files.
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { KeyValueClient } from "#internals";
import { Cluster } from "./cluster.ts";
import { waitUntil } from "./fault-context.ts";
import { awaitConvergence } from "./healing.ts";
import type { ChaosOptions } from "./options.ts";
import { Random } from "./random.ts";
import { type Moment, moments } from "./replica-ipc.ts";
import { StorageLoad } from "./storage-load.ts";
import { Tally } from "./tally.ts";

export interface StorageResult {
  readonly seed: number;
  readonly seconds: number;
  readonly operations: number;
  readonly events: number;
  readonly kills: { readonly [K in Moment]?: number };
  /** The peaks in each third of the run, in megabytes. */
  readonly levels: { readonly memory: readonly number[]; readonly disk: readonly number[] };
  readonly neverHappened: readonly string[];
  readonly violations: readonly string[];
  readonly unknowns: readonly string[];
}

const settings = {
  consensus: "raft",
  liars: [],
  broken: null,
  syncMs: 0,
  parts: 1,
  snapshotEvery: 1,
  entriesKept: 1,
  retentionMs: 30_000,
} as const;
const rateDefault = 1_500;
const momentMsMax = 120_000;
/** This replica is never killed. */
const spared = 0;
const transfersMax = 20;
const levelSecondsMin = 600;
const growthMax = 1.25;

const bytesIn = (directory: string): number =>
  readdirSync(directory, { recursive: true, encoding: "utf8" }).reduce(
    (sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  );

const commitOf = (cluster: Cluster, id: number): number => cluster.statuses.get(id)?.commit ?? -1;

const restart = async (cluster: Cluster, id: number, violations: string[]): Promise<void> => {
  await cluster.startOne(id);
  const goal = commitOf(cluster, spared);
  if (!(await waitUntil(() => commitOf(cluster, id) >= goal, momentMsMax)))
    violations.push(`replica ${id} does not catch up`);
};

/** Keeps a replica down until the log that it lacks is more than the leader keeps, and a checkpoint has cut it. */
const fallBehind = async (cluster: Cluster, load: StorageLoad, id: number): Promise<void> => {
  await cluster.kill(id);
  const from = load.bytes;
  const keptBytes = (): number => Math.max(10e6, bytesIn(join(cluster.directoryOf(spared), "files")) / 2);
  await waitUntil(() => load.bytes - from > keptBytes(), momentMsMax);
  const commit = commitOf(cluster, spared);
  await waitUntil(() => (cluster.statuses.get(cluster.leader ?? spared)?.snapshot ?? 0) > commit, momentMsMax);
};

/** Returns whether the kill came at that moment. */
const killDuring = async (
  cluster: Cluster,
  kv: KeyValueClient,
  load: StorageLoad,
  moment: Moment,
  skipped: number,
  [one, other]: readonly number[],
) => {
  if (moment === "a restore") await cluster.kill(one!);
  if (moment === "receiving files") await fallBehind(cluster, load, one!);
  if (moment !== "sending files") return cluster.killDuring(one!, moment, skipped, momentMsMax);
  await fallBehind(cluster, load, other!);
  // Only the leader sends files. A transfer fails while its target is still catching up.
  for (let attempt = 0; attempt < transfersMax && cluster.leader !== one; attempt++) {
    await kv.connection.transferLeadership(one!).catch((error) => process.stderr.write(`${error}\n`));
    await waitUntil(() => cluster.leader === one, 2_000);
  }
  return (await Promise.all([cluster.killDuring(one!, moment, skipped, momentMsMax), cluster.startOne(other!)]))[0];
};

const peaksOf = (samples: readonly number[]): readonly number[] =>
  [0, 1, 2].map((third) => {
    const some = samples.filter((_, at) => Math.floor((3 * at) / samples.length) === third);
    return Math.round(Math.max(0, ...some) / 1e6);
  });

const growthOf = (levels: StorageResult["levels"]): readonly string[] =>
  Object.entries(levels).flatMap(([name, [, middle, last]]) =>
    last! > growthMax * middle!
      ? `the ${name} does not level off: it peaks at ${middle} MB, and later at ${last} MB`
      : [],
  );

export const runStorage = async (directory: string, options: ChaosOptions): Promise<StorageResult> => {
  const { seed, replicas, network, rate } = options;
  const [tally, random, startedAtMs] = [new Tally([]), new Random(seed), performance.now()];
  const cluster = await Cluster.make(directory, replicas, settings, network, tally);
  const [memory, disk, kills] = [[] as number[], [] as number[], {} as { [K in Moment]?: number }];
  await Promise.all(cluster.members.map((id) => cluster.startOne(id)));
  const sampling = setInterval(() => {
    memory.push(cluster.statuses.get(spared)?.residentBytes ?? 0);
    disk.push(Math.max(...cluster.members.map((id) => bytesIn(cluster.directoryOf(id)))));
  }, 1_000);
  try {
    await using kv = await KeyValueClient.open({ cluster: cluster.clusterFile, timeoutMs: momentMsMax });
    const load = new StorageLoad(kv, seed, rate ?? rateDefault);
    const isFine = (): boolean => tally.violations.length + load.violations.length === 0;
    do {
      // A restore needs an earlier checkpoint.
      for (const moment of kills["a checkpoint"] === undefined ? moments : random.shuffled(moments)) {
        if (!isFine()) break;
        const victims = random.shuffled(cluster.members.filter((id) => id !== spared));
        // The work of a young store may have only a few steps.
        const skipped = Math.floor(random.between(0, Math.min(12, 2 + (kills[moment] ?? 0))));
        const isHit = await killDuring(cluster, kv, load, moment, skipped, victims);
        if (isHit) kills[moment] = (kills[moment] ?? 0) + 1;
        const at = `${Math.round((performance.now() - startedAtMs) / 1_000)} s, ${load.operations} operations`;
        process.stderr.write(`${at}: ${isHit ? "killed during" : "waited in vain for"} ${moment}\n`);
        await sleep(random.between(0, 2_000));
        for (const id of victims) await restart(cluster, id, tally.violations);
      }
    } while (isFine() && performance.now() < startedAtMs + 1_000 * options.seconds);
    await load.finish();
    const seconds = Math.round((performance.now() - startedAtMs) / 1_000);
    const levels = { memory: peaksOf(memory), disk: peaksOf(disk) };
    const isLong = options.seconds >= levelSecondsMin;
    const diverged = (await awaitConvergence(cluster)) ?? [];
    return {
      seed,
      seconds,
      operations: load.operations,
      events: load.events,
      kills,
      levels,
      neverHappened: moments.filter((moment) => kills[moment] === undefined).map((moment) => `a kill during ${moment}`),
      violations: tally.violations.concat(load.violations, diverged, isLong ? growthOf(levels) : []),
      unknowns: isLong ? [] : [`whether disk and memory level off: that needs --seconds ${levelSecondsMin}`],
    };
  } finally {
    clearInterval(sampling);
    await cluster.stop();
  }
};

export const storageTextOf = (result: StorageResult): string => {
  const { seed, seconds, operations, events, kills, levels, violations } = result;
  return [
    `seed ${seed}, ${seconds} s: ${operations} operations, ${Math.round(operations / seconds)} a second; ${events} events\n`,
    ...Object.entries(kills).map(([moment, count]) => `${String(count).padStart(8)}  kills during ${moment}\n`),
    ...Object.entries(levels).map(([name, peaks]) => `peaks of the ${name} in each third: ${peaks.join(", ")} MB\n`),
    ...result.neverHappened.map((name) => `NEVER HAPPENED: ${name}\n`),
    ...violations.map((text) => `VIOLATED: ${text}\n`),
    ...result.unknowns.map((text) => `UNKNOWN: ${text}\n`),
    violations.length === 0
      ? "No acknowledged write was lost, no event was missed, and the replicas have the same state.\n"
      : "",
  ].join("");
};
