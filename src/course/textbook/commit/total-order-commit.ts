import type { IO, Module, NodeId, Port } from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/broadcast.ts";
import type { CommitVote, Decision } from "./transaction.ts";

/** Atomic commit without a coordinator: any process may start a transaction, and every participant votes on it. */
export interface AtomicCommit extends Port {
  readonly requests: {
    /** Starts the transaction: participants may vote from now on. */
    readonly commit: (transaction: number) => void;
    /** This participant's vote. It may precede the start of the transaction at this process. */
    readonly vote: (transaction: number, vote: CommitVote) => void;
  };
  readonly indications: {
    /** The outcome, once per process. */
    readonly decide: (transaction: number, decision: Decision) => void;
    /** This process suspects a participant, and voted no on its behalf. */
    readonly gaveUp: (transaction: number) => void;
  };
}

/** The messages sent by total-order broadcast. */
export type CommitBallot =
  | { readonly kind: "begin"; readonly transaction: number }
  /** A participant's vote, cast by itself or on its behalf. */
  | { readonly kind: "vote"; readonly transaction: number; readonly participant: NodeId; readonly vote: CommitVote };

interface Poll {
  begun: boolean;
  /** This process's vote, or null before it has voted. */
  opinion: CommitVote | null;
  cast: boolean;
  /** Participants whose first delivered vote is yes. A first vote of no would already have decided the transaction. */
  readonly yes: NodeId[];
  decision: Decision | null;
}

type TotalOrderCommitSpec = {
  provides: AtomicCommit;
  uses: { votes: Broadcast<CommitBallot> };
  state: { readonly polls: Map<number, Poll> };
  timers: { suspect: [transaction: number] };
};

/** The rules of commit over total order. */
export interface TotalOrderCommitRules {
  /**
   * Whether a process that suspects a participant aborts at once instead of voting on its behalf. If it does, the late
   * yes may already have committed the transaction elsewhere.
   */
  readonly abortsAtOnce: () => boolean;
}

/** The rules of the correct protocol. */
const totalOrderCommitRules: TotalOrderCommitRules = { abortsAtOnce: () => false };

/** Options of commit over total order. */
export interface TotalOrderCommitOptions {
  readonly participants: readonly NodeId[];
  /** Milliseconds after which a participant that hasn't voted is suspected. */
  readonly suspectMs?: number;
  readonly rules?: Partial<TotalOrderCommitRules>;
}

type Io = IO<TotalOrderCommitSpec>;

const pollOf = (polls: Map<number, Poll>, transaction: number): Poll =>
  polls.getOrInsertComputed(transaction, () => ({ begun: false, opinion: null, cast: false, yes: [], decision: null }));

const cast = (io: Io, transaction: number, poll: Poll): void => {
  if (!poll.begun || poll.cast || poll.opinion === null) return;
  poll.cast = true;
  io.votes.broadcast({ kind: "vote", transaction, participant: io.self, vote: poll.opinion });
};

const decide = (io: Io, transaction: number, poll: Poll, decision: Decision): void => {
  poll.decision = decision;
  io.timers.suspect.cancel(transaction);
  io.up.decide(transaction, decision);
};

/**
 * Fault-tolerant commit: votes are sent by total-order broadcast, and every process counts them in delivery order, so
 * there is no coordinator to wait for. A process that suspects a participant votes no on its behalf. If the late yes
 * arrives after all, the first of the two votes in the total order counts, which is the same one at every process. So a
 * false suspicion may cause an abort, but never disagreement. The protocol terminates if the broadcast does.
 *
 * Source: Kleppmann, Distributed Systems, 7.1, "Fault-tolerant two-phase commit"; Gray, Lamport 2006 (the same with one
 * Paxos instance per vote). Difference: "prepare" goes through the same broadcast, so that a client which crashes
 * meanwhile has asked either all participants or none.
 */
export const totalOrderCommit = ({
  participants,
  suspectMs = 200,
  rules = {},
}: TotalOrderCommitOptions): Module<TotalOrderCommitSpec> => {
  const { abortsAtOnce } = { ...totalOrderCommitRules, ...rules };
  return {
    name: "commit over total-order broadcast",
    source: "Kleppmann, Distributed Systems, 7.1; Gray, Lamport 2006",
    init: () => ({ polls: new Map() }),
    upon: {
      request: {
        commit(_s, io, transaction) {
          io.votes.broadcast({ kind: "begin", transaction });
        },
        vote(s, io, transaction, vote) {
          const poll = pollOf(s.polls, transaction);
          poll.opinion = vote;
          if (poll.decision !== null) return;
          cast(io, transaction, poll);
          if (!poll.begun) io.timers.suspect.set(suspectMs, transaction);
        },
      },
      votes: {
        deliver(s, io, _origin, ballot) {
          const { kind, transaction } = ballot;
          const poll = pollOf(s.polls, transaction);
          if (kind === "begin") {
            if (poll.begun) return;
            poll.begun = true;
            cast(io, transaction, poll);
            if (poll.decision === null) io.timers.suspect.set(suspectMs, transaction);
          } else if (poll.decision === null && !poll.yes.includes(ballot.participant)) {
            if (ballot.vote === "no") return decide(io, transaction, poll, "abort");
            poll.yes.push(ballot.participant);
            if (poll.yes.length === participants.length) decide(io, transaction, poll, "commit");
          }
        },
      },
      timer: {
        suspect(s, io, transaction) {
          const poll = pollOf(s.polls, transaction);
          if (poll.decision !== null) return;
          // The client crashed before it started the transaction. Any participant with work for it starts it, so that
          // it ends.
          if (!poll.begun) return io.votes.broadcast({ kind: "begin", transaction });
          io.up.gaveUp(transaction);
          if (abortsAtOnce()) return decide(io, transaction, poll, "abort");
          for (const participant of participants) {
            if (!poll.yes.includes(participant))
              io.votes.broadcast({ kind: "vote", transaction, participant, vote: "no" });
          }
        },
      },
    },
  };
};
