import type { NodeId, Signed } from "../../../../model/index.ts";
import type { Inspection } from "../../../../tools/checkers/properties/property.ts";
import { verifySymbolically } from "../../../../tools/simulator/faults/adversary.ts";
import { simulatedDigest } from "../simulated-digest.ts";
import type { VotesIn } from "../vote-ledger.properties.ts";
import { type BlockVote, genesisQC, isBlock, isVote, type QuorumCertificate } from "./blocks.ts";
import type { HotStuffMessage, HotStuffSpec } from "./hotstuff-types.ts";

/*
 * The state of a replica at the port `log`, as the properties read it.
 */

export type Replica = HotStuffSpec<unknown>["state"];

/** Undefined if the replica is faulty or down. */
export const replicaAt = (look: Inspection, node: NodeId): Replica | undefined =>
  look.state(node, "log") as Replica | undefined;

export const changedNodes = (nodes: readonly NodeId[], { node }: Inspection): readonly NodeId[] =>
  node === undefined ? nodes : [node];

/**
 * The largest f with n > 3f. The properties compute it themselves, so that they notice a wrong quorum in the protocol.
 */
export const liarsMax = (n: number): number => Math.ceil(n / 3) - 1;

export const isVoteFor = (n: number, { view, block }: BlockVote, vote: Signed<BlockVote>): boolean =>
  verifySymbolically(vote) && vote.signer < n && vote.body.view === view && vote.body.block === block;

export const highQCOf = (look: Inspection, node: NodeId): QuorumCertificate =>
  (look.record(node, "log", "highQC") ?? genesisQC) as QuorumCertificate;
export const numberOf = (look: Inspection, node: NodeId, name: string): number =>
  (look.record(node, "log", name) ?? 0) as number;

const voteIn = (m: HotStuffMessage<unknown> | null | undefined): BlockVote | null => {
  if (m?.kind === "vote" && isVote(m.vote)) return m.vote.body;
  return m?.kind === "proposal" && isBlock(m.block) ? { view: m.block.view, block: simulatedDigest(m.block) } : null;
};

/** A proposal stands for the vote of its leader. */
export const votesIn: VotesIn<BlockVote> = (message) => {
  const vote = voteIn(message as HotStuffMessage<unknown>);
  return vote === null ? [] : [[`${vote.view}/${vote.block}`, vote]];
};
