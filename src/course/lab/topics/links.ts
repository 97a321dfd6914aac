import { linksExamples } from "../../textbook/links/examples.ts";
import { networkExamples } from "../../textbook/links/network/examples.ts";
import { linksMutants, linksScenarios } from "../../textbook/links/scenarios.ts";
import type { Topic } from "../topic.ts";

export const linksTopic: Topic = {
  scenarios: linksScenarios,
  mutants: linksMutants,
  examples: { ...networkExamples, ...linksExamples },
};
