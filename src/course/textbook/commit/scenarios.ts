import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { paxosCommitScenario } from "./paxos-commit.scenario.ts";
import { threePhaseCommitScenario } from "./three-phase-commit.scenario.ts";
import { totalOrderCommitScenario } from "./total-order-commit.scenario.ts";
import { cooperativeTerminationScenario, twoPhaseCommitScenario } from "./two-phase-commit.scenario.ts";

export { commitMutants } from "./known-bugs.ts";

/** The lab's commit scenarios. */
export const commitScenarios: readonly AnyScenario[] = [
  twoPhaseCommitScenario,
  cooperativeTerminationScenario,
  totalOrderCommitScenario,
  threePhaseCommitScenario,
  paxosCommitScenario,
];
