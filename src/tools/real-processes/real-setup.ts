import { edited, seeded } from "../../model/index.ts";
import { canPause } from "../child-processes/supervised-process.ts";
import { usage } from "../errors/cli-error.ts";
import { runInputOf } from "../simulator/engine/run.ts";
import type { RunInput, RunSource } from "../simulator/engine/run-input.ts";
import { drawSwarmVariant } from "../simulator/engine/swarm.ts";
import type { Fault, FaultBudget } from "../simulator/faults/fault.ts";
import { behavioursDefault } from "../simulator/faults/fault-plan.ts";
import type { Prepared, Setup } from "../simulator/index.ts";

const processesMax = 32;

/**
 * Removes the faults that real processes can't have. Twins would be two processes with one address, and full, restored
 * and torn disks would need a custom file system. Windows also has no pauses.
 */
const realBudget = (budget: FaultBudget = {}): FaultBudget => ({
  ...budget,
  ...(canPause ? {} : { pauses: 0 }),
  fullDisks: 0,
  lastingFullDisks: 0,
  badReads: 0,
  damagedDisks: 0,
  setBacks: 0,
  writes: "whole",
  behaviours: (budget.behaviours ?? behavioursDefault).map((one) => (one === "twins" ? "fabricate" : one)),
});

const isOnlySimulated = (fault: Fault): boolean =>
  fault.kind === "full-disk" ||
  fault.kind === "disk-stays-full" ||
  fault.kind === "bad-reads" ||
  fault.kind === "damaged-disk" ||
  fault.kind === "set-back" ||
  (fault.kind === "byzantine" && fault.behaviour === "twins");

const refusal = (name: string, why: string): Error => usage(`${name} cannot run on real processes: ${why}.`);

const refuseSimulatedFaults = (plan: Setup["plan"], name: string): void => {
  const fault = plan?.find(isOnlySimulated);
  if (fault === undefined) return;
  const what = fault.kind === "byzantine" ? "twins" : fault.kind;
  throw refusal(
    name,
    `its plan has the fault ${what}, which only the simulator can inject. Run it without --processes`,
  );
};

const realPlan = (plan: Setup["plan"]): Pick<Setup, "plan"> =>
  plan === undefined ? {} : { plan: plan.filter(({ kind }) => canPause || kind !== "pause") };

const withRealFaults = ({ swarm, faults, plan }: Setup, name: string): Pick<Setup, "faults" | "swarm" | "plan"> => ({
  faults: realBudget(faults),
  ...realPlan(plan),
  ...(swarm && {
    swarm: (draw) => {
      const drawn = swarm(draw);
      refuseSimulatedFaults(drawn.plan, name);
      return { ...drawn, ...realPlan(drawn.plan), faults: realBudget({ ...faults, ...drawn.faults }) };
    },
  }),
});

/**
 * A scenario without the faults that only the simulator has, and without the properties that inspect the states of all
 * processes. Throws a usage error if it cannot run on real processes.
 */
export const forRealProcesses = (prepared: Prepared, name: string): Prepared => {
  const { setup } = prepared;
  const { length } = setup.processes;
  if (length > processesMax)
    throw refusal(name, `it has ${length}, and the limit is ${processesMax}. Choose fewer with --set`);
  refuseSimulatedFaults(setup.plan, name);
  const properties = setup.properties.filter(({ inspect }) => inspect === undefined);
  if (properties.length === 0)
    throw refusal(
      name,
      "all its properties inspect the global state, which only the simulator has. Run it without --processes",
    );
  return { ...prepared, setup: { ...setup, ...withRealFaults(setup, name), properties } };
};

/**
 * The variant of the scenario that a seed draws. The relay and each process compute it independently, with the same
 * result.
 */
export const inputOf = (prepared: Prepared, source: RunSource): RunInput => {
  const { seed, edits } = source as Extract<RunSource, { readonly kind: "seed" }>;
  return drawSwarmVariant(runInputOf(prepared, source, edited(seeded(seed), edits), { trace: true, cover: "outside" }));
};
