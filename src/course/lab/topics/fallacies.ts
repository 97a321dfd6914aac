import { fallaciesExamples } from "../../textbook/fallacies/examples.ts";
import { fallaciesScenarios } from "../../textbook/fallacies/scenarios.ts";
import type { Topic } from "../topic.ts";

export const fallaciesTopic: Topic = {
  scenarios: fallaciesScenarios,
  examples: fallaciesExamples,
};
