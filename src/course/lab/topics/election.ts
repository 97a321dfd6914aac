import { electionMutants, electionScenarios } from "../../textbook/election/scenarios.ts";
import type { Topic } from "../topic.ts";

export const electionTopic: Topic = {
  scenarios: electionScenarios,
  mutants: electionMutants,
};
