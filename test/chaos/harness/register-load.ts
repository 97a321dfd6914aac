import { setTimeout as sleep } from "node:timers/promises";
import type { KeyValueAnswer, KeyValueOperation } from "quorate/machines";
import { bytesOf, type CommandError, KeyValueClient } from "#internals";
import type { HistoryRecorder, Input, Outcome } from "./history-recorder.ts";
import type { Random } from "./random.ts";
import { openReleased } from "./released-client.ts";
import type { Tally } from "./tally.ts";

const connectionCount = 5;
const callersPerConnection = 2;
/**
 * The number of connections that rarely write. A write redirects a client to the current leader, but a client stays
 * with a replica that answers its reads. These connections therefore remain on a deposed leader longer, where they can
 * expose stale reads.
 */
const readingConnections = 2;
const turnsPerJournalWrite = { writing: 10, reading: 40, never: Number.POSITIVE_INFINITY } as const;
/** The workload moves to a fresh set of keys regularly, because short per-key histories are fast to check. */
const keysInUse = 4;
const operationsPerKeys = 320;
type CallerKind = keyof typeof turnsPerJournalWrite;

const kindOf = (connection: number, caller: number): CallerKind => {
  if (connection >= readingConnections) return "writing";
  return caller === 0 ? "reading" : "never";
};
const pauseMsMax = 8;

const encoder = new TextEncoder();
const toBytes = (text: string): string => bytesOf(encoder.encode(text));

/**
 * A key that only one caller writes. Comparing these counts with the key's version reveals lost or duplicated writes.
 */
export interface Journal {
  readonly key: string;
  acknowledged: number;
  unknown: number;
}

/** A caller that can be stopped independently of the others. */
export interface Caller {
  /** The number of completed operations. */
  answered: number;
  /** Waits for the pending operation, and closes the client. */
  readonly stop: () => Promise<void>;
}

/** Identifies a client error by its code. `instanceof` fails for errors thrown by a released client. */
export const codeOf = (error: unknown): unknown => (error as { readonly code?: unknown }).code;

interface Progress {
  answered: number;
  readonly isOver: () => boolean;
}

/**
 * The register workload: concurrent clients get, put, compare-and-set and delete a few keys. Every written value is
 * unique, so each read identifies the write that it saw. The history goes to the linearizability checker.
 */
export class Load {
  readonly timeoutMs = 3_000;
  readonly keys = new Set<string>();
  readonly journals: Journal[] = [];
  /** The number of acknowledged writes per revision. More than one is a violation. */
  readonly revisions = new Map<number, number>();
  unknownWrites = 0;
  /** The number of revisions that other workloads created. */
  otherRevisions = 0;
  /** Journal keys that were read as absent after an acknowledged write. */
  readonly emptyReads: string[] = [];
  readonly #recorder: HistoryRecorder;
  readonly #random: Random;
  readonly #pauseMsMax: number;
  readonly #clients: KeyValueClient[] = [];
  readonly #callers: Promise<void>[] = [];
  #operations = 0;
  #values = 0;
  #stopping = false;
  #isPaused = false;
  #pending = 0;

  constructor(recorder: HistoryRecorder, random: Random, rate: number | null) {
    this.#pauseMsMax = rate === null ? pauseMsMax : (2_000 * connectionCount * callersPerConnection) / rate;
    this.#recorder = recorder;
    this.#random = random;
  }

  async start(cluster: string, tally: Tally): Promise<void> {
    const { timeoutMs } = this;
    const onMark = (_module: string, name: string): void => tally.clientMark(name);
    for (let connection = 0; connection < connectionCount; connection++) {
      const open = connection === connectionCount - 1 ? openReleased : KeyValueClient.open;
      this.#clients.push(await open({ cluster, timeoutMs, onMark }));
    }
    for (const [at, client] of this.#clients.entries())
      for (let caller = 0; caller < callersPerConnection; caller++)
        this.#callers.push(this.#call(client, kindOf(at, caller), { answered: 0, isOver: () => this.#stopping }));
  }

  /** Waits for pending operations, and closes the clients. */
  async stop(): Promise<void> {
    this.#stopping = true;
    await Promise.all(this.#callers);
    await Promise.all(this.#clients.map((client) => client.close()));
  }

  /** Drains pending operations and pauses the load until the result is disposed. Sessions stay open. */
  async pause(): Promise<Disposable> {
    this.#isPaused = true;
    while (this.#pending > 0) await sleep(pauseMsMax);
    return {
      [Symbol.dispose]: () => {
        this.#isPaused = false;
      },
    };
  }

  /** Adds a caller that uses the given client. */
  join(client: KeyValueClient): Caller {
    let isOver = false;
    const progress = { answered: 0, isOver: () => isOver };
    const called = this.#call(client, "writing", progress);
    return Object.assign(progress, {
      stop: async () => {
        isOver = true;
        await called;
        await client.close();
      },
    });
  }

  async #call(client: KeyValueClient, kind: CallerKind, progress: Progress): Promise<void> {
    const journal: Journal = { key: `journal/${this.journals.length}`, acknowledged: 0, unknown: 0 };
    this.journals.push(journal);
    this.keys.add(journal.key);
    const every = turnsPerJournalWrite[kind];
    const known = new Map<string, string | null>();
    for (let turn = 1; !progress.isOver(); turn++) {
      while (this.#isPaused) await sleep(pauseMsMax);
      this.#pending++;
      const answered =
        turn % every === 0
          ? await this.#writeJournal(client, journal, turn)
          : await this.#operate(client, this.#nextInput(known, kind), known);
      this.#pending--;
      if (answered) progress.answered++;
      await sleep(this.#random.between(0, this.#pauseMsMax));
    }
  }

  #nextInput(known: ReadonlyMap<string, string | null>, kind: CallerKind): Input {
    const generation = Math.floor(this.#operations++ / operationsPerKeys);
    const key = `${generation}/${this.#random.below(keysInUse)}`;
    this.keys.add(key);
    const value = `v${++this.#values}`;
    const draw = kind === "writing" ? this.#random.fraction() : 0;
    if (draw < 0.4) return { kind: "get", key };
    if (draw < 0.75) return { kind: "put", key, value };
    // Deletes are rare: "absent" is the only value that can recur, and recurring values slow the check down.
    if (draw < 0.78) return { kind: "delete", key };
    return { kind: "cas", key, expected: known.get(key) ?? null, value };
  }

  /** Runs an operation and returns whether it completed. */
  async #operate(client: KeyValueClient, input: Input, known: Map<string, string | null>): Promise<boolean> {
    const outcome = await this.#recorder.record(input, () => this.#execute(client, input));
    if (outcome.kind !== "answer") return false;
    const key = input.key as string;
    if (input.kind === "get") known.set(key, outcome.output as string | null);
    else if (input.kind === "delete") known.set(key, null);
    else if (input.kind === "put" || outcome.output === true) known.set(key, (input as { value: string }).value);
    return true;
  }

  async #execute(client: KeyValueClient, input: Input): Promise<Outcome> {
    if (input.kind === "get") {
      try {
        const entry = await client.get(input.key as string);
        return { kind: "answer", output: entry === null ? null : Buffer.from(entry.value).toString() };
      } catch (error) {
        if (codeOf(error) === "QUERY") return { kind: "did not happen" };
        throw error;
      }
    }
    return this.#write(client, operationOf(input), (answer) => outputOf(input, answer));
  }

  /** Executes a write and records its revision, so that the final check can detect a reused revision. */
  async #write(
    client: KeyValueClient,
    operation: KeyValueOperation,
    read: (answer: KeyValueAnswer) => { readonly output: boolean | undefined; readonly wrote: boolean },
  ): Promise<Outcome> {
    try {
      const answer = await client.connection.execute(operation);
      const { output, wrote } = read(answer);
      if (wrote) this.revisions.set(answer.revision, (this.revisions.get(answer.revision) ?? 0) + 1);
      return { kind: "answer", output };
    } catch (error) {
      if (codeOf(error) !== "COMMAND") throw error;
      const { happened } = error as CommandError;
      if (happened === "no") return { kind: "did not happen" };
      this.unknownWrites++;
      return happened === "yes" ? { kind: "answer", output: undefined } : { kind: "unknown" };
    }
  }

  /** Writes the caller's journal key, which is never deleted, and reads it back. */
  async #writeJournal(client: KeyValueClient, journal: Journal, number: number): Promise<boolean> {
    const { key } = journal;
    const value = String(number);
    const outcome = await this.#recorder.record({ kind: "put", key, value }, () =>
      this.#write(client, { kind: "put", key: toBytes(key), value: toBytes(value) }, () => ({
        output: undefined,
        wrote: true,
      })),
    );
    if (outcome.kind === "unknown") journal.unknown++;
    else if (outcome.kind === "answer") journal.acknowledged++;
    if (journal.acknowledged === 0) return false;
    const read = await this.#recorder.record({ kind: "get", key }, () => this.#execute(client, { kind: "get", key }));
    if (read.kind === "answer" && read.output === null) this.emptyReads.push(key);
    return read.kind === "answer";
  }
}

const operationOf = (input: Exclude<Input, { readonly kind: "get" }>): KeyValueOperation => {
  const key = toBytes(input.key as string);
  if (input.kind === "delete") return { kind: "delete", key };
  if (input.kind === "append") throw new Error("the store cannot append");
  const put: KeyValueOperation = { kind: "put", key, value: toBytes(input.value) };
  if (input.kind === "put") return put;
  const { expected } = input;
  return {
    kind: "transaction",
    compare: [
      expected === null
        ? { key, relation: "=", target: "version", value: 0 }
        : { key, relation: "=", target: "value", value: toBytes(expected) },
    ],
    success: [put],
    failure: [],
  };
};

const outputOf = (
  { kind }: Input,
  answer: KeyValueAnswer,
): { readonly output: boolean | undefined; readonly wrote: boolean } => {
  if (answer.kind === "refused") throw new Error(`the store refused a ${kind}: ${answer.why}`);
  const { response } = answer;
  if (response.kind === "delete") return { output: response.deleted > 0, wrote: response.deleted > 0 };
  if (response.kind === "transaction") return { output: response.succeeded, wrote: response.succeeded };
  return { output: undefined, wrote: true };
};
