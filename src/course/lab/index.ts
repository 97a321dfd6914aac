import type { AnyScenario, Mutant } from "../../tools/simulator/index.ts";
import { pbftMutants } from "../service-scenarios/pbft/known-bugs.ts";
import { pbftScenario } from "../service-scenarios/pbft/register.scenario.ts";
import { raftMutants } from "../service-scenarios/raft/known-bugs.ts";
import { raftScenarios } from "../service-scenarios/raft/scenarios/index.ts";
import { raftCourse } from "../service-scenarios/raft/scripted/course/index.ts";
import { couldTheseLogsBe } from "../service-scenarios/raft/scripted/log-picture.ts";
import { serviceMutants } from "../service-scenarios/replication/known-bugs.ts";
import { storeMutants } from "../service-scenarios/store/known-bugs.ts";
import { serviceScenarios } from "../service-scenarios/store/scenarios.ts";
import { broadcastMutants, broadcastScenarios } from "../textbook/broadcast/scenarios.ts";
import { byzantineMutants, byzantineScenarios } from "../textbook/byzantine/scenarios.ts";
import { clocksMutants, clocksScenarios } from "../textbook/clocks/scenarios.ts";
import { commitMutants, commitScenarios } from "../textbook/commit/scenarios.ts";
import { figure2Mutants } from "../textbook/consensus/raft/known-bugs.ts";
import { consensusMutants, consensusScenarios } from "../textbook/consensus/scenarios.ts";
import { convergenceMutants, convergenceScenarios } from "../textbook/convergence/scenarios.ts";
import { detectorsMutants, detectorsScenarios } from "../textbook/detectors/scenarios.ts";
import { electionMutants, electionScenarios } from "../textbook/election/scenarios.ts";
import { fallaciesScenarios } from "../textbook/fallacies/scenarios.ts";
import { generalsMutants, generalsScenarios } from "../textbook/generals/scenarios.ts";
import { linksMutants, linksScenarios } from "../textbook/links/scenarios.ts";
import { membershipMutants, membershipScenarios } from "../textbook/membership/scenarios.ts";
import { modelsScenarios } from "../textbook/models/scenarios.ts";
import { mutexMutants, mutexScenarios } from "../textbook/mutex/scenarios.ts";
import { registersMutants, registersScenarios } from "../textbook/registers/scenarios.ts";
import { replicationMutants, replicationScenarios } from "../textbook/replication/scenarios.ts";
import { rpcMutants } from "../textbook/rpc/known-bugs.ts";
import { rpcScenarios } from "../textbook/rpc/scenarios.ts";
import { shardingMutants, shardingScenarios } from "../textbook/sharding/scenarios.ts";
import { snapshotsMutants, snapshotsScenarios } from "../textbook/snapshots/scenarios.ts";
import { transactionsMutants, transactionsScenarios } from "../textbook/transactions/scenarios.ts";
import { replicatedLogScenario } from "./catalog/replicated-log.scenario.ts";

/** The lab: every scenario, in the order of the textbook. */
export const scenarios: readonly AnyScenario[] = [
  ...linksScenarios,
  ...fallaciesScenarios,
  ...modelsScenarios,
  ...rpcScenarios,
  ...generalsScenarios,
  ...clocksScenarios,
  ...snapshotsScenarios,
  ...detectorsScenarios,
  ...electionScenarios,
  ...mutexScenarios,
  ...membershipScenarios,
  ...broadcastScenarios,
  ...registersScenarios,
  ...replicationScenarios,
  ...consensusScenarios,
  ...raftScenarios,
  replicatedLogScenario,
  ...serviceScenarios,
  ...byzantineScenarios,
  pbftScenario,
  ...commitScenarios,
  ...transactionsScenarios,
  ...shardingScenarios,
  ...convergenceScenarios,
];

/** The known bugs of all protocol families, and a few harmless changes. */
export const mutants: readonly Mutant[] = [
  ...linksMutants,
  ...rpcMutants,
  ...generalsMutants,
  ...clocksMutants,
  ...snapshotsMutants,
  ...detectorsMutants,
  ...electionMutants,
  ...mutexMutants,
  ...membershipMutants,
  ...broadcastMutants,
  ...registersMutants,
  ...replicationMutants,
  ...consensusMutants,
  ...figure2Mutants,
  ...raftMutants,
  ...serviceMutants,
  ...storeMutants,
  ...byzantineMutants,
  ...pbftMutants,
  ...commitMutants,
  ...transactionsMutants,
  ...shardingMutants,
  ...convergenceMutants,
];

/**
 * Further Raft scenarios, each with a single purpose: the lessons of a course, and a search for a run that ends in
 * given logs.
 */
export const raftExercises: readonly AnyScenario[] = [...raftCourse, couldTheseLogsBe];

/** Finds a scenario by its id, in the lab or among the Raft exercises. Returns undefined if there is none. */
export const findScenario = (id: string): AnyScenario | undefined =>
  [...scenarios, ...raftExercises].find((scenario) => scenario.id === id);
