/**
 * The space on the disk of a process. A write that finds no space holds back every output, so modules must check before
 * they write. The host keeps a reserve, which it spends only while the disk is full.
 */
export interface DiskSpace {
  /** The disk is full, so writes come out of the reserve. */
  readonly isLow: boolean;
  /** The free space outside the reserve, as of about a second ago. Infinity if there is plenty, and 0 while `isLow`. */
  readonly freeBytes: number;
  /**
   * What will be left of the reserve after the pending writes to records and logs, including those of a running log
   * compaction.
   */
  readonly reserveBytes: number;
  /**
   * The bytes that can still be written to files, from the free space and the reserve together. Removing a file adds
   * its size.
   */
  readonly filesRoomBytes: number;
  /**
   * Bytes of files that are not on disk yet. On a full disk they wait in memory, until a sync takes their space from
   * the reserve.
   */
  readonly unwrittenBytes: number;
  /**
   * A sixteenth of the base reserve, and enough for many elections and restarts. The base reserve is the part of the
   * reserve whose size doesn't depend on the data.
   */
  readonly floorBytes: number;
  /**
   * A running total of the bytes written to records and logs. Only the difference between two readings is meaningful.
   */
  readonly loggedBytes: number;
  /**
   * An entry of a log is damaged, and is not in memory. The host can free the damaged space only once a snapshot has
   * discarded that entry.
   */
  readonly needsSnapshot?: boolean;
  /**
   * Asks for a reserve of this many bytes on top of the base reserve. Until the first call, the reserve keeps its size.
   */
  reserveFor(bytes: number, mayShrink: boolean): void;
  /** Frees the space of discarded log entries now, instead of within half a minute. */
  compactLog(): void;
}
