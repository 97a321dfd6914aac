import { createHash } from "node:crypto";
import { statSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { CommandError, type KeyValueClient, KeyValueError } from "../../client/index.ts";
import { bytesOf, copyOf } from "../../client/kv/latin1-bytes.ts";
import { keyValueLimits } from "../../store/kv/key-value-types.ts";
import { CliError, failureOf, usage } from "../cli-error.ts";
import { asSentence } from "../say-failure.ts";
import { type BackupEntry, type BackupHeader, readEnd, readEntry, readHeader, readListing } from "./backup-format.ts";
import { readLines } from "./read-lines.ts";

/** A backup whose checksum is correct. */
export interface Backup {
  /** Null for a list of keys. */
  readonly header: BackupHeader | null;
  readonly count: number;
  readonly entries: AsyncIterable<BackupEntry> | Iterable<BackupEntry>;
  readonly close: () => Promise<void>;
}

/** Limits of one transaction. A single larger entry gets a transaction of its own. */
const batchKeysMax = keyValueLimits.operationsMax;
const batchBytesMax = 128 * 1024;
/** Limits of the batches in flight. */
const batchesMax = 64;
const openBytesMax = 16 * 1024 * 1024;
/** Retrying a batch is safe: it sets the same values. */
const attemptsMax = 5;

async function* entriesOf(path: string, file: FileHandle, count: number): AsyncGenerator<BackupEntry, void> {
  let number = 0;
  for await (const lines of readLines(path, file))
    for (const line of lines) {
      // The header comes before the entries, the checksum after them.
      if (number++ === 0 || number > count + 1) continue;
      const entry = readEntry(line);
      if (entry === null) throw usage(`${path} has a line that is not a key: ${line.slice(0, 60)}`);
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
  let [last, total] = ["", 0];
  for await (const lines of readLines(path, file))
    for (const line of lines) {
      if (total++ > 0) hash.update(`${last}\n`);
      last = line;
    }
  const end = readEnd(last);
  if (end === null && total <= count + 2)
    throw usage(`${path} is incomplete: its last line is missing. Nothing was written`);
  if (hash.digest("hex") !== end?.sha256 || end.count !== count || total !== count + 2)
    throw usage(`${path} is damaged: its checksum does not match. Nothing was written`);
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
 * Opens a backup and verifies all of it: the output of `quorate kv export`, or of `quorate kv get "" --prefix --json`.
 * The caller closes it.
 *
 * @throws CliError.
 */
export const openBackup = async (path: string): Promise<Backup> => {
  // `open` would block on a pipe until it has a writer.
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === false)
    throw usage(`${path} is not a regular file: it is read twice, once to verify it before anything is written`);
  const file = await open(path, "r").catch((error: Error) => {
    throw usage(`${path} cannot be read: ${error.message}`);
  });
  try {
    return await checked(path, file);
  } catch (error) {
    await file.close();
    throw error;
  }
};

const write = async (client: KeyValueClient, batch: readonly BackupEntry[]): Promise<void> => {
  const success = batch.map(({ key, value }) => ({ kind: "put", key: bytesOf(key), value: copyOf(value) }) as const);
  for (let attempt = 1; ; attempt++) {
    try {
      const answer = await client.connection.execute({ kind: "transaction", compare: [], success, failure: [] });
      if (answer.kind === "refused") throw new KeyValueError(answer.why);
      return;
    } catch (error) {
      if (!(error instanceof CommandError) || attempt === attemptsMax) throw error;
    }
  }
};

/** Writes entries in order, with several batches in flight. */
class Writer {
  readonly #client: KeyValueClient;
  #batch: BackupEntry[] = [];
  #bytes = 0;
  /** Batches in flight, oldest first. */
  readonly #open: { readonly done: Promise<unknown>; readonly count: number; readonly bytes: number }[] = [];
  #openBytes = 0;
  /** Number of entries written, without gaps from the start. */
  written = 0;

  constructor(client: KeyValueClient) {
    this.#client = client;
  }

  /** Adds an entry; waits while too much is in flight. */
  async add(entry: BackupEntry): Promise<void> {
    const bytes = entry.key.length + entry.value.length;
    if (this.#batch.length === batchKeysMax || this.#bytes + bytes > batchBytesMax) await this.#send();
    this.#batch.push(entry);
    this.#bytes += bytes;
  }

  async finish(): Promise<void> {
    await this.#send();
    while (this.#open.length > 0) await this.#finishOldest();
  }

  async #send(): Promise<void> {
    const batch = this.#batch;
    const bytes = this.#bytes;
    if (batch.length === 0) return;
    this.#batch = [];
    this.#bytes = 0;
    while (this.#open.length >= batchesMax || this.#openBytes > openBytesMax) await this.#finishOldest();
    // Caught here, and thrown again in order: a rejection must not stay unhandled while older batches are pending.
    const done = write(this.#client, batch).catch((error: unknown) => ({ error }));
    this.#open.push({ done, count: batch.length, bytes });
    this.#openBytes += bytes;
  }

  async #finishOldest(): Promise<void> {
    const { done, count, bytes } = this.#open.shift()!;
    this.#openBytes -= bytes;
    const failure = (await done) as { readonly error: unknown } | undefined;
    if (failure !== undefined) throw failure.error;
    this.written += count;
  }
}

/**
 * Writes the keys of a backup in order. Returns their number. Leased keys are skipped: a restored lock would never expire.
 *
 * @throws CliError that says how many keys were written, and names the options `again` for another attempt.
 */
export const importBackup = async (
  { count, entries }: Backup,
  client: KeyValueClient,
  again = "--overwrite",
): Promise<number> => {
  const writer = new Writer(client);
  try {
    for await (const entry of entries) if (!entry.lease) await writer.add(entry);
    await writer.finish();
    return writer.written;
  } catch (error) {
    const { exitCode, message } = failureOf(error);
    const how = `stopped after the first ${writer.written} of ${count} keys; some later ones may have been written too`;
    throw new CliError(exitCode, `${how}. ${asSentence(message)} To write all of them, import again with ${again}.`, {
      cause: error,
    });
  }
};
