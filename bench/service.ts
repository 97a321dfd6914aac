// `npm run bench -- service`: three replicas as processes on this machine, every write synced, values of 256 bytes.
// etcd runs beside them, driven by its own Go client. Building that driver needs Go.
//   --etcd PATH, --dragonboat PATH   the peers, if they are not on PATH
//   --only etcd|quorate, --seconds N, --rounds N, --directory DIR, --keep, --json, --summary
//   --rows all|NAME[=SIZE],…   instead: the rows of bench/service/rows, each on new clusters
//   --keys N     instead: memory and event loop with N keys
//   --log-mb N   instead: the start of a replica whose log has N megabytes
//   --kills N    instead: the outage after each of N kills of the leader

import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { measureDragonboat } from "./service/dragonboat.ts";
import { etcdName, startEtcd } from "./service/etcd.ts";
import { killLeaders, medianMs, type Outages, outagesText } from "./service/kills.ts";
import { type ManyKeys, manyKeys, manyKeysText } from "./service/many-keys.ts";
import {
  bareLog,
  outageMeasurements,
  putMeasurements,
  type SystemSummary,
  storeMeasurements,
} from "./service/measurements.ts";
import { residentBytes } from "./service/processes.ts";
import { startQuorate } from "./service/quorate.ts";
import { type Row, requestTables } from "./service/request-tables.ts";
import { medianRound } from "./service/rows/row.ts";
import { runRows } from "./service/rows/run-rows.ts";
import type { Filling, System, SystemOptions } from "./service/system.ts";
import { shapes, sharedClient, type Workload } from "./service/workload.ts";
import { figure, measurementsText } from "./support/measurement.ts";
import { machineText, option, peerProgram } from "./support/options.ts";

const isSummary = process.argv.includes("--summary");
const json = process.argv.includes("--json");
const seconds = Number(option("seconds") ?? 3);
const rounds = Number(option("rounds") ?? 3);
const keys = 10_000;
const logMb = Number(option("log-mb") ?? 0);
const manyKeysWanted = Number(option("keys") ?? 0);
const filling: Filling | null =
  logMb > 0 ? { kind: "log", mb: logMb } : manyKeysWanted > 0 ? { kind: "keys", count: manyKeysWanted } : null;
const stores: ManyKeys[] = [];
const killsOnly = option("kills") !== undefined;
const kills = Number(option("kills") ?? 5);
const afterKills: Outages[] = [];
const sharedPuts: Workload = { ...sharedClient, operation: "put", keys, seconds };
const workloads: readonly Workload[] = [
  ...(["put", "linearizable get"] as const).flatMap((operation) =>
    shapes.map((shape) => ({ ...shape, operation, keys, seconds })),
  ),
  { ...sharedPuts, operation: "serializable get" },
];

const rows: Row[] = [];
const wholes: SystemSummary[] = [];

const measure = async (system: System, workload: Workload): Promise<void> => {
  const served = await medianRound(system, workload, rounds);
  rows.push({ system: system.name, workload, ...served });
  console.error(`${system.name.padEnd(8)} ${workload.operation}s, ${workload.name}: ${figure(served.perSecond)}/s`);
};

const fill = async (system: System, how: Filling): Promise<void> => {
  const store = await manyKeys(system, how);
  stores.push(store);
  if (!json) process.stdout.write(manyKeysText(store));
};

const killAll = async (system: System): Promise<Outages> => {
  const outages = await killLeaders(system, kills);
  afterKills.push(outages);
  if (!json) console.log(outagesText(outages));
  return outages;
};

const measureAll = async (system: System, all: readonly Workload[]): Promise<void> => {
  await system.fill({ kind: "keys", count: keys });
  // Warm up the JIT compiler and the caches.
  await system.serve({ ...sharedPuts, seconds: 3 * seconds });
  for (const workload of all) await measure(system, workload);
};

const bench = async (system: System): Promise<void> => {
  if (filling !== null) return fill(system, filling);
  if (killsOnly) return void (await killAll(system));
  await measureAll(system, workloads);
  const memoryMb = residentBytes(system.pids()) / 1e6;
  if (!json) console.log(`${system.name.padEnd(8)} memory of the replicas ${Math.round(memoryMb)} MB`);
  const backMs = medianMs(await killAll(system));
  wholes.push({ system: system.name, memoryMb, backMs, allBackMs: await system.restartAll?.() });
};

const parent = option("directory") ?? tmpdir();
mkdirSync(parent, { recursive: true });
const directory = mkdtempSync(join(parent, "quorate-bench-"));

const withSystem = async (
  name: string,
  start: (options: SystemOptions) => Promise<System>,
  work: (system: System) => Promise<void>,
): Promise<void> => {
  const watchesLoops = filling !== null && !isSummary;
  const system = await start({ directory: join(directory, name), watchesLoops, tls: name === "tls" });
  await work(system).finally(system.stop);
};

const main = async (): Promise<void> => {
  if (process.argv.includes("--rows")) {
    process.exitCode = await runRows(directory);
    return;
  }
  const only = filling?.kind === "log" ? "quorate" : option("only");
  const etcd = only === "quorate" ? undefined : etcdName();
  if (!json) console.log(machineText());
  if (etcd !== undefined) await withSystem("etcd", startEtcd, bench);
  if (only !== "etcd") await withSystem("quorate", startQuorate, bench);
  const isWhole = filling === null && !killsOnly && only === undefined;
  if (isWhole) await withSystem("tls", startQuorate, (system) => measureAll(system, [sharedPuts]));
  const program = isWhole ? peerProgram("dragonboat") : undefined;
  const dragonboat = program === undefined ? null : await measureDragonboat(program, join(directory, "dragonboat"));
  const bare = isWhole ? bareLog(seconds) : null;
  const peer = etcd ?? "etcd";
  const measurements = [
    ...(isWhole ? putMeasurements(rows, bare, dragonboat) : []),
    ...outageMeasurements(afterKills, wholes, peer),
    ...storeMeasurements(stores, peer),
  ];
  const tables = requestTables(rows, peer);
  const all = { node: process.version, rows, wholes, bare, stores, afterKills, tables, measurements };
  console.log(json ? JSON.stringify(all, null, 2) : `\n${[...tables, measurementsText(measurements)].join("\n\n")}`);
};

await main().finally(() => process.argv.includes("--keep") || rmSync(directory, { recursive: true, force: true }));
