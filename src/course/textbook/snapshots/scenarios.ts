import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { causalHistoryScenario } from "./causal-history.scenario.ts";
import { chandyLamportScenario } from "./chandy-lamport.scenario.ts";

export { snapshotsMutants } from "./known-bugs.ts";

/** The lab's scenarios for consistent cuts. */
export const snapshotsScenarios: readonly AnyScenario[] = [causalHistoryScenario, chandyLamportScenario];
