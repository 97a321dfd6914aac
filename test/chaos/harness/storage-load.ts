// The load of `--storage`. Each key has one writer, so every answer can be checked at once, in memory that doesn't grow.
import { setTimeout as sleep } from "node:timers/promises";
import { CompactedError, type Entry, type KeyValueClient, type WatchEvent } from "#internals";
import { Random } from "./random.ts";

const writers = 64;
const keysEach = 780;
/** Most writes go to few keys. The others stay in old files, out of which cleaning must move them. */
const hotKeysEach = 30;
const bulkKeys = 5_000;
const violationsMax = 20;
const settleMsMax = 60_000;

/** A value begins with a number that no other write has. The rest follows from it. */
const textOf = (stamp: number): string => `${stamp} `.padEnd(200 + ((stamp * 7_919) % 1_600), `${stamp % 97}`);
const decode = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");

/** 0 for no entry, and NaN for a value that was never written. */
const stampOf = (entry: Entry | null | undefined): number => {
  if (entry === null || entry === undefined) return 0;
  const text = decode(entry.value);
  const stamp = Number.parseInt(text, 10);
  return text === textOf(stamp) ? stamp : Number.NaN;
};

/** What a writer knows of a key: its value since a revision, and the one before. */
interface Known {
  readonly stamp: number;
  readonly revision: number;
  readonly before: number;
}

export class StorageLoad {
  readonly violations: string[] = [];
  operations = 0;
  events = 0;
  /** Of the values that the watch has seen. */
  bytes = 0;
  readonly #kv: KeyValueClient;
  readonly #rate: number;
  readonly #known = new Map<string, Known>();
  /** The store as the watch has seen it. */
  readonly #watched = new Map<string, number>();
  /** By revision, the writes of which only the answer or only the event has arrived. */
  readonly #unmatched = new Map<number, string>();
  readonly #startedAtMs = performance.now();
  readonly #running: Promise<void>[];
  #lastStamp = 0;
  #watchedRevision = 1;
  #isStopped = false;

  /** The store must be empty, and the client's timeout must outlast every outage. */
  constructor(kv: KeyValueClient, seed: number, rate: number) {
    this.#kv = kv;
    this.#rate = rate;
    const failing = (task: Promise<void>) => task.catch((error) => this.#violated(`a call failed: ${error}`));
    void failing(this.#watch());
    const all = Array.from({ length: writers }, (_, writer) => this.#write(writer, new Random(seed + writer)));
    this.#running = [...all, this.#writeInBulk()].map(failing);
  }

  /** Stops the writers, and compares their knowledge with the watch and with the store. */
  async finish(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#running);
    const { entries, revision } = await this.#kv.range({ prefix: "" });
    for (let ms = 0; this.#watchedRevision < revision && ms < settleMsMax; ms += 50) await sleep(50);
    if (this.#unmatched.size > 0)
      this.#violated(`${this.#unmatched.size} writes lack their event, or events their write`);
    const stored = new Map(entries.map((entry) => [decode(entry.key), stampOf(entry)]));
    for (const key of new Set([...stored.keys(), ...this.#known.keys(), ...this.#watched.keys()])) {
      this.#expect(`the final value of ${key}`, stored.get(key) ?? 0, this.#known.get(key)?.stamp ?? 0);
      this.#expect(`the watch's copy of ${key}`, this.#watched.get(key) ?? 0, stored.get(key) ?? 0);
    }
  }

  #violated(text: string): void {
    if (this.violations.length < violationsMax) this.violations.push(text);
  }

  #expect(what: string, seen: unknown, due: unknown): void {
    if (seen !== due) this.#violated(`${what} is ${seen}, not ${due}`);
  }

  #match(revision: number, write: string): void {
    const other = this.#unmatched.get(revision);
    if (other === undefined) return void this.#unmatched.set(revision, write);
    this.#unmatched.delete(revision);
    this.#expect(`the write of revision ${revision}`, write, other);
  }

  async #write(writer: number, random: Random): Promise<void> {
    while (!this.#isStopped) {
      const earlyMs = this.#startedAtMs + (1_000 * this.operations) / this.#rate - performance.now();
      if (earlyMs > 0) await sleep(earlyMs + 10);
      const key = `key/${random.below(random.below(10) < 8 ? hotKeysEach : keysEach)}/${writer}`;
      await this.#operate(key, random.below(100));
      this.operations++;
    }
  }

  async #operate(key: string, roll: number): Promise<void> {
    const { stamp, revision, before } = this.#known.get(key) ?? { stamp: 0, revision: 2, before: 0 };
    if (roll < 15) return this.#expect(`the value of ${key}`, stampOf(await this.#kv.get(key)), stamp);
    if (roll < 20) return this.#readPast(key, revision - 1, before);
    const next = roll < 30 && stamp !== 0 ? 0 : ++this.#lastStamp;
    const written = next === 0 ? (await this.#kv.deleteRange(key)).revision : await this.#kv.put(key, textOf(next));
    this.#known.set(key, { stamp: next, revision: written, before: stamp });
    this.#match(written, `${key} ${next}`);
  }

  async #readPast(key: string, revision: number, due: number): Promise<void> {
    try {
      const { entries } = await this.#kv.range(key, { revision });
      this.#expect(`the value of ${key} at revision ${revision}`, stampOf(entries[0]), due);
    } catch (error) {
      if (!(error instanceof CompactedError)) throw error;
    }
  }

  /** Deletions that take several steps, and whose events take several results. */
  async #writeInBulk(): Promise<void> {
    while (!this.#isStopped) {
      for (let number = 0; number < bulkKeys; number += 50) {
        const put = async (key: string, stamp: number) =>
          this.#match(await this.#kv.put(key, textOf(stamp)), `${key} ${stamp}`);
        await Promise.all(Array.from({ length: 50 }, (_, at) => put(`bulk/${number + at}`, ++this.#lastStamp)));
        this.operations += 50;
        if (!this.#isStopped) await sleep(200);
      }
      this.#expect("the number of deleted keys", (await this.#kv.deleteRange({ prefix: "bulk/" })).deleted, bulkKeys);
    }
  }

  async #watch(): Promise<void> {
    for await (const event of this.#kv.watch({ prefix: "" }, { fromRevision: 2, previous: true })) this.#see(event);
  }

  #see({ revision, key: bytes, entry, previous }: WatchEvent): void {
    const [key, stamp] = [decode(bytes), stampOf(entry)];
    const isBulk = entry === null && key.startsWith("bulk/");
    if (!isBulk || revision !== this.#watchedRevision)
      this.#expect("the next revision", revision, this.#watchedRevision + 1);
    this.#watchedRevision = revision;
    this.events++;
    this.bytes += entry?.value.length ?? 0;
    this.#expect(`what revision ${revision} replaced`, stampOf(previous), this.#watched.get(key) ?? 0);
    this.#watched.set(key, stamp);
    if (!isBulk) this.#match(revision, `${key} ${stamp}`);
  }
}
