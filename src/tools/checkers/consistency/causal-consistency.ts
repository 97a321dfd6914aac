import { Deadline, isOutOfTime, timeReason } from "../deadline.ts";
import { removeWhileFailing } from "../failing-core.ts";
import {
  type Access,
  describeAccess,
  initialWrite,
  type ReadsFrom,
  type ReadWriteHistory,
  readsFrom,
} from "./reads-from.ts";
import { TransitiveRelation } from "./transitive-relation.ts";

/*
 * Checks causal memory by searching for the bad patterns of Bouajjani et al. (2017). Unique values determine the
 * reads-from relation. The causal order is the transitive closure of reads-from and program order, and must be acyclic.
 * Each process then extends that order to a fixed point with one rule: if a read of write w follows another write w' to
 * the same key, then w' precedes w. The history is violated if this creates a cycle, or if a read of the initial value
 * follows a write to its key.
 */

/** A counterexample to causal consistency. */
export interface CausalCulprit {
  /** The failing subhistory, in invocation order. */
  readonly operations: ReadWriteHistory;
  /** True if removing any one of `operations` would remove the violation. */
  readonly minimal: boolean;
  readonly sentence: string;
}

/** A legal order of all writes and of one process's reads, as that process may have observed them. */
export interface SerialView {
  readonly process: number;
  readonly order: ReadWriteHistory;
}

/** The verdict on one history; `holds` and `violated` are exact. */
export type CausalVerdict =
  /** `views` has one entry per process. */
  | { readonly verdict: "holds"; readonly views: readonly SerialView[] }
  | { readonly verdict: "violated"; readonly culprit: CausalCulprit }
  | { readonly verdict: "unknown"; readonly reason: string };

/** Options and resource limits of a causal consistency check. */
export interface CausalLimits {
  /** The value of a key before its first write. Default: null. */
  readonly initial?: unknown;
  /**
   * The work limit, in 32-bit words written to bit matrices. The default of 500 million takes a few seconds and covers
   * about 2,000 operations.
   */
  readonly workMax?: number;
  /** The memory limit for the bit matrices, which need one bit per pair of operations. Default: 1 GiB. */
  readonly bytesMax?: number;
  /** Polled regularly. Return true to stop the check with the verdict `unknown`. */
  readonly expired?: () => boolean;
}

type Finding =
  | { readonly kind: "none" }
  | { readonly kind: "contradiction"; readonly sentence: string }
  | { readonly kind: "budget" };

const none: Finding = { kind: "none" };
const contradiction = (sentence: string): Finding => ({ kind: "contradiction", sentence });

class CausalMemory {
  readonly #from: ReadsFrom;
  readonly #causal: TransitiveRelation;
  readonly #writesOf: readonly (readonly number[])[];
  readonly #workMax: number;
  readonly #deadline: Deadline;
  readonly #views: SerialView[] | null;
  work = 0;

  /** @param views If not null, collects each process's view as a witness. */
  constructor(from: ReadsFrom, workMax: number, deadline: Deadline, views: SerialView[] | null) {
    this.#from = from;
    this.#views = views;
    this.#workMax = workMax;
    this.#deadline = deadline;
    this.#causal = new TransitiveRelation(from.accesses.length);
    const writesOf: number[][] = Array.from({ length: from.keys }, () => []);
    for (const [number, { isRead, key }] of from.accesses.entries()) if (!isRead) writesOf[key]!.push(number);
    this.#writesOf = writesOf;
  }

  finding(): Finding {
    this.#deadline.check();
    const { outOfThinAir, sessions } = this.#from;
    if (outOfThinAir !== undefined)
      return contradiction(`${describeAccess(outOfThinAir)} returns a value that was never written`);
    const cycle = this.#fillCausal();
    for (const session of cycle.kind === "none" ? sessions : []) {
      const found = this.#checkSession(session);
      if (found.kind !== "none") return found;
    }
    return cycle;
  }

  /** Builds the causal order. An indeterminate write may take effect late, so it has no program-order successors. */
  #fillCausal(): Finding {
    const { accesses, sessions } = this.#from;
    const pairs: [number, number][] = [];
    for (const session of sessions) {
      let last = -1;
      for (const number of session) {
        if (last >= 0) pairs.push([last, number]);
        if (accesses[number]!.isDetermined) last = number;
      }
    }
    for (const [number, { isRead, source }] of accesses.entries()) {
      if (isRead && source !== initialWrite) pairs.push([source, number]);
    }
    for (const [first, second] of pairs) {
      this.#deadline.check();
      this.#causal.add(first, second);
      if (this.#causal.has(first, first)) return contradiction(`${this.#describe(first)} causally precedes itself`);
      if (this.#exceedsWorkLimit(this.#causal)) return { kind: "budget" };
    }
    this.work += this.#causal.work;
    return none;
  }

  /**
   * Checks one process's reads. Starting from the causal order, it repeats one rule until nothing changes: if another
   * write to the same key precedes a read, that write must also precede the write that the read returned.
   */
  #checkSession(session: readonly number[]): Finding {
    const own = new Set(session);
    const past = [...this.#from.accesses.keys()].filter((number) => {
      this.#deadline.tick();
      return own.has(number) || session.some((later) => this.#causal.has(number, later));
    });
    const order = this.#causal.restrictedTo(new Set(past));
    const reads = session.filter((number) => this.#access(number).isRead);
    for (let isStable = false; !isStable; ) {
      isStable = true;
      for (const read of reads) {
        const { key, source } = this.#access(read);
        for (const write of this.#writesOf[key]!) {
          this.#deadline.tick();
          if (write === source || !order.has(write, read)) continue;
          if (source === initialWrite) return this.#unseen(read, write);
          if (order.has(write, source)) continue;
          if (order.has(source, write)) return this.#reversed(read, write, source);
          this.#deadline.check();
          order.add(write, source);
          isStable = false;
          if (this.#exceedsWorkLimit(order)) return { kind: "budget" };
        }
      }
    }
    this.work += order.work;
    this.#views?.push(this.#viewOf(session, past, order));
    return none;
  }

  /**
   * Builds the order in which one process may have seen the operations. Each operation of the process is appended
   * together with its missing predecessors and nothing else. That way no write falls between a read and the write that
   * it observed. The remaining writes come last.
   */
  #viewOf(session: readonly number[], past: readonly number[], order: TransitiveRelation): SerialView {
    const { accesses } = this.#from;
    const ranked = this.#sorted(past, order);
    const placed = new Set<number>();
    for (const own of session) {
      // An indeterminate write need not appear at its place in the session.
      if (!this.#access(own).isDetermined) continue;
      for (const before of ranked) if (order.has(before, own)) placed.add(before);
      placed.add(own);
    }
    for (const left of this.#sorted([...accesses.keys()], this.#causal)) placed.add(left);
    const own = new Set(session);
    const seen = [...placed].map((number) => ({ number, ...this.#access(number) }));
    return {
      process: this.#access(session[0]!).operation.process,
      order: seen.filter(({ number, isRead }) => !isRead || own.has(number)).map(({ operation }) => operation),
    };
  }

  /** Sorts topologically. The relation is transitive, so it is enough to sort by the number of predecessors. */
  #sorted(subset: readonly number[], relation: TransitiveRelation): readonly number[] {
    const ranks = new Map<number, number>();
    for (const number of subset) {
      this.#deadline.tick();
      ranks.set(
        number,
        subset.reduce((sum, before) => sum + (relation.has(before, number) ? 1 : 0), 0),
      );
    }
    return [...subset].sort((a, b) => ranks.get(a)! - ranks.get(b)!);
  }

  #exceedsWorkLimit(relation: TransitiveRelation): boolean {
    return this.work + relation.work > this.#workMax;
  }

  #unseen(read: number, write: number): Finding {
    return contradiction(`${this.#describe(read)} causally follows ${this.#describe(write)}, but does not see it`);
  }

  #reversed(read: number, write: number, source: number): Finding {
    return contradiction(
      `${this.#describe(read)} comes after ${this.#describe(write)}, which that process must order after ${this.#describe(source)}`,
    );
  }

  #access(number: number): Access {
    return this.#from.accesses[number]!;
  }

  #describe(number: number): string {
    return describeAccess(this.#access(number).operation);
  }
}

const findContradiction = (
  from: ReadsFrom,
  workMax: number,
  deadline: Deadline,
  views: SerialView[] | null = null,
): Finding | { readonly kind: "late" } => {
  try {
    return new CausalMemory(from, workMax, deadline, views).finding();
  } catch (thrown) {
    if (isOutOfTime(thrown)) return { kind: "late" };
    throw thrown;
  }
};

/**
 * Shrinks a counterexample. Each step removes a read, or a write and all reads of its value. Neither step can introduce
 * a violation.
 */
const shrink = (
  from: ReadsFrom,
  initial: unknown,
  workMax: number,
  expired: () => boolean,
): Omit<CausalCulprit, "sentence"> => {
  let work = 0;
  const kept = (removed: ReadonlySet<number>): ReadWriteHistory =>
    from.accesses
      .filter(({ source }, number) => !removed.has(number) && !removed.has(source))
      .map(({ operation }) => operation);
  const { removed, complete } = removeWhileFailing([...from.accesses.keys()], (subset) => {
    if (work > workMax || expired()) return undefined;
    const memory = new CausalMemory(readsFrom(kept(subset), initial), workMax, new Deadline(), null);
    const { kind } = memory.finding();
    // Constructing the checker also counts as work, because it is the main cost on small histories.
    work += memory.work + from.accesses.length;
    return kind === "budget" ? undefined : kind === "contradiction";
  });
  return { operations: kept(removed), minimal: complete };
};

/**
 * Checks causal memory (Ahamad et al. 1995; CM in Bouajjani et al. 2017). Each process must be able to order all writes
 * and its own reads so that the reads are legal and causality (program order and reads-from) is respected. Different
 * processes may see concurrent writes in different orders.
 *
 * Throws `HistoryError` if a value is written twice to a key, or equals the initial value.
 */
export const checkCausalConsistency = (
  history: ReadWriteHistory,
  { initial = null, workMax = 500_000_000, bytesMax = 1 << 30, expired = () => false }: CausalLimits = {},
): CausalVerdict => {
  const from = readsFrom(history, initial);
  const what = `${from.accesses.length} operations`;
  // Two bit matrices: the causal order, and one process's extension of it.
  if ((from.accesses.length * from.accesses.length) / 4 > bytesMax)
    return { verdict: "unknown", reason: `memory limit of ${bytesMax} bytes exceeded while checking ${what}` };
  const views: SerialView[] = [];
  const found = findContradiction(from, workMax, new Deadline(expired), views);
  if (found.kind === "none") return { verdict: "holds", views };
  if (found.kind === "late") return { verdict: "unknown", reason: timeReason(what) };
  if (found.kind === "budget") {
    return { verdict: "unknown", reason: `work limit of ${workMax} exceeded while checking ${what}` };
  }
  const { operations, minimal } = shrink(from, initial, workMax / 10, expired);
  const smaller = findContradiction(readsFrom(operations, initial), workMax, new Deadline(expired));
  const sentence = smaller.kind === "contradiction" ? smaller.sentence : found.sentence;
  return { verdict: "violated", culprit: { operations, minimal, sentence } };
};
