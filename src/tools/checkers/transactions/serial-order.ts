import type { Deadline } from "../deadline.ts";
import type { DependencyGraph } from "./dependency-graph.ts";
import { Grouped } from "./grouped.ts";
import { RankQueue } from "./rank-queue.ts";
import { noVersion, type RegisterIndex, type RegisterUse } from "./register-index.ts";

/*
 * A heuristic search for a serial order of register transactions whose version order is not fully known. It sorts the
 * dependency graph topologically, preferring transactions that completed earlier. To "place" a transaction is to append
 * it to the order.
 *
 * Values are unique, so an overwritten value can never be read again. A transaction T that writes a key must therefore
 * wait until all readers of the key's current value are placed. If a reader of T's value depends on another writer of
 * that key, T also waits for that writer, which would otherwise overwrite the value too soon.
 *
 * If these waits deadlock, the search picks a writer that was placed too early, adds a constraint that delays it, and
 * backtracks.
 */

/** The maximum number of vertices that `#earlierWriter` visits. */
const lookAheadMax = 200;

/** The data shared by all attempts. */
interface Problem {
  readonly graph: DependencyGraph;
  readonly index: RegisterIndex;
  /** The predecessors of each vertex. */
  readonly predecessors: Grouped;
  /** For each committed transaction, the indices of its entries in `index.uses` (one per key that it accessed). */
  readonly usesOf: Grouped;
  /** The readers of each version. */
  readonly readersOf: Grouped;
}

const problemOf = (graph: DependencyGraph, index: RegisterIndex): Problem => {
  const { uses, committed, versions, transactions } = index;
  const from = new Int32Array(graph.edges);
  for (let vertex = 0; vertex < graph.vertices; vertex++) {
    from.fill(vertex, graph.first[vertex]!, graph.first[vertex + 1]!);
  }
  const alive = uses.map(({ transaction }) => (committed[transaction] === 1 ? transaction : -1));
  const read: number[] = [];
  const readers: number[] = [];
  for (const use of uses) {
    for (const version of committed[use.transaction] === 1 ? use.read : []) {
      read.push(version);
      readers.push(use.transaction);
    }
  }
  return {
    graph,
    index,
    predecessors: new Grouped(graph.vertices, graph.to, from),
    usesOf: new Grouped(transactions.length, alive),
    readersOf: new Grouped(versions, read, readers),
  };
};

/** An ordering rule added after a deadlock: transaction `first` must come before transaction `second`. */
interface Constraint {
  readonly first: number;
  readonly second: number;
}

class SerialOrder {
  readonly #problem: Problem;
  /** The number of unplaced predecessors of each vertex; -1 once the vertex itself is placed. */
  readonly #blockers: Int32Array;
  /** The number of unplaced readers of each version. */
  readonly #readersLeft: Int32Array;
  /** The current version of each key. */
  readonly #current: Int32Array;
  /**
   * `#waiting` lists, per key, the writers that wait until the key's current value has no readers left. `#held` lists,
   * per vertex, the transactions that wait until that vertex is placed.
   */
  readonly #waiting = new Map<number, number[]>();
  readonly #held = new Map<number, number[]>();
  readonly #queue: RankQueue;
  /** The position of each vertex in `#sequence`; -1 while it is unplaced. */
  readonly #placedAt: Int32Array;
  /** The placed vertices, in order. */
  readonly #sequence: Int32Array;
  /** A stack of overwritten versions, for backtracking. */
  readonly #replaced: number[] = [];
  /** For each transaction, the transactions that must come before it because of a `Constraint`. */
  readonly #constraints = new Map<number, number[]>();
  /**
   * For each vertex, the number of the last `#earlierWriter` call that visited it. This avoids clearing the array
   * between calls.
   */
  readonly #visitedIn: Int32Array;
  #visits = 0;
  /** The queue of `#earlierWriter`, reused to avoid an allocation per write. */
  readonly #lookAheadQueue: number[] = [];
  #placed = 0;
  readonly order: number[] = [];

  constructor(problem: Problem) {
    const { graph, index, readersOf } = problem;
    this.#problem = problem;
    this.#placedAt = new Int32Array(graph.vertices).fill(-1);
    this.#sequence = new Int32Array(graph.vertices);
    this.#visitedIn = new Int32Array(graph.vertices);
    this.#blockers = new Int32Array(graph.vertices);
    for (const to of graph.to) this.#blockers[to]!++;
    const rank = new Float64Array(graph.vertices).fill(Number.NEGATIVE_INFINITY);
    for (const [at, { returnedAt }] of index.transactions.entries()) rank[at] = returnedAt ?? Number.POSITIVE_INFINITY;
    this.#queue = new RankQueue(rank);
    this.#readersLeft = new Int32Array(index.versions);
    for (let version = 0; version < index.versions; version++) this.#readersLeft[version] = readersOf.sizeOf(version);
    this.#current = Int32Array.from(index.keys, (_, key) => index.initialOf(key));
    for (let vertex = 0; vertex < graph.vertices; vertex++) if (this.#blockers[vertex] === 0) this.#queue.push(vertex);
  }

  /** Places as many vertices as possible. Returns whether all committed transactions are placed. */
  run(deadline: Deadline): boolean {
    const { index } = this.#problem;
    while (this.#queue.size > 0) {
      deadline.tick();
      const vertex = this.#queue.pop();
      // Skip stale entries: the vertex is already placed, or backtracking removed a predecessor.
      if (this.#blockers[vertex] !== 0) continue;
      if (vertex >= index.transactions.length) this.#place(vertex);
      else if (!this.#readsAreCurrent(vertex)) {
        this.#queue.push(vertex);
        return false;
      } else if (this.#mayBePlaced(vertex)) this.#place(vertex);
    }
    return index.committed.every((one, at) => one === 0 || this.#blockers[at] === -1);
  }

  #use(transaction: number, place: number): RegisterUse {
    return this.#problem.index.uses[this.#problem.usesOf.at(transaction, place)]!;
  }

  /** Whether every key that the transaction read currently holds the version that it saw. */
  #readsAreCurrent(transaction: number): boolean {
    for (let place = this.#problem.usesOf.sizeOf(transaction) - 1; place >= 0; place--) {
      const { key, read } = this.#use(transaction, place);
      for (const version of read) if (this.#current[key] !== version) return false;
    }
    return true;
  }

  /**
   * Whether a transaction can come next in the order. If not, it is added to `#waiting` or `#held` to be retried later.
   */
  #mayBePlaced(transaction: number): boolean {
    const earlier = this.#constraints.get(transaction)?.find((other) => this.#blockers[other] !== -1);
    if (earlier !== undefined) {
      this.#hold(transaction, earlier);
      return false;
    }
    for (let place = this.#problem.usesOf.sizeOf(transaction) - 1; place >= 0; place--) {
      if (!this.#mayWrite(transaction, this.#use(transaction, place))) return false;
    }
    return true;
  }

  #hold(vertex: number, earlier: number): void {
    const held = this.#held.getOrInsert(earlier, []);
    held.push(vertex);
  }

  #mayWrite(vertex: number, { key, read, wrote }: RegisterUse): boolean {
    if (wrote === noVersion) return true;
    const current = this.#current[key]!;
    if (this.#readersLeft[current]! > (read.includes(current) ? 1 : 0)) {
      const waiting = this.#waiting.get(key);
      if (waiting === undefined) this.#waiting.set(key, [vertex]);
      else waiting.push(vertex);
      return false;
    }
    const earlier = this.#earlierWriter(vertex, key, wrote);
    if (earlier !== undefined) this.#hold(vertex, earlier);
    return earlier === undefined;
  }

  /**
   * Finds a transaction that must be placed before `vertex`, which is about to write version `wrote` of a key. The
   * transaction is an unplaced writer of the same key, and some reader of `wrote` depends on it. If it came after
   * `vertex`, it would overwrite `wrote` before that reader could read it.
   */
  #earlierWriter(vertex: number, key: number, wrote: number): number | undefined {
    const { predecessors, readersOf } = this.#problem;
    const readers = readersOf.sizeOf(wrote);
    if (readers === 0) return undefined;
    const visit = ++this.#visits;
    const path = this.#lookAheadQueue;
    path.length = 0;
    this.#visitedIn[vertex] = visit;
    for (let at = 0; at < readers; at++) {
      const reader = readersOf.at(wrote, at);
      path.push(reader);
      this.#visitedIn[reader] = visit;
    }
    for (let nearest = 0; nearest < path.length && path.length < lookAheadMax; nearest++) {
      const next = path[nearest]!;
      for (let at = predecessors.sizeOf(next) - 1; at >= 0; at--) {
        const source = predecessors.at(next, at);
        if (this.#blockers[source] === -1 || this.#visitedIn[source] === visit) continue;
        this.#visitedIn[source] = visit;
        path.push(source);
        if (this.#writes(source, key)) return source;
      }
    }
    return undefined;
  }

  #writes(vertex: number, key: number): boolean {
    if (vertex >= this.#problem.index.transactions.length) return false;
    for (let place = this.#problem.usesOf.sizeOf(vertex) - 1; place >= 0; place--) {
      const use = this.#use(vertex, place);
      if (use.key === key && use.wrote !== noVersion) return true;
    }
    return false;
  }

  #place(vertex: number): void {
    const { graph, index, usesOf } = this.#problem;
    this.#blockers[vertex] = -1;
    this.#sequence[this.#placed] = vertex;
    this.#placedAt[vertex] = this.#placed++;
    if (vertex < index.transactions.length) {
      if (index.committed[vertex] === 1) this.order.push(vertex);
      for (let place = usesOf.sizeOf(vertex) - 1; place >= 0; place--) {
        const { key, read, wrote } = this.#use(vertex, place);
        for (const version of read) this.#readersLeft[version]!--;
        if (wrote !== noVersion) {
          this.#replaced.push(this.#current[key]!);
          this.#current[key] = wrote;
        }
        this.#wakeWriters(key);
      }
    }
    const held = this.#held.get(vertex);
    if (held !== undefined) {
      this.#held.delete(vertex);
      this.#wake(held);
    }
    for (let edge = graph.first[vertex]!; edge < graph.first[vertex + 1]!; edge++) {
      const to = graph.to[edge]!;
      this.#blockers[to]!--;
      if (this.#blockers[to] === 0) this.#queue.push(to);
    }
  }

  /**
   * Requeues the transactions that are waiting to write a key, once all readers of its current value are placed. If the
   * last remaining reader is one of the waiting writers, only that transaction is requeued.
   */
  #wakeWriters(key: number): void {
    const current = this.#current[key]!;
    const waiting = this.#waiting.get(key);
    if (waiting === undefined) return;
    if (this.#readersLeft[current] === 0) {
      this.#waiting.delete(key);
      this.#wake(waiting);
    } else if (this.#readersLeft[current] === 1) {
      const reader = this.#problem.readersOf.of(current).find((one) => this.#blockers[one] !== -1)!;
      const at = waiting.indexOf(reader);
      if (at < 0) return;
      waiting.splice(at, 1);
      this.#queue.push(reader);
    }
  }

  #wake(waiting: readonly number[]): void {
    for (const vertex of waiting) this.#queue.push(vertex);
  }

  /**
   * Chooses a constraint that breaks a deadlock. It first finds a cycle of transactions that wait for each other. Some
   * of them wait because a key's current value still has readers. The constraint moves one such transaction ahead of
   * the writer of that value, choosing the writer that was placed most recently.
   */
  constraint(): Constraint | undefined {
    const waitsAt = new Map(
      [...this.#waiting].flatMap(([key, waiting]) => waiting.map((vertex) => [vertex, key] as const)),
    );
    const waitsFor = new Map(
      [...this.#held].flatMap(([earlier, held]) => held.map((vertex) => [vertex, earlier] as const)),
    );
    const seen = new Map<number, number>();
    const links: Constraint[] = [];
    let vertex = [...waitsAt.keys()][0];
    while (vertex !== undefined && !seen.has(vertex)) {
      seen.set(vertex, links.length);
      const key = waitsAt.get(vertex);
      const first = vertex;
      const reader = key === undefined ? waitsFor.get(vertex) : this.#otherUnplacedReader(vertex, key);
      links.push({ first, second: key === undefined ? noVersion : this.#problem.index.writerOf(this.#current[key]!) });
      vertex = reader === undefined ? undefined : this.#blocked(reader);
    }
    if (vertex === undefined) return undefined;
    const cycle = links.slice(seen.get(vertex));
    const wrong = cycle
      .filter(
        ({ first, second }) =>
          second !== noVersion && !this.#isLearned(second, first) && !this.#comesAfter(first, second),
      )
      .sort((a, b) => this.#placedAt[b.second]! - this.#placedAt[a.second]!)[0];
    if (wrong !== undefined) return wrong;
    // Moving a writer cannot break this deadlock. If a transaction on the cycle waits because of a constraint added
    // earlier, reverse that constraint.
    const misled = cycle.find(({ first }) => this.#isLearned(waitsFor.get(first) ?? noVersion, first));
    return misled && { first: misled.first, second: waitsFor.get(misled.first)! };
  }

  #isLearned(first: number, second: number): boolean {
    return this.#constraints.get(second)?.includes(first) === true;
  }

  /** Adds a constraint and backtracks to just before `second` was placed. Returns the number of vertices undone. */
  learn({ first, second }: Constraint): number {
    const constraints = this.#constraints.getOrInsert(second, []);
    constraints.push(first);
    const opposite = this.#constraints.get(first) ?? [];
    if (opposite.includes(second)) opposite.splice(opposite.indexOf(second), 1);
    const end = this.#placed;
    // When an earlier constraint is reversed, `second` is not placed, so there is nothing to undo.
    const start = this.#placedAt[second]! < 0 ? end : this.#placedAt[second]!;
    while (this.#placed > start) this.#undo();
    for (const waiting of [...this.#waiting.values(), ...this.#held.values()]) this.#wake(waiting);
    this.#waiting.clear();
    this.#held.clear();
    return end - start;
  }

  #undo(): void {
    const { graph, index, usesOf } = this.#problem;
    const vertex = this.#sequence[--this.#placed]!;
    this.#placedAt[vertex] = -1;
    this.#blockers[vertex] = 0;
    this.#queue.push(vertex);
    for (let edge = graph.first[vertex]!; edge < graph.first[vertex + 1]!; edge++) this.#blockers[graph.to[edge]!]!++;
    if (vertex >= index.transactions.length) return;
    if (index.committed[vertex] === 1) this.order.pop();
    for (let place = 0; place < usesOf.sizeOf(vertex); place++) {
      const { key, read, wrote } = this.#use(vertex, place);
      for (const version of read) this.#readersLeft[version]!++;
      if (wrote !== noVersion) this.#current[key] = this.#replaced.pop()!;
    }
  }

  #otherUnplacedReader(vertex: number, key: number): number | undefined {
    const readers = this.#problem.readersOf.of(this.#current[key]!);
    return readers.find((reader) => reader !== vertex && this.#blockers[reader] !== -1);
  }

  /**
   * Walks back through predecessors that are not in the order yet, to a vertex that has no such predecessor. That
   * vertex must be waiting for something other than a graph edge. Returns undefined if the walk meets a cycle of the
   * graph, which no constraint can break.
   */
  #blocked(vertex: number): number | undefined {
    const { graph, predecessors } = this.#problem;
    let blocked = vertex;
    for (let steps = 0; this.#blockers[blocked]! > 0; steps++) {
      if (steps === graph.vertices) return undefined;
      blocked = predecessors.of(blocked).find((source) => this.#blockers[source] !== -1)!;
    }
    return blocked;
  }

  /**
   * Whether the graph has a path from `placed` to `vertex`. The search skips vertices that come before `placed` in the
   * order, since they cannot be on such a path.
   */
  #comesAfter(vertex: number, placed: number): boolean {
    const seen = new Set<number>([vertex]);
    const path = [vertex];
    for (let next = path.pop(); next !== undefined; next = path.pop()) {
      if (next === placed) return true;
      for (const source of this.#problem.predecessors.of(next)) {
        const isBefore = this.#blockers[source] === -1 && this.#placedAt[source]! < this.#placedAt[placed]!;
        if (isBefore || seen.has(source)) continue;
        seen.add(source);
        path.push(source);
      }
    }
    return false;
  }
}

/** Long histories get more attempts: one more for every `transactionsPerConstraint` transactions. */
const transactionsPerConstraint = 100;
/** The search gives up once backtracking has undone `undoFactorMax` times as many vertices as the graph has. */
const undoFactorMax = 30;

/** Looks for a serial order in which every read is legal. `undefined` does not prove that there is none. */
export const serialOrder = (
  graph: DependencyGraph,
  index: RegisterIndex,
  attempts: number,
  deadline: Deadline,
): readonly number[] | undefined => {
  const search = new SerialOrder(problemOf(graph, index));
  const choices = attempts === 1 ? 1 : attempts + index.transactions.length / transactionsPerConstraint;
  let undone = 0;
  for (let choice = 0; choice < choices && undone < undoFactorMax * graph.vertices; choice++) {
    deadline.check();
    if (search.run(deadline)) return search.order;
    const constraint = search.constraint();
    if (constraint === undefined) return undefined;
    undone += search.learn(constraint);
  }
  return undefined;
};
