// `npm run bench -- databases [--json] [--runs N] [--queues DIR]`
//
// Measures systems with real servers (200 runs each). DIR/node_modules has bullmq, pg-boss and graphile-worker.
import { cpSync, rmSync, symlinkSync } from "node:fs";
import { join, resolve } from "node:path";
import { cpuMsOf } from "./support/command-start.ts";
import { type Measurement, measurementsText } from "./support/measurement.ts";
import { option } from "./support/options.ts";
import { costsOf, root } from "./support/system-costs.ts";

const [runs, queues] = [Number(option("runs") ?? 200), option("queues")];

// The copy finds the queues in DIR, and the other packages in the clone.
const folder = join(root, ".cache", "bench-databases");
rmSync(folder, { recursive: true, force: true });
cpSync(join(root, "bench", "databases"), folder, { recursive: true });
if (queues !== undefined) symlinkSync(resolve(queues, "node_modules"), join(folder, "node_modules"));

const rateOf = (file: string, name: string): number => {
  const costs = costsOf(join(folder, file), name, runs);
  return (costs.runs * 1_000) / (costs.processorMs + costs.serversMs);
};

const startMs = (): number =>
  cpuMsOf([join(root, "bin", "quorate.mjs"), "run", join(folder, "three-queues.system.mjs"), "--runs", "1"], {
    XDG_CACHE_HOME: join(folder, "cache"),
  });

const ofQueues = (what: string, unit: string, measure: () => number): Measurement =>
  queues === undefined
    ? { what, measured: null, unit, beside: "name the folder of the queues' packages with --queues" }
    : { what, measured: measure(), unit };

const postgresMs = (name: string): number => {
  const costs = costsOf(join(folder, "postgres.system.mjs"), name, runs);
  return costs.serversMs / costs.runs;
};

const measurements: readonly Measurement[] = [
  { what: "a fresh Postgres, its CPU time", measured: postgresMs("fresh"), unit: "ms" },
  { what: "the same, with one connection and query", measured: postgresMs("oneQuery"), unit: "ms" },
  { what: "a bank on Postgres, runs per CPU second", measured: rateOf("postgres.system.mjs", "bank"), unit: "" },
  ofQueues("BullMQ on Redis, runs per CPU second", "", () => rateOf("bullmq.system.mjs", "jobs")),
  ofQueues("a command whose system imports three queues, CPU time", "ms", startMs),
  ofQueues("the same command, the second time", "ms", startMs),
];
console.log(process.argv.includes("--json") ? JSON.stringify({ measurements }) : measurementsText(measurements));
