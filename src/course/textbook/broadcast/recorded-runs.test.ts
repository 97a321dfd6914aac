import { describe, expect, it } from "vitest";
import { freshSeeds } from "../../../../test/support/scale.ts";
import { type AnyScenario, prepare, runOnce } from "../../../tools/simulator/index.ts";
import { readTrace, writeTrace } from "../../../tools/trace/index.ts";
import { detectorsScenarios } from "../detectors/scenarios.ts";
import { checkTrace } from "../trace-properties.ts";
import { broadcastScenarios } from "./scenarios.ts";

const chosen = ["broadcast/fifo", "broadcast/causal-waiting", "broadcast/total-order-sequencer", "detectors/perfect"];
const scenarios = [...broadcastScenarios, ...detectorsScenarios].filter(({ id }) => chosen.includes(id));

/** The verdicts on a run's safety properties, from the run itself and from its recorded trace. */
const verdicts = (
  scenario: AnyScenario,
  seed: number,
  which: number,
): { live: unknown[]; recorded: unknown[]; broken: number } => {
  const change = scenario.counterexamples?.[which];
  const { parameters = {}, model = {}, rules } = change ?? {};
  const prepared = prepare(scenario, parameters, model, { rules: rules ?? {} });
  const run = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true, stopAtViolation: false });
  const safety = prepared.setup.properties.filter(
    ({ kind, port, inspect }) => kind === "safety" && port === undefined && inspect === undefined,
  );
  const recorded = checkTrace(readTrace(writeTrace(run.trace!)), safety);
  const live = safety.map(({ id }) => {
    const violation = run.violations.find(({ property }) => property === id);
    return { id, clause: violation?.clause, exercised: run.exercised.get(id) };
  });
  return {
    live,
    recorded: recorded.map(({ property, clause, exercised }) => ({ id: property, clause, exercised })),
    broken: run.violations.length,
  };
};

describe("checking a saved trace gives the same safety verdicts as the live run", () => {
  it.each(scenarios.map((scenario) => [scenario.id, scenario] as const))(
    "a saved trace of %s gets the same safety verdicts as the live run",
    (_, scenario) => {
      let broken = 0;
      for (let which = -1; which < (scenario.counterexamples?.length ?? 0); which++) {
        for (const seed of freshSeeds(4)) {
          const { live, recorded, broken: violations } = verdicts(scenario, seed, which);
          expect(recorded, `seed ${seed}`).toEqual(live);
          broken += violations;
        }
      }
      expect(broken).toBeGreaterThan(0);
    },
  );
});
