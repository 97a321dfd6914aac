import type { AnyScenario } from "../../tools/simulator/index.ts";

/** A scenario whose protocol always follows these rules, in addition to those of a known bug. */
export const withRules = (scenario: AnyScenario, rules: object): AnyScenario => ({
  ...scenario,
  setup: (values, model, ofBug, settings) =>
    scenario.setup(values, model, { ...Object(ofBug), ...rules } as never, settings),
});
