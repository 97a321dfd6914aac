import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { movingRangesScenario, shardedTransactionsScenario } from "./sharding.scenario.ts";
import { throughputScenario } from "./throughput.scenario.ts";

export { shardingMutants } from "./known-bugs.ts";

/** The lab's scenarios of sharding. */
export const shardingScenarios: readonly AnyScenario[] = [
  movingRangesScenario,
  shardedTransactionsScenario,
  throughputScenario,
];
