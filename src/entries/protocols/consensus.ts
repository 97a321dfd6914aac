// Consensus with a perfect failure detector.

export { floodingConsensus } from "../../textbook/consensus/fail-stop/flooding.ts";
export { hierarchicalConsensus } from "../../textbook/consensus/fail-stop/hierarchical.ts";
export { uniformFloodingConsensus } from "../../textbook/consensus/fail-stop/uniform-flooding.ts";
export { uniformHierarchicalConsensus } from "../../textbook/consensus/fail-stop/uniform-hierarchical.ts";

// Replicated logs that share one interface, and Byzantine consensus built on them.

export {
  type ByzantineConsensusOptions,
  byzantineConsensus,
} from "../../textbook/byzantine/consensus/byzantine-consensus.ts";
export { hotStuff } from "../../textbook/byzantine/hotstuff/hotstuff.ts";
export type { HotStuffOptions } from "../../textbook/byzantine/hotstuff/hotstuff-types.ts";
export { type Pacemaker, type PacemakerOptions, pacemaker } from "../../textbook/byzantine/hotstuff/pacemaker.ts";
export type { CommandLog } from "../../textbook/consensus/log/command-log.ts";
export { multiPaxos } from "../../textbook/consensus/log/multi-paxos.ts";
export type { MultiPaxosOptions } from "../../textbook/consensus/log/multi-paxos-types.ts";
export { retryingProposer } from "../../textbook/consensus/log/retrying-proposer.ts";
export { viewstampedReplication } from "../../textbook/consensus/log/viewstamped.ts";
export type { ViewstampedOptions } from "../../textbook/consensus/log/viewstamped-types.ts";
export { raftCommandLog } from "../../textbook/consensus/raft/command-log.ts";
