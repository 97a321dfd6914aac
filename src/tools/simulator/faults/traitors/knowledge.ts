import { equal, hashPlain, type NodeId, type Signed } from "../../../../model/index.ts";
import { kindOf } from "../../harsh/message-kind.ts";
import { signSymbolically, verifySymbolically, type Word } from "../adversary.ts";
import { childrenOf, type Fields, isRecord, isSigned, type Part, rootOf, shapeOf } from "./message-parts.ts";

/**
 * The number of values kept of each sort. The first `firstKept` are never evicted, because old values make good lies.
 */
const valuesMax = 24;
const firstKept = 4;
/**
 * The maximum number of sorts. A limit is needed because a record that is used as a dictionary has a new shape for each
 * set of keys.
 */
const sortsMax = 512;
const signedBodiesMax = 1_024;
const proofForged = new Uint8Array([]);

/** The distinct values of each sort, oldest first. */
class Samples<Sort, T> {
  readonly #sorts = new Map<Sort, { readonly hashes: number[]; readonly values: T[] }>();

  get sorts(): readonly Sort[] {
    return [...this.#sorts.keys()];
  }

  of(sort: Sort): readonly T[] {
    return this.#sorts.get(sort)?.values ?? [];
  }

  /** Returns whether the value is new. */
  add(sort: Sort, hash: number, value: T): boolean {
    const known = this.#sorts.get(sort) ?? { hashes: [], values: [] };
    if (known.hashes.includes(hash)) return false;
    if (this.#sorts.size < sortsMax) this.#sorts.set(sort, known);
    known.hashes.push(hash);
    known.values.push(value);
    if (known.values.length <= valuesMax) return true;
    known.hashes.splice(firstKept, 1);
    known.values.splice(firstKept, 1);
    return true;
  }
}

const sortOf = ({ name, value }: Pick<Part, "name" | "value">): string =>
  isRecord(value) ? shapeOf(value) : `${name}: ${shapeOf(value)}`;

/**
 * The messages that the colluding traitors have received and sent, in bounded memory, and the signatures that they can
 * produce. Only `sign` creates a valid signature, and only if the traitors hold the key or have seen that very
 * signature (Dolev and Yao 1983).
 */
export class Knowledge {
  /** The identities whose keys the traitors hold. */
  readonly keys: readonly NodeId[];
  readonly #messages = new Samples<number, Word>();
  readonly #parts = new Samples<string, unknown>();
  /** The signatures that the traitors have seen, by the hash of the signed body, oldest first. */
  readonly #signatures = new Map<number, Signed<unknown>[]>();

  constructor(keys: readonly NodeId[]) {
    this.keys = keys;
  }

  learn({ channel, keys, body }: Word): void {
    const word = { channel, keys, body };
    const isNew = this.#messages.add(kindOf(word), hashPlain(0, body), word);
    if (isNew) this.#learnPart(rootOf(body));
  }

  get kinds(): readonly number[] {
    return this.#messages.sorts;
  }

  messagesOf(kind: number): readonly Word[] {
    return this.#messages.of(kind);
  }

  /** The known values that could take the place of a part. */
  alternativesTo(part: Pick<Part, "name" | "value">): readonly unknown[] {
    return this.#parts.of(sortOf(part));
  }

  /** The known items of lists with this name. */
  itemsOf(list: string): readonly unknown[] {
    return this.#parts.of(`${list}[]`);
  }

  /** The known strings of all fields. */
  get texts(): readonly unknown[] {
    return this.#parts.of("text");
  }

  /** The signatures of other processes that are known for this body. */
  signaturesOf(body: unknown): readonly Signed<unknown>[] {
    return (this.#signatures.get(hashPlain(0, body)) ?? []).filter((known) => equal(known.body, body));
  }

  /** A valid signature, or undefined if the traitors cannot obtain it. */
  sign(signer: NodeId, body: unknown): Signed<unknown> | undefined {
    if (this.keys.includes(signer)) return signSymbolically(signer, body);
    return this.signaturesOf(body).find((known) => known.signer === signer);
  }

  #learnPart(part: Part): void {
    const { name, value } = part;
    if (name === "kind") return;
    const hash = hashPlain(0, value);
    if (name.endsWith("[]")) this.#parts.add(name, hash, value);
    if (typeof value === "string") this.#parts.add("text", hash, value);
    const isNew = this.#parts.add(sortOf(part), hash, value);
    if (!isNew) return;
    if (isSigned(value) && verifySymbolically(value)) this.#learnSignature(value);
    for (const child of childrenOf(part)) this.#learnPart(child);
  }

  #learnSignature(signed: Signed<unknown>): void {
    if (this.sign(signed.signer, signed.body) !== undefined) return;
    const hash = hashPlain(0, signed.body);
    this.#signatures.set(hash, [...(this.#signatures.get(hash) ?? []), signed]);
    if (this.#signatures.size > signedBodiesMax) this.#signatures.delete(this.#signatures.keys().next().value!);
  }
}

/** A copy of a signed record whose signature does not verify. */
export const forged = (signed: Fields): Fields => ({ ...signed, proof: proofForged });
