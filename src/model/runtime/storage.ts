import type { DiskImage, Frame } from "./disk-image.ts";

/**
 * Stores the frames of a node: the write-ahead log of the Node host, over real files or files that lose unsynced data,
 * and the faulty disk of a simulated node. Its owner reports when a position is durable. After a crash, the image
 * contains the frames up to some position, at least the last one reported.
 */
export interface Storage {
  /** The content as the node sees it: every write, durable or not. The runtime keeps it up to date. */
  readonly image: DiskImage;
  /**
   * Stores all writes of one step atomically: after a crash, either all of them exist or none does. Positions ascend.
   */
  write(frame: Frame, position: number): void;
}
