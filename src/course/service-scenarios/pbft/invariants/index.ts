import type { AnyProperty } from "../../../../tools/checkers/properties/property.ts";
import { noObstruction } from "./duties.ts";
import { catchUp, executedOnce } from "./execution.ts";
import type { Group } from "./group.ts";
import { boundedMemory } from "./memory.ts";
import { validProofs } from "./proofs.ts";
import { backoff, executedIsCommitted, noForcedViewChange, vouchedResults } from "./quorums.ts";
import { chosenForGood, keptPromises, oneVote } from "./votes.ts";

export { sameStateAtSequence, termination } from "./execution.ts";
export { groupOf } from "./group.ts";

/**
 * The steps of the argument for PBFT's safety and liveness, as invariants. A bug violates most of them long before
 * replicas diverge or clients notice.
 */
export const pbftInvariants = (group: Group): readonly AnyProperty[] =>
  [
    oneVote,
    keptPromises,
    validProofs,
    chosenForGood,
    executedIsCommitted,
    noForcedViewChange,
    vouchedResults,
    executedOnce,
    catchUp,
    backoff,
    boundedMemory,
    noObstruction,
  ].map((invariant) => invariant(group));
