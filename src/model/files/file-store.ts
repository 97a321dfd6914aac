import type { DiskSpace } from "./disk-space.ts";

/** Blocks whose checksums have been verified. */
export interface BlockCache {
  /** Fills `into` from an offset of a file's content. Returns false if a block is missing. */
  read(folder: string, file: number, offset: number, into: Uint8Array): boolean;
  /** Whether this offset lies in the block that was kept last, or in the next one. */
  wasLastKept(file: number, offset: number): boolean;
  /** Caches a copy of one block. The block begins at `offset` in the file's content, and at `at` in `bytes`. */
  keep(folder: string, file: number, offset: number, bytes: Uint8Array, at: number): void;
}

/** The place at which the previous incarnation found wrong bytes. */
export interface FileDamage {
  readonly name: string;
  readonly offset: number;
  /** That incarnation had itself started with known damage, and still could not avoid reading damaged bytes. */
  readonly isRepeated: boolean;
}

/**
 * Append-only files that a host keeps beside a process's records and logs. They lack the guarantees of `io.disk`: no
 * output waits for them, and a crash may lose or tear any write, or undo any removal, since the last completed `sync`.
 * So a record must say which files are valid, and how long they are.
 */
export interface FileStore {
  /** The bytes that one checksum covers. It is part of the format, and so the same at all replicas. */
  readonly blockBytes: number;
  /** The highest number of a `sync` that has completed. */
  readonly synced: number;
  /** Too many writes are waiting for the disk, so nothing more should be appended for now. */
  readonly isBacklogged: boolean;
  /** The damage that ended the previous incarnation. Null again once the damaged bytes are truncated or removed. */
  readonly damage?: FileDamage | null;
  readonly cache?: BlockCache;
  /** Absent if the host does not know the space on its disk. */
  readonly space?: DiskSpace | undefined;
  /** A faster implementation of `crc32`. */
  readonly crc32?: (before: number, bytes: Uint8Array, from: number, to: number) => number;
  names(): readonly string[];
  /** 0 if there is no such file. */
  lengthOf(name: string): number;
  /**
   * Appends the bytes to a file, which it creates if needed. They can be read at once. The store may keep the array, so
   * the caller must not change it. `tailSum` is the checksum of the file's last, incomplete block, for a host that
   * scans its files.
   */
  append(name: string, bytes: Uint8Array, tailSum?: number): void;
  /** Supplies `tailSum`, as in `append`, for a file that an earlier incarnation wrote. */
  adopt?(name: string, tailSum: number): void;
  /** Returns fewer bytes if the file ends. If the disk fails, it ends the process and throws. */
  read(name: string, offset: number, length: number): Uint8Array;
  truncate(name: string, length: number): void;
  remove(name: string): void;
  /** Begins to make all changes so far durable. Returns a number for `synced`. */
  sync(): number;
  /** Reports that durable bytes are wrong or missing, and that a peer must replace the file. The process continues. */
  reportDamage?(name: string, offset: number): void;
  /** Ends the process, because durable bytes are wrong or missing. No output of the current step leaves the process. */
  damaged(name: string, offset: number): never;
}

/** Declares an entry of a module's `disk` whose value is the host's store, or null if the host has none. */
export const hostFiles: FileStore | null = Object.freeze({}) as FileStore;
