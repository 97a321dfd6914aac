/*
 * `find-violations.ts NAME SECONDS PATTERN…` runs seeds of a system of store.system.ts, and prints each violation. It
 * exits with 0 once every pattern has matched one, and with 1 after SECONDS of CPU time. `quorate run` can't do this,
 * because it reports only one violation of each property.
 */
import { fileURLToPath } from "node:url";
import { loadSystem } from "../../../src/programs/load-system.ts";
import { inNewTurn } from "../../../src/programs/system-tasks.ts";
import { asReplayable } from "../../../src/tools/searches/loaded.ts";
import { prepare, runOnce } from "../../../src/tools/simulator/index.ts";

const [name, secondsMax, ...patterns] = process.argv.slice(2);
const cpuSeconds = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;

const loaded = await loadSystem(fileURLToPath(new URL("store.system.ts", import.meta.url)), name);
const prepared = prepare(asReplayable(loaded));
let missing = patterns.map((pattern) => new RegExp(pattern));
for (let seed = 1; missing.length > 0 && cpuSeconds() < Number(secondsMax); seed++) {
  const { violations } = await inNewTurn(() => runOnce(prepared, { kind: "seed", seed, edits: [] }));
  for (const { clause } of violations) {
    console.log(`seed ${seed}, after ${cpuSeconds().toFixed(0)} CPU seconds: ${clause}`);
    missing = missing.filter((pattern) => !pattern.test(clause));
  }
}
process.exit(missing.length === 0 ? 0 : 1);
