import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { DiskFullError, LogCorruptError } from "../errors.ts";
import type { Files, LogFile } from "../files/files.ts";
import { fillHoles } from "../files/fill-holes.ts";
import type { NodeDiskSpace } from "../files/node-disk-space.ts";
import {
  batchHeaderBytes,
  readSegmentHeader,
  type SegmentHeader,
  segmentHeaderBytes,
  segmentHeaderOf,
} from "./log-format.ts";
import type { Replay } from "./replay.ts";
import { readSegment, type SegmentEnd } from "./segment-reader.ts";

const suffix = ".wal";
/** Suffix of a segment in preparation. Leftovers of a crash are removed. */
const unfinished = ".new";
const zeroBytesMax = 4 * 1024 * 1024;

/** The names of segment files among those in a directory. */
export const segmentNames = (names: readonly string[]): string[] => names.filter((name) => name.endsWith(suffix));

const nameOf = (sequence: number): string => `${sequence.toString().padStart(16, "0")}${suffix}`;

/** The current segment and its end. */
export interface OpenSegment {
  readonly file: LogFile;
  readonly path: string;
  readonly header: SegmentHeader;
  readonly end: number;
  readonly chain: number;
}

/** The result of reading all segments. */
export interface SegmentsRead {
  /** Null if there are no segments. */
  readonly last: SegmentEnd | null;
  /** Sizes of all segments by sequence, oldest first. */
  readonly sizes: Map<number, number>;
}

/** The segment files of one log. */
export class Segments {
  readonly #files: Files;
  readonly #directory: string;
  /** How far each segment is synced, by sequence, oldest first. */
  readonly ends: Map<number, number> = new Map();
  readonly #space: NodeDiskSpace | undefined;

  constructor(files: Files, directory: string, space?: NodeDiskSpace) {
    this.#space = space;
    this.#files = files;
    this.#directory = directory;
  }

  /** The path of a segment. */
  path(sequence: number): string {
    return join(this.#directory, nameOf(sequence));
  }

  /**
   * Reads all segments, oldest first. It needs no write access.
   *
   * @throws LogCorruptError.
   */
  async readAll(replay: Replay): Promise<SegmentsRead> {
    const names = segmentNames(await this.#files.list(this.#directory));
    const sizes = new Map<number, number>();
    let before: SegmentEnd | null = null;
    let reading = this.#read(names[0]);
    for (let at = 0; at < names.length; at++) {
      const path = join(this.#directory, names[at]!);
      const bytes: Uint8Array = await reading;
      // Read the next segment while this one is processed.
      reading = this.#read(names[at + 1]);
      // If this segment is damaged, nothing awaits the read of the next one, so its rejection must be handled here.
      reading.catch(() => undefined);
      const header = readSegmentHeader(bytes);
      if (typeof header !== "string" && nameOf(header.sequence) !== names[at])
        throw new LogCorruptError(path, 0, `this is segment ${header.sequence} under the wrong name`);
      const next: SegmentHeader | null = at + 1 < names.length ? await this.#header(names[at + 1]!) : null;
      before = readSegment({ file: path, bytes }, before, next, replay);
      sizes.set(before.header.sequence, bytes.length);
      this.ends.set(before.header.sequence, before.end);
    }
    if (before !== null) this.#checkFirst(sizes, replay);
    return { last: before, sizes };
  }

  /** Opens the last segment for appending, and erases a torn write. */
  async reopen({ header, end, chain, torn }: SegmentEnd): Promise<OpenSegment> {
    const path = this.path(header.sequence);
    const file = await this.#files.open(path);
    // Keep room for a batch header, or the next start would think that the file was cut off.
    await fillHoles(file, path, end, end + batchHeaderBytes);
    // Overwrite with zeros instead of truncating, since on a full disk the freed space might not be available again.
    if (torn > 0) await file.reserve(end, Math.min(torn, (await file.size()) - end));
    // The last process may have crashed before its final sync. Its writes are treated as durable from here on, so sync
    // them now.
    await file.sync();
    // Sync the segment's name too: a crash may have come between the rename and the sync of the directory. Removing a
    // file syncs its directory, even if the file does not exist.
    await this.#files.remove(path + unfinished);
    return { file, path, header, end, chain };
  }

  /** Prepares a file for the next segment: filled with zeros, with a temporary name and no header. */
  async prepare(sequence: number, reserveBytes: number): Promise<LogFile> {
    const path = this.path(sequence) + unfinished;
    await this.#files.remove(path);
    const file = await this.#files.open(path);
    try {
      await file.reserve(0, segmentHeaderBytes + reserveBytes);
      return file;
    } catch (error) {
      // On a full disk this is retried often, so it must not leak descriptors or use up the remaining space.
      await file.close().catch(() => undefined);
      await this.#files.remove(path).catch(() => undefined);
      throw error;
    }
  }

  /** Like `prepare`, with a file of the reserve. Resolves with null if there is none. */
  async recycle(sequence: number): Promise<LogFile | null> {
    const path = this.path(sequence) + unfinished;
    const bytes = (await this.#space?.takeSegment(path)) ?? null;
    if (bytes === null) return null;
    const file = await this.#files.open(path);
    try {
      // Fill the file with zeros, or a start would mistake its old content for a torn write.
      const zeros = new Uint8Array(Math.min(bytes, zeroBytesMax));
      for (let at = 0; at < bytes; at += zeros.length) await file.writeDurably(zeros.subarray(0, bytes - at), at);
      return file;
    } catch (error) {
      await file.close().catch(() => undefined);
      throw error;
    }
  }

  /**
   * Begins a new log. If the disk is full, as it may be during a repair, the first segment is a file of the reserve.
   */
  async beginFirst(header: Omit<SegmentHeader, "salt">, reserveBytes: number): Promise<OpenSegment> {
    const file = await this.prepare(header.sequence, reserveBytes).catch(async (error: unknown) => {
      const spare = error instanceof DiskFullError ? await this.recycle(header.sequence) : null;
      if (spare === null) throw error;
      return spare;
    });
    return this.begin(header, file);
  }

  /** Turns a prepared file into a segment. It gets its name only after its header is durable. */
  async begin(header: Omit<SegmentHeader, "salt">, file: LogFile): Promise<OpenSegment> {
    const whole: SegmentHeader = {
      sequence: header.sequence,
      base: header.base,
      salt: randomBytes(6).readUIntLE(0, 6),
      firstNeeded: header.firstNeeded,
      chain: header.chain,
      previousEnd: header.previousEnd,
    };
    const path = this.path(header.sequence);
    try {
      await file.writeDurably(segmentHeaderOf(whole), 0);
      await this.#files.rename(path + unfinished, path);
    } catch (error) {
      await file.close().catch(() => undefined);
      throw error;
    }
    return { file, path, header: whole, end: segmentHeaderBytes, chain: header.chain };
  }

  /** Deletes a segment without live data. */
  remove(sequence: number): Promise<void> {
    this.ends.delete(sequence);
    return (this.#space ?? this.#files).remove(this.path(sequence));
  }

  /** Removes the segments that were in preparation. On a full disk the reserve keeps their space for the next one. */
  async removeUnfinished(): Promise<void> {
    for (const name of await this.#files.list(this.#directory))
      if (name.endsWith(unfinished)) await (this.#space ?? this.#files).remove(join(this.#directory, name));
  }

  async #read(name: string | undefined): Promise<Uint8Array> {
    return (name === undefined ? null : await this.#files.readSmall(join(this.#directory, name))) ?? new Uint8Array(0);
  }

  async #header(name: string): Promise<SegmentHeader> {
    const path = join(this.#directory, name);
    const header = readSegmentHeader(await (this.#files.readPart?.(path, 0, segmentHeaderBytes) ?? this.#read(name)));
    if (typeof header === "string") throw new LogCorruptError(path, 0, header);
    return header;
  }

  #checkFirst(sizes: ReadonlyMap<number, number>, { firstNeeded }: Replay): void {
    const first = Math.min(...sizes.keys());
    const needed = Math.max(firstNeeded, 1);
    if (first > needed) throw new LogCorruptError(this.path(needed), 0, "this segment is missing");
  }
}
