import { registersExamples } from "../../textbook/registers/examples.ts";
import { registersBugNames } from "../../textbook/registers/known-bugs.ts";
import { registersMutants, registersScenarios } from "../../textbook/registers/scenarios.ts";
import type { Topic } from "../topic.ts";

export const registersTopic: Topic = {
  scenarios: registersScenarios,
  mutants: registersMutants,
  bugNames: registersBugNames,
  examples: registersExamples,
};
