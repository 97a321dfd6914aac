import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { gossipMembershipScenario, swimScenario } from "./swim.scenario.ts";
import { groupMembershipScenario, viewSynchronyScenario } from "./views.scenario.ts";

export { membershipMutants } from "./known-bugs.ts";

/** The lab's scenarios for membership. */
export const membershipScenarios: readonly AnyScenario[] = [
  swimScenario,
  gossipMembershipScenario,
  groupMembershipScenario,
  viewSynchronyScenario,
];
