import type { Module, NodeId } from "../../../../model/index.ts";
import type { Broadcast } from "../../broadcast/broadcast.ts";
import type { Consensus } from "../consensus.ts";

/** The proposed values: binary consensus. */
export type Binary = 0 | 1;

/**
 * A vote of a round: the sender's estimate (phase 1), then the value that it saw a majority vote for, or null (phase
 * 2).
 */
export interface RoundVote {
  readonly round: number;
  readonly phase: 1 | 2;
  readonly value: Binary | null;
}

/** Messages between processes. */
export type BenOrMessage = RoundVote | { readonly phase: "decided"; readonly value: Binary };

/** The rules of Ben-Or's algorithm. Each can be broken separately. */
export interface BenOrRules {
  /** Number of votes to wait for. Waiting for more could block forever. */
  readonly waitsFor: (n: number, f: number) => number;
  /**
   * Whether this many equal phase 1 votes are a majority of all processes. At most one value can have such a majority.
   */
  readonly showsMajority: (votes: number, n: number) => boolean;
  /**
   * Number of equal phase 2 votes needed to decide: then every process that waits for n - f votes sees at least one of
   * them.
   */
  readonly decidesAt: (f: number) => number;
}

/** The textbook rules. */
const benOrRules: BenOrRules = {
  waitsFor: (n, f) => n - f,
  showsMajority: (votes, n) => 2 * votes > n,
  decidesAt: (f) => f + 1,
};

interface Heard extends RoundVote {
  readonly from: NodeId;
}

interface BenOrState {
  round: number;
  /** 0 before the proposal and after the decision. */
  phase: 0 | 1 | 2;
  value: Binary;
  decided: boolean;
  heard: Heard[];
}

const votesFor = (votes: readonly RoundVote[], value: Binary): number =>
  votes.filter((vote) => vote.value === value).length;

const binary: readonly Binary[] = [0, 1];

/**
 * Randomised binary consensus without timing assumptions: rounds of two phases, with a local coin flip if the votes are
 * inconclusive. Agreement holds in every run while n > 2f. Termination has probability 1, which is the best possible
 * (Fischer, Lynch, Paterson 1985). Every correct process must propose.
 *
 * Source: Ben-Or 1983; Cachin, Guerraoui, Rodrigues 2011, algorithms 5.12 and 5.13, with local coins.
 */
export const benOr = ({
  f,
  rules = {},
  roundsMax = 10_000,
}: {
  readonly f: number;
  readonly rules?: Partial<BenOrRules>;
  /** Number of rounds after which a process gives up. */
  readonly roundsMax?: number;
}): Module<{
  provides: Consensus<Binary>;
  uses: { bestEffort: Broadcast<BenOrMessage> };
  state: BenOrState;
}> => {
  const { waitsFor, showsMajority, decidesAt } = { ...benOrRules, ...rules };
  return {
    name: "Ben-Or consensus",
    source: "Ben-Or 1983; Cachin, Guerraoui, Rodrigues 2011, algorithms 5.12 and 5.13",
    init: () => ({ round: 0, phase: 0, value: 0, decided: false, heard: [] }),
    upon: {
      request: {
        propose(s, io, value) {
          if (s.round > 0 || s.decided) return io.note("has already proposed or decided");
          s.value = value;
          s.round = 1;
          s.phase = 1;
          io.bestEffort.broadcast({ round: 1, phase: 1, value });
        },
      },
      bestEffort: {
        deliver(s, io, from, m) {
          if (s.decided) return;
          if (m.phase === "decided") {
            s.decided = true;
            s.phase = 0;
            io.bestEffort.broadcast(m);
            return io.up.decide(m.value);
          }
          if (m.round < s.round) return;
          s.heard.push({ from, round: m.round, phase: m.phase, value: m.value });
          const n = io.nodes.length;
          const votes = s.heard.filter(({ round, phase }) => round === s.round && phase === s.phase);
          if (s.phase === 0 || votes.length < waitsFor(n, f)) return;
          if (s.phase === 1) {
            const seen = binary.find((value) => showsMajority(votesFor(votes, value), n)) ?? null;
            s.phase = 2;
            return io.bestEffort.broadcast({ round: s.round, phase: 2, value: seen });
          }
          const decision = binary.find((value) => votesFor(votes, value) >= decidesAt(f));
          if (decision !== undefined) {
            io.note("decides in round", s.round);
            s.decided = true;
            s.phase = 0;
            io.bestEffort.broadcast({ phase: "decided", value: decision });
            return io.up.decide(decision);
          }
          if (s.round >= roundsMax) return io.note("gives up");
          s.value = binary.find((value) => votesFor(votes, value) > 0) ?? (io.random("coin", 2) as Binary);
          s.round++;
          s.phase = 1;
          s.heard = s.heard.filter(({ round }) => round >= s.round);
          io.bestEffort.broadcast({ round: s.round, phase: 1, value: s.value });
        },
      },
    },
  };
};
