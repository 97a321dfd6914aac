import { FairQueue } from "./fair-queue.ts";
import { WriteBudget } from "./write-budget.ts";

/** This much of a request is read without a turn. */
export const freeUploadBytes: number = 256 * 1024;
const uploadBytesMax = 6 * 1024 * 1024;
const uploadMsMax = 500;

/**
 * The share of its timeout for which a request may wait for a turn. Without this limit, an overloaded replica would
 * start every request just before it times out.
 */
export const waitShare: number = 3 / 4;

/** What all front ends of a replica share. */
export class Admission {
  readonly writes: WriteBudget = new WriteBudget();
  /**
   * A long request is read only in its turn, and keeps it until it is answered. So waiting requests use the memory of
   * their clients. This is apart from `writes`, so that a slow upload delays no small write.
   */
  readonly uploads: FairQueue = new FairQueue({ fits: (bytes) => bytes <= uploadBytesMax, holdMsMax: uploadMsMax });
}
