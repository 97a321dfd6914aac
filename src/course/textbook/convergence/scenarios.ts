import type { AnyScenario } from "../../../tools/simulator/index.ts";
import {
  deltaScenario,
  mapScenario,
  multiValueScenario,
  operationMapScenario,
  sequenceScenario,
} from "./data-types.scenario.ts";
import { operationBasedScenario } from "./operation-based.scenario.ts";
import { merkleScenario, readRepairScenario } from "./repair.scenario.ts";
import { sessionScenarios } from "./sessions/session.scenario.ts";
import { counterScenario, lastWriterWinsScenario, observedRemoveScenario } from "./state-based.scenario.ts";

export { convergenceMutants } from "./known-bugs.ts";

/** The lab's convergence scenarios. */
export const convergenceScenarios: readonly AnyScenario[] = [
  counterScenario,
  lastWriterWinsScenario,
  observedRemoveScenario,
  operationBasedScenario,
  multiValueScenario,
  mapScenario,
  operationMapScenario,
  sequenceScenario,
  deltaScenario,
  readRepairScenario,
  merkleScenario,
  ...sessionScenarios,
];
