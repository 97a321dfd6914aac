import { type ChannelTable, following, type NodeId } from "../../../model/index.ts";
import { isMap, isSet, isUint8Array } from "../../../model/plain/realm.ts";
import { Adversary, type Setup, type Word, wordsOf } from "../../simulator/index.ts";
import type { Atoms } from "../states/atoms.ts";
import type { CarriedMessage } from "../states/node-image.ts";
import type { LocalTransitions } from "../steps/local-transitions.ts";

/** A message that a traitor or the network can inject. */
export interface Injection {
  readonly message: number;
  /** True if the network forges it, false if a traitor sends it. */
  readonly isForged: boolean;
}

/** The tables and the scenario from which injected messages are built. */
export interface InjectorInput {
  readonly atoms: Atoms;
  readonly local: LocalTransitions;
  readonly channels: ChannelTable;
  readonly setup: Setup;
  /** Whether the network may forge messages with any sender. */
  readonly forges: boolean;
}

const holdsProof = (value: unknown): boolean => {
  if (typeof value !== "object" || value === null || isUint8Array(value)) return false;
  if (!Array.isArray(value) && "proof" in value && "signer" in value) return true;
  const parts = isMap(value) || isSet(value) ? [...value.values()] : Object.values(value);
  return parts.some(holdsProof);
};

/**
 * Generates the messages of traitors and of a forging network. A traitor may send any message of the scenario's
 * vocabulary to any correct process at any time. It cannot forge signatures, but it may replay the signatures that it
 * has received. The traitor needs no state to remember them: messages to a traitor are never removed from the network,
 * so those messages represent its knowledge. If the scenario has no vocabulary, only messages that were seen are
 * replayed.
 *
 * Source: Dolev, Yao 1983; Lamport, Shostak, Pease 1982, on what a traitor may do.
 */
export class MessageInjector {
  readonly #in: InjectorInput;
  readonly #words: readonly Word[];
  /** Whether the injectable messages depend on the messages that were seen. */
  readonly learn: boolean;
  /** By entry of the vocabulary: the messages that were made of it so far. */
  readonly byEntry: readonly Set<number>[];
  /** By word: the index of its entry. */
  readonly #entries: readonly number[];
  readonly #injections = new Map<string, readonly Injection[]>();

  constructor(input: InjectorInput) {
    this.#in = input;
    const { setup, channels } = input;
    const words = (setup.vocabulary ?? []).map((entry) => wordsOf({ ...setup, vocabulary: [entry] }, channels));
    this.#words = words.flat();
    this.#entries = words.flatMap((ofEntry, at) => ofEntry.map(() => at));
    this.byEntry = words.map(() => new Set());
    this.learn = this.#words.length === 0 || this.#words.some(({ body }) => holdsProof(body));
  }

  /** Whether the injectable messages are fixed and cannot equal a message of a correct process. */
  get isPredictable(): boolean {
    return !(this.learn || this.#in.forges);
  }

  /** The messages that can be injected, given the `count` network items that start at `items[from]`. */
  injectionsIn(traitors: readonly NodeId[], items: Int32Array, from: number, count: number): readonly Injection[] {
    const seen = this.learn ? this.#seen(traitors, items, from, count) : [];
    const key = `${traitors.join()}/${seen.join()}`;
    const known = this.#injections.get(key);
    if (known !== undefined) return known;
    const injections = this.#injectionsOf(traitors, seen);
    this.#injections.set(key, injections);
    return injections;
  }

  /** The messages that the adversary can read: all of them if the network forges, else those addressed to traitors. */
  #seen(traitors: readonly NodeId[], items: Int32Array, from: number, count: number): readonly number[] {
    const { local, forges } = this.#in;
    const seen = Array.from(items.subarray(from, from + count));
    return forges ? seen : seen.filter((message) => traitors.includes(local.receiver.at(message) - 1));
  }

  #injectionsOf(traitors: readonly NodeId[], seen: readonly number[]): readonly Injection[] {
    const { atoms, local, setup, forges } = this.#in;
    const adversary = new Adversary(following([]), new Set(traitors), this.#words);
    for (const message of seen) adversary.sees(atoms.valueOf(message) as CarriedMessage);
    const { words } = adversary;
    const honest = setup.processes.map((_, node) => node).filter((node) => !traitors.includes(node));
    const inject = (sender: NodeId, to: NodeId, isForged: boolean): readonly Injection[] =>
      words.map(({ channel, keys, body }, at) => {
        const message = local.messageOf({ from: sender, to, channel, keys, body });
        if (at < this.#entries.length) this.byEntry[this.#entries[at]!]!.add(message);
        return { message, isForged };
      });
    const fromTraitors = traitors.flatMap((traitor) => honest.flatMap((to) => inject(traitor, to, false)));
    const forged = forges
      ? honest.flatMap((to) =>
          setup.processes.flatMap((_, sender) => (traitors.includes(sender) ? [] : inject(sender, to, true))),
        )
      : [];
    return [...fromTraitors, ...forged];
  }
}
