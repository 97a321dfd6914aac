import type { Operation } from "../history.ts";
import { Interner } from "../linearizability/transitions.ts";
import { type Access, initialWrite, type ReadsFrom, type ReadWriteInput } from "./reads-from.ts";

/** Additional information for checking session guarantees. */
export interface SessionKnowledge {
  /** The value of a key before its first write. Default: null. */
  readonly initial?: unknown;
  /**
   * The values of a key in the system's own version order, oldest first. Without it, only writes of the same session
   * can be compared.
   */
  versionOrder?(key: string | number | undefined): readonly unknown[];
  /** The replica that served a read. Replicas are assumed never to lose a write. */
  replicaOf?(read: Operation<ReadWriteInput, unknown>): string | number | undefined;
}

/** The known part of the version order of each key. */
export class VersionKnowledge {
  readonly #accesses: readonly Access[];
  readonly #versionOrder: SessionKnowledge["versionOrder"];
  /** For each key, the position of each write in the version order. */
  readonly #places = new Map<number, ReadonlyMap<number, number>>();

  constructor({ accesses }: ReadsFrom, { versionOrder }: SessionKnowledge) {
    this.#accesses = accesses;
    this.#versionOrder = versionOrder;
  }

  /** Whether `first` is known to be older than `second`. The initial value is older than every write. */
  isOlder(first: number, second: number): boolean {
    if (first === second || second === initialWrite) return false;
    if (first === initialWrite) return true;
    if (this.#versionOrder !== undefined) {
      const places = this.#placesOf(this.#accesses[second]!);
      return (places.get(first) ?? Number.NaN) < (places.get(second) ?? Number.NaN);
    }
    return this.isEarlierOfSession(first, second);
  }

  /** Whether both writes belong to one session, and the first completed before the second. */
  isEarlierOfSession(first: number, second: number): boolean {
    const a = this.#accesses[first]!;
    const b = this.#accesses[second]!;
    return a.session === b.session && a.position < b.position && a.isDetermined;
  }

  #placesOf({ key, operation }: Access): ReadonlyMap<number, number> {
    let places = this.#places.get(key);
    if (places === undefined) {
      const values = new Interner<unknown>();
      const order = this.#versionOrder?.(operation.input.key) ?? [];
      for (const value of order) values.idOf(value);
      const known = values.size;
      const found = new Map<number, number>();
      for (const { source, isRead, key: other, operation: write } of this.#accesses) {
        if (isRead || other !== key || !("value" in write.input)) continue;
        const place = values.idOf(write.input.value);
        if (place < known) found.set(source, place);
      }
      places = found;
      this.#places.set(key, places);
    }
    return places;
  }
}
