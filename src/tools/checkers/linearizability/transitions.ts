import { isMap, isSet } from "../../../model/plain/realm.ts";
import { equalContent, hashContent } from "../content-equality.ts";
import { Deadline } from "../deadline.ts";
import { illegal, type Specification, SpecificationError } from "../specifications/specification.ts";

/**
 * Each call to the specification's `step` costs this many `Deadline` ticks, plus an amount for the size of the state.
 */
const ticksPerStep = 16;

/** Estimated bytes per value in an `Interner`, including its entries in `#values` and `#hashes`. */
const bytesPerValue = 100;

/** Estimated memory per item of a list, set or map. */
const bytesPerItem = 32;
/** The size of a collection is extrapolated from this many of its items. */
const sampleSize = 8;

/** Estimates the number of items in a value, as a measure of the cost of copying or comparing it. */
export const estimateSize = (value: unknown, depth = 3): number => {
  if (typeof value === "string") return value.length >> 4;
  if (typeof value !== "object" || value === null || depth === 0) return 0;
  const isCounted = isMap(value) || isSet(value);
  const items = isCounted ? value : Array.isArray(value) ? value : Object.values(value);
  const size = isCounted ? value.size : (items as readonly unknown[]).length;
  let sampled = 0;
  let nestedSize = 0;
  for (const item of items) {
    if (sampled === sampleSize) break;
    sampled++;
    nestedSize += estimateSize(item, depth - 1);
  }
  return size + (sampled === 0 ? 0 : Math.round((nestedSize / sampled) * size));
};

/** Assigns consecutive integer ids to values. Values with equal content get the same id. */
export class Interner<Value> {
  readonly #values: Value[] = [];
  readonly #hashes: number[] = [];
  // The table starts small (64 bytes), because the exhaustive search runs a great many checks on tiny histories.
  #slots = new Int32Array(16);
  #items = 0;

  idOf(value: Value): number {
    const hash = hashContent(value);
    const mask = this.#slots.length - 1;
    let slot = hash & mask;
    for (let id = this.#slots[slot]! - 1; id >= 0; id = this.#slots[slot]! - 1) {
      if (this.#hashes[id] === hash && equalContent(this.#values[id], value)) return id;
      slot = (slot + 1) & mask;
    }
    const fresh = this.#values.length;
    this.#slots[slot] = fresh + 1;
    this.#values.push(value);
    this.#hashes.push(hash);
    this.#items += estimateSize(value);
    if (this.#values.length * 2 > mask) this.#grow();
    return fresh;
  }

  valueOf(id: number): Value {
    return this.#values[id] as Value;
  }

  get size(): number {
    return this.#values.length;
  }

  /** Estimated memory use. Data shared between values is counted repeatedly. */
  get bytes(): number {
    return this.#slots.byteLength + this.#values.length * bytesPerValue + this.#items * bytesPerItem;
  }

  #grow(): void {
    const slots = new Int32Array(this.#slots.length * 2);
    const mask = slots.length - 1;
    for (let id = 0; id < this.#hashes.length; id++) {
      let slot = this.#hashes[id]! & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = id + 1;
    }
    this.#slots = slots;
  }
}

/** An operation without its process and times. Operations with the same action have the same effect. */
export interface Action<Input, Output> {
  readonly input: Input;
  readonly output: Output | undefined;
}

/** The result of an illegal action. */
export const noState = -1;

/** An open-addressing hash table from pairs of integers to integers. */
class PairTable {
  #cells = new Int32Array(3 * 4).fill(-1);
  #size = 0;

  /** The offset of the cell that holds a pair, or of the free cell where it would be inserted. */
  #placeOf(cells: Int32Array, first: number, second: number): number {
    const mask = cells.length / 3 - 1;
    let hash = Math.imul(Math.imul(first, 0x9e3779b1) ^ second, 0x85ebca6b);
    hash ^= hash >>> 15;
    for (let at = hash & mask; ; at = (at + 1) & mask) {
      const place = 3 * at;
      if (cells[place] === -1 || (cells[place] === first && cells[place + 1] === second)) return place;
    }
  }

  get bytes(): number {
    return this.#cells.byteLength;
  }

  get(first: number, second: number): number | undefined {
    const place = this.#placeOf(this.#cells, first, second);
    return this.#cells[place] === -1 ? undefined : this.#cells[place + 2];
  }

  set(first: number, second: number, value: number): void {
    this.#put(this.#cells, first, second, value);
    this.#size++;
    if (this.#size * 6 > this.#cells.length) this.#grow();
  }

  #put(cells: Int32Array, first: number, second: number, value: number): void {
    const place = this.#placeOf(cells, first, second);
    cells[place] = first;
    cells[place + 1] = second;
    cells[place + 2] = value;
  }

  #grow(): void {
    const cells = new Int32Array(this.#cells.length * 2).fill(-1);
    for (let place = 0; place < this.#cells.length; place += 3) {
      if (this.#cells[place] !== -1) {
        this.#put(cells, this.#cells[place]!, this.#cells[place + 1]!, this.#cells[place + 2]!);
      }
    }
    this.#cells = cells;
  }
}

/**
 * A memoized specification. States and actions are interned as integers, and `step` is called at most once per (state,
 * action) pair, so the searches work on integers only.
 */
export class Transitions<State, Input, Output> {
  readonly #specification: Specification<State, Input, Output>;
  readonly #states = new Interner<State>();
  readonly #actions = new Interner<Action<Input, Output>>();
  readonly #readOnly: boolean[] = [];
  readonly #selective: boolean[] = [];
  readonly #next = new PairTable();
  readonly #deadline: Deadline;

  /**
   * @param deadline Checked as `step` is called, because with large states even a few search steps can take minutes.
   */
  constructor(specification: Specification<State, Input, Output>, deadline: Deadline = new Deadline()) {
    this.#specification = specification;
    this.#deadline = deadline;
  }

  /** Estimated memory use. */
  get bytes(): number {
    return this.#states.bytes + this.#actions.bytes + this.#next.bytes;
  }

  stateOf(state: State): number {
    return this.#states.idOf(state);
  }

  state(id: number): State {
    return this.#states.valueOf(id);
  }

  actionOf(input: Input, output: Output | undefined): number {
    const id = this.#actions.idOf({ input, output });
    if (id === this.#readOnly.length) this.#readOnly.push(this.#specification.readOnly?.(input, output) ?? false);
    return id;
  }

  /** Whether the specification declares the action read-only. */
  readOnly(action: number): boolean {
    return this.#readOnly[action]!;
  }

  /** Whether `next` has found the action illegal in at least one state so far. */
  isSelective(action: number): boolean {
    return this.#selective[action] === true;
  }

  /** The state after an action, or `noState`. Throws `SpecificationError` when a read-only action changes a state. */
  next(state: number, action: number): number {
    return this.#next.get(state, action) ?? this.#compute(state, action);
  }

  #compute(state: number, action: number): number {
    const { input, output } = this.#actions.valueOf(action);
    const before = this.#states.valueOf(state);
    this.#deadline.spend(ticksPerStep + estimateSize(before));
    this.#deadline.needs(this.bytes);
    const after = this.#specification.step(before, input, output);
    const next = after === illegal ? noState : this.#states.idOf(after);
    if (next !== noState && next !== state && this.#readOnly[action]) {
      throw new SpecificationError(
        `${this.#specification.name}: a query or another read-only operation changed the state; let it work on a copy, or correct readOnly`,
      );
    }
    if (next === noState) this.#selective[action] = true;
    this.#next.set(state, action, next);
    return next;
  }
}
