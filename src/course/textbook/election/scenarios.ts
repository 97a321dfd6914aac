import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { bullyScenario, changRobertsScenario } from "./election.scenario.ts";

export { electionMutants } from "./known-bugs.ts";

/** The lab's elections by messages. Those built on a failure detector are listed with the detectors. */
export const electionScenarios: readonly AnyScenario[] = [bullyScenario, changRobertsScenario];
