import { commitExamples } from "../../textbook/commit/examples.ts";
import { commitBugNames } from "../../textbook/commit/known-bugs.ts";
import { commitMutants, commitScenarios } from "../../textbook/commit/scenarios.ts";
import type { Topic } from "../topic.ts";

export const commitTopic: Topic = {
  scenarios: commitScenarios,
  mutants: commitMutants,
  bugNames: commitBugNames,
  examples: commitExamples,
};
