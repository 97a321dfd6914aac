import type { Mutant } from "../../../tools/simulator/index.ts";

/** Known bugs of transactions that the scenarios must find. */
export const transactionsMutants: readonly Mutant[] = [
  {
    id: "transactions/releases-read-locks-early",
    scenario: "transactions/two-phase-locking",
    change: "A transaction releases each shared lock right after its read. That gives only read committed.",
    rules: { bug: "releases-read-locks-early" },
    violates: ["TX1"],
  },
  {
    id: "transactions/keeps-locks-after-abort",
    scenario: "transactions/two-phase-locking",
    change: "A transaction that aborts keeps its locks.",
    rules: { bug: "keeps-locks-after-abort" },
    violates: ["TX2", "TX3"],
  },
  {
    id: "transactions/last-committer-wins",
    scenario: "transactions/snapshot-isolation",
    change: "Concurrent writers of one key both commit, and the first update is lost.",
    rules: { bug: "last-committer-wins" },
    violates: ["TX1"],
  },
  {
    id: "transactions/reads-latest-commit",
    scenario: "transactions/snapshot-isolation",
    change: "Each read returns the latest committed version instead of that in the snapshot: read skew.",
    rules: { bug: "reads-latest-commit" },
    violates: ["TX1"],
  },
];
