import { rpcExamples } from "../../textbook/rpc/examples.ts";
import { rpcBugNames, rpcMutants } from "../../textbook/rpc/known-bugs.ts";
import { rpcScenarios } from "../../textbook/rpc/scenarios.ts";
import type { Topic } from "../topic.ts";

export const rpcTopic: Topic = {
  scenarios: rpcScenarios,
  mutants: rpcMutants,
  bugNames: rpcBugNames,
  examples: rpcExamples,
};
