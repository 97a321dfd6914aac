import type { Channel, Delay, Module, NodeId, Port } from "../../../../model/index.ts";
import { majorityOf } from "../../../../model/index.ts";
import type { EventualLeaderDetector } from "../../election/leader.ts";
import type { FromAcceptor, ToAcceptor } from "./acceptor.ts";
import { type Ballot, noBallot, type Vote } from "./ballot.ts";

/** The interface of a proposer: it retries until `rest` stops it for good. */
export interface Proposer<V> extends Port {
  readonly requests: {
    /** The value to propose if no earlier ballot constrains the choice. */
    readonly propose: (value: V) => void;
    /** A value was chosen, so the proposer stops. */
    readonly rest: () => void;
  };
  readonly indications: Record<never, never>;
}

/** An acceptor's promise in the current ballot. */
export interface Promised<V> {
  readonly acceptor: NodeId;
  readonly accepted: Vote<V> | null;
}

/** The rules of a proposer. Each can be broken separately. */
export interface ProposerRules {
  /** The ballot of a round. It must be unique per proposer: in a shared ballot, two values could be accepted. */
  readonly ballotOf: (round: number, self: NodeId, n: number) => Ballot;
  /** The value for phase 2: the one accepted in the highest ballot. The proposer's own value only if there is none. */
  readonly valueToAsk: <V>(promises: readonly Promised<V>[], own: V) => V;
  /** Retry timeout. It grows and is randomized; otherwise two proposers could preempt each other forever. */
  readonly patience: (baseMs: number, attempt: number) => Delay;
  /**
   * Whether to move to a higher ballot after a timeout. If no acceptor rejected, messages were lost or late: retrying
   * the same ballot is safe, while a higher one would preempt the proposer's own attempt.
   */
  readonly climbs: (refused: boolean) => boolean;
  /** The last round that this process started, read from disk: it must not reuse a ballot after a crash. */
  readonly lastRound: (recorded: number) => number;
}

/** The vote of the highest ballot among the promises, or null. */
export const highestAccepted = <V>(promises: readonly Promised<V>[]): Vote<V> | null =>
  promises.reduce<Vote<V> | null>(
    (highest, { accepted }) =>
      accepted !== null && accepted.ballot > (highest?.ballot ?? noBallot) ? accepted : highest,
    null,
  );

/** Lamport's rules, with a retry timeout that doubles up to 16 times the initial one. */
const proposerRules: ProposerRules = {
  ballotOf: (round, self, n) => round * n + self,
  valueToAsk: (promises, own) => {
    const highest = highestAccepted(promises);
    return highest === null ? own : highest.value;
  },
  patience: (baseMs, attempt) => {
    const grown = baseMs * (1 << Math.min(attempt, 4));
    return { from: grown, to: 2 * grown };
  },
  climbs: (refused) => refused,
  lastRound: (recorded) => recorded,
};

/** Timing options of a proposer. */
export interface ProposerOptions {
  readonly rules?: Partial<ProposerRules> | undefined;
  /** Minimum initial retry timeout in milliseconds. */
  readonly retryMs?: number;
  /** Number of attempts after which it gives up. */
  readonly attemptsMax?: number;
}

type Phase = "rests" | "prepares" | "asks";

interface ProposerState<V> {
  phase: Phase;
  leader: NodeId | null;
  ballot: Ballot;
  /** The highest ballot named in a rejection. */
  refused: Ballot;
  promises: Promised<V>[];
  vote: Vote<V> | null;
  attempts: number;
  done: boolean;
}

/**
 * The active part of Paxos: while this process is the trusted leader, it runs one ballot at a time until it is stopped.
 * Its proposal and the started rounds are on disk, so it continues after a recovery and never reuses a ballot.
 *
 * Source: Lamport 2001, Paxos Made Simple, 2.2 and 2.4.
 */
export const proposer = <V>({
  rules,
  retryMs = 40,
  attemptsMax = 1_000,
}: ProposerOptions = {}): Module<{
  provides: Proposer<V>;
  uses: { acceptors: Channel<ToAcceptor<V>, FromAcceptor<V>>; leader: EventualLeaderDetector };
  state: ProposerState<V>;
  disk: { proposal: { readonly value: V } | null; round: number };
  timers: { retry: [] };
}> => {
  const { ballotOf, valueToAsk, patience, climbs, lastRound } = { ...proposerRules, ...rules };
  return {
    name: "Paxos proposer",
    source: "Lamport 2001, Paxos Made Simple, 2.2 and 2.4",
    marks: ["asks for what was accepted before"],
    disk: { proposal: null, round: 0 },
    init: () => ({
      phase: "rests",
      leader: null,
      ballot: noBallot,
      refused: noBallot,
      promises: [],
      vote: null,
      attempts: 0,
      done: false,
    }),
    upon: {
      request: {
        propose(s, io, value) {
          if (io.disk.proposal.value !== null) return io.note("has proposed already");
          io.disk.proposal.set({ value });
          if (s.leader === io.self && !s.done) io.timers.retry.set(0);
        },
        rest(s, io) {
          s.done = true;
          s.phase = "rests";
          io.timers.retry.cancel();
        },
      },
      leader: {
        trust(s, io, leader) {
          s.leader = leader;
          if (leader === io.self && io.disk.proposal.value !== null && !s.done) io.timers.retry.set(0);
        },
      },
      acceptors: {
        deliver(s, io, acceptor, m) {
          if (m.ballot !== s.ballot) return;
          if (m.kind === "refuse") {
            s.refused = Math.max(s.refused, m.promised);
            return io.note("refused", m.ballot, m.promised);
          }
          if (s.phase !== "prepares" || s.promises.some((known) => known.acceptor === acceptor)) return;
          s.promises.push({ acceptor, accepted: m.accepted });
          if (s.promises.length < majorityOf(io.nodes.length)) return;
          s.phase = "asks";
          if (highestAccepted(s.promises) !== null) io.mark("asks for what was accepted before");
          s.vote = { ballot: s.ballot, value: valueToAsk(s.promises, io.disk.proposal.value!.value) };
          for (const node of io.nodes) io.acceptors.send(node, { kind: "accept", vote: s.vote });
        },
      },
      timer: {
        retry(s, io) {
          if (s.done || s.leader !== io.self) return;
          if (s.attempts >= attemptsMax) return io.note("gives up");
          io.timers.retry.set(patience(retryMs, s.attempts++));
          if (s.phase === "rests" || climbs(s.refused > s.ballot)) {
            const n = io.nodes.length;
            let round = lastRound(io.disk.round.value) + 1;
            while (ballotOf(round, io.self, n) <= s.refused) round++;
            io.disk.round.set(round);
            s.ballot = ballotOf(round, io.self, n);
            s.phase = "prepares";
            s.promises = [];
          }
          for (const node of io.nodes)
            io.acceptors.send(
              node,
              s.phase === "prepares" ? { kind: "prepare", ballot: s.ballot } : { kind: "accept", vote: s.vote! },
            );
        },
      },
    },
  };
};

/** Paxos without leader election: each process trusts itself, and only randomized timeouts resolve conflicts. */
export const everybodyLeads = (): Module<{
  provides: EventualLeaderDetector;
  uses: Record<never, never>;
  state: Record<never, never>;
}> => ({
  name: "everybody leads",
  source: "Lamport 2001, Paxos Made Simple, 2.4, without the election",
  init: () => ({}),
  start(_s, io) {
    io.up.trust(io.self);
  },
  upon: { request: {} },
});
