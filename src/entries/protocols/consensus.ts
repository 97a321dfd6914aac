// Consensus with a perfect failure detector.

export { floodingConsensus } from "../../course/textbook/consensus/fail-stop/flooding.ts";
export { hierarchicalConsensus } from "../../course/textbook/consensus/fail-stop/hierarchical.ts";
export { uniformFloodingConsensus } from "../../course/textbook/consensus/fail-stop/uniform-flooding.ts";
export { uniformHierarchicalConsensus } from "../../course/textbook/consensus/fail-stop/uniform-hierarchical.ts";

// Replicated logs that share one interface, and Byzantine consensus built on them.

export {
  type ByzantineConsensusOptions,
  byzantineConsensus,
} from "../../course/textbook/byzantine/consensus/byzantine-consensus.ts";
export { hotStuff } from "../../course/textbook/byzantine/hotstuff/hotstuff.ts";
export type { HotStuffOptions } from "../../course/textbook/byzantine/hotstuff/hotstuff-types.ts";
export {
  type Pacemaker,
  type PacemakerOptions,
  pacemaker,
} from "../../course/textbook/byzantine/hotstuff/pacemaker.ts";
export type { CommandLog } from "../../course/textbook/consensus/log/command-log.ts";
export { multiPaxos } from "../../course/textbook/consensus/log/multi-paxos.ts";
export type { MultiPaxosOptions } from "../../course/textbook/consensus/log/multi-paxos-types.ts";
export { retryingProposer } from "../../course/textbook/consensus/log/retrying-proposer.ts";
export { viewstampedReplication } from "../../course/textbook/consensus/log/viewstamped.ts";
export type { ViewstampedOptions } from "../../course/textbook/consensus/log/viewstamped-types.ts";
export { raftCommandLog } from "../../course/textbook/consensus/raft/command-log.ts";
