import { type IO, type Links, type Module, perNode } from "../../../../model/index.ts";
import { peersOf } from "../../peers.ts";
import type { Consensus } from "../consensus.ts";

export interface Voting {
  provides: Consensus<string>;
  uses: { links: Links<{ readonly vote: string }> };
  state: { votes: (string | null)[]; decision: string | null };
}

/**
 * A first attempt at consensus: each process votes once, for the first value that it sees, and decides a value that has
 * `quorum` votes. It is safe if the quorum is a majority. It is not live, because the votes can be split.
 */
export const oneShotVoting = (quorum: number): Module<Voting> => {
  const voteAndCount = (s: Voting["state"], io: IO<Voting>, value: string): void => {
    if (s.votes[io.self] === null) {
      s.votes[io.self] = value;
      for (const peer of peersOf(io)) io.links.send(peer, { vote: value });
    }
    if (s.decision !== null || s.votes.filter((vote) => vote === value).length < quorum) return;
    s.decision = value;
    io.up.decide(value);
  };
  return {
    name: "one-shot voting",
    source: "Lamport 2001, Paxos Made Simple, 2.2: requirement P1 with one vote for each acceptor",
    init: ({ nodes }) => ({ votes: perNode(nodes, () => null), decision: null }),
    upon: {
      request: { propose: voteAndCount },
      links: {
        deliver(s, io, from, { vote }) {
          s.votes[from] = vote;
          voteAndCount(s, io, vote);
        },
      },
    },
  };
};
