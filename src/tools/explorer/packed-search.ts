import { UsageError } from "../simulator/index.ts";
import { FingerprintTable } from "./states/fingerprint-table.ts";
import { IntBuffer } from "./states/int-buffer.ts";

/** A transition system whose state fits into 64 bits, for models that are specified as a set of actions. */
export interface PackedSystem {
  readonly name: string;
  /** The initial state, as two 32-bit words. */
  readonly initial: readonly [low: number, high: number];
  /** The maximum number of successors of a state. */
  readonly stepsMax: number;
  /** Writes the successors of a state to the start of `out`, two words each, and returns their number. */
  successors(low: number, high: number, out: Int32Array): number;
  /** What must hold in every state. */
  readonly invariants: readonly PackedInvariant[];
  /**
   * Replaces each of the first `count` states with the canonical representative of its orbit. An orbit is a set of
   * states that differ only by a permutation of interchangeable parts.
   */
  representatives?(states: Int32Array, count: number): void;
  /** The size of a state's orbit. */
  orbitOf?(low: number, high: number): number;
}

/** An invariant of a packed state. */
export interface PackedInvariant {
  readonly id: string;
  readonly text: string;
  /** Whether the invariant holds in the state `(low, high)`. */
  holds(low: number, high: number): boolean;
}

/** The limits of a packed search. */
export interface PackedOptions {
  /** Visit one state per orbit. Default false. */
  readonly symmetry?: boolean;
  readonly statesMax?: number;
  readonly bytesMax?: number;
  /** Returns true when the time is up. The search itself reads no clock. */
  readonly expired?: () => boolean;
  /** Called periodically with the numbers of distinct, generated and unexpanded states. */
  readonly progress?: (distinct: number, generated: number, open: number) => void;
}

/** What a search of a packed system found. */
export interface PackedResult {
  /** The initial state plus one per step taken, including steps to states that were already visited. */
  readonly generated: number;
  readonly distinct: number;
  /** With symmetry, the counts that a search without it would report. */
  readonly standsFor?: { readonly distinct: number; readonly generated: number };
  readonly depth: number;
  readonly complete: boolean;
  /** Why the search is incomplete, or null. */
  readonly cut: "states" | "memory" | "time" | null;
  /** States that were found but not expanded. */
  readonly open: number;
  /** For each violated invariant, the path from the initial state to the first state that violates it. */
  readonly violations: ReadonlyMap<string, readonly (readonly [low: number, high: number])[]>;
  readonly bytes: number;
}

const bytesMaxDefault = 1 << 30;
const expansionsPerCheck = 4_096;
/** Successors are looked up in batches of this size, so that their cache misses overlap. */
const batchSize = 128;
/** Most steps lead to a recently generated state. A filter of 2^16 recent states fits into the CPU cache. */
const recentBits = 16;

/**
 * Searches a packed system breadth-first. Each state is its own 64-bit fingerprint, so there is no hashing of states.
 *
 * @deprecated Write the model as modules, and use `explore`.
 */
export const explorePacked = (system: PackedSystem, options: PackedOptions = {}): PackedResult => {
  if (options.symmetry === true && (system.representatives === undefined || system.orbitOf === undefined))
    throw new UsageError(`${system.name} has no interchangeable parts`);
  return new PackedSearch(system, options).run();
};

class PackedSearch {
  readonly #system: PackedSystem;
  readonly #options: PackedOptions;
  readonly #visited: FingerprintTable;
  /** All states in order of discovery, two words each. The unexpanded tail is the frontier. */
  readonly #states = new IntBuffer(1 << 12);
  readonly #parents = new IntBuffer(1 << 12);
  readonly #violations = new Map<string, readonly (readonly [number, number])[]>();
  readonly #out: Int32Array;
  /** Successors waiting for lookup, three words each: the state, and the index of its parent. */
  readonly #pending: Int32Array;
  #pendingEnd = 0;
  /** A direct-mapped cache of states that are visited or pending, two words each. */
  readonly #recent = new Int32Array(2 << recentBits);
  #generated = 1;
  #expanded = 0;
  #cut: PackedResult["cut"] = null;
  #depth = 0;
  #standsFor = 0;
  #standsForSteps = 1;
  /** Accumulates the prefetched words, so that the compiler cannot remove the reads. */
  #touched = 0;

  constructor(system: PackedSystem, options: PackedOptions) {
    this.#system = system;
    this.#options = options;
    this.#visited = new FingerprintTable(options.bytesMax ?? bytesMaxDefault);
    this.#out = new Int32Array(system.stepsMax * 2);
    this.#pending = new Int32Array(3 * (batchSize + system.stepsMax));
  }

  run(): PackedResult {
    const [low, high] = this.#system.initial;
    for (let at = 0; at < this.#recent.length; at++) this.#recent[at] = at % 2 === 0 ? low : high;
    this.#visited.add(low, high);
    this.#keep(low, high, -1);
    this.#explore();
    return {
      generated: this.#generated,
      distinct: this.#visited.size,
      ...(this.#options.symmetry === true
        ? { standsFor: { distinct: this.#standsFor, generated: this.#standsForSteps } }
        : {}),
      depth: this.#depth,
      complete: this.#cut === null,
      cut: this.#cut,
      open: this.#visited.size - this.#expanded,
      violations: this.#violations,
      bytes: this.#bytes,
    };
  }

  get #bytes(): number {
    return this.#visited.bytes + this.#states.bytes + this.#parents.bytes;
  }

  #explore(): void {
    let levelEnd = 1;
    for (let number = 0; number < this.#parents.length; number++) {
      if (number % expansionsPerCheck === 0) this.#checkLimits();
      if (this.#cut !== null) return;
      if (number === levelEnd) {
        levelEnd = this.#parents.length;
        this.#depth++;
      }
      this.#expand(number);
      const expanded = ++this.#expanded;
      if (this.#pendingEnd >= 3 * batchSize || expanded === levelEnd || expanded % expansionsPerCheck === 0)
        this.#flush();
    }
  }

  #expand(number: number): void {
    const low = this.#states.data[number * 2]!;
    const high = this.#states.data[number * 2 + 1]!;
    const out = this.#out;
    const count = this.#system.successors(low, high, out);
    if (this.#options.symmetry === true) {
      this.#system.representatives?.(out, count);
      this.#standsForSteps += count * this.#system.orbitOf!(low, high);
    }
    this.#generated += count;
    const pending = this.#pending;
    const recent = this.#recent;
    let end = this.#pendingEnd;
    for (let at = 0; at < count * 2; at += 2) {
      const toLow = out[at]!;
      const toHigh = out[at + 1]!;
      pending[end] = toLow;
      pending[end + 1] = toHigh;
      pending[end + 2] = number;
      if (toLow === low && toHigh === high) continue;
      const slot = (Math.imul(toLow ^ Math.imul(toHigh, 0x85ebca6b), 0x9e3779b1) >>> (32 - recentBits)) << 1;
      // Keep the successor (by advancing `end`) only if it is not in the cache. Arithmetic replaces a branch, which
      // would often be mispredicted.
      end += 3 * +(((toLow ^ recent[slot]!) | (toHigh ^ recent[slot + 1]!)) !== 0);
      recent[slot] = toLow;
      recent[slot + 1] = toHigh;
    }
    this.#pendingEnd = end;
  }

  /** Adds the pending successors that are new, until the table is full. */
  #flush(): void {
    const visited = this.#visited;
    const pending = this.#pending;
    const end = this.#pendingEnd;
    let touched = 0;
    for (let at = 0; at < end; at += 3) touched |= visited.touch(pending[at]!, pending[at + 1]!);
    this.#touched |= touched;
    this.#pendingEnd = 0;
    for (let at = 0; at < end; at += 3) {
      if (visited.full) {
        this.#cut = "memory";
        return;
      }
      const isNew = visited.add(pending[at]!, pending[at + 1]!);
      if (isNew) this.#keep(pending[at]!, pending[at + 1]!, pending[at + 2]!);
    }
  }

  #keep(low: number, high: number, parent: number): void {
    this.#states.push(low);
    this.#states.push(high);
    this.#parents.push(parent);
    if (this.#options.symmetry === true) this.#standsFor += this.#system.orbitOf!(low, high);
    for (const invariant of this.#system.invariants)
      if (!invariant.holds(low, high) && !this.#violations.has(invariant.id))
        this.#violations.set(invariant.id, this.#pathTo(this.#parents.length - 1));
  }

  #pathTo(number: number): readonly (readonly [number, number])[] {
    const path: [number, number][] = [];
    for (let at = number; at >= 0; at = this.#parents.at(at))
      path.push([this.#states.at(at * 2), this.#states.at(at * 2 + 1)]);
    return path.reverse();
  }

  #checkLimits(): void {
    const { statesMax = Number.POSITIVE_INFINITY, bytesMax = bytesMaxDefault, expired, progress } = this.#options;
    progress?.(this.#visited.size, this.#generated, this.#visited.size - this.#expanded);
    if (this.#visited.size >= statesMax) this.#cut = "states";
    else if (this.#bytes >= bytesMax) this.#cut = "memory";
    else if (expired?.() === true) this.#cut = "time";
  }
}
