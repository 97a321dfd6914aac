// `npm run bench -- roles`: what access control costs native clients. One cluster of three replicas with TLS serves the same
// calls with the checks off and on, in turns, so that a busy machine slows both alike. The user has 100 permissions.
//   --seconds N, --rounds N, --json

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ServiceConnection } from "quorate/client";
import { issueCertificates } from "quorate/node";
import { currentBuild } from "./service/builds.ts";
import { terminate } from "./service/processes.ts";
import { QuorateCluster } from "./service/quorate-cluster.ts";
import { fill, serve } from "./service/quorate-load.ts";
import type { Served } from "./service/system.ts";
import { type Shape, sharedClient, type Workload } from "./service/workload.ts";
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";
import { machineText, option } from "./support/options.ts";

const seconds = Number(option("seconds") ?? 1);
const rounds = Number(option("rounds") ?? 21);
const keys = 10_000;
const separate: Shape = { name: "16 separate clients", clients: 16, outstanding: 16 };

const prefixes = ["key/", "warm/", ...Array.from({ length: 97 }, (_, at) => `other${at}/`)];
const ranges = [{ key: "warm", end: "" }, ...prefixes.map((key) => ({ key, end: `${key.slice(0, -1)}0` }))];

/** The certificate of the local cluster is that of the user `client`. */
const setUp: readonly object[] = [
  ...["root", "client"].map((user) => ({ kind: "add user", user, password: null })),
  { kind: "grant role", user: "root", role: "root" },
  { kind: "add role", role: "bench" },
  { kind: "grant role", user: "client", role: "bench" },
  ...ranges.map((range) => ({ kind: "grant permission", role: "bench", ...range, allows: "readwrite" })),
];

const median = (values: readonly number[]): number =>
  values.toSorted((one, other) => one - other)[values.length >>> 1]!;

const measurementOf = (calls: string, pairs: readonly { readonly off: Served; readonly on: Served }[]): Measurement => {
  const text = (side: "off" | "on"): string => {
    const [rate, cpuUs] = (["perSecond", "cpuUs"] as const).map((name) =>
      figure(median(pairs.map((pair) => pair[side][name]))),
    );
    return `${rate}/s, ${cpuUs} µs`;
  };
  return {
    what: `${calls} with access control: the replicas' CPU time per call, against without`,
    measured: median(pairs.map(({ off, on }) => on.cpuUs / off.cpuUs)),
    unit: "×",
    beside: `on ${text("on")}; off ${text("off")}`,
  };
};

const measure = async (cluster: QuorateCluster, asRoot: string): Promise<readonly Measurement[]> => {
  const open = () => currentBuild.open({ cluster: cluster.clusterFile, timeoutMs: 30_000 });
  await fill(open, { kind: "keys", count: keys }, []);
  await using root = await ServiceConnection.open<object, { readonly why?: string }, never, never>({ cluster: asRoot });
  const change = async (what: object): Promise<void> => {
    const { why } = await root.execute({ kind: "access", change: what });
    if (why !== undefined) throw new Error(`${JSON.stringify(what)} was refused: ${why}`);
  };
  for (const what of setUp) await change(what);
  const served = async (kind: "enable" | "disable", workload: Workload): Promise<Served> => {
    await change({ kind });
    const result = await serve(open, cluster.pids, workload);
    if (result.failed > 0) throw new Error(`${result.failed} calls failed`, { cause: result.failure });
    return result;
  };
  const measurements: Measurement[] = [];
  for (const [operation, shape] of [
    ["put", sharedClient],
    ["put", separate],
    ["linearizable get", sharedClient],
  ] as const) {
    const workload: Workload = { ...shape, operation, keys, seconds };
    const pairs = [];
    // The first pair warms up the JIT compiler.
    while (pairs.length <= rounds) {
      // Each side goes first in turn.
      const early: Served | null = pairs.length % 2 === 0 ? await served("enable", workload) : null;
      const off = await served("disable", workload);
      pairs.push({ off, on: early ?? (await served("enable", workload)) });
    }
    measurements.push(measurementOf(`${operation}s of ${shape.name}`, pairs.slice(1)));
  }
  return measurements;
};

const directory = mkdtempSync(join(tmpdir(), "quorate-bench-"));
const cluster = await QuorateCluster.start({ directory, tls: true }, currentBuild.command);
try {
  await issueCertificates({
    cluster: "bench",
    directory: join(directory, "certificates"),
    members: [],
    clients: ["root"],
  });
  const asRoot = join(directory, "root.json");
  writeFileSync(asRoot, readFileSync(cluster.clusterFile, "utf8").replaceAll("client-client", "client-root"));
  const measurements = await measure(cluster, asRoot);
  const isJson = process.argv.includes("--json");
  console.log(
    isJson ? JSON.stringify({ measurements }, null, 2) : `${machineText()}\n${measurementsText(measurements)}`,
  );
} finally {
  await Promise.all([...cluster.children.values()].map(terminate));
  rmSync(directory, { recursive: true, force: true });
}
