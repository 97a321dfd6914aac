import {
  type ChannelTable,
  type Choices,
  clone,
  encode,
  hashPlain,
  type NodeId,
  type Signed,
  toHex,
} from "../../../model/index.ts";
import { isMap, isSet, isUint8Array } from "../../../model/plain/realm.ts";
import type { Setup } from "../scenario/scenario.ts";
import type { Behaviour } from "./fault.ts";
import { mapSignatures } from "./traitors/message-parts.ts";

/** Symbolic proofs: a valid one has one byte, a forged one is empty. */
const proofValid: Uint8Array = new Uint8Array([1]);
const proofForged: Uint8Array = new Uint8Array([]);

/** Creates a symbolic signature. It uses no cryptography: the simulator ensures that the adversary cannot forge one. */
export const signSymbolically = (signer: NodeId, body: unknown): Signed<unknown> => ({
  signer,
  body,
  proof: proofValid,
});

/** Checks a symbolic signature; a forged one has an empty proof. The function is pure, so searches may memoize it. */
export const verifySymbolically = (signed: Signed<unknown>): boolean =>
  typeof signed === "object" &&
  signed !== null &&
  typeof signed.signer === "number" &&
  isUint8Array(signed.proof) &&
  signed.proof.length === 1;

const isSigned = (value: object): value is Signed<unknown> => "signer" in value && "body" in value && "proof" in value;

const keyOf = (value: unknown): string => {
  const bytes = encode(value);
  return `${bytes.length}/${toHex(hashPlain(17, value))}/${String.fromCharCode(...bytes.slice(0, 256))}`;
};

/** A message without its sender and receiver. */
export interface Word {
  readonly channel: number;
  readonly keys: readonly number[] | null;
  readonly body: unknown;
}

type Vocabulary = NonNullable<Setup["vocabulary"]>;

const completed = new WeakMap<Vocabulary, Vocabulary>();

/** Gives each signature a proof, which is invalid until the adversary can obtain it. Every run needs the result. */
const withProofs = (vocabulary: Vocabulary): Vocabulary => {
  const sign = (signer: NodeId, body: unknown): Signed<unknown> => ({ signer, body, proof: proofForged });
  return completed.getOrInsertComputed(vocabulary, () =>
    vocabulary.map((entry) => ({ ...entry, body: mapSignatures(entry.body, sign) })),
  );
};

/** The messages of a scenario's vocabulary. An entry without a channel yields one message for every channel. */
export const wordsOf = ({ vocabulary = [] }: Setup, channels: ChannelTable): readonly Word[] =>
  withProofs(vocabulary).flatMap(({ channel, body }) =>
    (channel === undefined ? channels.names : [channel]).map((name) => ({
      channel: channels.numberOf(name),
      keys: null,
      body,
    })),
  );

/**
 * Chooses the messages of Byzantine nodes and of a Byzantine network, which all collude.
 *
 * The adversary follows Dolev and Yao (1983). It remembers the messages, field values and signatures that it has
 * observed. It can replay a message, replace a field with another value seen at the same path, and sign as any
 * Byzantine node. Before a message is sent, every signature that the adversary could not have obtained is made invalid.
 * If the scenario has a vocabulary, replayed messages are taken from it instead of from the observed ones.
 */
export class Adversary {
  readonly #choices: Choices;
  readonly #byzantine: ReadonlySet<NodeId>;
  readonly #messages: Word[];
  readonly #vocabularySize: number;
  readonly #known = new Set<string>();
  readonly #signatures = new Set<string>();
  readonly #values = new Map<string, unknown[]>();
  readonly #counts = new Map<number, number>();

  constructor(choices: Choices, traitors: ReadonlySet<NodeId>, vocabulary: readonly Word[]) {
    this.#choices = choices;
    this.#byzantine = traitors;
    this.#messages = [...vocabulary];
    this.#vocabularySize = vocabulary.length;
    for (const { body } of vocabulary) this.#learnValues(body, "");
  }

  /** Learns a message that a Byzantine node or the network observed. */
  sees({ channel, keys, body }: Word): void {
    const key = `${channel}/${keyOf(body)}`;
    const isFull = this.#messages.length > 256;
    if (this.#known.has(key) || (isFull && this.#vocabularySize === 0)) return;
    this.#known.add(key);
    // The entries of a vocabulary of any size need their signatures.
    this.#learnSignatures(body);
    if (isFull) return;
    this.#learnValues(body, "");
    if (this.#vocabularySize === 0) this.#messages.push({ channel, keys, body });
  }

  /** The messages that a Byzantine node sends to `to` in one step, given those that its protocol produced (`own`). */
  says(traitor: NodeId, behaviour: Behaviour, to: NodeId, own: readonly Word[]): readonly Word[] {
    if (behaviour === "silent") return this.#choose(traitor, 2) === 0 ? own : [];
    if (behaviour === "replay")
      return this.#choose(traitor, 2) === 0 ? own : [...own, ...this.#pickKnown(traitor, (word) => word)];
    if (behaviour === "arbitrary") return this.#arbitrary(traitor, own);
    // `equivocate` always lies to the same random subset of receivers; `forge` decides anew at each step.
    const lies =
      behaviour === "equivocate" ? this.#choices.below("face", traitor, to, 2) === 1 : this.#choose(traitor, 2) === 1;
    return lies ? own.map((word) => this.#mutate(traitor, word)) : own;
  }

  /** The messages that the adversary can send: the scenario's vocabulary, or else those it has observed. */
  get words(): readonly Word[] {
    return this.#messages.map((word) => ({ ...word, body: this.#fixProofs(clone(word.body)) }));
  }

  /** A message forged by the network: a known message, possibly with one field changed. Empty if none is known. */
  forges(link: number): readonly Word[] {
    return this.#pickKnown(link, (word) => (this.#choose(link, 2) === 0 ? word : this.#mutate(link, word)));
  }

  /** Copies a value and sets each proof in it: valid if the signer is Byzantine or the signature was observed. */
  #fixProofs(value: unknown): unknown {
    if (typeof value !== "object" || value === null || isUint8Array(value)) return value;
    if (Array.isArray(value)) return value.map((part) => this.#fixProofs(part));
    if (isMap(value)) return new Map([...value].map(([key, part]) => [this.#fixProofs(key), this.#fixProofs(part)]));
    if (isSet(value)) return new Set([...value].map((part) => this.#fixProofs(part)));
    const copy = Object.fromEntries(Object.entries(value).map(([key, part]) => [key, this.#fixProofs(part)]));
    if (!isSigned(copy)) return copy;
    const isObtainable =
      this.#byzantine.has(copy.signer) || this.#signatures.has(keyOf({ signer: copy.signer, body: copy.body }));
    return { ...copy, proof: isObtainable ? proofValid : proofForged };
  }

  /** Keeps, drops or replaces each of the protocol's messages. If there is none, it may send one known message. */
  #arbitrary(traitor: NodeId, own: readonly Word[]): readonly Word[] {
    if (own.length > 0) return own.flatMap((word) => this.#chooseReplacement(traitor, [word], []));
    return this.#chooseReplacement(traitor, []);
  }

  /** Chooses either one of the given message lists or a single known message. */
  #chooseReplacement(traitor: NodeId, ...others: readonly (readonly Word[])[]): readonly Word[] {
    const choice = this.#choose(traitor, others.length + this.#messages.length);
    if (choice < others.length) return others[choice]!;
    const word = this.#messages[choice - others.length]!;
    return [{ ...word, body: this.#fixProofs(clone(word.body)) }];
  }

  #pickKnown(which: number, make: (word: Word) => Word): readonly Word[] {
    if (this.#messages.length === 0) return [];
    const word = make(this.#messages[this.#choose(which, this.#messages.length)]!);
    return [{ ...word, body: this.#fixProofs(clone(word.body)) }];
  }

  /** Replaces one field of a message with another value that was observed at the same path. */
  #mutate(which: number, word: Word): Word {
    const fields: { readonly at: string; readonly others: readonly unknown[] }[] = [];
    walk(word.body, "", (at, value) => {
      const others = (this.#values.get(at) ?? []).filter((other) => other !== value);
      if (others.length > 0) fields.push({ at, others });
    });
    if (fields.length === 0) return word;
    const { at, others } = fields[this.#choose(which, fields.length)]!;
    const other = others[this.#choose(which, others.length)];
    return { ...word, body: this.#fixProofs(replaceAt(clone(word.body), "", at, other)) };
  }

  #choose(which: number, alternatives: number): number {
    const count = this.#counts.get(which) ?? 0;
    this.#counts.set(which, count + 1);
    return this.#choices.below("lie", which, count, alternatives);
  }

  #learnValues(body: unknown, at: string): void {
    walk(body, at, (place, value) => {
      const values = this.#values.get(place);
      if (values === undefined) this.#values.set(place, [value]);
      else if (!values.includes(value) && values.length < 16) values.push(value);
    });
  }

  #learnSignatures(value: unknown): void {
    if (typeof value !== "object" || value === null || isUint8Array(value)) return;
    if (isSigned(value) && verifySymbolically(value))
      this.#signatures.add(keyOf({ signer: value.signer, body: value.body }));
    const parts = isMap(value)
      ? [...value.keys(), ...value.values()]
      : isSet(value)
        ? [...value]
        : Object.values(value);
    for (const part of parts) this.#learnSignatures(part);
  }
}

/** Visits the scalar values of a message with their paths. All elements of an array share one path. */
const walk = (value: unknown, at: string, visit: (at: string, value: unknown) => void): void => {
  if (typeof value !== "object" || value === null || isUint8Array(value)) visit(at, value);
  else if (Array.isArray(value)) for (const part of value) walk(part, `${at}[]`, visit);
  else if (isMap(value)) for (const part of value.values()) walk(part, `${at}[]`, visit);
  else if (!isSet(value))
    // Skip `kind`: it determines the other fields, so changing it would only produce a malformed message.
    for (const [key, part] of Object.entries(value))
      if (key !== "kind" && !(key === "proof" && isSigned(value))) walk(part, `${at}.${key}`, visit);
};

const replaceAt = (value: unknown, here: string, at: string, other: unknown): unknown => {
  if (here === at) return other;
  if (typeof value !== "object" || value === null || isUint8Array(value) || isSet(value)) return value;
  if (Array.isArray(value)) return value.map((part) => replaceAt(part, `${here}[]`, at, other));
  if (isMap(value)) return new Map([...value].map(([key, part]) => [key, replaceAt(part, `${here}[]`, at, other)]));
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, replaceAt(part, `${here}.${key}`, at, other)]),
  );
};
