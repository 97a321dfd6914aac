import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BugNames } from "../../textbook/bug-names.setup.ts";
import type { PbftBug } from "./faulty-replicas.ts";

const known = (bug: PbftBug | "believes-first-reply", change: string, violates: readonly string[]): Mutant => ({
  id: `pbft/${bug}`,
  scenario: "byzantine/pbft",
  change,
  rules: { bug },
  violates,
});

/** Known bugs of PBFT. */
export const pbftMutants: readonly Mutant[] = [
  known(
    "quorum-2f",
    "Quorums have 2f replicas instead of 2f + 1: two of them may have only a faulty replica in common.",
    ["PBFT5", "PBFT7", "PBFT6", "PBFT1", "LIN"],
  ),
  known("new-view-forgets", "A new view starts with an empty log: operations committed in the old view are lost.", [
    "PBFT4",
    "PBFT6",
    "PBFT1",
    "LIN",
  ]),
  known(
    "view-change-without-certificates",
    "Replicas do not check the proof that a batch was prepared: a faulty one replaces a committed operation.",
    ["PBFT5", "PBFT6", "PBFT1", "LIN"],
  ),
  known(
    "counts-any-vote",
    "Prepares and commits count whichever batch they name: two batches get a quorum under one number.",
    ["PBFT5", "PBFT7", "PBFT6", "PBFT1", "LIN"],
  ),
  known("second-pre-prepare", "A backup accepts a second pre-prepare for the same view and sequence number.", [
    "PBFT4",
    "PBFT3",
    "PBFT6",
    "PBFT1",
    "LIN",
  ]),
  known(
    "checkpoint-without-quorum",
    "One signature makes a checkpoint stable: replicas discard a log that they still need.",
    ["PBFT5", "PBFT1", "PBFT2", "LIN"],
  ),
  known("believes-first-reply", "A client accepts the first reply instead of waiting for f + 1 equal ones.", [
    "PBFT9",
    "LIN",
  ]),
];

export const pbftServiceBugNames: BugNames = {
  "bft/B3": "counts-messages",
};
