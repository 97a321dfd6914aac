import type { AnyScenario, Scenario } from "../simulate/index.ts";

/**
 * A copy of a scenario with four processes. With an odd number of processes, "at least half" and "more than half" are
 * the same. With an even number, two halves may be disjoint.
 */
export const withFourProcesses = (scenario: AnyScenario): AnyScenario => {
  // Stories are scripted for the usual number of processes.
  const { tellingRun: _story, moreTellingRuns: _stories, ...same } = scenario as unknown as Scenario;
  const n = same.parameters["n"]!;
  return {
    ...same,
    id: `${same.id}-of-four`,
    title: `${same.title} (four processes)`,
    parameters: { ...same.parameters, n: { ...n, default: 4 } },
    counterexamples: [],
  } as unknown as AnyScenario;
};
