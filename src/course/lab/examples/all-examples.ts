import { raftServiceExamples } from "../../service-scenarios/raft/examples.ts";
import { replicatedServiceExamples } from "../../service-scenarios/replication/examples.ts";
import { storeExamples } from "../../service-scenarios/store/examples.ts";
import { gossipExamples } from "../../textbook/broadcast/gossip/examples.ts";
import { orderedBroadcastExamples } from "../../textbook/broadcast/ordered/examples.ts";
import { reliableBroadcastExamples } from "../../textbook/broadcast/reliable/examples.ts";
import { byzantineConsensusExamples } from "../../textbook/byzantine/consensus/examples.ts";
import { byzantineExamples } from "../../textbook/byzantine/examples.ts";
import { proofOfWorkExamples } from "../../textbook/byzantine/proof-of-work/examples.ts";
import { logicalClocksExamples } from "../../textbook/clocks/logical/examples.ts";
import { physicalClocksExamples } from "../../textbook/clocks/physical/examples.ts";
import { commitExamples } from "../../textbook/commit/examples.ts";
import { failStopExamples } from "../../textbook/consensus/fail-stop/examples.ts";
import { consensusLogExamples } from "../../textbook/consensus/log/examples.ts";
import { paxosExamples } from "../../textbook/consensus/paxos/examples.ts";
import { raftExamples } from "../../textbook/consensus/raft/examples.ts";
import { convergenceExamples } from "../../textbook/convergence/examples.ts";
import { detectorsExamples } from "../../textbook/detectors/examples.ts";
import { electionExamples } from "../../textbook/election/examples.ts";
import { fallaciesExamples } from "../../textbook/fallacies/examples.ts";
import { linksExamples } from "../../textbook/links/examples.ts";
import { networkExamples } from "../../textbook/links/network/examples.ts";
import { membershipExamples } from "../../textbook/membership/examples.ts";
import { modelsExamples } from "../../textbook/models/examples.ts";
import { mutexExamples } from "../../textbook/mutex/examples.ts";
import { registersExamples } from "../../textbook/registers/examples.ts";
import { replicationExamples } from "../../textbook/replication/examples.ts";
import { rpcExamples } from "../../textbook/rpc/examples.ts";
import { shardingExamples } from "../../textbook/sharding/examples.ts";
import type { TimedExamples } from "../../textbook/timed-example.setup.ts";

/** The example run that is shown first for each scenario that has no story. */
export const timedExamples: TimedExamples = {
  ...modelsExamples,
  ...networkExamples,
  ...linksExamples,
  ...fallaciesExamples,
  ...rpcExamples,
  ...reliableBroadcastExamples,
  ...orderedBroadcastExamples,
  ...gossipExamples,
  ...byzantineExamples,
  ...physicalClocksExamples,
  ...logicalClocksExamples,
  ...detectorsExamples,
  ...membershipExamples,
  ...electionExamples,
  ...mutexExamples,
  ...paxosExamples,
  ...failStopExamples,
  ...consensusLogExamples,
  ...raftExamples,
  ...raftServiceExamples,
  ...byzantineConsensusExamples,
  ...proofOfWorkExamples,
  ...registersExamples,
  ...replicationExamples,
  ...commitExamples,
  ...convergenceExamples,
  ...shardingExamples,
  ...replicatedServiceExamples,
  ...storeExamples,
};
