import { mutexExamples } from "../../textbook/mutex/examples.ts";
import { mutexMutants, mutexScenarios } from "../../textbook/mutex/scenarios.ts";
import type { Topic } from "../topic.ts";

export const mutexTopic: Topic = {
  scenarios: mutexScenarios,
  mutants: mutexMutants,
  examples: mutexExamples,
};
