import type { Files } from "../files/files.ts";

/** Options of a write-ahead log. */
export interface WriteAheadLogOptions {
  readonly directory: string;
  readonly files: Files;
  readonly segmentBytes: number;
  /** Bytes of large entries that each log keeps in memory; absent: all. */
  readonly residentBytesMax?: number | undefined;
  /** All frames up to this position are durable. Positions are those passed to `write`, in ascending order. */
  readonly onDurable: (position: number) => void;
  /** A write or a sync failed. The log accepts nothing more. */
  readonly onFailure: (error: Error) => void;
  /** Must complete before the pending frames are written; null if there is nothing to wait for. */
  readonly before?: () => Promise<void> | null;
  /** Reserving space failed. A few megabytes are still reserved, so writes succeed for now. */
  readonly onSpaceLow?: (error: Error) => void;
  /** Reserving space succeeds again. */
  readonly onSpaceBack?: () => void;
  /** A torn write at the end was truncated. */
  readonly onTornTail?: (file: string, bytes: number) => void;
}
