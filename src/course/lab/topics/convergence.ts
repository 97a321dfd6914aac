import { convergenceExamples } from "../../textbook/convergence/examples.ts";
import { convergenceBugNames } from "../../textbook/convergence/known-bugs.ts";
import { convergenceMutants, convergenceScenarios } from "../../textbook/convergence/scenarios.ts";
import type { Topic } from "../topic.ts";

export const convergenceTopic: Topic = {
  scenarios: convergenceScenarios,
  mutants: convergenceMutants,
  bugNames: convergenceBugNames,
  examples: convergenceExamples,
};
