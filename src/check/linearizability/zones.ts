import { never } from "../endpoint-order.ts";
import { staleRead } from "./stale-reads.ts";
import type { RegisterOperations } from "./register-operations.ts";
import { initialVersion, noVersion, type Versions, versionsOf } from "./versions.ts";


/*
 * The zone algorithm for registers with unique values (Gibbons and Korach 1997, section 3). In any linearization, a
 * write and the reads of its value are contiguous. This file extends such groups to chains of versions that directly
 * follow each other through compare-and-set or append. A chain's zone is the interval between its first return and its
 * last call. If the return comes first, the zone is forward: the chain occupies the register for the whole interval.
 * Otherwise it is backward: the chain fits at any one point of the interval. The history is linearizable if and only if
 * each chain is ordered consistently with real time, no two forward zones overlap, and no backward zone lies inside a
 * forward one. Failed compare-and-sets are inserted afterwards; if one does not fit, the result is undecided.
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
const unkept = -1;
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
  /** The ranks of the earliest return and the latest call. `first` and `last` are the operations they belong to. */
  readonly firstReturn: number;
  readonly lastCall: number;
  readonly first: number;
  readonly last: number;
}

const isForward = ({ firstReturn, lastCall }: Chain): boolean => firstReturn < lastCall;

class Zones {
  readonly #operations: RegisterOperations;
  readonly #versions: Versions;
  /** For each operation: itself if it is required, else an operation that depends on it, else `notNeeded`. */
  readonly #keeper: Int32Array;
  /** The reads of each version. */
  readonly #readers: number[][];
  /** The immediate successor of each version, or -1. */
  readonly #next: Int32Array;

  constructor(operations: RegisterOperations, versions: Versions) {
    this.#operations = operations;
    this.#versions = versions;
    this.#keeper = new Int32Array(operations.accesses.length).fill(unkept);
    this.#keepNeeded();
    this.#readers = Array.from(versions.writers, () => []);
    this.#next = new Int32Array(versions.writers.length).fill(-1);
  }

  verdict(): ZoneVerdict {
    try {
      this.#link();
      const chains = this.#chains();
      const placed = this.#placed(chains);
      const order = this.#withFailed(placed);
      return order === undefined ? undecided : { kind: "holds", order };
    } catch (thrown) {
      if (thrown instanceof Contradiction) return { kind: "violated", suspects: this.#withKeepers(thrown.suspects) };
      throw thrown;
    }
  }

  /** Marks the required operations and, transitively, the writes they depend on. */
  #keepNeeded(): void {
    const { returned } = this.#operations;
    const { versionOf, writers, basis } = this.#versions;
    const waiting: number[] = [];
    const keep = (operation: number, keeper: number): void => {
      if (operation < 0 || this.#keeper[operation] !== unkept) return;
      this.#keeper[operation] = keeper;
      waiting.push(operation);
    };
    for (let at = 0; at < returned.length; at++) if (returned[at] !== never) keep(at, at);
    for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
      const version = versionOf[at]!;
      if (version === noVersion) continue;
      keep(writers[version]!, at);
      if (basis[version]! >= 0) keep(writers[basis[version]!]!, at);
    }
  }

  #isKept(operation: number): boolean {
    return this.#keeper[operation] !== unkept;
  }

  /** Adds, for each indeterminate suspect, the operations that prove that it took effect. */
  #withKeepers(suspects: readonly number[]): readonly number[] {
    const all = new Set<number>();
    for (const suspect of suspects) {
      for (let at = suspect; !all.has(at); at = this.#keeper[at]!) all.add(at);
    }
    return [...all];
  }

  #isWriter(operation: number): boolean {
    const version = this.#versions.versionOf[operation]!;
    return version !== noVersion && this.#versions.writers[version] === operation;
  }

  /** Fills `#readers` and `#next`. Two versions with the same predecessor are a contradiction. */
  #link(): void {
    const { versionOf, writers, basis, impossible } = this.#versions;
    for (const [at, suspects] of impossible) if (this.#isKept(at)) throw new Contradiction(suspects);
    let twice: readonly number[] = [];
    for (let at = 0; at < versionOf.length; at++) {
      const version = versionOf[at]!;
      if (!this.#isKept(at) || version === noVersion) continue;
      const before = basis[version]!;
      if (!this.#isWriter(at)) this.#readers[version]!.push(at);
      else if (before >= 0) {
        if (this.#next[before]! >= 0) twice = [this.#next[before]!, version];
        else this.#next[before] = version;
      }
    }
    if (twice.length === 0) return;
    const told = twice.flatMap((version) => [...this.#spanOf(this.#grounded([version])), ...this.#tie(version)]);
    throw new Contradiction([...told, ...(basis[twice[0]!]! > 0 ? [writers[basis[twice[0]!]!]!] : [])]);
  }

  #chains(): readonly Chain[] {
    const { writers, basis } = this.#versions;
    const chains: Chain[] = [];
    let chained = 0;
    let versions = 0;
    for (let version = 0; version < writers.length; version++) {
      const isThere = version === initialVersion || this.#isKept(writers[version]!);
      if (!isThere) continue;
      versions++;
      if (basis[version]! >= 0) continue;
      const chain = this.#chainFrom(version);
      chained += chain.versions.length;
      chains.push(chain);
    }
    if (chained < versions) throw new Contradiction(this.#cycle(chains));
    return chains;
  }

  /** Versions that belong to no chain form a cycle of predecessors. Returns their writers. */
  #cycle(chains: readonly Chain[]): readonly number[] {
    const { writers } = this.#versions;
    const chained = new Set(chains.flatMap((chain) => chain.versions));
    return [...writers].filter((writer, version) => writer >= 0 && this.#isKept(writer) && !chained.has(version));
  }

  #chainFrom(start: number): Chain {
    const { invoked, returned } = this.#operations;
    const { writers } = this.#versions;
    const versions: number[] = [];
    const operations: number[] = [];
    let [first, last] = [-1, -1];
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
          if (returned[at]! < firstReturn) [firstReturn, first] = [returned[at]!, at];
          if (invoked[at]! > lastCall) [lastCall, last] = [invoked[at]!, at];
        }
      }
    }
    return { versions, operations, firstReturn, lastCall, first, last };
  }

  /** Throws a contradiction between `operations`, adding the writes that link them within their chains. */
  #contradict(operations: readonly number[], ...chains: readonly (readonly number[])[]): never {
    const told = new Set(operations.filter((at) => at >= 0));
    for (const versions of chains) {
      const touched = operations.map((at) =>
        at < 0 ? versions.indexOf(initialVersion) : versions.indexOf(this.#versions.versionOf[at]!),
      );
      const within = touched.filter((at) => at >= 0);
      const span = versions.slice(Math.min(...within), Math.max(...within) + 1);
      for (const at of this.#spanOf(this.#grounded(span))) told.add(at);
    }
    throw new Contradiction([...told]);
  }

  /** Prepends the versions that the first one was appended to, since its value includes theirs. */
  #grounded(versions: readonly number[]): readonly number[] {
    const { writers, basis } = this.#versions;
    const before: number[] = [];
    for (let version = versions[0]!; version > 0; version = basis[version]!) {
      const isAppend = this.#operations.accesses[writers[version]!]!.kind === "append";
      if (!isAppend || basis[version]! < 0) break;
      before.unshift(basis[version]!);
    }
    return [...before, ...versions];
  }

  /** The operations that prove that these versions are consecutive. */
  #spanOf(versions: readonly number[]): readonly number[] {
    const { writers } = this.#versions;
    const told = versions.flatMap((version) => (writers[version]! >= 0 ? [writers[version]!] : []));
    return versions.length > 1 ? [...told, ...this.#tie(versions.at(-1)!)] : told;
  }

  /** A read that reveals an append's predecessor: any read of that version or of a later one in its chain. */
  #tie(version: number): readonly number[] {
    const writer = this.#versions.writers[version]!;
    if (writer >= 0 && this.#operations.accesses[writer]!.kind !== "append") return [];
    for (let at = version; at >= 0; at = this.#next[at]!) {
      if (this.#readers[at]!.length > 0) return [this.#readers[at]![0]!];
    }
    return [];
  }

  /** Checks the zone conditions and assigns each chain's operations their linearization points. */
  #placed(chains: readonly Chain[]): Placement {
    const forward = chains.filter(isForward).sort((a, b) => a.firstReturn - b.firstReturn);
    for (let at = 1; at < forward.length; at++) {
      const [a, b] = [forward[at - 1]!, forward[at]!];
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
  #withFailed(placement: Placement): readonly number[] | undefined {
    const { accesses } = this.#operations;
    const { versionOf, differsFrom } = this.#versions;
    const failed: number[] = [];
    for (let at = 0; at < accesses.length; at++) {
      if (!this.#isKept(at) || versionOf[at] !== noVersion) continue;
      if (accesses[at]!.kind === "differs" && differsFrom.get(at) !== noVersion) failed.push(at);
      else placement.addAnywhere(at);
    }
    if (failed.length === 0) return placement.order();
    return placement.orderWith(failed, versionOf, (at) => this.#isWriter(at), differsFrom);
  }
}

/** The last forward chain whose zone starts before `rank`. `forward` is sorted by first return. */
const lastBefore = (forward: readonly Chain[], rank: number): Chain | undefined => {
  let [low, high] = [0, forward.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (forward[middle]!.firstReturn < rank) low = middle + 1;
    else high = middle;
  }
  return forward[low - 1];
};

/** Linearization points. They are ranks scaled by 4, which leaves room between adjacent endpoints. */
class Placement {
  readonly #operations: RegisterOperations;
  readonly #moments: number[] = [];
  /** Breaks ties between equal points, so that each chain stays contiguous. */
  readonly #groups: number[] = [];
  readonly #placed: number[] = [];
  #group = 0;

  constructor(operations: RegisterOperations) {
    this.#operations = operations;
  }

  addForward({ operations, firstReturn }: Chain): void {
    let moment = 4 * firstReturn - 1;
    this.#group++;
    for (const at of operations) {
      moment = Math.max(moment, 4 * this.#operations.invoked[at]! + 1);
      this.#add(at, moment);
    }
  }

  /** Places the whole chain just after the rank `call`. */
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
   * The order with failed compare-and-sets inserted. Each goes right after its call or, if the register holds its
   * expected version then, after the next write. Returns `undefined` if that write comes too late or never.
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
    const callUpTo = (moment: number): void => {
      while (next < waiting.length && 4 * invoked[waiting[next]!]! + 1 <= moment) {
        const at = waiting[next++]!;
        if (differsFrom.get(at) === held) late.push(at);
        else order.push(at);
      }
    };
    for (const index of sorted) {
      const at = this.#placed[index]!;
      const moment = this.#moments[index]!;
      callUpTo(moment);
      order.push(at);
      if (!isWriter(at)) continue;
      held = versionOf[at]!;
      for (const other of late) if (4 * returned[other]! < moment) return undefined;
      order.push(...late.splice(0));
    }
    callUpTo(Number.POSITIVE_INFINITY);
    return late.length > 0 ? undefined : order;
  }

  #add(at: number, moment: number): void {
    this.#placed.push(at);
    this.#moments.push(moment);
    this.#groups.push(this.#group);
  }

  #sorted(): readonly number[] {
    const indices = Array.from(this.#placed.keys());
    return indices.sort(
      (a, b) => this.#moments[a]! - this.#moments[b]! || this.#groups[a]! - this.#groups[b]! || a - b,
    );
  }
}

/** Checks one register with the zone algorithm. If its values are ambiguous, falls back to looking for a stale read. */
export const decideByZones = (operations: RegisterOperations, initial: unknown): ZoneVerdict => {
  const { accesses } = operations;
  const versions = versionsOf(accesses, initial);
  if (versions !== undefined) return new Zones(operations, versions).verdict();
  if (accesses.some(({ kind }) => kind === "append")) return undecided;
  const suspects = staleRead(operations, initial);
  return suspects === undefined ? undecided : { kind: "violated", suspects };
};
