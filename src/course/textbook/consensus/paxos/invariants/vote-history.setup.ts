import { equal, type NodeId, perNode } from "../../../../../model/index.ts";
import type { Inspection } from "../../../../../tools/checkers/properties/property.ts";
import { steppedOf } from "../../invariants/stepped.setup.ts";
import type { SlotVote } from "../../log/multi-paxos-types.ts";
import { type Ballot, noBallot } from "../ballot.ts";
import type { PaxosView } from "./paxos-view.setup.ts";

/** The acceptors that have voted for one command in one ballot. */
export interface Tally {
  readonly ballot: Ballot;
  readonly command: unknown;
  voters: NodeId[];
}

/** All votes of a run. The proof needs them, and an acceptor keeps only its latest one. */
export interface VoteHistory {
  readonly nodes: readonly NodeId[];
  /** By slot. */
  readonly tallies: Map<number, Tally[]>;
  /**
   * The votes of each acceptor as they were last read. Most steps change no vote, and then cost only one comparison.
   */
  readonly lastRead: (readonly SlotVote<unknown>[])[];
  /** The acceptors that have crashed since the last inspection. */
  readonly crashed: NodeId[];
}

export const emptyVoteHistory = (nodes: readonly NodeId[]): VoteHistory => ({
  nodes,
  tallies: new Map(),
  lastRead: perNode(nodes, () => []),
  crashed: [],
});

const addVotes = ({ tallies, lastRead }: VoteHistory, node: NodeId, votes: readonly SlotVote<unknown>[]): void => {
  if (votes === lastRead[node]) return;
  lastRead[node] = votes;
  for (const { slot, ballot, command } of votes) {
    const ofSlot = tallies.get(slot) ?? [];
    const tally = ofSlot.find((one) => one.ballot === ballot && equal(one.command, command));
    if (tally === undefined) tallies.set(slot, [...ofSlot, { ballot, command, voters: [node] }]);
    else if (!tally.voters.includes(node)) tally.voters.push(node);
  }
};

/**
 * Forgets the votes that a crash erased from the disk. They don't count, because no message about them was sent, as
 * `votesKept` checks.
 */
const dropLostVotes = (view: PaxosView, { tallies }: VoteHistory, look: Inspection, node: NodeId): void => {
  const compacted = view.compactedOf(look, node);
  const votes = view.votesOf(look, node);
  for (const [slot, ofSlot] of tallies) {
    const kept = votes.find((vote) => vote.slot === slot)?.ballot ?? noBallot;
    for (const tally of slot > compacted ? ofSlot : [])
      if (tally.ballot > kept) tally.voters = tally.voters.filter((voter) => voter !== node);
  }
};

/** Brings the history up to date after a step. */
export const recordVotes = (view: PaxosView, history: VoteHistory, look: Inspection): void => {
  while (history.crashed.length > 0) {
    const node = history.crashed.pop()!;
    dropLostVotes(view, history, look, node);
    addVotes(history, node, view.votesOf(look, node));
  }
  for (const node of steppedOf(look, history.nodes)) addVotes(history, node, view.votesOf(look, node));
};
