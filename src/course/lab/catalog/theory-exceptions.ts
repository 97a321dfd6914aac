// The cells of the matrix that the rules in theory.ts get wrong or can't decide.

import type { SystemModel } from "../../../model/index.ts";
import type { Parameters } from "../../../tools/checkers/index.ts";

/** The value of the one dimension (network, nodes or timing) in which a model is weaker than the claimed model. */
export type Weakening = SystemModel[keyof SystemModel];

/** What the stored run of a violation must be like. */
export interface WantedRun {
  /** Settings without which the violation is impossible or too rare. */
  readonly set: Parameters;
  /** The property that the run must violate. Set it if a search would first find a less instructive violation. */
  readonly violates?: string;
}

export type TheoryException =
  /**
   * The protocol doesn't promise the scenario's properties in this model, but theory doesn't predict a violation
   * either.
   */
  | { readonly kind: "no claim"; readonly reason: string }
  | ({ readonly kind: "run" } & WantedRun)
  /** Theory expects a violation, but only with faults that never end. In a simulated run, the faults always end. */
  | { readonly kind: "endless"; readonly reason: string };

const noClaim = (reason: string): TheoryException => ({ kind: "no claim", reason });
const needs = (set: Parameters): TheoryException => ({ kind: "run", set });
const restartBreaks = (violates: string) => ({ "crash-recovery": { kind: "run", set: {}, violates } }) as const;
const endless = (reason: string): TheoryException => ({
  kind: "endless",
  reason: `${reason} Only an endless run can show this violation.`,
});

const timeless = noClaim("No property of this scenario depends on how long a message takes.");
const anyDelay = { "eventually-synchronous": timeless, "unknown-bound": timeless };
const onlySafety = noClaim("A lost message or a restart can stop progress, but this scenario checks only safety.");
const safetyOnly = { "fair-loss": onlySafety, "crash-recovery": onlySafety };
const retransmits = { "fair-loss": noClaim("In this model the scenario adds links that retransmit and deduplicate.") };
const overHotStuff = { "fair-loss": noClaim("The protocol runs on HotStuff, which tolerates lost messages.") };
const ownClock = noClaim("Each process relies only on its own clock, so a traitor can't mislead it.");
const durablePaxos = {
  "crash-recovery": noClaim("Paxos keeps its promises and votes on disk, so a restart doesn't break agreement."),
};
const detector = {
  "fair-loss": endless("If messages keep getting lost, correct processes keep being suspected."),
  "crash-recovery": noClaim(
    "The detector trusts a process again after its restart, and restarts stop when the fault window ends.",
  ),
};
/**
 * Default timeouts grow with the delays, so they would not be exceeded. The run therefore sets a probe period that is
 * shorter than its delays.
 */
const slowerThanProbes = { asynchronous: needs({ delayMsMin: 30, delayMsMax: 40, periodMs: 12 }) };
const moreForgery = { arbitrary: needs({ forgery: 0.6, windowMs: 1_000 }) };

export const theoryExceptions: { readonly [scenario: string]: { readonly [W in Weakening]?: TheoryException } } = {
  "links/packets": anyDelay,
  "service/requests": { asynchronous: noClaim("A request may end with a refusal, which needs no agreement.") },
  "links/fair-loss": { "crash-recovery": noClaim("A fair-loss link has no state that a restart could lose.") },
  "fallacies/reliable": anyDelay,
  "fallacies/bandwidth": safetyOnly,
  "fallacies/secure": anyDelay,
  "fallacies/administrator": anyDelay,
  "fallacies/transport-cost": anyDelay,
  "fallacies/homogeneous": { ...safetyOnly, ...anyDelay },
  "models/reduction": { ...retransmits, ...durablePaxos },
  "clocks/stopwatch": { byzantine: ownClock },
  "clocks/leap-second": {
    "crash-recovery": noClaim("A restart only aborts the current measurement. It doesn't change any clock."),
  },
  "clocks/ntp": { byzantine: needs({ offsetMs: 0 }) },
  "clocks/ntp-symmetric": safetyOnly,
  "clocks/ntp-discipline": {
    ...moreForgery,
    byzantine: noClaim("A lying server could set any time, but in this scenario only the client may be faulty."),
  },
  "clocks/berkeley": { "crash-recovery": onlySafety },
  "clocks/happens-before": {
    arbitrary: noClaim("Happens-before is a partial order in every run, whatever the messages say."),
    byzantine: noClaim("Happens-before is a partial order in every run, whatever the processes do."),
  },
  "clocks/commit-wait": { byzantine: ownClock },
  "detectors/eventually-perfect": detector,
  "detectors/phi-accrual": detector,
  "detectors/eventual-leader": {
    ...detector,
    "crash-recovery": endless("A process that restarts again and again takes the lead each time."),
  },
  // Each lease expires before its write arrives, and the next client is always waiting.
  "mutex/fencing": { asynchronous: needs({ delayMsMin: 9, delays: "uniform", leaseMs: 10, clients: 8 }) },
  "membership/swim": {
    ...slowerThanProbes,
    "crash-recovery": noClaim(
      "A restarted member that was declared dead rejoins with a higher incarnation number: see membership/gossip.",
    ),
  },
  "membership/gossip": slowerThanProbes,
  "broadcast/fifo": retransmits,
  "broadcast/causal-waiting": retransmits,
  "broadcast/causal-no-waiting": retransmits,
  "broadcast/total-order-sequencer": retransmits,
  "broadcast/total-order-lamport": retransmits,
  "broadcast/total-order-consensus": retransmits,
  "broadcast/fifo-total-order": retransmits,
  "broadcast/gossip-lazy": { "unknown-bound": needs({ boundFactorMax: 500 }) },
  "broadcast/rumour-mongering": { arbitrary: needs({ n: 4, messages: 3, forgery: 0.5 }) },
  "registers/quorums": restartBreaks("ONRR2"),
  "registers/abd": restartBreaks("LIN"),
  "registers/abd-of-four": restartBreaks("LIN"),
  "registers/sequential-consistency": retransmits,
  "registers/ivy": retransmits,
  "replication/compare-and-set-consensus": {
    "fair-loss": noClaim("Paxos retries its messages, so loss only delays a command."),
  },
  "replication/by-broadcast": retransmits,
  "replication/primary-backup": {
    asynchronous: endless("The protocol stays safe, but late pings can cause one view change after another."),
  },
  "replication/cap": { "fair-loss": onlySafety },
  "consensus/hierarchical-uniform": restartBreaks("UC4"),
  "consensus/paxos-led": durablePaxos,
  "consensus/raft-stale-read": {
    "eventually-synchronous": noClaim("Raft is safe under any delays, and makes progress once they are short again."),
    "unknown-bound": needs({ boundFactorMax: 500 }),
  },
  "byzantine/hotstuff": moreForgery,
  "byzantine/weak-consensus": overHotStuff,
  "byzantine/strong-consensus": overHotStuff,
  "byzantine/proof-of-work": { "fair-loss": needs({ loss: 0.9, windowMs: 40_000 }) },
  // Commits are not signed.
  "byzantine/pbft": moreForgery,
  "commit/two-phase": moreForgery,
  "commit/total-order": retransmits,
  "transactions/snapshot-isolation": {
    "crash-recovery": noClaim(
      "Only clients may crash in this scenario. The server has no disk, so it would lose its data in a crash.",
    ),
  },
  "convergence/merkle-anti-entropy": {
    arbitrary: noClaim("Replicas also converge on forged versions, and no property checks who wrote a version."),
  },
};
