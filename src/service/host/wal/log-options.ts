import type { DiskImage, Frame } from "../../../model/index.ts";
import type { LogCorruptError } from "../errors.ts";
import type { Files } from "../files/files.ts";
import type { NodeDiskSpace } from "../files/node-disk-space.ts";

/** A position up to which the log is synced. */
export interface SyncedEnd {
  /** The segment. */
  readonly sequence: number;
  readonly end: number;
  /** The size of its file, with the preallocated space. */
  readonly fileBytes: number;
}

/** The end of the last intact batch, as a start finds it. */
export interface LogTail extends SyncedEnd {
  readonly path: string;
  /** Bytes after it that are not zero. */
  readonly torn: number;
}

/** Options of a write-ahead log. */
export interface WriteAheadLogOptions {
  readonly directory: string;
  readonly files: Files;
  readonly segmentBytes: number;
  /** Bytes of large entries that each log keeps in memory; absent: all. */
  readonly residentBytesMax?: number | undefined;
  /** All frames up to this position are durable. Positions are those passed to `write`, in ascending order. */
  readonly onDurable: (position: number, syncMs: number) => void;
  /** A write or a sync failed. The log accepts nothing more. */
  readonly onFailure: (error: Error) => void;
  /** The number of the first segment, if the log is created. Default: 1. */
  readonly firstSequence?: number;
  /**
   * Called after the log is read, and before it is changed. If this rejects, the log stays unchanged. `tail` is null if
   * there is no segment.
   */
  readonly onRead?: (tail: LogTail | null, image: DiskImage) => Promise<void>;
  /** A frame is about to be written. */
  readonly onFrame?: (frame: Frame) => void;
  /** A batch or a new segment is durable. Called before `onDurable`. If it throws, the write has failed. */
  readonly onSynced?: (synced: SyncedEnd) => void;
  /** Must complete before the pending frames are written; null if there is nothing to wait for. */
  readonly before?: () => Promise<void> | null;
  /**
   * Is notified of a full disk, and lends space from the reserve. Without it, the log only has the space that it has
   * preallocated.
   */
  readonly space?: NodeDiskSpace | undefined;
  /** A segment is damaged, and the log has begun to replace it. Called with null once no damaged segment is left. */
  readonly onDamage?: (error: LogCorruptError | null) => void;
  /** A torn write at the end was truncated. */
  readonly onTornTail?: (file: string, bytes: number) => void;
}
