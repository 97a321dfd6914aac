import { shardingExamples } from "../../textbook/sharding/examples.ts";
import { shardingMutants, shardingScenarios } from "../../textbook/sharding/scenarios.ts";
import type { Topic } from "../topic.ts";

export const shardingTopic: Topic = {
  scenarios: shardingScenarios,
  mutants: shardingMutants,
  examples: shardingExamples,
};
