// `npm run bench -- programs [--json] [--runs N] [--store-runs N]`
//
// Measures ordinary programs under the simulator: the shop on express (1,000 runs), and the store (20 runs).
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";
import { option } from "./support/options.ts";
import { costsOf } from "./support/system-costs.ts";

const shop = costsOf("test/programs/examples/shop/shop.system.ts", "repaired", Number(option("runs") ?? 1_000));
const store = costsOf("test/programs/store/store.system.ts", "current", Number(option("store-runs") ?? 20));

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
