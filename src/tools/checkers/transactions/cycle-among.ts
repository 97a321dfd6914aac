import { listAt } from "../list-at.ts";

/** Finds a cycle in a list of edges, as its edges in order. Vertices are compared by identity. */
export const cycleAmong = <Edge extends { readonly from: unknown; readonly to: unknown }>(
  edges: readonly Edge[],
): readonly Edge[] | undefined => {
  const untried = new Map<unknown, Edge[]>();
  for (const edge of edges) listAt(untried, edge.from).push(edge);
  for (const start of untried.keys()) {
    // A depth-first search. Once the search has backtracked from a vertex, that vertex has no untried edges, so it is
    // not explored again.
    const path: Edge[] = [];
    const depths = new Map<unknown, number>([[start, 0]]);
    while (depths.size > 0) {
      const vertex = path.at(-1)?.to ?? start;
      const edge = untried.get(vertex)?.pop();
      if (edge === undefined) {
        depths.delete(vertex);
        path.pop();
      } else if (depths.has(edge.to)) return [...path.slice(depths.get(edge.to)), edge];
      else depths.set(edge.to, path.push(edge));
    }
  }
  return undefined;
};
