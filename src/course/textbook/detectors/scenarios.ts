import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { leaderDetectorScenario } from "../election/leader-detector.scenario.ts";
import { leaderElectionScenario } from "../election/leader-election.scenario.ts";
import { eventuallyPerfectDetectorScenario } from "./eventually-perfect-detector.scenario.ts";
import { perfectDetectorScenario } from "./perfect-detector.scenario.ts";
import { phiAccrualScenario } from "./phi-accrual.scenario.ts";

export { detectorsMutants } from "./known-bugs.ts";

/** The lab's scenarios for failure detectors and leader election. */
export const detectorsScenarios: readonly AnyScenario[] = [
  perfectDetectorScenario,
  eventuallyPerfectDetectorScenario,
  phiAccrualScenario,
  leaderElectionScenario,
  leaderDetectorScenario,
];
