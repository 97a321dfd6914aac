import { describe } from "../../model/plain/plain.ts";
import type { PlainAnomalies } from "./anomaly.ts";
import { DependencyEdges, type DependencyGraph, dependency } from "./dependency-graph.ts";
import { Grouped } from "./grouped.ts";
import { inOrderOfCall } from "./order-edges.ts";
import { noVersion, type RegisterIndex } from "./register-index.ts";
import { strongComponents } from "./strong-components.ts";

/** Assumptions about each key on its own. They let the checker infer more of the version order. */
export interface VersionAssumptions {
  /** Each key is sequentially consistent: a process never observes a version older than one it observed before. */
  readonly sequentialKeys?: boolean;
  /**
   * Each key is linearizable: a transaction never observes a version older than one read or written before its call.
   */
  readonly linearizableKeys?: boolean;
}

/** Whether the checked model implies that each key's versions follow session order, or real-time order. */
export interface VersionImplications {
  readonly sessions: boolean;
  readonly realTime: boolean;
}

/** An inferred order of two versions, and the rule that it was inferred by. */
export interface VersionPair {
  readonly older: number;
  readonly newer: number;
  readonly reason: "initial" | "read-then-write" | "session" | "realtime";
  /** True if the order holds only under the assumption that the checked model holds. */
  readonly isImplied?: boolean;
}

/**
 * Infers a partial order of each key's versions from four rules: the initial version comes first; a transaction's write
 * follows the versions it read; and, where assumed or implied, successive accesses in a session or in real time never
 * go back to an older version.
 */
export class VersionOrder {
  readonly pairs: readonly VersionPair[];
  /** Two versions whose order cannot be inferred, if there are any. */
  readonly unknown: readonly [number, number] | undefined;
  /** The position of each version within its key if that key's order is total, otherwise -1. */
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

  /** Maps an intermediate version to its transaction's last write of the key, and an uncommitted one to `noVersion`. */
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

  /** For each use, the first version it observed and the last version it read or wrote. */
  #ends(): { readonly found: Int32Array; readonly left: Int32Array } {
    const { uses } = this.#index;
    const [found, left] = [new Int32Array(uses.length), new Int32Array(uses.length)];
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

  /** The uses of committed transactions, sorted by call time. */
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

  #addSessions(pairs: VersionPair[], isImplied: boolean): void {
    const { transactions, uses } = this.#index;
    const { found, left } = this.#ends();
    const last = new Map<string, number>();
    for (const at of this.#usesByCall()) {
      const { transaction, key } = uses[at]!;
      const session = `${transactions[transaction]!.process} ${key}`;
      this.#addPair(pairs, { older: last.get(session) ?? noVersion, newer: found[at]!, reason: "session", isImplied });
      if (this.#endOf(at) < Infinity && left[at] !== noVersion) last.set(session, left[at]!);
    }
  }

  /**
   * For each key, orders the versions left by the latest completed transactions before the version each call observes.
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
      // Transactions that returned before `latestCall` are already ordered transitively, through a later one.
      let latestCall = -Infinity;
      for (const at of byKey.of(key)) {
        for (; completed < returned.length && ended[returned[completed]!]! < called[at]!; completed++) {
          latestCall = Math.max(latestCall, called[returned[completed]!]!);
        }
        for (let back = completed - 1; back >= 0 && ended[returned[back]!]! >= latestCall; back--) {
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
    /** Each version's successor in a topological order, and whether a pair confirms that link. */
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

  /** Reports a cycle in the version order that the assumptions produce. */
  #findCyclic(pairs: readonly VersionPair[], component: Int32Array, size: Int32Array, anomalies: PlainAnomalies): void {
    const { writer, keyOfWrite, keys } = this.#index;
    const isCyclic = ({ older, newer }: VersionPair): boolean =>
      component[older] === component[newer] && size[component[older]!]! > 1;
    // A cycle made only of read-then-write pairs is reported as G1c instead.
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
