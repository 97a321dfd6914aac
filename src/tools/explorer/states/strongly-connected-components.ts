/**
 * Tarjan's algorithm: returns the strongly connected component of each of `count` vertices. Components are numbered in
 * reverse topological order. It uses an explicit stack, because a state graph is deeper than the call stack allows.
 *
 * Source: Tarjan 1972, Depth-first search and linear graph algorithms, 4.
 *
 * @param firstOf The edges of vertex `v` are `firstOf[v]` up to, but excluding, `firstOf[v + 1]`.
 * @param targets The target vertex of each edge, or -1 for a removed edge.
 */
export const componentsOf = (count: number, firstOf: Int32Array, targets: Int32Array): Int32Array => {
  const component = new Int32Array(count).fill(-1);
  // Tarjan's discovery index (from 1) and low-link of each vertex.
  const order = new Int32Array(count);
  const low = new Int32Array(count);
  const nextEdge = new Int32Array(count);
  const path: number[] = [];
  const stack: number[] = [];
  let discovered = 0;
  let components = 0;
  const enter = (vertex: number): void => {
    discovered++;
    order[vertex] = discovered;
    low[vertex] = discovered;
    nextEdge[vertex] = firstOf[vertex]!;
    path.push(vertex);
    stack.push(vertex);
  };
  const leave = (vertex: number): void => {
    path.pop();
    const above = path.at(-1);
    if (above !== undefined && low[vertex]! < low[above]!) low[above] = low[vertex]!;
    if (low[vertex] !== order[vertex]) return;
    let member: number;
    do {
      member = stack.pop()!;
      component[member] = components;
    } while (member !== vertex);
    components++;
  };
  for (let root = 0; root < count; root++) {
    if (order[root] !== 0) continue;
    enter(root);
    while (path.length > 0) {
      const vertex = path.at(-1)!;
      const edge = nextEdge[vertex]!;
      if (edge === firstOf[vertex + 1]!) leave(vertex);
      else {
        nextEdge[vertex] = edge + 1;
        const target = targets[edge]!;
        if (target < 0) continue;
        if (order[target] === 0) enter(target);
        else if (component[target] === -1 && order[target]! < low[vertex]!) low[vertex] = order[target]!;
      }
    }
  }
  return component;
};
