import { setTimeout as sleep } from "node:timers/promises";
import type { Files, LogFile } from "./files.ts";

/** Behaviour of a simulated disk on which a kill loses data. */
export interface HoldingOptions {
  /** Delay before bytes are written and synced. */
  readonly syncMs: number;
  /** Number of parts in which bytes are written. A kill in between leaves a torn write. */
  readonly parts: number;
  /** Reports bytes as durable before they are written. Simulates a broken disk, to prove that a test detects it. */
  readonly lies?: boolean;
}

/**
 * A disk writes a sector atomically, so writes of at most this size are never torn. Only the superblock relies on that.
 */
const atomicBytesMax = 32;

/** Outstanding writes of a disk that lies, in order over all its files. */
interface Backlog {
  done: Promise<void>;
}

class HoldingLogFile implements LogFile {
  readonly #file: LogFile;
  readonly #options: HoldingOptions;
  readonly #backlog: Backlog;

  constructor(file: LogFile, options: HoldingOptions, backlog: Backlog) {
    this.#file = file;
    this.#options = options;
    this.#backlog = backlog;
  }

  async writeDurably(bytes: Uint8Array, offset: number): Promise<void> {
    const { lies = false } = this.#options;
    if (!lies) return this.#sync(bytes, offset);
    // The caller reuses its buffer as soon as the bytes are reported as durable.
    const kept = bytes.slice();
    this.#backlog.done = this.#backlog.done.then(() => this.#sync(kept, offset)).catch(() => undefined);
  }

  reserve(offset: number, length: number): Promise<void> {
    return this.#file.reserve(offset, length);
  }

  read(into: Uint8Array, offset: number): Promise<number> {
    return this.#file.read(into, offset);
  }

  size(): Promise<number> {
    return this.#file.size();
  }

  truncate(length: number): Promise<void> {
    return this.#file.truncate(length);
  }

  sync(): Promise<void> {
    return this.#file.sync();
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  async #sync(bytes: Uint8Array, offset: number): Promise<void> {
    const { syncMs, parts } = this.#options;
    const partBytes = bytes.length <= atomicBytesMax ? atomicBytesMax : Math.ceil(bytes.length / parts);
    for (let at = 0; at < bytes.length; at += partBytes) {
      await sleep(syncMs / parts);
      await this.#file.writeDurably(bytes.subarray(at, at + partBytes), offset + at);
    }
  }
}

/**
 * A file system for tests that kill processes. A kill alone loses nothing that the kernel already has, so this one
 * holds batches in the process until their sync, then writes them in parts. A kill before that loses the batch, a kill
 * in between tears it. Bytes reported as durable are durable.
 */
export const holdingFiles = (files: Files, options: HoldingOptions): Files => {
  const backlog: Backlog = { done: Promise.resolve() };
  return {
    makeDirectory: (path) => files.makeDirectory(path),
    list: (path) => files.list(path),
    open: async (path) => new HoldingLogFile(await files.open(path), options, backlog),
    readSmall: (path) => files.readSmall(path),
    // A lying disk offers no synchronous reads, since they would reveal the missing bytes before the kill does.
    ...(options.lies === true || files.readNow === undefined ? {} : { readNow: files.readNow.bind(files) }),
    ...(options.lies === true || files.readPart === undefined ? {} : { readPart: files.readPart.bind(files) }),
    writeSmall: (path, bytes) => files.writeSmall(path, bytes),
    rename: async (from, to) => {
      // Write the header of a segment before its rename. Otherwise a test would detect the lying disk by a missing
      // header, and not by the missing data.
      await backlog.done;
      await files.rename(from, to);
    },
    remove: (path) => files.remove(path),
  };
};
