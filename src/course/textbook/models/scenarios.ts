import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { reductionScenario } from "./reduction.scenario.ts";
import { assumptionsScenario, partialFailureScenario } from "./roll-call.scenario.ts";

/** The lab's scenarios about system models. */
export const modelsScenarios: readonly AnyScenario[] = [assumptionsScenario, partialFailureScenario, reductionScenario];
