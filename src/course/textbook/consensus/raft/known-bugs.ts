import type { Mutant } from "../../../../tools/simulator/index.ts";
import type { Figure2Rules } from "./figure-2-types.ts";

const known = (bug: string, change: string, rules: Partial<Figure2Rules>, violates: readonly string[]): Mutant => ({
  id: `raft-figure-2/${bug}`,
  scenario: "consensus/raft-figure-2",
  change,
  rules,
  violates,
});

/** Known bugs: each changes one condition of figure 2. */
export const figure2Mutants: readonly Mutant[] = [
  known(
    "counts-earlier-terms",
    "A leader commits every entry that a majority has, also one of an earlier term (figure 8).",
    { commitsByCounting: () => true },
    ["ElectableIsComplete", "LeaderCompleteness"],
  ),
  known(
    "forgets-vote",
    "A server does not store its vote: after a restart it votes again in the same term.",
    { storedVote: () => null },
    ["OneVote", "ElectionSafety"],
  ),
  known("votes-twice", "A server votes for every candidate that asks.", { mayVoteFor: () => true }, [
    "ElectionSafety",
    "OneVote",
  ]),
  known(
    "votes-for-shorter-log",
    "A server votes for a candidate whose log is behind its own.",
    { isUpToDate: () => true },
    ["ElectableIsComplete", "LeaderCompleteness"],
  ),
  known(
    "compares-index-and-term",
    "A server refuses its vote only if both the index and the term of its last entry are higher.",
    { isUpToDate: (candidate, own) => !(own.index > candidate.index && own.term > candidate.term) },
    ["ElectableIsComplete", "LeaderCompleteness"],
  ),
  known(
    "compares-commit-index",
    "A vote depends on what the voter knows to be committed, not on the end of its log.",
    { comparedEntry: (_last, committed) => committed },
    ["ElectableIsComplete", "LeaderCompleteness"],
  ),
  known(
    "skips-consistency-check",
    "A follower appends entries without checking the one before them.",
    { isMatch: () => true },
    ["LogMatching"],
  ),
  known(
    "truncates-always",
    "A follower replaces entries that it has already, and deletes all that follow.",
    { isConflict: () => true },
    ["CommittedOnQuorum", "LeaderCompleteness", "ElectableIsComplete"],
  ),
  known(
    "commits-whole-log",
    "A follower commits to the end of its log, although the message confirms less.",
    { followerCommit: (leaderCommit, _lastNewIndex, lastLogIndex) => Math.min(leaderCommit, lastLogIndex) },
    ["StateMachineSafety", "LeaderCompleteness", "CommittedAgree"],
  ),
  known(
    "applies-at-append",
    "A server applies entries when it appends them, before they are committed.",
    { appliedUpTo: (_commitIndex, lastLogIndex) => lastLogIndex },
    ["StateMachineSafety", "LIN"],
  ),
];
