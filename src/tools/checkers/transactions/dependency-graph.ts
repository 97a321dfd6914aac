import { Deadline } from "../deadline.ts";
import { grown } from "../linearizability/configuration-table.ts";
import { Arena } from "./arena.ts";

/**
 * The edge labels, one bit each. An `onward` edge leaves an auxiliary vertex (see `DependencyEdges`) and only continues
 * the dependency that entered it. The last four labels are ww and rw dependencies that hold only if a key's versions
 * follow session order or real-time order.
 */
export const dependency = {
  ww: 1,
  wr: 2,
  rw: 4,
  process: 8,
  realtime: 16,
  onward: 32,
  wwBySession: 64,
  rwBySession: 128,
  wwByTime: 256,
  rwByTime: 512,
} as const;

/** The labels of all anti-dependencies (rw edges). */
export const anyRw: number = dependency.rw | dependency.rwBySession | dependency.rwByTime;

export const anyLabel: number = Object.values(dependency).reduce<number>((all, bit) => all | bit, 0);

/** Estimated memory per edge (edge list plus graph) and per vertex (graph plus search tables). */
const bytesPerEdge = 26;
const bytesPerVertex = 28;

const initialEdgeCapacity = 1024;
/** Typical for a history with session and real-time edges. */
const edgesPerTransaction = 12;
const bytesPerTransaction = edgesPerTransaction * bytesPerEdge + 4 * bytesPerVertex;

/** An arena large enough for the edges, graph and components of a typical history. */
export const arenaFor = (transactions: number): Arena => new Arena(transactions * bytesPerTransaction);

/**
 * Collects the edges of a dependency graph. The vertices 0 to `transactions - 1` are transactions. Higher ones are
 * auxiliary vertices, which save edges: m sources can reach n targets through one such vertex with m + n edges instead
 * of m × n. The edge into an auxiliary vertex carries the dependency's label.
 */
export class DependencyEdges {
  readonly transactions: number;
  readonly #deadline: Deadline;
  #vertices: number;
  #count = 0;
  /** The edge count at which the memory limit is checked next. */
  #checkedAt = initialEdgeCapacity;
  readonly #arena: Arena;
  #from: Int32Array;
  #to: Int32Array;
  #label: Int32Array;
  /** The index of the key that causes each dependency. */
  #key: Int32Array;

  constructor(transactions: number, deadline: Deadline = new Deadline(), arena: Arena = new Arena()) {
    this.transactions = transactions;
    this.#deadline = deadline;
    this.#vertices = transactions;
    this.#arena = arena;
    const capacity = Math.max(initialEdgeCapacity, edgesPerTransaction * Math.floor(arena.free / bytesPerTransaction));
    this.#from = arena.int32(capacity);
    this.#to = arena.int32(capacity);
    this.#label = arena.int32(capacity);
    this.#key = arena.int32(capacity);
  }

  /** Adds a vertex that is not a transaction, and returns its number. */
  addAuxiliaryVertex(): number {
    return this.#vertices++;
  }

  /** Adds an edge, unless it is a self-loop. */
  add(from: number, to: number, label: number, key: number): void {
    if (from === to) return;
    if (this.#count === this.#checkedAt) this.#checkMemory();
    if (this.#count === this.#from.length) this.#grow();
    this.#from[this.#count] = from;
    this.#to[this.#count] = to;
    this.#label[this.#count] = label;
    this.#key[this.#count++] = key;
  }

  /**
   * Connects every source to every target other than itself, using O(sources + targets) edges instead of their product.
   * The targets must be distinct.
   */
  addAll(
    sources: readonly { readonly vertex: number; readonly label: number }[],
    targets: Int32Array,
    key: number,
  ): void {
    if (sources.length * targets.length <= 4 * (sources.length + targets.length)) {
      for (const { vertex, label } of sources) for (const target of targets) this.add(vertex, target, label, key);
      return;
    }
    // Build two chains of auxiliary vertices: `before[i]` reaches targets 0 to i, and `after[i]` reaches targets from i
    // on. A source that is itself target i links to `before[i - 1]` and `after[i + 1]`, and so skips itself.
    const places = new Map<number, number>();
    const before: number[] = [];
    for (const [place, target] of targets.entries()) {
      places.set(target, place);
      before.push(this.addAuxiliaryVertex());
      this.add(before[place]!, target, dependency.onward, key);
      if (place > 0) this.add(before[place]!, before[place - 1]!, dependency.onward, key);
    }
    const after = new Int32Array(targets.length);
    for (let place = targets.length - 1; place >= 0; place--) {
      after[place] = this.addAuxiliaryVertex();
      this.add(after[place]!, targets[place]!, dependency.onward, key);
      if (place + 1 < targets.length) this.add(after[place]!, after[place + 1]!, dependency.onward, key);
    }
    for (const { vertex, label } of sources) {
      const own = places.get(vertex) ?? targets.length;
      if (own > 0) this.add(vertex, before[own - 1]!, label, key);
      if (own + 1 < targets.length) this.add(vertex, after[own + 1]!, label, key);
    }
  }

  /** A snapshot of the edges added so far. */
  graph(): DependencyGraph {
    const count = this.#count;
    return new DependencyGraph(this.#vertices, count, this.#from, this.#to, this.#label, this.#key, this.#arena);
  }

  #checkMemory(): void {
    this.#deadline.needs(2 * this.#count * bytesPerEdge + this.#vertices * bytesPerVertex);
    this.#checkedAt *= 2;
  }

  #grow(): void {
    this.#from = grown(this.#from);
    this.#to = grown(this.#to);
    this.#label = grown(this.#label);
    this.#key = grown(this.#key);
  }
}

/** A graph in compressed sparse row form. */
export class DependencyGraph {
  readonly vertices: number;
  readonly edges: number;
  /** The edges of vertex v have the indices `first[v]` to `first[v + 1] - 1`. */
  readonly first: Int32Array;
  /** `to`, `label` and `key` are indexed by edge. */
  readonly to: Int32Array;
  readonly label: Uint16Array;
  readonly key: Int32Array;
  /** Searches allocate their per-vertex tables here. */
  readonly arena: Arena;

  /** Builds the graph from the first `edges` entries of unsorted parallel lists. */
  constructor(
    vertices: number,
    edges: number,
    from: Int32Array,
    to: Int32Array,
    label: Int32Array,
    key: Int32Array,
    arena: Arena,
  ) {
    this.arena = arena;
    this.vertices = vertices;
    this.edges = edges;
    this.first = arena.int32(vertices + 1);
    for (let edge = 0; edge < edges; edge++) this.first[from[edge]! + 1]!++;
    for (let vertex = 0; vertex < vertices; vertex++) {
      this.first[vertex + 1] = this.first[vertex + 1]! + this.first[vertex]!;
    }
    const next = this.first.slice(0, vertices);
    this.to = arena.int32(edges);
    this.label = arena.uint16(edges);
    this.key = arena.int32(edges);
    for (let edge = 0; edge < edges; edge++) {
      const place = next[from[edge]!]!++;
      this.to[place] = to[edge]!;
      this.label[place] = label[edge]!;
      this.key[place] = key[edge]!;
    }
  }
}
