// `simulate.ts FOLDER SEED…` runs every case in the simulation, with its scripted faults, and prints the runs as JSON.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Choices } from "../../../src/model/index.ts";
import { loadSharedModules } from "../../../src/programs/modules/shared-modules.ts";
import { installSimulation } from "../../../src/programs/node/install.ts";
import type { PlannedFault } from "../../../src/programs/run/fault-plan.ts";
import { hostsOf } from "../../../src/programs/run/hosts.ts";
import type { SystemRun } from "../../../src/programs/run/system-run.ts";
import type { Simulator } from "../../../src/programs/system.ts";
import { systemScenario } from "../../../src/programs/system-scenario.ts";
import { inNewTurn } from "../../../src/programs/system-tasks.ts";
import { blackBoxes, blackBoxesOf } from "../../../src/tools/simulator/engine/black-box.ts";
import { PlanDraw } from "../../../src/tools/simulator/faults/fault-plan.ts";
import { prepare, runOnce, type Setup } from "../../../src/tools/simulator/index.ts";
import { registerLoader } from "../../../src/tools/user-files/import-user-file.ts";
import { type Case, cases, linesOf, type Outcome, programOf, type ScriptedFault } from "./cases.ts";

export interface SimulatedRun {
  readonly outcome: Outcome | undefined;
  readonly notTried: readonly string[];
}

const [folder, ...seeds] = process.argv.slice(2) as [string, ...string[]];
const sides = ["client", "server"] as const;
const kinds = {
  partition: "partitions",
  cut: "partitions",
  pause: "pauses",
  kill: "crashes",
  "power loss": "powerLosses",
} as const;

const planned = ({ kind, host, seconds: [from, until] }: ScriptedFault): PlannedFault => {
  // The even chances put the host alone on the sending side of a partition. The other one makes it one-way.
  const choices = { below: () => 0, chance: (...args: number[]) => args[3] === 0.5 || kind === "cut" };
  const draw = new PlanDraw(choices as unknown as Choices, kind, 0);
  const [node, durationMs] = [1 + sides.indexOf(host), (until - from) * 1_000];
  const occasion = { kind: "counted", node, number: 0 } as const;
  return { kind: kinds[kind], node, occasion, durationMs, durationMsMax: durationMs, draw };
};

const simulate = (one: Case, number: number): readonly SimulatedRun[] => {
  const hostOf = (side: (typeof sides)[number]) => {
    writeFileSync(join(folder, `${side}-${number}.mjs`), programOf(one, side));
    return { run: `${side}-${number}.mjs`, env: { SERVER: "10.0.0.3" } };
  };
  const hosts = hostsOf(join(folder, "test.mjs"), { hosts: { client: hostOf("client"), server: hostOf("server") } });
  let run: SystemRun;
  let outcome: Outcome | undefined;
  const test = async (sim: Simulator): Promise<void> => {
    for (const side of sides) sim.signal(side, "SIGUSR2");
    for (const fault of one.faults) setTimeout(() => run.faults.hit(planned(fault)), fault.seconds[0] * 1_000);
    await new Promise((done) => setTimeout(done, one.seconds * 1_000));
    outcome = { client: linesOf(sim.output("client")), server: linesOf(sim.output("server")) };
  };
  const prepared = prepare(systemScenario(one.name, { hosts, faults: {}, timeoutMs: 1e7, testOf: () => test }));
  const boxes = blackBoxesOf(prepared.setup)!;
  const host: typeof boxes.host = (...args) => {
    run = boxes.host(...args) as SystemRun;
    return run;
  };
  const setup = { ...prepared.setup, [blackBoxes]: { ...boxes, host } } as Setup;
  return seeds.map((seed) => {
    outcome = undefined;
    runOnce({ ...prepared, setup }, { kind: "seed", seed: Number(seed), edits: [] });
    return { outcome, notTried: run.caveats.notTried.filter((what) => !what.includes("without a budget")) };
  });
};

writeFileSync(join(folder, "test.mjs"), "");
await loadSharedModules();
registerLoader();
installSimulation();
console.log(JSON.stringify(await inNewTurn(() => cases.map(simulate))));
