import type { ErasedModule } from "../../../../model/index.ts";
import type { Mutant } from "../../../../tools/simulator/index.ts";
import type { BugNames } from "../../bug-names.setup.ts";
import { noBallot } from "./ballot.ts";
import type { PaxosRules } from "./paxos.ts";

/** The parts of Paxos that a known bug can change: its rules and its acceptors' memory. */
export interface PaxosChanges extends PaxosRules {
  readonly acceptorMemory: (acceptor: ErasedModule) => ErasedModule;
}

interface Memory {
  readonly timers: { readonly expiry: { readonly set: (delayMs: number) => void } };
  readonly disk: {
    readonly promised: { readonly set: (value: unknown) => void };
    readonly accepted: { readonly set: (value: unknown) => void };
  };
}

const forget = ({ disk }: Memory): void => {
  disk.promised.set(noBallot);
  disk.accepted.set(null);
};

/** An acceptor that loses its state in each crash. */
export const forgetsAtRestart = (acceptor: ErasedModule): ErasedModule => ({
  ...acceptor,
  start: (_s, io) => forget(io as Memory),
});

/** An acceptor whose state expires this many milliseconds after the last message. */
const forgetsAfter =
  (lifetimeMs: number) =>
  (acceptor: ErasedModule): ErasedModule => ({
    ...acceptor,
    upon: {
      ...acceptor.upon,
      proposers: {
        deliver: (s, io, from, message) => {
          (io as Memory).timers.expiry.set(lifetimeMs);
          acceptor.upon["proposers"]!["deliver"]!(s, io, from, message);
        },
      },
      timer: { expiry: (_s, io) => forget(io as Memory) },
    },
  });

const mutant = (
  id: string,
  change: string,
  rules: Partial<PaxosChanges>,
  violates: string,
  more: Partial<Mutant> = {},
): Mutant => ({
  id: `paxos/${id}`,
  scenario: violates === "C1" ? "consensus/paxos" : "consensus/paxos-safety",
  change,
  rules,
  violates: [violates],
  ...more,
});

/** Known bugs of Paxos, and one harmless change. */
export const paxosMutants: readonly Mutant[] = [
  mutant("P1", "An acceptor keeps promises and votes in memory only.", { acceptorMemory: forgetsAtRestart }, "C4"),
  mutant(
    "P4",
    "Phase 2 proposes the value of any promise, not of the one with the highest ballot.",
    {
      valueToAsk: (promises, own) => {
        const votes = promises.flatMap(({ accepted }) => (accepted === null ? [] : [accepted]));
        return votes.length === 0 ? own : votes.reduce((low, vote) => (vote.ballot < low.ballot ? vote : low)).value;
      },
    },
    "C4",
  ),
  mutant(
    "P5",
    "Accepting a value does not raise the promise (seen in Cassandra; Brooker 2021).",
    { promisedAfter: (promised) => promised },
    "C4",
    { violates: ["C4", "PromisesKept", "VotesKept"] },
  ),
  mutant(
    "P5e",
    "Accepting a value does not raise the promise, but a lower ballot never overwrites a vote.",
    {
      promisedAfter: (promised) => promised,
      mayAccept: (promised, ballot, accepted) => ballot >= promised && ballot >= (accepted?.ballot ?? noBallot),
    },
    "C4",
    {
      equivalent:
        "The vote in ballot b already refuses lower ballots. A promise below b reports that vote, so its proposer proposes the same value.",
    },
  ),
  mutant("P7", "The promises and votes of an acceptor expire.", { acceptorMemory: forgetsAfter(100) }, "C4"),
  mutant(
    "greater-or-equal",
    "An acceptor rejects the ballot that it has promised.",
    { mayAccept: (promised, ballot) => ballot > promised },
    "C1",
  ),
  mutant(
    "own-value",
    "Phase 2 ignores values that were accepted before.",
    { valueToAsk: (_promises, own) => own },
    "C4",
  ),
  mutant("shared-ballots", "Two proposers may use the same ballot.", { ballotOf: (round) => round }, "C4"),
  mutant(
    "reused-ballot",
    "After a crash a proposer counts its ballots from the start, and reuses one for another value.",
    { lastRound: () => 0 },
    "C4",
    // Two values are chosen only if messages from the first use of the ballot are still in transit during its second
    // use.
    { violates: ["OneValuePerBallot", "C4"] },
  ),
];

export const paxosBugNames: BugNames = {
  "paxos/P1": "forgets-promise",
  "paxos/P4": "not-the-highest-vote",
  "paxos/P5": "accept-without-promise",
  "paxos/P5e": "accept-without-promise-in-order",
  "paxos/P7": "promise-expires",
};
