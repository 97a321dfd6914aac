import { setTimeout as sleep } from "node:timers/promises";
import { CompactedError, type KeyValueClient, op, type WatchBatch } from "#internals";
import { type CoordinationLoad, keyPrefix, type Workload } from "./coordination-load.ts";

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

const recordBatch = ({ records }: CoordinationLoad, watch: string, { events, revision }: WatchBatch): void => {
  const changes = events.map(({ revision: at, key, entry }) => ({
    revision: at,
    key: textOf(key),
    value: entry && textOf(entry.value),
  }));
  records.push({ kind: "events", watch, events: changes, revision });
};

/** Changes three keys in one transaction. A watch must deliver these events together. */
const writeSeveral: Workload = async (client, load) => {
  const [one, other, gone] = load.random.shuffled(["a/1", "a/2", "a/3", "b/1", "b/2"]).map((key) => keyPrefix + key);
  const value = load.unique();
  const { revision, results } = await client
    .transaction()
    .andThen(op.put(one!, value), op.put(other!, value), op.delete(gone!))
    .commit();
  const deleted = results[2] === 0 ? [] : [{ key: gone!, value: null }];
  load.records.push({ kind: "write", revision, changes: [{ key: one!, value }, { key: other!, value }, ...deleted] });
};

/** The number of revisions that a compaction keeps. Watches start up to twice as far back, so some must be refused. */
const revisionsKept = 150;
const compactionMs = 2_000;
const watchMsMax = 6_000;

/** The watch workload: one watch of all keys for the whole run, short watches from past revisions, and compactions. */
export class Watchers {
  /** The last revision that the watch of all keys has received. */
  revision: number;
  /** The number of revisions that the lock, lease and watch workloads created. */
  ownRevisions = 0;
  readonly workloads: readonly Workload[] = [
    writeSeveral,
    (client) => this.#compact(client),
    (client) => this.#watchBriefly(client),
    (client) => this.#watchBriefly(client),
  ];
  readonly #load: CoordinationLoad;
  readonly #first: number;
  /** The highest revision for which a compaction was requested. */
  #compacted = 0;

  constructor(load: CoordinationLoad, revision: number) {
    this.#load = load;
    this.revision = revision;
    this.#first = revision + 1;
  }

  /** Watches all keys until the client is closed. Every revision changes a key, so a gap is a violation. */
  async watchAll(client: KeyValueClient): Promise<void> {
    const load = this.#load;
    const watch = `all from ${this.#first}`;
    load.records.push({ kind: "watch", watch, prefix: keyPrefix, fromRevision: this.#first });
    let { elections } = load;
    for await (const { events, revision } of client.watch({ prefix: "" }, { fromRevision: this.#first }).batches()) {
      for (const event of events) {
        if (event.revision === this.revision) continue;
        if (event.revision !== this.revision + 1)
          throw new Error(`revision ${event.revision} followed ${this.revision}`);
        this.revision = event.revision;
        if ([keyPrefix, "_"].some((prefix) => textOf(event.key).startsWith(prefix))) this.ownRevisions++;
      }
      const own = events.filter(({ key }) => textOf(key).startsWith(keyPrefix));
      if (own.length > 0) recordBatch(load, watch, { events: own, revision });
      if (load.elections > elections) load.tally.add("watches that went on under a new leader");
      ({ elections } = load);
    }
  }

  async #watchBriefly(client: KeyValueClient): Promise<void> {
    const { random, records } = this.#load;
    const name = this.#load.unique();
    const prefix = keyPrefix + random.pick(["", "a/", "b/"]);
    const fromRevision = Math.max(this.#first, this.revision - random.below(2 * revisionsKept));
    const signal = AbortSignal.timeout(random.below(watchMsMax));
    records.push({ kind: "watch", watch: name, prefix, fromRevision });
    let next = fromRevision;
    try {
      for await (const batch of client.watch({ prefix }, { fromRevision, signal }).batches()) {
        recordBatch(this.#load, name, batch);
        next = batch.revision + 1;
      }
    } catch (error) {
      if (!(error instanceof CompactedError) || next >= this.#compacted) throw error;
    }
  }

  async #compact(client: KeyValueClient): Promise<void> {
    const { tally } = this.#load;
    await sleep(compactionMs);
    const revision = this.revision - revisionsKept;
    if (revision <= Math.max(this.#compacted, this.#first)) return;
    this.#compacted = revision;
    await client.compact(revision);
    tally.add("compactions");
    try {
      const options = { fromRevision: revision - 1, signal: this.#load.signal };
      for await (const _event of client.watch({ prefix: "" }, options)) break;
    } catch (error) {
      if (!(error instanceof CompactedError)) throw error;
      tally.add("watches refused for a compacted revision");
    }
  }
}
