// `npm run bench -- etcd-api`: etcd's own Go client against three members of etcd and three replicas of quorate.
// Every write is synced, and values have 256 bytes unless a row says otherwise. It needs Go, and about 8 GB in the
// temporary directory.
//   --etcd PATH     if etcd is not on PATH
//   --rows NAME,…   only these rows; bench/README.md lists them
//   --tls           mutual TLS for clients and between replicas
//   --only etcd|quorate, --seconds N, --rounds N, --json

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { currentBuild } from "./service/builds.ts";
import { etcdName, startEtcd } from "./service/etcd.ts";
import { etcdApiRows, filledKeys, type Result, type Row } from "./service/etcd-api-rows.ts";
import { buildDriver, type DrivenCluster, drive, driveLoad } from "./service/etcd-driver.ts";
import { anonymousBytes, terminate } from "./service/processes.ts";
import { QuorateCluster } from "./service/quorate-cluster.ts";
import { fillOutstanding, sharedClient, valueBytes } from "./service/workload.ts";
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";
import { machineText, option } from "./support/options.ts";

type Cluster = DrivenCluster & { readonly stop: () => Promise<void> };

interface Figures extends Result {
  /** The resident memory of all replicas at the end of the round, without mapped files. */
  readonly memoryMb: number;
}

const refuse = (message: string): never => {
  console.error(message);
  return process.exit(64);
};

const seconds = Number(option("seconds") ?? 3);
const rounds = Number(option("rounds") ?? 3);
const only = option("only");
const tls = process.argv.includes("--tls");
const names = option("rows")?.split(",") ?? [...etcdApiRows.keys()];
if (!(seconds > 0 && Number.isFinite(seconds))) refuse("--seconds takes a number above 0.");
if (!(rounds > 0 && Number.isInteger(rounds))) refuse("--rounds takes a whole number above 0.");
if (only !== undefined && only !== "etcd" && only !== "quorate") refuse("--only takes etcd or quorate.");
for (const name of names)
  if (!etcdApiRows.has(name)) refuse(`there is no row "${name}": name some of ${[...etcdApiRows.keys()].join(", ")}.`);
const rows = [...etcdApiRows].filter(([name]) => names.includes(name)).map(([, row]) => row);

const startQuorate = async (directory: string): Promise<Cluster> => {
  const cluster = await QuorateCluster.start({ directory, servesEtcd: true, tls }, currentBuild.command);
  return {
    endpoints: cluster.etcdEndpoints,
    tls: cluster.clientTls,
    pids: () => cluster.pids,
    startAgain: (id) => cluster.startOne(id),
    stop: async () => void (await Promise.all([...cluster.children.values()].map(terminate))),
  };
};

const cpuText = ({ cpuUs, clientCpuUs }: Result): string =>
  `${figure(cpuUs!)} µs${clientCpuUs === undefined ? "" : ` (client ${figure(clientCpuUs)})`}`;

const ageText = ({ ageMs }: Result): string => `${figure(ageMs!)} ms`;

const warmUp = async (cluster: Cluster): Promise<void> => {
  await drive(cluster, { kind: "fill", keys: filledKeys, outstanding: fillOutstanding, valueBytes });
  await driveLoad(cluster, { ...sharedClient, operation: "put", keys: filledKeys, seconds: 3 * seconds }, "all");
};

/** The median round of each system. They take turns, so that a change in the machine's speed affects both. */
const measureRow = async (row: Row, clusters: ReadonlyMap<string, Cluster>): Promise<ReadonlyMap<string, Figures>> => {
  const results = new Map([...clusters.keys()].map((name): [string, Figures[]] => [name, []]));
  for (const cluster of clusters.values()) await row.prepare?.(cluster, { seconds, rounds });
  for (let round = 0; round < rounds; round++)
    for (const [name, cluster] of clusters) {
      const result = await row.measure(cluster, { seconds, rounds });
      const memoryMb = cluster.pids().reduce((sum, pid) => sum + anonymousBytes(pid), 0) / 1e6;
      results.get(name)!.push({ ...result, memoryMb });
      const age = result.ageMs === undefined ? "" : `, ${ageText(result)} old`;
      console.error(`${name.padEnd(8)} ${row.what}: ${figure(result.value)} ${row.unit}${age}`);
    }
  const medianOf = (all: Figures[]): Figures => all.sort((one, other) => one.value - other.value)[rounds >>> 1]!;
  return new Map([...results].map(([name, all]) => [name, medianOf(all)]));
};

/** The speed, the CPU time and the memory of a row, each as a ratio to etcd's. */
const measurementsOf = ({ what, unit }: Row, ours?: Figures, theirs?: Figures, peer = "etcd"): Measurement[] => {
  const ratio = (label: string, of: (figures: Figures) => number, text: (figures: Figures) => string): Measurement => ({
    what: `etcd's client${tls ? " with TLS" : ""}, ${what}: ${label}`,
    measured: ours && theirs ? of(ours) / of(theirs) : null,
    unit: "×",
    beside: `quorate ${ours ? text(ours) : "was left out"}; ${peer} ${theirs ? text(theirs) : "was left out, or is not on PATH"}`,
  });
  const valueText = ({ value }: Figures): string => `${figure(value)} ${unit}`;
  const speed = ratio("as fast as etcd", ({ value }) => (unit === "ms" ? 1 / value : value), valueText);
  if (unit === "ms") return [speed];
  const memoryText = ({ memoryMb }: Figures): string => `${figure(memoryMb)} MB`;
  return [
    speed,
    ratio(`etcd's CPU time per ${unit === "events/s" ? "event" : "call"}`, ({ cpuUs }) => cpuUs!, cpuText),
    ...(unit === "events/s" ? [ratio("the age of etcd's events", ({ ageMs }) => ageMs!, ageText)] : []),
    ratio("etcd's memory", ({ memoryMb }) => memoryMb, memoryText),
  ];
};

const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"));
const clusters = new Map<string, Cluster>();
try {
  buildDriver();
  const peer = only === "quorate" ? undefined : etcdName();
  if (peer) clusters.set("etcd", await startEtcd({ directory: join(directory, "etcd"), tls }));
  if (only !== "etcd") clusters.set("quorate", await startQuorate(join(directory, "quorate")));
  for (const cluster of clusters.values()) await warmUp(cluster);
  const measurements: Measurement[] = [];
  for (const row of rows) {
    const figures = await measureRow(row, clusters);
    measurements.push(...measurementsOf(row, figures.get("quorate"), figures.get("etcd"), peer));
  }
  const isJson = process.argv.includes("--json");
  console.log(
    isJson ? JSON.stringify({ measurements }, null, 2) : `${machineText()}\n${measurementsText(measurements)}`,
  );
} finally {
  await Promise.all([...clusters.values()].map(({ stop }) => stop()));
  rmSync(directory, { recursive: true, force: true });
}
