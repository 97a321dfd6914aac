import { type DependencyGraph, dependency } from "./dependency-graph.ts";

/** Shortest paths by 0-1 breadth-first search. The arrays are reused across searches. */
export class ShortestPaths {
  readonly graph: DependencyGraph;
  readonly #distance: Int32Array;
  /** The number of the last search that reached each vertex. This avoids clearing the arrays. */
  readonly #search: Int32Array;
  readonly #viaEdge: Int32Array;
  readonly #previous: Int32Array;
  #searches = 0;
  /** The number of edges examined so far. */
  work = 0;

  constructor(graph: DependencyGraph) {
    this.graph = graph;
    this.#distance = new Int32Array(graph.vertices);
    this.#search = new Int32Array(graph.vertices);
    this.#viaEdge = new Int32Array(graph.vertices);
    this.#previous = new Int32Array(graph.vertices);
  }

  /**
   * The edges of a shortest path that uses only `labels`; `undefined` if there is none within `stepsMax` steps.
   * `onward` edges have length 0.
   */
  find(from: number, to: number, labels: number, stepsMax: number): readonly number[] | undefined {
    this.#searches++;
    this.#reach(from, 0, -1, -1);
    let level = [from];
    for (let steps = 0; level.length > 0 && steps <= stepsMax; steps++) {
      const next: number[] = [];
      for (let vertex = level.pop(); vertex !== undefined; vertex = level.pop()) {
        // Skip a stale entry: a shorter path to the vertex was found after it was queued.
        if (this.#distance[vertex] !== steps) continue;
        this.#expand(vertex, labels, level, next);
      }
      if (this.#search[to] === this.#searches && this.#distance[to]! <= steps) return this.#pathTo(from, to);
      level = next;
    }
    return undefined;
  }

  #expand(vertex: number, labels: number, level: number[], next: number[]): void {
    const { first, to, label } = this.graph;
    const end = first[vertex + 1]!;
    const steps = this.#distance[vertex]!;
    this.work += end - first[vertex]! + 1;
    for (let edge = first[vertex]!; edge < end; edge++) {
      if ((label[edge]! & labels) === 0) continue;
      const isFree = label[edge] === dependency.onward;
      const other = to[edge]!;
      const distance = isFree ? steps : steps + 1;
      if (this.#search[other] === this.#searches && this.#distance[other]! <= distance) continue;
      this.#reach(other, distance, edge, vertex);
      (isFree ? level : next).push(other);
    }
  }

  #reach(vertex: number, distance: number, edge: number, previous: number): void {
    this.#search[vertex] = this.#searches;
    this.#distance[vertex] = distance;
    this.#viaEdge[vertex] = edge;
    this.#previous[vertex] = previous;
  }

  #pathTo(from: number, to: number): readonly number[] {
    const edges: number[] = [];
    for (let vertex = to; vertex !== from; vertex = this.#previous[vertex]!) edges.push(this.#viaEdge[vertex]!);
    return edges.reverse();
  }
}
