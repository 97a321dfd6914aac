import { membershipExamples } from "../../textbook/membership/examples.ts";
import { membershipMutants, membershipScenarios } from "../../textbook/membership/scenarios.ts";
import type { Topic } from "../topic.ts";

export const membershipTopic: Topic = {
  scenarios: membershipScenarios,
  mutants: membershipMutants,
  examples: membershipExamples,
};
