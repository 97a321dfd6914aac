import type { AnyProperty } from "../checkers/index.ts";
import type { AnyScenario } from "../simulator/index.ts";

/** A copy of a scenario that also checks properties which its protocol does not promise. */
export const alsoChecking = (scenario: AnyScenario, ...properties: readonly AnyProperty[]): AnyScenario => ({
  ...scenario,
  setup: (...settings) => {
    const setup = scenario.setup(...settings);
    return { ...setup, properties: [...setup.properties, ...properties] };
  },
});
