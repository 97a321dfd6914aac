import { raftServiceExamples } from "../../service-scenarios/raft/examples.ts";
import { raftMutants, raftServiceBugNames } from "../../service-scenarios/raft/known-bugs.ts";
import { raftScenarios } from "../../service-scenarios/raft/scenarios/index.ts";
import { failStopExamples } from "../../textbook/consensus/fail-stop/examples.ts";
import { consensusLogExamples } from "../../textbook/consensus/log/examples.ts";
import { paxosExamples } from "../../textbook/consensus/paxos/examples.ts";
import { paxosBugNames } from "../../textbook/consensus/paxos/known-bugs.ts";
import { raftExamples } from "../../textbook/consensus/raft/examples.ts";
import { figure2Mutants } from "../../textbook/consensus/raft/known-bugs.ts";
import { consensusMutants, consensusScenarios } from "../../textbook/consensus/scenarios.ts";
import { replicatedLogScenario } from "../catalog/replicated-log.scenario.ts";
import type { Topic } from "../topic.ts";

export const consensusTopic: Topic = {
  scenarios: [...consensusScenarios, ...raftScenarios, replicatedLogScenario],
  mutants: [...consensusMutants, ...figure2Mutants, ...raftMutants],
  bugNames: { ...paxosBugNames, ...raftServiceBugNames },
  examples: { ...paxosExamples, ...failStopExamples, ...consensusLogExamples, ...raftExamples, ...raftServiceExamples },
};
