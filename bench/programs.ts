// `npm run bench -- programs [--json] [--runs N] [--store-runs N]`
//
// Measures ordinary programs under the simulator: the shop on express (1,000 runs), and the store (20 runs).
import { execFileSync } from "node:child_process";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";
import { option } from "./support/options.ts";

interface Costs {
  readonly runs: number;
  readonly virtualMs: number;
  readonly processorMs: number;
  readonly heapGrowthBytes: number;
}

const root = dirname(fileURLToPath(import.meta.resolve("quorate/package.json")));

/** One tenth of all runs is a warm-up. */
const costsOf = (file: string, name: string, runs: number): Costs => {
  if (!Number.isInteger(runs) || runs < 1) throw new Error("--runs and --store-runs need a whole number of at least 1");
  const seeds = Array.from({ length: Math.ceil((runs * 10) / 9) }, (_, at) => `${at + 1}`);
  const node = ["--no-warnings", "--expose-gc", "--import", "./test/support/native-typescript.mjs"];
  const args = [...node, "test/programs/run-seeds.ts", `test/programs/${file}`, name, ...seeds];
  return JSON.parse(execFileSync(process.execPath, args, { cwd: root, encoding: "utf8" }));
};

const shop = costsOf("examples/shop/shop.system.ts", "repaired", Number(option("runs") ?? 1_000));
const store = costsOf("store/store.system.ts", "current", Number(option("store-runs") ?? 20));

const measurements: readonly Measurement[] = [
  { what: "the shop on express, runs per CPU second", measured: (shop.runs * 1_000) / shop.processorMs, unit: "" },
  {
    what: `growth of the heap in ${figure(shop.runs)} runs of the shop`,
    measured: shop.heapGrowthBytes / 1e6,
    unit: "MB",
  },
  { what: "the store, virtual seconds per CPU second", measured: store.virtualMs / store.processorMs, unit: "" },
];
console.log(process.argv.includes("--json") ? JSON.stringify({ measurements }) : measurementsText(measurements));
