import type { AnyScenario, Scenario } from "../../tools/simulator/index.ts";

/**
 * A copy of a scenario with four processes. An even number reveals a quorum of "at least half" where "more than half"
 * is needed, because two halves may be disjoint. With an odd number, the two conditions are the same.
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
