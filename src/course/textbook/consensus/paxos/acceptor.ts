import type { Channel, Module, Nothing } from "../../../../model/index.ts";
import { type Ballot, noBallot, type Vote } from "./ballot.ts";

/** Requests from a proposer to every acceptor, in phase 1 and phase 2. */
export type ToAcceptor<V> =
  { readonly kind: "prepare"; readonly ballot: Ballot } | { readonly kind: "accept"; readonly vote: Vote<V> };

/** Replies of an acceptor. A rejection names the higher ballot that the acceptor has promised. */
export type FromAcceptor<V> =
  | { readonly kind: "promise"; readonly ballot: Ballot; readonly accepted: Vote<V> | null }
  | { readonly kind: "refuse"; readonly ballot: Ballot; readonly promised: Ballot };

/** The rules of an acceptor. Each can be broken separately. */
export interface AcceptorRules {
  /**
   * Whether to answer a prepare request. The same ballot again is a retry by the same proposer, and gets the same
   * answer.
   */
  readonly mayPromise: (promised: Ballot, ballot: Ballot) => boolean;
  /**
   * Whether to accept. An acceptor must accept in the ballot that it promised: if it rejected ballots that are "less
   * than *or equal* to" the promised one, it would reject the accept request that follows every promise, and no value
   * would ever be chosen.
   */
  readonly mayAccept: (promised: Ballot, ballot: Ballot, accepted: Vote<unknown> | null) => boolean;
  /**
   * The promise after accepting. Accepting implies a promise. Otherwise an acceptor that missed the prepare request of
   * ballot 3 could accept in 3, then promise 2 and accept in 2, which overwrites a chosen value.
   */
  readonly promisedAfter: (promised: Ballot, accepted: Ballot) => Ballot;
}

/** Lamport's rules. */
const acceptorRules: AcceptorRules = {
  mayPromise: (promised, ballot) => ballot >= promised,
  mayAccept: (promised, ballot) => ballot >= promised,
  promisedAfter: (_promised, accepted) => accepted,
};

/** An acceptor: answers proposers, and notifies the learners when it accepts a value. */
export type Acceptor<V> = Module<{
  provides: Nothing;
  uses: { proposers: Channel<FromAcceptor<V>, ToAcceptor<V>>; learners: Channel<Vote<V>, never> };
  state: Record<never, never>;
  disk: { promised: Ballot; accepted: Vote<V> | null };
}>;

/** Options of an acceptor. */
export interface AcceptorOptions {
  readonly rules?: Partial<AcceptorRules>;
  /**
   * Number of learners to notify, counted from process 0: "some set of distinguished learners" in Lamport 2001, 2.3.
   * Default: all.
   */
  readonly learners?: number;
}

/**
 * The memory of Paxos. Promise and vote are on disk, and no answer is sent before they are durable: if an acceptor
 * forgot a promise, two ballots could choose different values.
 *
 * Source: Lamport 2001, Paxos Made Simple, 2.2.
 */
export const acceptor = <V>({ rules, learners }: AcceptorOptions = {}): Acceptor<V> => {
  const { mayPromise, mayAccept, promisedAfter } = { ...acceptorRules, ...rules };
  return {
    name: "Paxos acceptor",
    source: "Lamport 2001, Paxos Made Simple, 2.2",
    disk: { promised: noBallot, accepted: null },
    init: () => ({}),
    upon: {
      request: {},
      proposers: {
        deliver(_s, io, proposer, m) {
          const { promised, accepted } = io.disk;
          if (m.kind === "prepare") {
            const { ballot } = m;
            if (!mayPromise(promised.value, ballot))
              return io.proposers.send(proposer, { kind: "refuse", ballot, promised: promised.value });
            if (ballot !== promised.value) promised.set(ballot);
            io.proposers.send(proposer, { kind: "promise", ballot, accepted: accepted.value });
          } else {
            const { vote } = m;
            if (!mayAccept(promised.value, vote.ballot, accepted.value))
              return io.proposers.send(proposer, { kind: "refuse", ballot: vote.ballot, promised: promised.value });
            const after = promisedAfter(promised.value, vote.ballot);
            if (after !== promised.value) promised.set(after);
            accepted.set(vote);
            for (const learner of io.nodes.slice(0, learners)) io.learners.send(learner, vote);
          }
        },
      },
      learners: {},
    },
  };
};
