import type { PbftState } from "../../../../service/consensus/pbft/state.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/properties/property.ts";
import { forChanged, type Group } from "./group.ts";

/**
 * The most snapshots that a replica may keep. A window spans three checkpoints, and a replica that restarts while it is
 * behind also keeps the three checkpoints of its earlier window.
 */
const snapshotsMax = 6;
/** Checkpoint signatures kept per signer: four for checkpoints that f + 1 replicas share, and four others. */
const signaturesMax = 8;

/**
 * Describes what a replica keeps too much of, or returns null. Slots need no check here, because PBFT5 confines them to
 * the watermarks.
 */
export const excessOf = (s: PbftState, { n }: Group): string | null => {
  if (s.snapshots.length > snapshotsMax) return `the states of ${s.snapshots.length} checkpoints`;
  if (s.checkpoints.length > signaturesMax * n) return `${s.checkpoints.length} signatures of checkpoints`;
  for (const { body } of s.checkpoints)
    if (body.sequence <= s.stable.sequence) return `a signature of checkpoint ${body.sequence}, which is obsolete`;
  if (s.viewChanges.length > n) return `${s.viewChanges.length} view changes`;
  if (Math.max(s.reported.size, s.helped.size, s.vouched?.size ?? 0) > n) return "records of unknown replicas";
  for (const { sequence, prepares, commits, claims, batches } of s.slots.values()) {
    if (Math.max(prepares.length, commits.length, claims.length) > n)
      return `more votes than there are replicas for sequence number ${sequence}`;
    if (batches.size > s.view + 2) return `${batches.size} batches for sequence number ${sequence} in view ${s.view}`;
  }
  return null;
};

/** Checks the bounds on a replica's state directly, because runs are too short to exhaust any memory. */
export const boundedMemory = (group: Group): AnyProperty =>
  property<object>({
    id: "PBFT13",
    name: "Bounded memory",
    kind: "safety",
    text: "A correct replica keeps a bounded number of checkpoints, view changes, votes and batches, whatever the others send.",
    init: () => ({}),
    inspect: (_s, look, report) =>
      forChanged(group, look, (s, node) => {
        if (s.slots.size > 0) report.premise();
        const excess = excessOf(s, group);
        if (excess !== null) report.violated(`process ${node} keeps ${excess}`, look.event);
      }),
  });
