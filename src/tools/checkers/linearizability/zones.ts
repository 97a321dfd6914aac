import { never } from "../endpoint-order.ts";
import type { RegisterOperations } from "./register-operations.ts";
import { staleRead } from "./stale-reads.ts";
import { initialVersion, noVersion, type Versions, versionsOf } from "./versions.ts";

/*
 * The zone algorithm for registers with unique values (Gibbons and Korach 1997, section 3). In any linearization, a
 * write is directly followed by the reads of its value. This file extends such groups to chains: sequences of versions
 * in which each directly replaces the previous one, through compare-and-set or append.
 *
 * A chain's zone is the interval between the first response and the last invocation of its operations. If the response
 * comes first, the zone is called forward: the chain occupies the register for the whole interval. Otherwise it is
 * called backward: the whole chain can take effect at any one point of the interval.
 *
 * The history is linearizable if and only if each chain's order agrees with real time, no two forward zones overlap,
 * and no backward zone lies inside a forward one. Failed compare-and-sets are inserted afterwards; if one does not fit,
 * the result is undecided.
 */

/** `undecided` means that a search is needed. */
export type ZoneVerdict =
  | { readonly kind: "holds"; readonly order: readonly number[] }
  | {
      readonly kind: "violated";
      /** Operations that contradict each other, regardless of the rest of the history. */
      readonly suspects: readonly number[];
    }
  | { readonly kind: "undecided" };

/** Marks an indeterminate operation that nothing depends on. It is left out of the order. */
const notNeeded = -1;
const undecided: ZoneVerdict = { kind: "undecided" };

/** Thrown to end the check at the first contradiction. */
class Contradiction {
  readonly suspects: readonly number[];

  constructor(suspects: readonly number[]) {
    this.suspects = suspects;
  }
}

/** A maximal sequence of versions in which each directly replaces the previous one. */
interface Chain {
  readonly versions: readonly number[];
  /** The writes and reads of its versions, in linearization order. */
  readonly operations: readonly number[];
  /**
   * `first` is the chain's operation with the earliest response, and `firstReturn` is the rank of that response. `last`
   * is the operation with the latest invocation, and `lastCall` is the rank of that invocation.
   */
  readonly firstReturn: number;
  readonly lastCall: number;
  readonly first: number;
  readonly last: number;
}

const isForward = ({ firstReturn, lastCall }: Chain): boolean => firstReturn < lastCall;

class Zones {
  readonly #operations: RegisterOperations;
  readonly #versions: Versions;
  /**
   * Records why each operation must be in the order. A completed operation points to itself. An indeterminate write
   * points to an operation that depends on it, or is `notNeeded` if there is none.
   */
  readonly #neededBy: Int32Array;
  /** The reads of each version. */
  readonly #readers: number[][];
  /** The immediate successor of each version, or -1. */
  readonly #next: Int32Array;

  constructor(operations: RegisterOperations, versions: Versions) {
    this.#operations = operations;
    this.#versions = versions;
    this.#neededBy = new Int32Array(operations.accesses.length).fill(notNeeded);
    this.#markNeeded();
    this.#readers = Array.from(versions.writers, () => []);
    this.#next = new Int32Array(versions.writers.length).fill(-1);
  }

  verdict(): ZoneVerdict {
    try {
      this.#link();
      const chains = this.#chains();
      const placed = this.#placed(chains);
      const order = this.#insertFailed(placed);
      return order === undefined ? undecided : { kind: "holds", order };
    } catch (thrown) {
      if (!(thrown instanceof Contradiction)) throw thrown;
      return { kind: "violated", suspects: this.#withWritesSeen(this.#withDependents(thrown.suspects)) };
    }
  }

  /** Marks the required operations and, transitively, the writes they depend on. */
  #markNeeded(): void {
    const { returned } = this.#operations;
    const { versionOf, writers, predecessor } = this.#versions;
    const waiting: number[] = [];
    const markNeeded = (operation: number, neededBy: number): void => {
      if (operation < 0 || this.#neededBy[operation] !== notNeeded) return;
      this.#neededBy[operation] = neededBy;
      waiting.push(operation);
    };
    for (let at = 0; at < returned.length; at++) if (returned[at] !== never) markNeeded(at, at);
    for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
      const version = versionOf[at]!;
      if (version === noVersion) continue;
      markNeeded(writers[version]!, at);
      if (predecessor[version]! >= 0) markNeeded(writers[predecessor[version]!]!, at);
    }
  }

  #isNeeded(operation: number): boolean {
    return this.#neededBy[operation] !== notNeeded;
  }

  /**
   * Completes a set of conflicting operations. For each indeterminate operation in the set, it adds the operations that
   * prove that it took effect.
   */
  #withDependents(suspects: readonly number[]): readonly number[] {
    const all = new Set<number>();
    for (const suspect of suspects) {
      for (let at = suspect; at !== notNeeded && !all.has(at); at = this.#neededBy[at]!) all.add(at);
    }
    return [...all];
  }

  /** Adds the write and the appends that built each value that was read. Without them, a correct read looks wrong. */
  #withWritesSeen(suspects: readonly number[]): readonly number[] {
    const { versionOf, writers, predecessor } = this.#versions;
    const all = new Set(suspects);
    for (const at of all) {
      const version = versionOf[at]!;
      const { kind } = this.#operations.accesses[at]!;
      const seen = kind === "read" ? version : kind === "append" ? predecessor[version]! : noVersion;
      if (seen > initialVersion) all.add(writers[seen]!);
    }
    return [...all];
  }

  #isWriter(operation: number): boolean {
    const version = this.#versions.versionOf[operation]!;
    return version !== noVersion && this.#versions.writers[version] === operation;
  }

  /**
   * Records the reads and the successor of each version. Throws `Contradiction` if an operation has an impossible
   * result, or if two versions replace the same version.
   */
  #link(): void {
    const { versionOf, writers, predecessor, impossible } = this.#versions;
    for (const [at, suspects] of impossible) if (this.#isNeeded(at)) throw new Contradiction(suspects);
    let forked: readonly number[] = [];
    for (let at = 0; at < versionOf.length; at++) {
      const version = versionOf[at]!;
      if (!this.#isNeeded(at) || version === noVersion) continue;
      const before = predecessor[version]!;
      if (!this.#isWriter(at)) this.#readers[version]!.push(at);
      else if (before >= 0) {
        if (this.#next[before]! >= 0) forked = [this.#next[before]!, version];
        else this.#next[before] = version;
      }
    }
    if (forked.length === 0) return;
    const evidence = forked.flatMap((version) => [writers[version]!, ...this.#revealingRead(version)]);
    const replaced = predecessor[forked[0]!]!;
    if (replaced !== initialVersion) evidence.push(writers[replaced]!);
    throw new Contradiction(evidence);
  }

  #chains(): readonly Chain[] {
    const { writers, predecessor } = this.#versions;
    const chains: Chain[] = [];
    let chained = 0;
    let versions = 0;
    for (let version = 0; version < writers.length; version++) {
      const exists = version === initialVersion || this.#isNeeded(writers[version]!);
      if (!exists) continue;
      versions++;
      if (predecessor[version]! >= 0) continue;
      const chain = this.#chainFrom(version);
      chained += chain.versions.length;
      chains.push(chain);
    }
    if (chained < versions) throw new Contradiction(this.#cycle(chains));
    return chains;
  }

  /** Returns the writers of the versions that belong to no chain. Such versions must replace each other in a cycle. */
  #cycle(chains: readonly Chain[]): readonly number[] {
    const { writers } = this.#versions;
    const chained = new Set(chains.flatMap((chain) => chain.versions));
    return [...writers].filter((writer, version) => writer >= 0 && this.#isNeeded(writer) && !chained.has(version));
  }

  #chainFrom(start: number): Chain {
    const { invoked, returned } = this.#operations;
    const { writers } = this.#versions;
    const versions: number[] = [];
    const operations: number[] = [];
    let first = -1;
    let last = -1;
    // The initial value counts as written before rank 0.
    let firstReturn = start === initialVersion ? -1 : never;
    let lastCall = -1;
    for (let version = start; version >= 0; version = this.#next[version]!) {
      versions.push(version);
      const readers = this.#readers[version]!;
      for (const group of writers[version]! >= 0 ? [[writers[version]!], readers] : [readers]) {
        for (const at of group) if (returned[at]! < lastCall) this.#contradict([last, at], versions);
        for (const at of group) {
          operations.push(at);
          if (returned[at]! < firstReturn) {
            firstReturn = returned[at]!;
            first = at;
          }
          if (invoked[at]! > lastCall) {
            lastCall = invoked[at]!;
            last = at;
          }
        }
      }
    }
    return { versions, operations, firstReturn, lastCall, first, last };
  }

  /**
   * Throws a `Contradiction` for `operations`. If two of them belong to one of `chains`, the writes between them in
   * that chain are included as evidence.
   */
  #contradict(operations: readonly number[], ...chains: readonly (readonly number[])[]): never {
    const evidence = new Set(operations.filter((at) => at >= 0));
    for (const versions of chains) {
      const touched = operations.map((at) =>
        at < 0 ? versions.indexOf(initialVersion) : versions.indexOf(this.#versions.versionOf[at]!),
      );
      const within = touched.filter((at) => at >= 0);
      const span = versions.slice(Math.min(...within), Math.max(...within) + 1);
      for (const at of this.#evidenceFor(span)) evidence.add(at);
    }
    throw new Contradiction([...evidence]);
  }

  /** The operations that prove that these versions are consecutive. */
  #evidenceFor(versions: readonly number[]): readonly number[] {
    const { writers } = this.#versions;
    const evidence = versions.flatMap((version) => (writers[version]! >= 0 ? [writers[version]!] : []));
    return versions.length > 1 ? [...evidence, ...this.#revealingRead(versions.at(-1)!)] : evidence;
  }

  /**
   * Finds a read that reveals the value to which `version` was appended. Any read of `version`, or of a later version
   * in its chain, will do. Returns an empty list if no append created `version`, or if there is no such read.
   */
  #revealingRead(version: number): readonly number[] {
    const writer = this.#versions.writers[version]!;
    if (writer >= 0 && this.#operations.accesses[writer]!.kind !== "append") return [];
    for (let at = version; at >= 0; at = this.#next[at]!) {
      if (this.#readers[at]!.length > 0) return [this.#readers[at]![0]!];
    }
    return [];
  }

  /**
   * Assigns a linearization point to every operation in the chains. Throws `Contradiction` if two chains would have to
   * occupy the register at the same time.
   */
  #placed(chains: readonly Chain[]): Placement {
    const forward = chains.filter(isForward).sort((a, b) => a.firstReturn - b.firstReturn);
    for (let at = 1; at < forward.length; at++) {
      const a = forward[at - 1]!;
      const b = forward[at]!;
      if (b.firstReturn < a.lastCall) {
        this.#contradict([a.first, a.last, b.first, b.last], a.versions, b.versions);
      }
    }
    const placement = new Placement(this.#operations);
    for (const chain of forward) placement.addForward(chain);
    for (const chain of chains) {
      if (isForward(chain)) continue;
      const around = lastBefore(forward, chain.lastCall);
      const isInside = around !== undefined && chain.lastCall < around.lastCall;
      if (isInside && chain.firstReturn < around.lastCall) {
        this.#contradict([around.first, around.last, chain.first, chain.last], around.versions, chain.versions);
      }
      placement.addBackward(chain, isInside ? around.lastCall : chain.lastCall);
    }
    return placement;
  }

  /** Inserts failed compare-and-sets and operations without effect. Returns `undefined` if one does not fit. */
  #insertFailed(placement: Placement): readonly number[] | undefined {
    const { accesses } = this.#operations;
    const { versionOf, differsFrom } = this.#versions;
    const failed: number[] = [];
    for (let at = 0; at < accesses.length; at++) {
      if (!this.#isNeeded(at) || versionOf[at] !== noVersion) continue;
      if (accesses[at]!.kind === "differs" && differsFrom.get(at) !== noVersion) failed.push(at);
      else placement.addAnywhere(at);
    }
    if (failed.length === 0) return placement.order();
    return placement.orderWith(failed, versionOf, (at) => this.#isWriter(at), differsFrom);
  }
}

/**
 * Finds the last chain in `forward` whose `firstReturn` is before `rank`. `forward` must be sorted by `firstReturn`.
 */
const lastBefore = (forward: readonly Chain[], rank: number): Chain | undefined => {
  let low = 0;
  let high = forward.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (forward[middle]!.firstReturn < rank) low = middle + 1;
    else high = middle;
  }
  return forward[low - 1];
};

/**
 * Collects a linearization point for each operation. Points are ranks multiplied by 4, which leaves room for points
 * between two consecutive invocations or responses.
 */
class Placement {
  readonly #operations: RegisterOperations;
  readonly #points: number[] = [];
  /**
   * A group number per operation, the same for a whole chain. It breaks ties between equal points, so that chains do
   * not interleave.
   */
  readonly #groups: number[] = [];
  readonly #placed: number[] = [];
  #group = 0;

  constructor(operations: RegisterOperations) {
    this.#operations = operations;
  }

  addForward({ operations, firstReturn }: Chain): void {
    let point = 4 * firstReturn - 1;
    this.#group++;
    for (const at of operations) {
      point = Math.max(point, 4 * this.#operations.invoked[at]! + 1);
      this.#add(at, point);
    }
  }

  /** Linearizes all operations of a chain at one point, just after the rank `call`. */
  addBackward({ operations }: Chain, call: number): void {
    this.#group++;
    for (const at of operations) this.#add(at, 4 * call + 2);
  }

  addAnywhere(at: number): void {
    this.#group++;
    this.#add(at, 4 * this.#operations.invoked[at]! + 1);
  }

  order(): readonly number[] {
    return this.#sorted().map((index) => this.#placed[index]!);
  }

  /**
   * Returns the order with the failed compare-and-sets inserted. Each is normally placed right after its invocation. If
   * the register holds the expected value at that moment, the compare-and-set could not have failed there, so it is
   * placed after the next write instead. Returns `undefined` if there is no such write before the compare-and-set's
   * response.
   */
  orderWith(
    failed: readonly number[],
    versionOf: Int32Array,
    isWriter: (at: number) => boolean,
    differsFrom: ReadonlyMap<number, number>,
  ): readonly number[] | undefined {
    const { invoked, returned } = this.#operations;
    const sorted = this.#sorted();
    const waiting = [...failed].sort((a, b) => invoked[a]! - invoked[b]!);
    const late: number[] = [];
    const order: number[] = [];
    let next = 0;
    let held = initialVersion;
    const callUpTo = (point: number): void => {
      while (next < waiting.length && 4 * invoked[waiting[next]!]! + 1 <= point) {
        const at = waiting[next++]!;
        if (differsFrom.get(at) === held) late.push(at);
        else order.push(at);
      }
    };
    for (const index of sorted) {
      const at = this.#placed[index]!;
      const point = this.#points[index]!;
      callUpTo(point);
      order.push(at);
      if (!isWriter(at)) continue;
      held = versionOf[at]!;
      for (const other of late) if (4 * returned[other]! < point) return undefined;
      order.push(...late.splice(0));
    }
    callUpTo(Number.POSITIVE_INFINITY);
    return late.length > 0 ? undefined : order;
  }

  #add(at: number, point: number): void {
    this.#placed.push(at);
    this.#points.push(point);
    this.#groups.push(this.#group);
  }

  #sorted(): readonly number[] {
    const indices = Array.from(this.#placed.keys());
    return indices.sort((a, b) => this.#points[a]! - this.#points[b]! || this.#groups[a]! - this.#groups[b]! || a - b);
  }
}

/**
 * Checks one register with the zone algorithm. If reads cannot be matched to unique writes, it only looks for a stale
 * read, and is otherwise undecided.
 */
export const decideByZones = (operations: RegisterOperations, initial: unknown): ZoneVerdict => {
  const { accesses } = operations;
  const versions = versionsOf(accesses, initial);
  if (versions !== undefined) return new Zones(operations, versions).verdict();
  if (accesses.some(({ kind }) => kind === "append")) return undecided;
  const suspects = staleRead(operations, initial);
  return suspects === undefined ? undecided : { kind: "violated", suspects };
};
