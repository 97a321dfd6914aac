/*
 * Epochs keep ids unique across a restore from a backup. A restore rewinds the log, so its indexes and the counters in
 * the state would be issued again while clients still hold the old numbers. Replicas cannot detect a restore, but it
 * always leads to a new term. So each leader starts its term with an epoch entry: a random offset for the ids of
 * sessions and leases. Numbers that must also increase, such as revisions, cannot be random. For those the operator
 * declares the restore, and the next epoch raises them.
 */

/** The feature that a replica needs to apply entries of the kind `epoch`. */
export const epochsFeature = "epochs";

/** The smallest id offset. It is far above the ids issued before the first epoch, which simply count up from 1. */
export const idOffsetMin = 0x10_0000_0000_0000;

/** An operator's declaration that the cluster was restored from a backup. */
export interface Restore {
  /**
   * The restore counts as applied once `Timeline.floor` exceeds this value. So it takes effect only once, even if
   * several replicas declare it, or declare it late.
   */
  readonly after: number;
  /** The value to which the restore raises the revision. It exceeds `after` and every revision issued earlier. */
  readonly floor: number;
}

/** The entry that a leader logs before the first client request of its term. */
export interface Epoch {
  readonly idOffset: number;
  readonly restore: Restore | null;
  /** The leader's policy, if its state machine has one. */
  readonly policy?: unknown;
}

/** The effect of all epochs so far. Part of the replicated state. */
export interface Timeline {
  /** The first epoch's offset. It distinguishes this log from that of a new cluster with the same name. */
  readonly origin: number;
  readonly idOffset: number;
  /** The floor of the last restore, or 0. */
  readonly floor: number;
}

/** Whether a restore has yet to take effect. */
export const isPending = (restore: Restore | null, timeline: Timeline | null): boolean =>
  restore !== null && (timeline?.floor ?? 0) <= restore.after;

/** The timeline after one more epoch. */
export const withEpoch = (timeline: Timeline | null, { idOffset, restore }: Epoch): Timeline => ({
  origin: timeline?.origin ?? idOffset,
  idOffset,
  floor: isPending(restore, timeline) ? restore!.floor : (timeline?.floor ?? 0),
});
