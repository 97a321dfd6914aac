/*
 * Keeps results between commands, one file for each. Workers and commands share the folder without a lock: an entry
 * appears by a rename, and a reader checks it against its checksum. Any failure only means that a result is computed.
 */
import { createHash, randomUUID } from "node:crypto";
import { readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "../cache-folder.ts";

/** A file takes whole blocks of the disk. */
const blockBytes = 4_096;
const spaceOf = (bytes: number): number => Math.ceil(bytes / blockBytes) * blockBytes;

const digestOf = (text: string): string => createHash("sha256").update(text).digest("hex");

const attempt = <Result>(work: () => Result): Result | undefined => {
  try {
    return work();
  } catch {
    return undefined;
  }
};

/** Removes the oldest files, including the temporary files of a killed writer, until the others fit. */
const trim = (folder: string, bytesMax: number): void => {
  const files = readdirSync(folder).flatMap((name) => {
    const stats = statSync(join(folder, name), { throwIfNoEntry: false });
    return stats?.isFile() ? { name, space: spaceOf(stats.size), writtenMs: stats.mtimeMs } : [];
  });
  let bytes = 0;
  for (const { name, space } of files.sort((one, other) => other.writtenMs - one.writtenMs)) {
    bytes += space;
    if (bytes > bytesMax) rmSync(join(folder, name), { force: true });
  }
};

/** Texts by key. A key must hold everything that its text depends on. Use it outside of any process. */
export class DiskCache {
  readonly #folder: string | undefined;
  readonly #bytesMax: number;
  /** What this writer may still add before it must trim the folder again. */
  #spareBytes = 0;

  /** Each further writer at the same time may exceed `bytesMax` by an eighth. */
  constructor(name: string, bytesMax: number) {
    this.#folder = attempt(() => cacheFolder(name));
    this.#bytesMax = bytesMax;
  }

  get(key: string): string | undefined {
    const folder = this.#folder;
    const name = digestOf(key);
    const entry = folder && attempt(() => readFileSync(join(folder, name), "utf8"));
    const text = entry?.slice(name.length);
    // The checksum covers the name too, so an entry is valid only under its own key.
    return entry?.startsWith(digestOf(name + text)) ? text : undefined;
  }

  set(key: string, text: string): void {
    const folder = this.#folder;
    const name = digestOf(key);
    if (folder === undefined) return;
    const entry = Buffer.from(digestOf(name + text) + text);
    const temporary = join(folder, `${randomUUID()}.tmp`);
    attempt(() => {
      if (!this.#reserve(folder, spaceOf(entry.length))) return;
      writeFileSync(temporary, entry, { mode: 0o600 });
      renameSync(temporary, join(folder, name));
    });
  }

  #reserve(folder: string, bytes: number): boolean {
    const shareBytes = this.#bytesMax / 8;
    if (bytes > shareBytes) return false;
    if (bytes > this.#spareBytes) {
      trim(folder, this.#bytesMax - shareBytes);
      this.#spareBytes = shareBytes;
    }
    this.#spareBytes -= bytes;
    return true;
  }
}
