import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { twoGeneralsScenario } from "./two-generals.scenario.ts";

export { generalsMutants } from "./known-bugs.ts";

/** The lab's scenarios for the two generals. */
export const generalsScenarios: readonly AnyScenario[] = [twoGeneralsScenario];
