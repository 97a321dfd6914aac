import { replicatedServiceExamples } from "../../service-scenarios/replication/examples.ts";
import { replicatedServiceBugNames, serviceMutants } from "../../service-scenarios/replication/known-bugs.ts";
import { storeExamples } from "../../service-scenarios/store/examples.ts";
import { storeMutants } from "../../service-scenarios/store/known-bugs.ts";
import { serviceScenarios } from "../../service-scenarios/store/scenarios.ts";
import type { Topic } from "../topic.ts";

export const serviceTopic: Topic = {
  scenarios: serviceScenarios,
  mutants: [...serviceMutants, ...storeMutants],
  bugNames: replicatedServiceBugNames,
  examples: { ...replicatedServiceExamples, ...storeExamples },
};
