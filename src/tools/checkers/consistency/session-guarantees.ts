import type { Operation } from "../history.ts";
import {
  type Access,
  describeAccess,
  initialWrite,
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
class SessionCheck {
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

  /** Records a violation, unless one was found already. Each read is shown with the write that it observed. */
  violated(numbers: readonly number[], describe: (names: readonly string[]) => string): void {
    if (this.culprit !== undefined) return;
    const operationOf = (number: number) => this.access(number).operation;
    const sources = numbers.map((number) => this.access(number).source).filter((source) => source >= 0);
    this.culprit = {
      operations: [...new Set([...numbers, ...sources])].map(operationOf).sort((a, b) => a.invokedAt - b.invokedAt),
      sentence: describe(numbers.map(operationOf).map(describeAccess)),
    };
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
  const check = new SessionCheck(history, knowledge);
  for (const session of check.from.sessions) {
    const newest = new Map<number, number>();
    for (const number of session) {
      const { isRead, isDetermined, key, source } = check.access(number);
      const own = newest.get(key);
      if (!isRead) {
        if (isDetermined && (own === undefined || !check.versions.isOlder(number, own))) newest.set(key, number);
      } else if (own !== undefined) {
        check.exercised++;
        if (check.versions.isOlder(source, own)) {
          check.violated([own, number], ([write, read]) => `${read} returns a version older than its own ${write}`);
        }
      }
    }
  }
  return check.verdict("no session reads a key that it wrote");
};

/**
 * Checks monotonic reads (Terry et al. 1994): a read never returns a version older than one that its session read
 * before. Returning to a value after reading a different one is always a violation.
 */
export const checkMonotonicReads = (history: ReadWriteHistory, knowledge: SessionKnowledge = {}): SessionVerdict => {
  const check = new SessionCheck(history, knowledge);
  for (const session of check.from.sessions) {
    const newest = new Map<number, number>();
    /** For each version that the session has left behind, a read that returned it. */
    const replaced = new Map<string, number>();
    for (const number of session) {
      const { isRead, key, source } = check.access(number);
      if (!isRead) continue;
      const last = newest.get(key);
      if (last === undefined) {
        newest.set(key, number);
        continue;
      }
      check.exercised++;
      const lastSource = check.access(last).source;
      if (source === lastSource) continue;
      const first = replaced.get(`${key} ${source}`);
      if (check.versions.isOlder(source, lastSource) || first !== undefined) {
        check.violated(
          [last, number, first ?? last],
          ([before, after]) => `${after} comes after ${before} but returns an older version`,
        );
      } else {
        replaced.set(`${key} ${lastSource}`, last);
        newest.set(key, number);
      }
    }
  }
  return check.verdict("no session reads a key twice");
};

/**
 * Checks monotonic writes (Terry et al. 1994): every replica applies a session's writes in order, without gaps. This
 * needs `replicaOf` or `versionOrder`; without either, the verdict is unknown.
 */
export const checkMonotonicWrites = (history: ReadWriteHistory, knowledge: SessionKnowledge = {}): SessionVerdict =>
  checkReplicas(history, knowledge, {
    premise: "no replica shows a write of a session that wrote before",
    name: "monotonic writes",
    isDependency: ({ isRead, isDetermined }) => !isRead && isDetermined,
    isReplacedBy: (check, older, newer) => check.versions.isEarlierOfSession(older, newer),
  });

/**
 * Checks writes-follow-reads (Terry et al. 1994): every replica applies a write only after the writes that its session
 * had read. This needs `replicaOf` or `versionOrder`; without either, the verdict is unknown.
 */
export const checkWritesFollowReads = (history: ReadWriteHistory, knowledge: SessionKnowledge = {}): SessionVerdict =>
  checkReplicas(history, knowledge, {
    premise: "no replica shows a write of a session that read before",
    name: "writes follow reads",
    isDependency: ({ isRead, source }) => isRead && source !== initialWrite,
    isReplacedBy: (check, older, newer) => {
      const { session, position } = check.access(newer);
      const before = check.from.sessions[session]!.slice(0, position);
      return before.some((number) => check.access(number).isRead && check.access(number).source === older);
    },
  });

/** Defines which earlier writes a write depends on. */
interface WriteGuarantee {
  readonly premise: string;
  readonly name: string;
  /**
   * Whether a write depends on the version that `earlier` read or wrote. `earlier` precedes the write in the same
   * session.
   */
  isDependency(earlier: Access): boolean;
  /** Whether this guarantee orders `newer` after `older`. Both write the same key. */
  isReplacedBy(check: SessionCheck, older: number, newer: number): boolean;
}

/**
 * Evidence that a replica holds `write`: the replica answered the read `shownBy` with the value of the write
 * `implying`. `implying` is either `write` itself or a write that depends on `write`.
 */
interface Evidence {
  readonly write: number;
  readonly implying: number;
  readonly shownBy: number;
}

/** The writes that one replica is known to hold, by key. */
class Replica {
  readonly #check: SessionCheck;
  readonly #guarantee: WriteGuarantee;
  readonly #evidence = new Map<number, Evidence[]>();
  readonly #has = new Set<number>();
  /** For each session, the number of accesses already scanned for dependencies. */
  readonly #scanned = new Map<number, number>();

  constructor(check: SessionCheck, guarantee: WriteGuarantee) {
    this.#check = check;
    this.#guarantee = guarantee;
  }

  /**
   * Records that a read at this replica observed `write`. The replica must then hold `write` and all its transitive
   * dependencies.
   */
  recordReturned(write: number, shownBy: number): void {
    const stack = [write];
    for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
      if (this.#has.has(next)) continue;
      this.#has.add(next);
      const { key, session, position } = this.#check.access(next);
      const ofKey = this.#evidence.getOrInsert(key, []);
      ofKey.push({ write: next, implying: write, shownBy });
      const accesses = this.#check.from.sessions[session]!;
      for (let at = this.#scanned.get(session) ?? 0; at < position; at++) {
        const earlier = this.#check.access(accesses[at]!);
        if (this.#guarantee.isDependency(earlier)) stack.push(earlier.source);
      }
      this.#scanned.set(session, Math.max(position, this.#scanned.get(session) ?? 0));
    }
  }

  /** Checks that a read returns nothing older than the writes that the replica holds. */
  checkRead(read: number): void {
    const { key, source } = this.#check.access(read);
    for (const { write, implying, shownBy } of this.#evidence.get(key) ?? []) {
      this.#check.exercised++;
      if (!this.#isMissing(source, write, implying)) continue;
      this.#check.violated([write, implying, shownBy, read], (names) => this.#sentence(names));
    }
  }

  #isMissing(source: number, write: number, implying: number): boolean {
    if (source === write) return false;
    // The replica returned `write` earlier and now returns `source`. That violates this guarantee only if `write`
    // depends on `source`.
    if (write === implying) return source !== initialWrite && this.#guarantee.isReplacedBy(this.#check, source, write);
    return this.#check.versions.isOlder(source, write);
  }

  #sentence([write, implying, shownBy, read]: readonly string[]): string {
    const why = write === implying ? "" : `, so it has ${write} too`;
    return `${this.#guarantee.name}: the replica showed ${implying} in ${shownBy}${why}; yet ${read} returns an older version`;
  }
}

/** The invocations and responses of the reads whose replica is known, in time order. */
const replicaEndpoints = (
  { from: { accesses } }: SessionCheck,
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
  guarantee: WriteGuarantee,
): SessionVerdict => {
  const check = new SessionCheck(history, knowledge);
  if (knowledge.replicaOf === undefined && knowledge.versionOrder === undefined) {
    const reason = `${guarantee.name} can be checked only if the replica of each read or the version order is known`;
    return { verdict: "unknown", exercised: 0, reason };
  }
  if (knowledge.versionOrder !== undefined) checkVersions(check, guarantee);
  if (knowledge.replicaOf !== undefined) {
    const replicas = new Map<string | number, Replica>();
    for (const { read, replica: name, isReturn } of replicaEndpoints(check, knowledge.replicaOf)) {
      const replica = replicas.getOrInsertComputed(name, () => new Replica(check, guarantee));
      const { source } = check.access(read);
      if (!isReturn) replica.checkRead(read);
      else if (source !== initialWrite) replica.recordReturned(source, read);
    }
  }
  return check.verdict(guarantee.premise);
};

/** Checks that the version order puts each write after its dependencies on the same key. */
const checkVersions = (check: SessionCheck, guarantee: WriteGuarantee): void => {
  for (const session of check.from.sessions) {
    const newest = new Map<number, number>();
    for (const number of session) {
      const access = check.access(number);
      const before = newest.get(access.key);
      if (!access.isRead && before !== undefined && before !== number) {
        check.exercised++;
        if (check.versions.isOlder(number, before)) {
          check.violated(
            [before, number],
            ([first, second]) => `${guarantee.name}: ${second} is ordered before ${first}`,
          );
        }
      }
      const isNewer = before === undefined || !check.versions.isOlder(access.source, before);
      if (guarantee.isDependency(access) && isNewer) newest.set(access.key, access.source);
    }
  }
};
