import { replicationExamples } from "../../textbook/replication/examples.ts";
import { replicationMutants, replicationScenarios } from "../../textbook/replication/scenarios.ts";
import type { Topic } from "../topic.ts";

export const replicationTopic: Topic = {
  scenarios: replicationScenarios,
  mutants: replicationMutants,
  examples: replicationExamples,
};
