/** An open file of the log. Offsets are in bytes. All calls run off the event loop. */
export interface LogFile {
  /** Writes all bytes at `offset`. Resolves when they survive a power failure, including the new size of the file. */
  writeDurably(bytes: Uint8Array, offset: number): Promise<void>;
  /** Overwrites a few bytes synchronously, without a sync. It doesn't throw, but calls `onFailure` at once. */
  writeNow?(bytes: Uint8Array, offset: number, onFailure?: (error: Error) => void): void;
  /** Fills a range with zeros, durably, so that later writes there do not change metadata. */
  reserve(offset: number, length: number): Promise<void>;
  /** Reads from `offset` on until `into` is full or the file ends. Resolves with the number of bytes. */
  read(into: Uint8Array, offset: number): Promise<number>;
  /** Size of the file, including reserved space. */
  size(): Promise<number>;
  /** Truncates the file, durably. */
  truncate(length: number): Promise<void>;
  /** Makes the whole content durable, including writes of an earlier process. */
  sync(): Promise<void>;
  /** Closes the file. A second call does nothing. */
  close(): Promise<void>;
}

/**
 * The file system operations that the storage needs. Besides the real implementation there is one for tests, which
 * holds back unsynced bytes, so that killing the process has the effect of a power failure.
 */
export interface Files {
  /** Creates a directory and its parents, durably. Fails if it exists and is not writable. */
  makeDirectory(path: string): Promise<void>;
  /** The names in a directory, in ascending order; empty if it does not exist. */
  list(path: string): Promise<readonly string[]>;
  /** Opens a file for reading and writing. Creates it if it does not exist. */
  open(path: string): Promise<LogFile>;
  /** The content of a file; null if it does not exist. */
  readSmall(path: string): Promise<Uint8Array | null>;
  /** Reads a part of a file synchronously. Without it, all entries of a log stay in memory. */
  readNow?(path: string, offset: number, length: number): Uint8Array;
  /** Reads a part of a file off the event loop, and fewer bytes if it ends. Without it, the disk is not scanned. */
  readPart?(path: string, offset: number, length: number): Promise<Uint8Array>;
  /** For many calls of `readNow` on one file. */
  openReader?(path: string): Reader;
  /** Replaces a small file atomically and durably. */
  writeSmall(path: string, bytes: Uint8Array): Promise<void>;
  /**
   * Moves disk space between two files. Shortens `from` to `length`, and immediately extends `to` with as many zeros,
   * up to `toLength`. Neither change is durable. Without this method, another program has more time to take the freed
   * space.
   */
  moveSpace?(from: string, length: number, to: string, toLength: number): void;
  /** Renames a file, durably. */
  rename(from: string, to: string): Promise<void>;
  /**
   * Removes a file durably. Otherwise a crash could bring this file back, while files that were removed later stay
   * gone. Syncs the directory even if the file does not exist.
   */
  remove(path: string): Promise<void>;
}

/** A file that is open for blocking reads. */
export interface Reader {
  /** Returns fewer bytes if the file ends. */
  read(offset: number, length: number): Uint8Array;
  close(): void;
}
