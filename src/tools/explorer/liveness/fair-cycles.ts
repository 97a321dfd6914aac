import { componentsOf } from "../states/strongly-connected-components.ts";

/** A graph with edges labelled by actions, and fairness constraints on them, in compressed sparse row form. */
export interface FairGraph {
  readonly vertices: number;
  /** The edges of vertex `v` are `firstOf[v]` up to, but excluding, `firstOf[v + 1]`. */
  readonly firstOf: Int32Array;
  readonly targets: Int32Array;
  /** The action of each edge. */
  readonly actions: Int32Array;
  /** By vertex, the enabled actions that are subject to weak fairness, without duplicates. */
  readonly enabledFirst: Int32Array;
  readonly enabled: Int32Array;
  /**
   * Whether an action is masked at a vertex: it is disabled only because its process must handle something else first.
   * For weak fairness, a masked action counts as enabled.
   */
  readonly masks: ((vertex: number, action: number) => boolean) | null;
  /**
   * For fair loss: by edge, the actions that the edge *causes*, which are the deliveries of the messages that it sends.
   * An action that is caused infinitely often must be taken infinitely often.
   */
  readonly causedFirst: Int32Array;
  readonly caused: Int32Array;
  /** True for an action that a run may take infinitely often only if the run also causes it infinitely often. */
  readonly needsCause: (action: number) => boolean;
}

/** A strongly connected subgraph in which a fair run can stay forever. */
export interface FairComponent {
  /** In ascending order. */
  readonly vertices: readonly number[];
  /** Whether an outgoing edge of one of its vertices belongs to the subgraph. */
  readonly has: (vertex: number, edge: number) => boolean;
}

/**
 * For a run that takes every edge of a component infinitely often: the actions that it takes, those that it causes, and
 * those that are enabled along the way.
 */
class ComponentActions {
  readonly taken = new Set<number>();
  readonly caused = new Set<number>();
  /** By action, the number of vertices at which it is enabled. */
  readonly #enabledAt = new Map<number, number>();

  constructor(graph: FairGraph, { vertices, has }: FairComponent) {
    for (const vertex of vertices) {
      for (let at = graph.enabledFirst[vertex]!; at < graph.enabledFirst[vertex + 1]!; at++) {
        const action = graph.enabled[at]!;
        this.#enabledAt.set(action, (this.#enabledAt.get(action) ?? 0) + 1);
      }
      for (let edge = graph.firstOf[vertex]!; edge < graph.firstOf[vertex + 1]!; edge++) {
        if (!has(vertex, edge)) continue;
        this.taken.add(graph.actions[edge]!);
        for (let at = graph.causedFirst[edge]!; at < graph.causedFirst[edge + 1]!; at++)
          this.caused.add(graph.caused[at]!);
      }
    }
  }

  /** An action that is enabled or masked at every vertex but never taken, or null. */
  starvedIn({ masks }: FairGraph, vertices: readonly number[]): number | null {
    for (const [action, count] of this.#enabledAt) {
      if (this.taken.has(action)) continue;
      if (count === vertices.length) return action;
      if (masks === null) continue;
      const hidden = vertices.reduce((sum, vertex) => sum + (masks(vertex, action) ? 1 : 0), 0);
      if (count + hidden === vertices.length) return action;
    }
    return null;
  }
}

const groupsOf = (component: Int32Array, keeps: Uint8Array): readonly (readonly number[])[] => {
  const groups: number[][] = [];
  for (let vertex = 0; vertex < component.length; vertex++) {
    if (keeps[vertex] === 0) continue;
    const group = groups[component[vertex]!];
    if (group === undefined) groups[component[vertex]!] = [vertex];
    else group.push(vertex);
  }
  return groups.filter((group) => group !== undefined);
};

/**
 * Finds the subgraphs in which a fair run can stay forever, among the vertices marked in `keeps`. A run may stutter, so
 * a single vertex with no enabled action qualifies.
 *
 * A run that stays in a strongly connected component can take all its edges infinitely often. Weak fairness therefore
 * fails only if an action is enabled at every vertex and labels no edge; then every vertex is removed, except those at
 * which the action is masked. Fair loss removes edges: those whose action is never caused, and those that cause an
 * action that is never taken. The components are recomputed until nothing more is removed.
 *
 * Source: Lichtenstein, Pnueli 1985; Emerson, Lei 1987 (fair components); Tarjan 1972.
 *
 * @param isExpired Called before each pass. If it returns true, the result is empty even if fair components exist.
 */
export const fairComponents = (
  graph: FairGraph,
  keeps: Uint8Array,
  isExpired: () => boolean = () => false,
): readonly FairComponent[] => {
  const alive = new Uint8Array(graph.targets.length).fill(1);
  const kept = keeps.slice();
  for (;;) {
    if (isExpired()) return [];
    const targets = graph.targets.map((target, edge) => (alive[edge] === 1 && kept[target] === 1 ? target : -1));
    const component = componentsOf(graph.vertices, graph.firstOf, targets);
    const has = (vertex: number, edge: number): boolean =>
      targets[edge]! >= 0 && component[targets[edge]!] === component[vertex];
    const found = groupsOf(component, kept).map((vertices): FairComponent => ({ vertices, has }));
    let changed = false;
    for (const each of found) changed = prune(graph, each, alive, kept) || changed;
    if (!changed) return found;
  }
};

/** Removes the vertices and edges that no fair run can use infinitely often. Returns true if it removed any. */
const prune = (graph: FairGraph, component: FairComponent, alive: Uint8Array, kept: Uint8Array): boolean => {
  const { vertices, has } = component;
  const actions = new ComponentActions(graph, component);
  const starved = actions.starvedIn(graph, vertices);
  if (starved !== null) {
    // A run that keeps visiting a vertex where this action is enabled would starve the action, so remove those
    // vertices. Only the vertices where the action is masked remain.
    for (const vertex of vertices) if (graph.masks?.(vertex, starved) !== true) kept[vertex] = 0;
    return true;
  }
  let changed = false;
  for (const vertex of vertices)
    for (let edge = graph.firstOf[vertex]!; edge < graph.firstOf[vertex + 1]!; edge++) {
      if (alive[edge] === 0 || !has(vertex, edge) || !breaksFairLoss(graph, actions, edge)) continue;
      alive[edge] = 0;
      changed = true;
    }
  return changed;
};

/** Whether an edge takes an action that is never caused, or causes one that is never taken. */
const breaksFairLoss = (graph: FairGraph, { taken, caused }: ComponentActions, edge: number): boolean => {
  const action = graph.actions[edge]!;
  if (graph.needsCause(action) && !caused.has(action)) return true;
  for (let at = graph.causedFirst[edge]!; at < graph.causedFirst[edge + 1]!; at++)
    if (!taken.has(graph.caused[at]!)) return true;
  return false;
};
