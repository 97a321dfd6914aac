import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { administratorScenario } from "./administrator.scenario.ts";
import { infiniteBandwidthScenario } from "./bandwidth.scenario.ts";
import { homogeneousScenario } from "./homogeneous.scenario.ts";
import { latencyScenario } from "./latency.scenario.ts";
import { reliableScenario } from "./reliable.scenario.ts";
import { secureScenario } from "./secure.scenario.ts";
import { topologyScenario } from "./topology.scenario.ts";
import { transportCostScenario } from "./transport-cost.scenario.ts";

/** The eight fallacies, in their usual order. */
export const fallaciesScenarios: readonly AnyScenario[] = [
  reliableScenario,
  latencyScenario,
  infiniteBandwidthScenario,
  secureScenario,
  topologyScenario,
  administratorScenario,
  transportCostScenario,
  homogeneousScenario,
];
