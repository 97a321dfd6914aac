// A system of programs as a scenario of the simulator.
import { network, type SystemModel } from "../model/index.ts";
import { listed } from "../model/text/lists.ts";
import { admitRun, withBoxCaveats } from "../tools/simulator/campaign/box-verdict.ts";
import { type BlackBoxes, blackBoxes, sweepDecision } from "../tools/simulator/engine/black-box.ts";
import { hostBoxes, type StartBoxes } from "../tools/simulator/engine/box-host.ts";
import type { InternalRunResult } from "../tools/simulator/engine/run-input.ts";
import { type AnyScenario, prepare, runOnce, type Setup, scenario, UsageError } from "../tools/simulator/index.ts";
import { type FaultKind, faultKinds, faultNames, faultsDefault, noFaults, type Occasions } from "./run/fault-plan.ts";
import { propertiesOf } from "./run/properties.ts";
import { drawDecision } from "./run/simulator.ts";
import { storyOf } from "./run/story.ts";
import { Sweep } from "./run/sweep.ts";
import { type SystemPlan, SystemRun, settingDecision, splitSetting, victimsOf } from "./run/system-run.ts";
import type { SystemFaults } from "./system.ts";

/** TCP makes the links reliable. Delays are bounded, except for the faults in the budget. */
const model: SystemModel = { network: "reliable", nodes: "crash-recovery", timing: "eventually-synchronous" };
const settable: readonly string[] = ["delayMsMin", "delayMsMax", "delays"];
const editable: ReadonlySet<string> = new Set(["swarm", "fault", sweepDecision, settingDecision, drawDecision]);

/** The hosts inject all faults, and the test ends the run. */
const setupOf = (
  plan: SystemPlan,
  faults: readonly string[],
  start: StartBoxes,
): Setup & { readonly [blackBoxes]: BlackBoxes } => ({
  processes: plan.hosts.map(({ name }) => ({ name, stack: network() })),
  workload: () => [],
  properties: propertiesOf(plan),
  faults: { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 },
  windowMs: 1e11,
  dials: { knobs: "as set", gstMs: 0, delayMsMin: 0.2, delayMsMax: 5 },
  [blackBoxes]: {
    host: hostBoxes(start),
    faults,
    admit: admitRun,
    weaken: (verdict, caveats) => withBoxCaveats(verdict, caveats, plan.notTried),
    storyOf,
    mayEdit: ({ name }) => editable.has(name),
  },
});

/**
 * Runs a system once without faults. Its wall clocks start `leadMs` before those of other runs. In a probe, the test
 * draws its largest size, and no write is split, since its pieces would count as further steps.
 */
export const runCalmly = (
  plan: SystemPlan,
  seed: number,
  leadMs = 0,
): { readonly run: SystemRun; readonly clause: string | undefined } => {
  let run: SystemRun | undefined;
  const setup = setupOf(plan, [], (engine) => {
    const clockMs: typeof engine.clockMs = (node, which) =>
      engine.clockMs(node, which) - (which === "wall" ? leadMs : 0);
    run = new SystemRun(plan, { ...engine, clockMs }, { faults: [], sizeShareMin: plan.isProbe ? 1 : 0 });
    return run;
  });
  const calm = scenario({ id: "calm", title: "calm", model, parameters: {}, setup: () => setup });
  const edits = plan.isProbe ? [{ name: settingDecision, which: splitSetting, count: 0, value: 0 }] : [];
  const { violations, caveats }: InternalRunResult = runOnce(prepare(calm), { kind: "seed", seed, edits });
  return { run: run!, clause: caveats?.escape ?? violations[0]?.clause };
};

/** A test may draw its sizes, so one run alone could be far from the usual. */
const countedSeeds = [1, 2, 3];

const occasionsIn = (runs: readonly SystemRun[], { hosts }: SystemPlan): Occasions => {
  const meanOf = (trigger: keyof Occasions): number[] =>
    hosts.map((_, node) =>
      Math.ceil(runs.reduce((sum, { faults }) => sum + faults.counted[trigger][node]!, 0) / runs.length),
    );
  return { moments: meanOf("moments"), segments: meanOf("segments") };
};

/** Learns where faults can strike. `probe` has drawn the largest size. */
const sweepOf = (plan: SystemPlan, budget: SystemFaults, probe: SystemRun): Sweep => {
  const runs = countedSeeds.map((seed) => runCalmly(plan, seed).run);
  const space = { budget, counted: occasionsIn(runs, plan), victimsOf: (kind: FaultKind) => victimsOf(plan, kind) };
  const usual = runs.map(({ faults }) => faults.steps);
  return new Sweep(space, usual, probe.hasDrawn ? probe.faults.steps : undefined);
};

/** Learns whether the programs start. Returns the function that starts a run. */
const starterOf = (plan: SystemPlan, budget: SystemFaults): StartBoxes => {
  const probe = runCalmly({ ...plan, isProbe: true }, 1).run;
  const failureToStart = probe.starts!.failure;
  // A large application takes seconds to load, so spare it further runs that would only be refused at their start.
  const isLost = failureToStart !== undefined || (probe.caveats.escape !== undefined && !probe.faults.hasBegun);
  const hasBudget = faultKinds.some((kind) => budget[kind]);
  let sweep: Sweep | undefined;
  return (engine) => {
    const probed = { ...plan, failureToStart };
    if (!hasBudget || isLost) return new SystemRun(probed, engine, noFaults);
    sweep ??= sweepOf(plan, budget, probe);
    const place = engine.choices.forced(sweepDecision, 0, 0);
    return new SystemRun({ ...probed, steps: sweep.steps }, engine, sweep.plan(engine.choices, place));
  };
};

const checkSettings = (given: SystemModel, settings: object): void => {
  const other = Object.keys(settings).find((name) => !settable.includes(name));
  if (other !== undefined)
    throw new UsageError(
      `${other} does not apply to programs: set ${settable.join(", ")}, or change the system's faults`,
    );
  if (Object.entries(model).some(([name, value]) => Reflect.get(given, name) !== value))
    throw new UsageError("programs have one system model: change the system's faults instead");
};

const notTriedOf = ({ hosts }: SystemPlan, used: readonly FaultKind[]): readonly string[] => {
  const unused = faultKinds.filter((kind) => !used.includes(kind));
  const servers = listed(hosts.flatMap(({ name, database }) => (database === undefined ? [] : name)));
  return [
    ...(unused.length === 0 ? [] : [`faults without a budget: ${unused.join(", ")}`]),
    ...(servers === "" ? [] : [`lost writes, full or damaged disks and descriptor limits on ${servers}`]),
    ...(servers === "" ? [] : ["races in the middle of a query, pipeline or function that does not wait there"]),
  ];
};

export const systemScenario = (id: string, given: SystemPlan): AnyScenario => {
  const budget = given.faults ?? faultsDefault;
  const used = faultKinds.filter((kind) => budget[kind]);
  const plan = { ...given, notTried: notTriedOf(given, used) };
  let starter: StartBoxes | undefined;
  const start: StartBoxes = (engine) => {
    starter ??= starterOf(plan, budget);
    return starter(engine);
  };
  return scenario({
    id,
    title: id,
    model,
    parameters: {},
    setup(_parameters, changed, _rules, settings = {}) {
      checkSettings(changed, settings);
      return setupOf(
        plan,
        used.map((kind) => faultNames[kind]),
        start,
      );
    },
  });
};
