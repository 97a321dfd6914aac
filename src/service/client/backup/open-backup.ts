import { createHash } from "node:crypto";
import { statSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { BackupError } from "./backup-error.ts";
import { type BackupEntry, type BackupHeader, readEnd, readEntry, readHeader, readListing } from "./backup-format.ts";
import { readLines } from "./read-lines.ts";

/** A backup whose checksum is correct. */
export interface Backup {
  /** Null for the output of `quorate kv get --json`, which has no header. */
  readonly header: BackupHeader | null;
  readonly count: number;
  readonly entries: AsyncIterable<BackupEntry> | Iterable<BackupEntry>;
  readonly close: () => Promise<void>;
}

async function* entriesOf(path: string, file: FileHandle, count: number): AsyncGenerator<BackupEntry, void> {
  let number = 0;
  for await (const lines of readLines(path, file))
    for (const line of lines) {
      number++;
      // The header comes before the entries, the checksum after them.
      if (number === 1 || number > count + 1) continue;
      const entry = readEntry(line);
      if (entry === null) throw new BackupError(`${path} has a line that is not a key: ${line.slice(0, 60)}`);
      yield entry;
    }
}

const firstLine = async (path: string, file: FileHandle): Promise<string> => {
  for await (const [line] of readLines(path, file)) if (line !== undefined) return line;
  return "";
};

const wholeText = async (path: string, file: FileHandle): Promise<string> => {
  let text = "";
  for await (const lines of readLines(path, file)) text += lines.join("");
  return text;
};

/** The checksum covers the lines as they were written, each with a line feed. */
const verify = async (path: string, file: FileHandle, count: number): Promise<void> => {
  const hash = createHash("sha256");
  let last = "";
  let total = 0;
  for await (const lines of readLines(path, file))
    for (const line of lines) {
      if (total > 0) hash.update(`${last}\n`);
      total++;
      last = line;
    }
  const end = readEnd(last);
  if (end === null && total <= count + 2)
    throw new BackupError(`${path} is incomplete: its last line is missing. Nothing was written`);
  if (hash.digest("hex") !== end?.sha256 || end.count !== count || total !== count + 2)
    throw new BackupError(`${path} is damaged: its checksum does not match. Nothing was written`);
};

const checked = async (path: string, file: FileHandle): Promise<Backup> => {
  const first = await firstLine(path, file);
  const close = (): Promise<void> => file.close();
  const listed = first === "{" ? readListing(await wholeText(path, file)) : null;
  if (listed !== null) return { header: null, count: listed.length, entries: listed, close };
  const header = readHeader(first, path);
  await verify(path, file, header.count);
  return { header, count: header.count, entries: entriesOf(path, file, header.count), close };
};

/**
 * Opens a backup and verifies all of it. The file is the output of `quorate kv export`, or of
 * `quorate kv get "" --prefix --json`. The caller must close the backup.
 *
 * @throws BackupError.
 */
export const openBackup = async (path: string): Promise<Backup> => {
  // `open` would block on a pipe until it has a writer.
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === false)
    throw new BackupError(
      `${path} is not a regular file: it is read twice, once to verify it before anything is written`,
    );
  const file = await open(path, "r").catch((error: Error) => {
    throw new BackupError(`${path} cannot be read: ${error.message}`);
  });
  try {
    return await checked(path, file);
  } catch (error) {
    await file.close();
    throw error;
  }
};
