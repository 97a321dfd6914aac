import { generalsMutants, generalsScenarios } from "../../textbook/generals/scenarios.ts";
import type { Topic } from "../topic.ts";

export const generalsTopic: Topic = {
  scenarios: generalsScenarios,
  mutants: generalsMutants,
};
