import { detectorsExamples } from "../../textbook/detectors/examples.ts";
import { detectorsBugNames } from "../../textbook/detectors/known-bugs.ts";
import { detectorsMutants, detectorsScenarios } from "../../textbook/detectors/scenarios.ts";
import type { Topic } from "../topic.ts";

export const detectorsTopic: Topic = {
  scenarios: detectorsScenarios,
  mutants: detectorsMutants,
  bugNames: detectorsBugNames,
  examples: detectorsExamples,
};
