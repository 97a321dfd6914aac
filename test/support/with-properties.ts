import type { AnyProperty } from "../../src/tools/checkers/index.ts";
import type { AnyScenario, Scenario } from "../../src/tools/simulator/index.ts";

/** Returns the scenario with additional properties. */
export const withProperties = (of: AnyScenario, ...more: readonly AnyProperty[]): AnyScenario => {
  const definition = of as unknown as Scenario;
  return {
    ...definition,
    setup: (...args: Parameters<Scenario["setup"]>) => {
      const setup = definition.setup(...args);
      return { ...setup, properties: [...setup.properties, ...more] };
    },
  } as unknown as AnyScenario;
};
