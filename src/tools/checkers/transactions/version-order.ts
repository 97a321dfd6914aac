import { describe } from "../../../model/plain/plain.ts";
import type { PlainAnomalies } from "./anomaly.ts";
import { DependencyEdges, type DependencyGraph, dependency } from "./dependency-graph.ts";
import { Grouped } from "./grouped.ts";
import { inOrderOfCall } from "./order-edges.ts";
import { noVersion, type RegisterIndex } from "./register-index.ts";
import { strongComponents } from "./strong-components.ts";

/**
 * Assumptions about the consistency of each individual key. They let the checker infer more of the order of its
 * versions.
 */
export interface VersionAssumptions {
  /** Each key is sequentially consistent: a process never observes a version older than one it observed before. */
  readonly sequentialKeys?: boolean;
  /**
   * Each key is linearizable: a transaction never observes a version older than one read or written before its
   * invocation.
   */
  readonly linearizableKeys?: boolean;
}

/** Whether the checked model implies that each key's versions follow session order, or real-time order. */
export interface VersionImplications {
  readonly sessions: boolean;
  readonly realTime: boolean;
}

/** Two versions of a key whose order has been inferred, and the rule that inferred it. */
export interface VersionPair {
  readonly older: number;
  readonly newer: number;
  readonly reason: "initial" | "read-then-write" | "session" | "realtime";
  /** True if the order was inferred by assuming that the history satisfies the model being checked. */
  readonly isImplied?: boolean;
}

/**
 * Infers as much as possible about the order of each key's versions. The initial version comes first. A version that a
 * transaction wrote is newer than those it had read. If the options or the checked model say so, a later transaction
 * (in the same session, or in real time) never sees an older version than an earlier transaction did.
 */
export class VersionOrder {
  readonly pairs: readonly VersionPair[];
  /** Two versions whose order cannot be inferred, if there are any. */
  readonly unknown: readonly [number, number] | undefined;
  /**
   * Each version's position among the versions of its key; -1 if the order of that key's versions is not fully known.
   */
  readonly place: Int32Array;
  readonly #index: RegisterIndex;

  constructor(
    index: RegisterIndex,
    { sequentialKeys = false, linearizableKeys = false }: VersionAssumptions,
    { sessions, realTime }: VersionImplications,
    anomalies: PlainAnomalies,
  ) {
    this.#index = index;
    const pairs = [...this.#readThenWrite()];
    if (sequentialKeys || sessions) this.#addSessions(pairs, !sequentialKeys);
    if (linearizableKeys || realTime) this.#addRealTime(pairs, !linearizableKeys);
    this.#addInitial(pairs);
    this.pairs = pairs;
    this.place = new Int32Array(index.versions).fill(-1);
    const certain = pairs.filter(({ isImplied }) => isImplied !== true);
    const { component, size } = strongComponents(this.#graph(certain), dependency.ww);
    if (sequentialKeys || linearizableKeys) this.#findCyclic(certain, component, size, anomalies);
    const gap = this.#rank(certain, component, this.place);
    this.unknown = certain.length === pairs.length ? gap : this.#rankAll(pairs);
  }

  /**
   * The final version that the writer of `version` wrote to the same key. Returns `noVersion` if that transaction did
   * not commit.
   */
  installedVersion(version: number): number {
    const { isIntermediate, keyOfWrite, writer } = this.#index;
    if (version === noVersion || writer[version] === undefined) return version;
    if (this.#index.writerOf(version) === noVersion) return noVersion;
    let last = version;
    for (let next = version; isIntermediate[last] === true; next++) {
      if (keyOfWrite[next] === keyOfWrite[version]) last = next;
    }
    return last;
  }

  *#readThenWrite(): Generator<VersionPair> {
    for (const { readFirst, wrote, transaction } of this.#index.uses) {
      if (wrote === noVersion || this.#index.committed[transaction] === 0) continue;
      for (const version of readFirst) {
        const older = this.installedVersion(version);
        if (older !== noVersion) yield { older, newer: wrote, reason: "read-then-write" };
      }
    }
  }

  /**
   * For each entry of `index.uses` (one transaction's accesses to one key): `found` is the first version that it read
   * or wrote, and `left` is the last.
   */
  #ends(): { readonly found: Int32Array; readonly left: Int32Array } {
    const { uses } = this.#index;
    const found = new Int32Array(uses.length);
    const left = new Int32Array(uses.length);
    for (const [at, { read, readFirst, wrote }] of uses.entries()) {
      const isWriter = wrote !== noVersion;
      found[at] = this.installedVersion(readFirst[0] ?? (isWriter ? wrote : (read[0] ?? noVersion)));
      left[at] = isWriter ? wrote : this.installedVersion(read.at(-1) ?? noVersion);
    }
    return { found, left };
  }

  #addPair(pairs: VersionPair[], pair: VersionPair): void {
    const { older, newer } = pair;
    if (older !== noVersion && newer !== noVersion && older !== newer) pairs.push(pair);
  }

  /** The indices of the `index.uses` entries of committed transactions, sorted by invocation time. */
  #usesByCall(): Int32Array {
    const { transactions, uses, committed } = this.#index;
    const of = new Grouped(
      transactions.length,
      uses.map(({ transaction }) => (committed[transaction] === 1 ? transaction : -1)),
    );
    return Int32Array.from([...inOrderOfCall(transactions)].flatMap((transaction) => [...of.of(transaction)]));
  }

  #endOf(use: number): number {
    const { status, returnedAt } = this.#index.transactions[this.#index.uses[use]!.transaction]!;
    return status === "ok" ? (returnedAt ?? Infinity) : Infinity;
  }

  /**
   * Whether the writer of a version had returned when the transaction of `use` was called. A later read of that version
   * is then stale, unless `use` saw it too. The stale read gets an rw edge that closes a cycle. Inferring an order from
   * it would add cycles between transactions that are correct.
   */
  #isWrittenBefore(version: number, use: number): boolean {
    const { transactions, uses } = this.#index;
    const writer = transactions[this.#index.writerOf(version)];
    return writer?.status === "ok" && (writer.returnedAt ?? Infinity) < transactions[uses[use]!.transaction]!.invokedAt;
  }

  #addSessions(pairs: VersionPair[], isImplied: boolean): void {
    const { transactions, uses } = this.#index;
    const { found, left } = this.#ends();
    const last = new Map<string, number>();
    for (const at of this.#usesByCall()) {
      const { transaction, key } = uses[at]!;
      const { process } = transactions[transaction]!;
      const session = `${process} ${key}`;
      const earlier = last.get(session);
      if (earlier !== undefined) {
        const isOwn = transactions[this.#index.writerOf(found[at]!)]?.process === process;
        if (!(isImplied && isOwn && this.#isWrittenBefore(found[at]!, earlier)))
          this.#addPair(pairs, { older: left[earlier]!, newer: found[at]!, reason: "session", isImplied });
      }
      if (this.#endOf(at) < Infinity && left[at] !== noVersion) last.set(session, at);
    }
  }

  /**
   * Infers version order from real time. If transaction A completed before B was invoked, the last version of a key
   * that A accessed is no newer than the first one that B accessed.
   */
  #addRealTime(pairs: VersionPair[], isImplied: boolean): void {
    const { transactions, uses, keys } = this.#index;
    const { found, left } = this.#ends();
    const order = this.#usesByCall();
    const byKey = new Grouped(
      keys.length,
      order.map((at) => uses[at]!.key),
      order,
    );
    const called = Float64Array.from(uses, ({ transaction }) => transactions[transaction]!.invokedAt);
    const ended = Float64Array.from(uses, (_, at) => this.#endOf(at));
    for (let key = 0; key < keys.length; key++) {
      const returned = byKey
        .of(key)
        .filter((at) => ended[at]! < Infinity)
        .sort((a, b) => ended[a]! - ended[b]!);
      let completed = 0;
      // Skip transactions that completed before `latestCall`. They precede another completed transaction, so their
      // order follows by transitivity.
      let latestCall = -Infinity;
      for (const at of byKey.of(key)) {
        for (; completed < returned.length && ended[returned[completed]!]! < called[at]!; completed++) {
          latestCall = Math.max(latestCall, called[returned[completed]!]!);
        }
        for (let back = completed - 1; back >= 0 && ended[returned[back]!]! >= latestCall; back--) {
          if (isImplied && this.#isWrittenBefore(found[at]!, returned[back]!)) continue;
          this.#addPair(pairs, { older: left[returned[back]!]!, newer: found[at]!, reason: "realtime", isImplied });
        }
      }
    }
  }

  /** Orders the initial version before every version that has no known predecessor. */
  #addInitial(pairs: VersionPair[]): void {
    const hasOlder = new Uint8Array(this.#index.versions);
    for (const { newer, isImplied } of pairs) if (isImplied !== true) hasOlder[newer] = 1;
    for (const write of this.#index.installed()) {
      const initial = this.#index.initialOf(this.#index.keyOfWrite[write]!);
      if (hasOlder[write] === 0) pairs.push({ older: initial, newer: write, reason: "initial" });
    }
  }

  #graph(pairs: readonly VersionPair[]): DependencyGraph {
    const edges = new DependencyEdges(this.#index.versions);
    for (const { older, newer } of pairs) edges.add(older, newer, dependency.ww, 0);
    return edges.graph();
  }

  #rankAll(pairs: readonly VersionPair[]): readonly [number, number] | undefined {
    const { component } = strongComponents(this.#graph(pairs), dependency.ww);
    return this.#rank(pairs, component, new Int32Array(this.#index.versions));
  }

  /** Fills `place` for keys whose versions are totally ordered. Returns two unordered versions, if there are any. */
  #rank(
    pairs: readonly VersionPair[],
    component: Int32Array,
    place: Int32Array,
  ): readonly [number, number] | undefined {
    const { keyOfWrite, keys, versions } = this.#index;
    const firstInitial = this.#index.initialOf(0);
    const ofKey = keys.map((_, key) => [this.#index.initialOf(key)]);
    for (const write of this.#index.installed()) ofKey[keyOfWrite[write]!]!.push(write);
    /**
     * The versions of each key are sorted topologically, and `next` links each version to the one after it.
     * `isConfirmed` records which of these links appear in `pairs`. A key's order is fully known only if all its links
     * do.
     */
    const next = new Int32Array(versions).fill(noVersion);
    const isConfirmed = new Uint8Array(versions);
    for (const all of ofKey) {
      all.sort((a, b) => component[b]! - component[a]!);
      for (let at = 1; at < all.length; at++) next[all[at - 1]!] = all[at]!;
    }
    for (const { older, newer } of pairs) if (next[older] === newer) isConfirmed[older] = 1;
    let unknown: [number, number] | undefined;
    for (const all of ofKey) {
      const gap = all.findIndex(
        (version) => next[version] !== noVersion && version < firstInitial && isConfirmed[version] === 0,
      );
      if (gap >= 0) unknown ??= [all[gap]!, all[gap + 1]!];
      else for (const [at, version] of all.entries()) place[version] = at;
    }
    return unknown;
  }

  /**
   * Reports `cyclic-versions` if the `sequentialKeys` or `linearizableKeys` assumption makes a version older than
   * itself.
   */
  #findCyclic(pairs: readonly VersionPair[], component: Int32Array, size: Int32Array, anomalies: PlainAnomalies): void {
    const { writer, keyOfWrite, keys } = this.#index;
    const isCyclic = ({ older, newer }: VersionPair): boolean =>
      component[older] === component[newer] && size[component[older]!]! > 1;
    // If every step of the cycle is a transaction that read one version and wrote the next, the cycle search reports it
    // as G1c instead.
    const first = pairs.find((pair) => pair.reason !== "read-then-write" && isCyclic(pair));
    if (first === undefined) return;
    const versions = [...component.keys()].filter((version) => component[version] === component[first.older]);
    const { name } = keys[keyOfWrite[first.newer] ?? first.newer - this.#index.initialOf(0)]!;
    const named = versions.map((version) => describe(this.#index.valueOf[version] ?? null)).join(" and ");
    const sentence = (): string =>
      `under the assumptions about key ${name}, its values ${named} form a cycle in the version order`;
    const writers = versions.map((version) => writer[version]).filter((one) => one !== undefined);
    anomalies.add("cyclic-versions", writers, sentence);
  }
}
