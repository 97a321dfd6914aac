import type { AnyScenario, Mutant } from "../../tools/simulator/index.ts";
import type { Topic } from "./topic.ts";
import { broadcastTopic } from "./topics/broadcast.ts";
import { byzantineTopic } from "./topics/byzantine.ts";
import { clocksTopic } from "./topics/clocks.ts";
import { commitTopic } from "./topics/commit.ts";
import { consensusTopic } from "./topics/consensus.ts";
import { convergenceTopic } from "./topics/convergence.ts";
import { detectorsTopic } from "./topics/detectors.ts";
import { electionTopic } from "./topics/election.ts";
import { fallaciesTopic } from "./topics/fallacies.ts";
import { generalsTopic } from "./topics/generals.ts";
import { linksTopic } from "./topics/links.ts";
import { membershipTopic } from "./topics/membership.ts";
import { modelsTopic } from "./topics/models.ts";
import { mutexTopic } from "./topics/mutex.ts";
import { raftTopic } from "./topics/raft.ts";
import { registersTopic } from "./topics/registers.ts";
import { replicationTopic } from "./topics/replication.ts";
import { rpcTopic } from "./topics/rpc.ts";
import { serviceTopic } from "./topics/service.ts";
import { shardingTopic } from "./topics/sharding.ts";
import { snapshotsTopic } from "./topics/snapshots.ts";
import { transactionsTopic } from "./topics/transactions.ts";

/** The topics of the lab, in the order of the textbook. */
export const topics: readonly Topic[] = [
  linksTopic,
  fallaciesTopic,
  modelsTopic,
  rpcTopic,
  generalsTopic,
  clocksTopic,
  snapshotsTopic,
  detectorsTopic,
  electionTopic,
  mutexTopic,
  membershipTopic,
  broadcastTopic,
  registersTopic,
  replicationTopic,
  consensusTopic,
  serviceTopic,
  byzantineTopic,
  commitTopic,
  transactionsTopic,
  shardingTopic,
  convergenceTopic,
];

/** The lab: every scenario, in the order of the textbook. */
export const scenarios: readonly AnyScenario[] = topics.flatMap((topic) => topic.scenarios);

/** The known bugs of all protocol families, and a few harmless changes. */
export const mutants: readonly Mutant[] = topics.flatMap((topic) => topic.mutants ?? []);

/**
 * Further Raft scenarios, each with a single purpose: the lessons of a course, and a search for a run that ends in
 * given logs.
 */
export const raftExercises: readonly AnyScenario[] = raftTopic.scenarios;

/** Finds a scenario by its id, in the lab or among the Raft exercises. Returns undefined if there is none. */
export const findScenario = (id: string): AnyScenario | undefined =>
  [...scenarios, ...raftExercises].find((scenario) => scenario.id === id);
