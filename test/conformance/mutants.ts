import { describe, expect, it } from "vitest";
import { type AnyScenario, type Mutant, prepare, type Scenario } from "../../src/tools/simulator/index.ts";
import { runsOf } from "../support/scale.ts";
import { firstViolated } from "./first-violated.ts";

const seedsMax = 2_000;
/** The seed budget for an equivalent mutant, which must cause no violation. */
const equivalentSeedsMax = runsOf(200, 2_000);

/** Runs a mutant in the scenario of the correct protocol, and returns the first property that it violates. */
const firstBroken = (mutant: Mutant, scenarios: readonly AnyScenario[]): string | undefined => {
  const scenario = scenarios.find((one) => (one as unknown as Scenario).id === mutant.scenario);
  if (scenario === undefined) throw new Error(`mutant ${mutant.id} names scenario ${mutant.scenario}, which is none`);
  const prepared = prepare(scenario, mutant.parameters ?? {}, mutant.model ?? {}, {
    rules: mutant.rules,
    mutant: mutant.id,
  });
  const runs = mutant.equivalent === undefined ? (mutant.seedsMax ?? seedsMax) : equivalentSeedsMax;
  return firstViolated(prepared, mutant.id, mutant.violates, runs);
};

/** Declares a test per mutant: it must violate one of its listed properties, or none if it is equivalent. */
export const mutantsAreFound = (mutants: readonly Mutant[], scenarios: readonly AnyScenario[]): void => {
  describe("mutants", () => {
    for (const mutant of mutants) {
      const { id, change, equivalent, violates } = mutant;
      if (equivalent === undefined)
        it(`finds ${id}: ${change}`, () => expect(violates).toContain(firstBroken(mutant, scenarios)));
      else it(`does not report ${id}: ${change}`, () => expect(firstBroken(mutant, scenarios)).toBeUndefined());
    }
  });
};
