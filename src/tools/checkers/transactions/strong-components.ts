import type { DependencyGraph } from "./dependency-graph.ts";

/** The strongly connected components of a graph. */
export interface StrongComponents {
  /** The component of each vertex. Components are numbered in reverse topological order. */
  readonly component: Int32Array;
  /** The number of vertices in each component. */
  readonly size: Int32Array;
}

/**
 * Tarjan's algorithm (1972), restricted to edges with one of `labels`. It is iterative, because recursion would
 * overflow the call stack after a few thousand vertices.
 */
export const strongComponents = (
  { vertices, first, to, label, arena }: DependencyGraph,
  labels: number,
): StrongComponents => {
  const component = arena.int32(vertices).fill(-1);
  const size = arena.int32(vertices);
  const index = arena.int32(vertices).fill(-1);
  const low = arena.int32(vertices);
  const edge = arena.int32(vertices);
  const path = arena.int32(vertices);
  const stack = arena.int32(vertices);
  let indices = 0;
  let components = 0;
  let stackSize = 0;
  for (let root = 0; root < vertices; root++) {
    if (index[root]! >= 0) continue;
    let depth = 0;
    path[0] = root;
    index[root] = indices;
    low[root] = indices;
    indices++;
    edge[root] = first[root]!;
    stack[stackSize++] = root;
    while (depth >= 0) {
      const vertex = path[depth]!;
      const end = first[vertex + 1]!;
      let at = edge[vertex]!;
      let lowest = low[vertex]!;
      let child = -1;
      for (; at < end; at++) {
        if ((label[at]! & labels) === 0) continue;
        const next = to[at]!;
        if (index[next]! < 0) {
          child = next;
          at++;
          break;
        }
        if (component[next]! < 0 && index[next]! < lowest) lowest = index[next]!;
      }
      edge[vertex] = at;
      low[vertex] = lowest;
      if (child >= 0) {
        index[child] = indices;
        low[child] = indices;
        indices++;
        edge[child] = first[child]!;
        stack[stackSize++] = child;
        path[++depth] = child;
        continue;
      }
      if (lowest === index[vertex]!) {
        let member: number;
        do {
          member = stack[--stackSize]!;
          component[member] = components;
          size[components]!++;
        } while (member !== vertex);
        components++;
      }
      depth--;
      if (depth >= 0 && lowest < low[path[depth]!]!) low[path[depth]!] = lowest;
    }
  }
  return { component, size: size.subarray(0, components) };
};
