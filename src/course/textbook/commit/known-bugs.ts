import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BugNames } from "../bug-names.setup.ts";
import type { Phase } from "./two-phase-participant.ts";

/** Known bugs of commit that the scenarios must find. */
export const commitMutants: readonly Mutant[] = [
  {
    id: "commit/T1",
    scenario: "commit/two-phase",
    change: "A participant sends its yes before the vote is durable.",
    rules: { votesEarly: () => true },
    violates: ["AC1"],
  },
  {
    id: "commit/T2",
    scenario: "commit/two-phase",
    change:
      "The coordinator sends the decision to commit before it is durable (seen in horizontal-scaling-convex, 101).",
    rules: { tellsEarly: () => true },
    violates: ["AC1"],
  },
  {
    id: "commit/T4",
    scenario: "commit/two-phase",
    change: "A participant that voted yes aborts by itself after a timeout.",
    rules: { mayAbortAlone: (phase: Phase, at: string) => phase === "init" || at === "timeout" },
    violates: ["AC1"],
  },
  {
    id: "commit/T5",
    scenario: "commit/two-phase",
    change:
      "A coordinator that times out announces abort without deciding it, and keeps counting votes (horizontal-scaling-convex, 158).",
    rules: { endsVote: () => false },
    violates: ["AC1"],
  },
  {
    id: "commit/vote-not-logged",
    scenario: "commit/two-phase",
    change: "A participant keeps its vote in memory only.",
    rules: { logsVote: () => false },
    violates: ["AC1"],
  },
  {
    id: "commit/unilateral-abort",
    scenario: "commit/cooperative-termination",
    change: "A participant that voted yes aborts when another participant asks it for the outcome.",
    rules: { mayAbortAlone: (phase: Phase, at: string) => phase === "init" || at === "question" },
    violates: ["AC1"],
  },
  {
    id: "commit/nothing-presumed",
    scenario: "commit/two-phase",
    change:
      "A coordinator does not answer questions about a transaction that it does not know: a participant that missed the abort stays in doubt.",
    rules: { presumes: () => null },
    violates: ["AC4"],
  },
  {
    id: "commit/abort-at-suspicion",
    scenario: "commit/total-order",
    change: "A process that suspects a participant aborts at once instead of voting on its behalf.",
    rules: { abortsAtOnce: () => true },
    violates: ["NBAC5"],
  },
  {
    id: "commit/commits-without-precommit",
    scenario: "commit/three-phase",
    change: "The coordinator commits while participants are uncertain. If it crashes, they abort.",
    rules: { bug: "commits-without-precommit" },
    violates: ["NBAC5"],
  },
  {
    id: "commit/decides-alone-on-timeout",
    scenario: "commit/three-phase",
    change: "After a timeout a participant decides by its own state, without asking the others.",
    rules: { bug: "decides-alone-on-timeout" },
    violates: ["NBAC5", "NBAC2"],
  },
  {
    id: "commit/leader-aborts-on-timeout",
    scenario: "commit/paxos",
    change: "A leader that times out aborts without a new ballot.",
    rules: { bug: "leader-aborts-on-timeout" },
    violates: ["NBAC5", "NBAC2"],
  },
  {
    id: "commit/ignores-accepted-votes",
    scenario: "commit/paxos",
    change: "A new leader proposes no for every participant, whatever the acceptors report.",
    rules: { bug: "ignores-accepted-votes" },
    violates: ["NBAC5"],
  },
  {
    id: "commit/accepts-late-vote",
    scenario: "commit/paxos",
    change: "An acceptor accepts a participant's late yes after it has promised a higher ballot.",
    rules: { bug: "accepts-late-vote" },
    parameters: { participants: 1 },
    violates: ["NBAC5"],
  },
];

export const commitBugNames: BugNames = {
  "commit/T1": "early-yes",
  "commit/T2": "early-commit",
  "commit/T4": "aborts-after-yes",
  "commit/T5": "gives-up-without-deciding",
};
