import {
  closeSync,
  constants,
  fdatasync,
  fdatasyncSync,
  ftruncateSync,
  openSync,
  readFileSync,
  writeSync,
} from "node:fs";
import { dirname } from "node:path";
import { crc32 } from "node:zlib";
import { applyFrame, type DiskImage, decode, encode, type Frame } from "../../../model/index.ts";
import { syncDirectory } from "../files/node-files.ts";

const headerBytes = 8;

/** A write or sync failed. Held output must not be sent, and the incarnation ends. */
export class StorageError extends Error {
  readonly code: string = "STORAGE";
  override readonly name: string = "StorageError";
}

/**
 * The disk of a `BareHost`; the replicated service has `WriteAheadLog` instead. An append-only file of frames, each with
 * its length and a CRC-32. After a crash a frame is whole or absent, since a torn write at the end is truncated on start.
 * Syncs are grouped: writes made during one sync are covered by the next.
 */
export class FrameLog {
  /** The state that the frames in the file add up to. */
  readonly image: DiskImage = new Map();
  readonly #file: number;
  readonly #durable: (position: number) => void;
  readonly #failed: (error: StorageError) => void;
  #end: number;
  #written = 0;
  #syncing = false;
  #closed = false;

  constructor(path: string, durable: (position: number) => void, failed: (error: StorageError) => void) {
    this.#durable = durable;
    this.#failed = failed;
    this.#file = openSync(path, constants.O_RDWR | constants.O_CREAT, 0o600);
    this.#end = this.#read(readFileSync(path));
    ftruncateSync(this.#file, this.#end);
    // A new file survives a crash only if its directory is synced.
    syncDirectory(dirname(path), "blocking");
  }

  /** Appends all writes of one step. Calls `durable` with the position once they survive a crash. */
  write(frame: Frame, position: number): void {
    this.#append(frame);
    this.#written = position;
    this.#sync();
  }

  /** Appends a frame outside of any step and waits until it survives a crash. */
  writeDurably(frame: Frame): void {
    this.#append(frame);
    fdatasyncSync(this.#file);
  }

  #append(frame: Frame): void {
    const body = encode(frame);
    const record = Buffer.alloc(headerBytes + body.length);
    record.writeUInt32LE(body.length, 0);
    record.writeUInt32LE(crc32(body), 4);
    record.set(body, headerBytes);
    let written = 0;
    try {
      // On a nearly full disk, a write first stores only some of its bytes. Only the next write fails.
      while (written < record.length)
        written += writeSync(this.#file, record, written, record.length - written, this.#end + written);
    } catch (cause) {
      throw new StorageError(`cannot write to the log: ${String(cause)}`, { cause });
    }
    this.#end += record.length;
  }

  /** Closes the file, after a pending sync. Positions not reported as durable by then are never reported. */
  close(): void {
    this.#closed = true;
    if (!this.#syncing) closeSync(this.#file);
  }

  #sync(): void {
    if (this.#syncing || this.#closed) return;
    this.#syncing = true;
    const position = this.#written;
    fdatasync(this.#file, (error) => {
      this.#syncing = false;
      if (this.#closed) return closeSync(this.#file);
      if (error !== null)
        return this.#failed(new StorageError(`cannot sync the log: ${error.message}`, { cause: error }));
      this.#durable(position);
      if (this.#written > position) this.#sync();
    });
  }

  /** Applies all whole frames. Returns the end of the last one. */
  #read(bytes: Buffer): number {
    let at = 0;
    while (at + headerBytes <= bytes.length) {
      const length = bytes.readUInt32LE(at);
      const body = bytes.subarray(at + headerBytes, at + headerBytes + length);
      if (body.length < length || crc32(body) !== bytes.readUInt32LE(at + 4)) break;
      applyFrame(this.image, decode(body) as Frame);
      at += headerBytes + length;
    }
    return at;
  }
}
