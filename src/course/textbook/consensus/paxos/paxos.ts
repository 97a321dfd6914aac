import { type Bound, channel, type Module, type Nothing, network, stack } from "../../../../model/index.ts";
import type { EventualLeaderDetector } from "../../election/leader.ts";
import type { Consensus } from "../consensus.ts";
import { type Acceptor, type AcceptorRules, acceptor, type FromAcceptor, type ToAcceptor } from "./acceptor.ts";
import type { Vote } from "./ballot.ts";
import { type Learner, learner } from "./learner.ts";
import { everybodyLeads, type Proposer, type ProposerOptions, type ProposerRules, proposer } from "./proposer.ts";

/** The rules of Paxos. Each can be broken separately. */
export interface PaxosRules extends AcceptorRules, ProposerRules {}

/** Options of Paxos. */
export interface PaxosOptions<V> extends Omit<ProposerOptions, "rules"> {
  /** Distinguishes several Paxos instances below the same module. */
  readonly name?: string;
  /**
   * Ω. Without it, every process acts as leader and backs off. If there are many slots, share one detector:
   * `shared(…)`.
   */
  readonly leader?: Bound<EventualLeaderDetector>;
  readonly rules?: Partial<PaxosRules>;
  /** Replaces Lamport's acceptor, for example by one that forgets. */
  readonly accepting?: Acceptor<V>;
}

/** A Paxos process with all three roles: it decides the learned value and stops its proposer. */
const paxosProcess = <V>(): Module<{
  provides: Consensus<V>;
  uses: { proposer: Proposer<V>; acceptor: Nothing; learner: Learner<V> };
  state: Record<never, never>;
}> => ({
  name: "Paxos",
  source: "Lamport 2001, Paxos Made Simple, 2.4",
  init: () => ({}),
  upon: {
    request: {
      propose(_s, io, value) {
        io.proposer.propose(value);
      },
    },
    proposer: {},
    acceptor: {},
    learner: {
      learned(_s, io, chosen) {
        io.proposer.rest();
        io.up.decide(chosen);
      },
    },
  },
});

/**
 * Single-decree Paxos: each process is proposer, acceptor and learner. It is safe even if the network loses, delays or
 * duplicates messages and processes crash and recover. It is live while a majority is up and one proposer runs
 * undisturbed for long enough. A process that didn't propose also decides if it receives the acceptances. Proposers
 * retry over lossy links until they know the decision, so Paxos runs directly on the network.
 *
 * Source: Lamport 1998, The Part-Time Parliament; Lamport 2001, Paxos Made Simple.
 */
export const paxos = <V>({
  name = "paxos",
  leader,
  rules = {},
  accepting = acceptor<V>({ rules }),
  ...pace
}: PaxosOptions<V> = {}): Bound<Consensus<V>> => {
  const ballots = channel<ToAcceptor<V>, FromAcceptor<V>>(`${name}/ballots`);
  const votes = channel<Vote<V>, never>(`${name}/accepted`);
  return stack(paxosProcess<V>(), {
    proposer: stack(proposer<V>({ ...pace, rules }), {
      acceptors: ballots.caller,
      leader: leader ?? stack(everybodyLeads(), {}),
    }),
    acceptor: stack(accepting, { proposers: ballots.callee, learners: votes.caller }),
    learner: stack(learner<V>({ announces: leader !== undefined }), {
      acceptors: votes.callee,
      learners: network(),
    }),
  });
};
