import type { Client } from "../client.ts";
import type { Draws } from "../draws.ts";
import { fromBigInt, isInteger, toBigInt } from "../exact-json.ts";
import { anInteger, listOf, mapOf } from "../reply-shapes.ts";
import type { Scheduler } from "../scheduler.ts";
import type { TestSettings } from "../settings.ts";
import { ActiveKeys } from "./active-keys.ts";
import type { Call, MakeWorkload, Perform, Workload } from "./workload.ts";

const assignShare = 1 / 64;
/** The share of assignments that also subscribe to every log with records that no poll has shown yet. */
const catchUpShare = 1 / 3;
const finalPollsMs = 10_000;
const finalPollPauseMs = 200;

type Offsets = Map<string, bigint>;
type Polled = { readonly [key: string]: readonly (readonly [unknown, unknown])[] | null };

const isRecord = (value: unknown): boolean => Array.isArray(value) && value.length === 2 && isInteger(value[0]);
const polledShape = mapOf("an object with a list of [offset, message] for each key", listOf("", isRecord));
const committedShape = mapOf("an object with an integer for each key", anInteger);

const toFields = (offsets: Offsets): object =>
  Object.fromEntries([...offsets].map(([key, offset]) => [key, fromBigInt(offset)]));

const raise = (offsets: Offsets, key: string, offset: bigint): void => {
  if (offset >= (offsets.get(key) ?? offset)) offsets.set(key, offset);
};

/** Clients that send to logs, and poll them from their own positions. */
class Kafka implements Workload {
  readonly #draws: Draws;
  readonly #keys: ActiveKeys;
  /** For each client, the offset from which it polls each of its logs. */
  readonly #positions = new Map<Client, Offsets>();
  /** The highest offset of each log that a send returned, and that any poll showed. */
  readonly #sent: Offsets = new Map();
  readonly #polled: Offsets = new Map();
  #calls = 0;

  constructor(settings: TestSettings, draws: Draws) {
    this.#draws = draws;
    this.#keys = new ActiveKeys(settings, draws);
  }

  next(): Call {
    this.#calls++;
    // Assign more often at the start, or a short run would probably poll no log at all.
    if (this.#draws.chance(this.#calls <= 64 ? 1 / 4 : assignShare)) {
      const key = `${this.#keys.read()}`;
      const unseen = this.#draws.chance(catchUpShare) ? this.#behind(this.#polled) : [];
      return this.#assign([...new Set([key, ...unseen])], false);
    }
    return this.#draws.chance(1 / 2) ? this.#send() : this.#poll(new Map());
  }

  /**
   * Reads every log from its beginning. After a failure, it reads only the logs with records that no client has seen.
   */
  async finish(perform: Perform, scheduler: Scheduler): Promise<void> {
    const until = scheduler.now + finalPollsMs;
    const seen: Offsets = new Map();
    let keys = [...this.#sent.keys()];
    let isAssigned = false;
    while (scheduler.now < until && keys.some((key) => this.#isBehind(seen, key))) {
      const before = String([...seen.values()]);
      isAssigned = isAssigned || (await perform(this.#assign(keys, true)));
      isAssigned = isAssigned && (await perform(this.#poll(seen)));
      if (!isAssigned) keys = this.#behind(this.#polled);
      // Pause only if the poll showed nothing new, since a node may return only a few records for each poll.
      if (String([...seen.values()]) === before) await scheduler.sleep(finalPollPauseMs);
    }
  }

  #isBehind(seen: Offsets, key: string): boolean {
    return !seen.has(key) || seen.get(key)! < this.#sent.get(key)!;
  }

  #behind(seen: Offsets): string[] {
    return [...this.#sent.keys()].filter((key) => this.#isBehind(seen, key));
  }

  #send(): Call {
    const [number, msg] = this.#keys.write();
    const key = `${number}`;
    const perform = async (client: Client): Promise<unknown> => {
      const { offset } = await client.request({ body: { type: "send", key, msg }, reply: { offset: anInteger } });
      raise(this.#sent, key, toBigInt(offset));
      return [["send", key, [offset, msg]]];
    };
    return { f: "send", value: [["send", key, msg]], perform };
  }

  /**
   * Assigns logs to a client. As in Maelstrom, the client asks for the committed offsets, but then keeps its position
   * or starts at 0.
   */
  #assign(keys: readonly string[], rewinds: boolean): Call {
    const perform = async (client: Client): Promise<unknown> => {
      if (!rewinds)
        await client.request({ body: { type: "list_committed_offsets", keys }, reply: { offsets: committedShape } });
      const before = rewinds ? undefined : this.#positions.get(client);
      this.#positions.set(client, new Map(keys.map((key) => [key, before?.get(key) ?? 0n])));
      return keys;
    };
    return { f: "assign", value: keys, ...(rewinds ? { rewinds } : {}), perform };
  }

  /** Polls, commits what it received, and notes that in `seen`. */
  #poll(seen: Offsets): Call {
    const perform = async (client: Client): Promise<unknown> => {
      const positions = this.#positions.getOrInsertComputed(client, () => new Map());
      const body = { type: "poll", offsets: toFields(positions) };
      const { msgs } = await client.request({ body, reply: { msgs: polledShape } });
      const highest: Offsets = new Map();
      for (const [key, records] of Object.entries(msgs as Polled))
        for (const [offset] of records ?? []) raise(highest, key, toBigInt(offset));
      if (highest.size > 0)
        await client.request({ body: { type: "commit_offsets", offsets: toFields(highest) }, reply: {} });
      for (const [key, offset] of highest) {
        raise(positions, key, offset + 1n);
        raise(this.#polled, key, offset);
        raise(seen, key, offset);
      }
      return [["poll", msgs]];
    };
    const valueAt = (client: Client): unknown => [["poll", toFields(this.#positions.get(client) ?? new Map())]];
    return { f: "poll", value: [["poll"]], valueAt, perform };
  }
}

export const kafka: MakeWorkload = (settings, draws) => new Kafka(settings, draws);
