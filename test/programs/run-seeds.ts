// `node --expose-gc run-seeds.ts FILE NAME SEED…` runs a system with these seeds, in this order, and prints JSON: the
// hash of each seed, and what the runs cost. The first tenth of the runs is a warm-up, which the costs leave out.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { loadSystem } from "../../src/programs/load-system.ts";
import { inNewTurn } from "../../src/programs/system-tasks.ts";
import { type AnyScenario, prepare, runOnce } from "../../src/tools/simulator/index.ts";

const [file, name, ...seeds] = process.argv.slice(2);
const prepared = prepare((await loadSystem(file!, name)).scenario as unknown as AnyScenario);

const runAll = (some: readonly string[]) =>
  inNewTurn(() =>
    some.map((seed) => {
      const { hash, durationMs } = runOnce(prepared, { kind: "seed", seed: Number(seed), edits: [] });
      return { seed, hash, durationMs };
    }),
  );

const heapBytes = (): number => {
  gc!();
  return process.memoryUsage().heapUsed;
};

/** The CPU time of all child processes, with that of the children which they have waited for. Only Linux tells it. */
const childrenMs = (): number =>
  (existsSync("/proc/self/task") ? readdirSync("/proc/self/task") : [])
    .flatMap((thread) => readFileSync(`/proc/self/task/${thread}/children`, "utf8").match(/\d+/g) ?? [])
    .flatMap((pid) => readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ").slice(11, 15))
    .reduce((sum, ticks) => sum + 10 * Number(ticks), 0);

const warmUp = await runAll(seeds.slice(0, Math.ceil(seeds.length / 10)));
const [heapBytesBefore, childrenMsBefore, usageBefore] = [heapBytes(), childrenMs(), process.cpuUsage()];
const measured = await runAll(seeds.slice(warmUp.length));
const { user, system } = process.cpuUsage(usageBefore);
console.log(
  JSON.stringify({
    hashes: Object.fromEntries([...warmUp, ...measured].map(({ seed, hash }) => [seed, hash])),
    runs: measured.length,
    virtualMs: measured.reduce((sum, { durationMs }) => sum + durationMs, 0),
    processorMs: (user + system) / 1_000,
    serversMs: childrenMs() - childrenMsBefore,
    heapGrowthBytes: heapBytes() - heapBytesBefore,
  }),
);
