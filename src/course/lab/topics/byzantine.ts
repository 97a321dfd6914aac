import { pbftMutants, pbftServiceBugNames } from "../../service-scenarios/pbft/known-bugs.ts";
import { pbftScenario } from "../../service-scenarios/pbft/register.scenario.ts";
import { byzantineConsensusExamples } from "../../textbook/byzantine/consensus/examples.ts";
import { byzantineExamples } from "../../textbook/byzantine/examples.ts";
import { proofOfWorkExamples } from "../../textbook/byzantine/proof-of-work/examples.ts";
import { byzantineMutants, byzantineScenarios } from "../../textbook/byzantine/scenarios.ts";
import type { Topic } from "../topic.ts";

export const byzantineTopic: Topic = {
  scenarios: [...byzantineScenarios, pbftScenario],
  mutants: [...byzantineMutants, ...pbftMutants],
  bugNames: pbftServiceBugNames,
  examples: { ...byzantineExamples, ...byzantineConsensusExamples, ...proofOfWorkExamples },
};
