import { keyValueLimits } from "../../store/kv/key-value-types.ts";
import { CommandError, type KeyValueClient, KeyValueError } from "../index.ts";
import { bytesOf, copyOf } from "../kv/latin1-bytes.ts";
import type { BackupEntry } from "./backup-format.ts";

/** Limits of one transaction. A single larger entry gets a transaction of its own. */
const batchKeysMax = keyValueLimits.operationsMax;
const batchBytesMax = 128 * 1024;
/** Limits of the batches in flight. */
const batchesMax = 64;
const openBytesMax = 16 * 1024 * 1024;
/** Retrying a batch is safe: it sets the same values. */
const attemptsMax = 5;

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
export class Writer {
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
