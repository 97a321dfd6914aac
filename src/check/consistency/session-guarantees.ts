import type { Operation } from "../history.ts";
import {
  type Access,
  describeAccess,
  initially,
  type ReadsFrom,
  type ReadWriteHistory,
  type ReadWriteInput,
  readsFrom,
} from "./reads-from.ts";
import { type SessionKnowledge, VersionKnowledge } from "./version-knowledge.ts";

/*
 * The four session guarantees of Terry et al. (1994). Unique values identify the write that each read observed.
 * Read-your-writes and monotonic reads scan each session and track the newest version seen per key. The two write
 * guarantees constrain replicas: once a replica returns a write, it must also hold that write's dependencies, so a
 * later read there must not return anything older.
 */

/** The operations that violate a session guarantee, and a description. */
export interface SessionCulprit {
  readonly operations: readonly Operation<ReadWriteInput, unknown>[];
  readonly sentence: string;
}

/** The verdict on one guarantee. `exercised` is the number of cases checked. */
export type SessionVerdict =
  | { readonly verdict: "holds"; readonly exercised: number }
  | { readonly verdict: "violated"; readonly exercised: number; readonly culprit: SessionCulprit }
  | { readonly verdict: "unknown"; readonly exercised: number; readonly reason: string };

/** The state of one check: the history, the count of cases and the first violation. */
class Walk {
  readonly from: ReadsFrom;
  readonly versions: VersionKnowledge;
  exercised = 0;
  culprit: SessionCulprit | undefined;

  constructor(history: ReadWriteHistory, knowledge: SessionKnowledge) {
    this.from = readsFrom(history, knowledge.initial);
    this.versions = new VersionKnowledge(this.from, knowledge);
  }

  access(number: number): Access {
    return this.from.accesses[number]!;
  }

  /** Records a violation, unless one was found already. */
  violated(numbers: readonly number[], tell: (names: readonly string[]) => string): void {
    const operations = numbers.map((number) => this.access(number).operation);
    this.culprit ??= { operations, sentence: tell(operations.map(describeAccess)) };
  }

  verdict(premise: string): SessionVerdict {
    const { exercised, culprit } = this;
    const { outOfThinAir } = this.from;
    if (outOfThinAir !== undefined) {
      const reason = `${describeAccess(outOfThinAir)} returns a value that was never written: no guarantee can be decided`;
      return { verdict: "unknown", exercised: 0, reason };
    }
    if (culprit !== undefined) return { verdict: "violated", exercised, culprit };
    if (exercised === 0) return { verdict: "unknown", exercised, reason: `never exercised: ${premise}` };
    return { verdict: "holds", exercised };
  }
}

/**
 * Checks read-your-writes (Terry et al. 1994): a read never returns a version older than its session's earlier writes.
 * Throws `HistoryError` if a value is written twice to a key.
 */
export const checkReadYourWrites = (history: ReadWriteHistory, knowledge: SessionKnowledge = {}): SessionVerdict => {
  const walk = new Walk(history, knowledge);
  for (const session of walk.from.sessions) {
    const newest = new Map<number, number>();
    for (const number of session) {
      const { isRead, isDetermined, key, source } = walk.access(number);
      const own = newest.get(key);
      if (!isRead) {
        if (isDetermined && (own === undefined || !walk.versions.isOlder(number, own))) newest.set(key, number);
      } else if (own !== undefined) {
        walk.exercised++;
        if (walk.versions.isOlder(source, own)) {
          walk.violated([own, number], ([write, read]) => `${read} returns a version older than its own ${write}`);
        }
      }
    }
  }
  return walk.verdict("no session reads a key that it wrote");
};

/**
 * Checks monotonic reads (Terry et al. 1994): a read never returns a version older than one that its session read
 * before. Returning to a value after reading a different one is always a violation.
 */
export const checkMonotonicReads = (history: ReadWriteHistory, knowledge: SessionKnowledge = {}): SessionVerdict => {
  const walk = new Walk(history, knowledge);
  for (const session of walk.from.sessions) {
    const newest = new Map<number, number>();
    const replaced = new Set<string>();
    for (const number of session) {
      const { isRead, key, source } = walk.access(number);
      if (!isRead) continue;
      const last = newest.get(key);
      if (last === undefined) {
        newest.set(key, number);
        continue;
      }
      walk.exercised++;
      const lastSource = walk.access(last).source;
      if (source === lastSource) continue;
      if (walk.versions.isOlder(source, lastSource) || replaced.has(`${key} ${source}`)) {
        walk.violated(
          [last, number],
          ([before, after]) => `${after} comes after ${before} but returns an older version`,
        );
      } else {
        replaced.add(`${key} ${lastSource}`);
        newest.set(key, number);
      }
    }
  }
  return walk.verdict("no session reads a key twice");
};

/**
 * Checks monotonic writes (Terry et al. 1994): every replica applies a session's writes in order, without gaps. This
 * needs `replicaOf` or `versionOrder`; without either, the verdict is unknown.
 */
export const checkMonotonicWrites = (history: ReadWriteHistory, knowledge: SessionKnowledge = {}): SessionVerdict =>
  checkReplicas(history, knowledge, {
    premise: "no replica shows a write of a session that wrote before",
    breaks: "monotonic writes",
    isImplied: ({ isRead, isDetermined }) => !isRead && isDetermined,
    isReplacedBy: (walk, older, newer) => walk.versions.isEarlierOfSession(older, newer),
  });

/**
 * Checks writes-follow-reads (Terry et al. 1994): every replica applies a write only after the writes that its session
 * had read. This needs `replicaOf` or `versionOrder`; without either, the verdict is unknown.
 */
export const checkWritesFollowReads = (history: ReadWriteHistory, knowledge: SessionKnowledge = {}): SessionVerdict =>
  checkReplicas(history, knowledge, {
    premise: "no replica shows a write of a session that read before",
    breaks: "writes follow reads",
    isImplied: ({ isRead, source }) => isRead && source !== initially,
    isReplacedBy: (walk, older, newer) => {
      const { session, position } = walk.access(newer);
      const before = walk.from.sessions[session]!.slice(0, position);
      return before.some((number) => walk.access(number).isRead && walk.access(number).source === older);
    },
  });

/** Defines which earlier writes a write depends on. */
interface WritePromise {
  readonly premise: string;
  readonly breaks: string;
  /** Whether a write depends on the `source` of this earlier access of its session. */
  isImplied(earlier: Access): boolean;
  /** Whether this guarantee orders `newer` after `older`. Both write the same key. */
  isReplacedBy(walk: Walk, older: number, newer: number): boolean;
}

/** A replica must hold `write`, because the read `shownBy` returned `implying`, which is or depends on `write`. */
interface Evidence {
  readonly write: number;
  readonly implying: number;
  readonly shownBy: number;
}

/** The writes that one replica is known to hold, by key. */
class Replica {
  readonly #walk: Walk;
  readonly #promise: WritePromise;
  readonly #evidence = new Map<number, Evidence[]>();
  readonly #has = new Set<number>();
  /** For each session, the number of accesses already scanned for dependencies. */
  readonly #looked = new Map<number, number>();

  constructor(walk: Walk, promise: WritePromise) {
    this.#walk = walk;
    this.#promise = promise;
  }

  /** Records that the replica returned a write, and so holds it and its transitive dependencies. */
  shows(write: number, shownBy: number): void {
    const open = [write];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      if (this.#has.has(next)) continue;
      this.#has.add(next);
      const { key, session, position } = this.#walk.access(next);
      const ofKey = this.#evidence.get(key) ?? [];
      this.#evidence.set(key, ofKey);
      ofKey.push({ write: next, implying: write, shownBy });
      const accesses = this.#walk.from.sessions[session]!;
      for (let at = this.#looked.get(session) ?? 0; at < position; at++) {
        const earlier = this.#walk.access(accesses[at]!);
        if (this.#promise.isImplied(earlier)) open.push(earlier.source);
      }
      this.#looked.set(session, Math.max(position, this.#looked.get(session) ?? 0));
    }
  }

  /** Checks that a read returns nothing older than the writes that the replica holds. */
  answers(read: number): void {
    const { key, source } = this.#walk.access(read);
    for (const { write, implying, shownBy } of this.#evidence.get(key) ?? []) {
      this.#walk.exercised++;
      if (!this.#isMissing(source, write, implying)) continue;
      this.#walk.violated([write, implying, shownBy, read], (names) => this.#sentence(names));
    }
  }

  #isMissing(source: number, write: number, implying: number): boolean {
    if (source === write) return false;
    // Going back from a write that was itself returned breaks this guarantee only if that write depends on the older
    // one.
    if (write === implying) return source !== initially && this.#promise.isReplacedBy(this.#walk, source, write);
    return this.#walk.versions.isOlder(source, write);
  }

  #sentence([write, implying, shownBy, read]: readonly string[]): string {
    const why = write === implying ? "" : `, so it has ${write} too`;
    return `${this.#promise.breaks}: the replica showed ${implying} in ${shownBy}${why}; yet ${read} returns an older version`;
  }
}

/** The calls and returns of the reads whose replica is known, in time order. */
const replicaMoments = (
  { from: { accesses } }: Walk,
  replicaOf: NonNullable<SessionKnowledge["replicaOf"]>,
): readonly { readonly read: number; readonly replica: string | number; readonly isReturn: boolean }[] =>
  accesses
    .flatMap(({ isRead, operation, invoked, returned }, read) => {
      const replica = isRead ? replicaOf(operation) : undefined;
      if (replica === undefined) return [];
      return [
        { read, replica, isReturn: false, rank: invoked },
        { read, replica, isReturn: true, rank: returned },
      ];
    })
    .sort((a, b) => a.rank - b.rank);

const checkReplicas = (
  history: ReadWriteHistory,
  knowledge: SessionKnowledge,
  promise: WritePromise,
): SessionVerdict => {
  const walk = new Walk(history, knowledge);
  if (knowledge.replicaOf === undefined && knowledge.versionOrder === undefined) {
    const reason = `${promise.breaks} can be checked only if the replica of each read or the version order is known`;
    return { verdict: "unknown", exercised: 0, reason };
  }
  if (knowledge.versionOrder !== undefined) checkVersions(walk, promise);
  if (knowledge.replicaOf !== undefined) {
    const replicas = new Map<string | number, Replica>();
    for (const { read, replica: name, isReturn } of replicaMoments(walk, knowledge.replicaOf)) {
      const replica = replicas.get(name) ?? new Replica(walk, promise);
      replicas.set(name, replica);
      const { source } = walk.access(read);
      if (!isReturn) replica.answers(read);
      else if (source !== initially) replica.shows(source, read);
    }
  }
  return walk.verdict(promise.premise);
};

/** Checks that the version order puts each write after its dependencies on the same key. */
const checkVersions = (walk: Walk, promise: WritePromise): void => {
  for (const session of walk.from.sessions) {
    const newest = new Map<number, number>();
    for (const number of session) {
      const access = walk.access(number);
      const before = newest.get(access.key);
      if (!access.isRead && before !== undefined && before !== number) {
        walk.exercised++;
        if (walk.versions.isOlder(number, before)) {
          walk.violated(
            [before, number],
            ([first, second]) => `${promise.breaks}: ${second} is ordered before ${first}`,
          );
        }
      }
      const isNewer = before === undefined || !walk.versions.isOlder(access.source, before);
      if (promise.isImplied(access) && isNewer) newest.set(access.key, access.source);
    }
  }
};
