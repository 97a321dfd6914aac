/*
 * A restore sets the log back, so its indexes and the counters of the state would be given out again, while clients still
 * hold the old numbers. Replicas cannot notice that. But they have restarted, so there is a new term, and each leader
 * begins its term with an epoch: a random offset for the ids of sessions and leases. Numbers that must also grow, such
 * as revisions, cannot be random. For those the operator declares the restore, and the next epoch raises them.
 */

/** The feature that replicas know entries of the kind `epoch`. */
export const epochsFeature = "epochs";

/** Offsets lie above every id that was counted from 1, before the first epoch. */
export const idOffsetMin = 0x10_0000_0000_0000;

/** An operator's declaration that the log was set back. */
export interface Restore {
  /**
   * The restore is done once the floor of the timeline exceeds this. So it takes effect once, however many replicas
   * declare it, and however late.
   */
  readonly after: number;
  /** Greater than `after`, and than every revision that was given out before. */
  readonly floor: number;
}

/** What a leader logs before the first request of a client in its term. */
export interface Epoch {
  readonly idOffset: number;
  readonly restore: Restore | null;
}

/** The effect of all epochs so far. Part of the replicated state. */
export interface Timeline {
  /** The first offset. It tells this log from that of a new cluster with the same name. */
  readonly origin: number;
  readonly idOffset: number;
  /** Of the last restore; 0 if there was none. */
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
