import { modelsExamples } from "../../textbook/models/examples.ts";
import { modelsScenarios } from "../../textbook/models/scenarios.ts";
import type { Topic } from "../topic.ts";

export const modelsTopic: Topic = {
  scenarios: modelsScenarios,
  examples: modelsExamples,
};
