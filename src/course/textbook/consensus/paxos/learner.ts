import type { Channel, Links, Module, Port } from "../../../../model/index.ts";
import { majorityOf, perNode } from "../../../../model/index.ts";
import type { Vote } from "./ballot.ts";

/** The interface of a learner. */
export interface Learner<V> extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** At most once per incarnation. */
    readonly learned: (chosen: V) => void;
  };
}

/** Options of a learner. */
export interface LearnerOptions {
  /**
   * Whether the learner forwards the chosen value to all processes. This is needed if the leader stops once it knows
   * the value. For example, one acceptor may notify only the leader and then crash, while a second acceptor has
   * rejected the value in favour of a proposer that has crashed too. Then no other learner sees a majority.
   */
  readonly announces?: boolean;
}

/**
 * Learns the chosen value: the one that a majority of acceptors accepted in the same ballot.
 *
 * Source: Lamport 2001, Paxos Made Simple, 2.3.
 */
export const learner = <V>({
  announces = false,
}: LearnerOptions = {}): Module<{
  provides: Learner<V>;
  uses: { acceptors: Channel<never, Vote<V>>; learners: Links<{ readonly chosen: V }> };
  state: { votes: (Vote<V> | null)[]; chosen: { readonly value: V } | null; learned: boolean };
}> => ({
  name: "Paxos learner",
  source: "Lamport 2001, Paxos Made Simple, 2.3",
  init: ({ nodes }) => ({ votes: perNode(nodes, () => null), chosen: null, learned: false }),
  whenever(s, io) {
    if (s.learned || s.chosen === null) return;
    s.learned = true;
    const { value } = s.chosen;
    if (announces) for (const node of io.nodes) if (node !== io.self) io.learners.send(node, { chosen: value });
    io.up.learned(value);
  },
  upon: {
    request: {},
    acceptors: {
      deliver(s, io, acceptor, vote) {
        if (vote.ballot < (s.votes[acceptor]?.ballot ?? vote.ballot)) return;
        s.votes[acceptor] = vote;
        const same = s.votes.filter((known) => known?.ballot === vote.ballot);
        if (same.length >= majorityOf(io.nodes.length)) s.chosen = { value: vote.value };
      },
    },
    learners: {
      deliver(s, _io, _learner, { chosen }) {
        s.chosen = { value: chosen };
      },
    },
  },
});
