import { hashPlain, hashText, hashWord } from "../../../model/index.ts";
import { prototypeOf } from "../../../model/plain/realm.ts";

/** Type tags mixed into the hash. END distinguishes an object from a longer one with the same first fields. */
const OBJECT = 0x3f84_d5b5;
const ARRAY = 0x4c1b_6e21;
const INTEGER = 0x1d2c_9a47;
const END = 0x07f8_09db;

const keyHashes = new Map<string, number>();

/** Hashes a field name. Protocols have few distinct names, so all of them are cached. */
const keyHash = (key: string): number => {
  let hash = keyHashes.get(key);
  if (hash === undefined) {
    hash = hashText(0, key);
    keyHashes.set(key, hash);
  }
  return hash;
};

/** Size of the field cache; a power of two. */
const slotCount = 128;
/** The slot passed for array elements, which have no field name. */
const noSlot = slotCount;
/** Slot offset for the fields of array elements, so that they do not evict the fields that follow the array. */
const elementSlotOffset = 32;
/** Objects nested at least this deep are not memoized. */
const memoDepthMax = 2;
/** Slot offset per character of a `kind`, so that different message kinds mostly use different slots. */
const kindSlotStride = 5;

type Fields = { readonly [key: string]: unknown };

/**
 * Mixes message bodies, disk writes and states into the rolling hash of a run.
 *
 * Two caches make this fast. First, messages of one kind have the same fields in the same order, so the hash of a field
 * name is cached in a slot chosen by the field's position. Second, a broadcast wraps one payload in a new envelope for
 * each receiver, so the most recent object at each of the two outer nesting levels is memoized by identity. That is
 * safe because sent values must not be mutated, and `forget` clears the memo before every step.
 */
export class BodyHash {
  /**
   * `#outerMemo` is the last object that was hashed directly inside an envelope. `#innerMemo` is the last object
   * one level deeper.
   */
  #outerMemo: object | null = null;
  #outerMemoHash = 0;
  #innerMemo: object | null = null;
  #innerMemoHash = 0;
  /** By slot: the field name seen last, and its hash. */
  readonly #names: string[] = new Array<string>(slotCount).fill("");
  readonly #nameHashes: number[] = new Array<number>(slotCount).fill(keyHash(""));
  /** By slot: whether the field has few distinct string values (`kind`, `path`, `name`), which are worth caching. */
  readonly #cachesText: boolean[] = new Array<boolean>(slotCount + 1).fill(false);
  /** By slot: the last string value of such a field, and its hash. */
  readonly #texts: string[] = new Array<string>(slotCount).fill("");
  readonly #textHashes: number[] = new Array<number>(slotCount).fill(hashText(0, ""));
  #slot = 0;

  /** Clears the memoized objects, which the next step may mutate. */
  forget(): void {
    this.#outerMemo = null;
    this.#innerMemo = null;
  }

  /** Mixes a message body into `hash`. Throws, like `hashPlain`, if the body is not plain data. */
  mix(hash: number, body: unknown): number {
    if (typeof body !== "object" || body === null) return hashPlain(hash, body);
    this.#slot = 0;
    try {
      return this.#container(hash, body, 0);
    } catch {
      // Hash it again with `hashPlain`, whose error names the offending field.
      return hashPlain(hash, body);
    }
  }

  /** Mixes in a state or an argument list, without memoizing. `shape` selects the first slot of the field cache. */
  mixUnmemoized(hash: number, value: object, shape: number): number {
    this.#slot = shape & (slotCount - 1);
    try {
      return this.#container(hash, value, memoDepthMax);
    } catch {
      return hashPlain(hash, value);
    }
  }

  #container(hash: number, value: object, depth: number): number {
    // Fast path for arrays: `Object.getPrototypeOf` calls into the engine's runtime.
    if (Array.isArray(value) && value.constructor === Array) return this.#array(hash, value, depth);
    const own: unknown = Object.getPrototypeOf(value);
    // Objects without a prototype must go to `hashPlain`. Hashing them here would change the hashes of recorded runs.
    const prototype = own === Object.prototype || own === null ? own : prototypeOf(value);
    if (prototype === Object.prototype) return this.#object(hash, value as Fields, depth);
    if (prototype === Array.prototype) return this.#array(hash, value as readonly unknown[], depth);
    return hashPlain(hash, value);
  }

  #object(hash: number, value: Fields, depth: number): number {
    let mixed = hash ^ OBJECT;
    for (const key in value) {
      const at = this.#slot++ & (slotCount - 1);
      if (this.#names[at] !== key) {
        this.#names[at] = key;
        this.#nameHashes[at] = keyHash(key);
        this.#cachesText[at] = key === "kind" || key === "path" || key === "name";
      }
      const part = value[key];
      mixed = this.#value(hashWord(mixed, this.#nameHashes[at]!), part, depth, at);
      if (key === "kind" && typeof part === "string") this.#slot += kindSlotStride * part.length;
    }
    return hashWord(mixed, END);
  }

  #array(hash: number, value: readonly unknown[], depth: number): number {
    const { length } = value;
    let mixed = hashWord(hash ^ ARRAY, length);
    // Array elements usually have the same fields, so they all use the same slots.
    const firstSlot = this.#slot;
    for (let index = 0; index < length; index++) {
      this.#slot = firstSlot + elementSlotOffset;
      mixed = this.#value(mixed, value[index], depth, noSlot);
    }
    this.#slot = firstSlot;
    return mixed;
  }

  #value(hash: number, value: unknown, depth: number, at: number): number {
    if (typeof value === "number")
      return (value | 0) === value ? hashWord(hash ^ INTEGER, value) : hashPlain(hash, value);
    if (typeof value === "string")
      return this.#cachesText[at] ? hashWord(hash, this.#cachedTextHash(value, at)) : hashText(hash, value);
    if (typeof value !== "object" || value === null) return hashPlain(hash, value);
    return depth >= memoDepthMax
      ? this.#container(hash, value, depth + 1)
      : hashWord(hash, this.#memoizedHash(value, depth));
  }

  #cachedTextHash(text: string, at: number): number {
    if (this.#texts[at] !== text) {
      this.#texts[at] = text;
      this.#textHashes[at] = hashText(0, text);
    }
    return this.#textHashes[at]!;
  }

  #memoizedHash(value: object, depth: number): number {
    if (value === (depth === 0 ? this.#outerMemo : this.#innerMemo))
      return depth === 0 ? this.#outerMemoHash : this.#innerMemoHash;
    const hash = this.#container(0, value, depth + 1);
    if (depth === 0) {
      this.#outerMemo = value;
      this.#outerMemoHash = hash;
    } else {
      this.#innerMemo = value;
      this.#innerMemoHash = hash;
    }
    return hash;
  }
}
