import type { FairComponent, FairGraph } from "./fair-cycles.ts";

/** A walk through the graph: edges, each with its source vertex. */
export type Tour = readonly { readonly vertex: number; readonly edge: number }[];

/** The maximum number of path segments in one cycle. */
const detoursMax = 10_000;

/** Builds a fair cycle greedily: it keeps extending the walk to the nearest edge that meets an unmet constraint. */
class CycleBuilder {
  readonly steps: { readonly vertex: number; readonly edge: number }[] = [];
  readonly #graph: FairGraph;
  readonly #component: FairComponent;
  readonly #seen = new Set<number>();
  readonly #taken = new Set<number>();
  readonly #caused = new Set<number>();

  constructor(graph: FairGraph, component: FairComponent, start: number) {
    this.#graph = graph;
    this.#component = component;
    this.#seen.add(start);
  }

  /** A predicate for the edges that meet the first unmet fairness constraint of the walk, or null if all are met. */
  open(): ((vertex: number, edge: number) => boolean) | null {
    const { actions, enabled, enabledFirst, needsCause } = this.#graph;
    const starved = (action: number): boolean =>
      !this.#taken.has(action) && [...this.#seen].every((vertex) => this.#isEnabledAt(vertex, action));
    const candidates = [...this.#seen].flatMap((vertex) => [
      ...enabled.subarray(enabledFirst[vertex]!, enabledFirst[vertex + 1]!),
    ]);
    const action = candidates.find(starved);
    if (action !== undefined)
      return (_vertex, edge) => actions[edge] === action || !this.#isEnabledAt(this.#graph.targets[edge]!, action);
    const uncaused = [...this.#taken].find((each) => needsCause(each) && !this.#caused.has(each));
    if (uncaused !== undefined) return (_vertex, edge) => this.#causes(edge, uncaused);
    const untaken = [...this.#caused].find((each) => !this.#taken.has(each));
    return untaken === undefined ? null : (_vertex, edge) => actions[edge] === untaken;
  }

  /** Extends the walk by a shortest path whose last edge satisfies `isWanted`. Returns false if there is none. */
  go(from: number, isWanted: (vertex: number, edge: number) => boolean): boolean {
    const { firstOf, targets } = this.#graph;
    const came = new Map<number, { readonly vertex: number; readonly edge: number } | null>([[from, null]]);
    const queue = [from];
    for (const vertex of queue)
      for (let edge = firstOf[vertex]!; edge < firstOf[vertex + 1]!; edge++) {
        if (!this.#component.has(vertex, edge)) continue;
        if (isWanted(vertex, edge)) {
          this.#walk({ vertex, edge }, came);
          return true;
        }
        const target = targets[edge]!;
        if (came.has(target)) continue;
        came.set(target, { vertex, edge });
        queue.push(target);
      }
    return false;
  }

  #walk(
    last: { readonly vertex: number; readonly edge: number },
    came: ReadonlyMap<number, { readonly vertex: number; readonly edge: number } | null>,
  ): void {
    const way = [last];
    for (let step = came.get(last.vertex); step !== null && step !== undefined; step = came.get(step.vertex))
      way.push(step);
    for (const step of way.reverse()) this.#take(step);
  }

  #take(step: { readonly vertex: number; readonly edge: number }): void {
    const { targets, actions, caused, causedFirst } = this.#graph;
    this.steps.push(step);
    this.#seen.add(targets[step.edge]!);
    this.#taken.add(actions[step.edge]!);
    for (let at = causedFirst[step.edge]!; at < causedFirst[step.edge + 1]!; at++) this.#caused.add(caused[at]!);
  }

  #isEnabledAt(vertex: number, action: number): boolean {
    const { enabled, enabledFirst, masks } = this.#graph;
    if (masks?.(vertex, action) === true) return true;
    return enabled.subarray(enabledFirst[vertex]!, enabledFirst[vertex + 1]!).includes(action);
  }

  #causes(edge: number, action: number): boolean {
    const { caused, causedFirst } = this.#graph;
    return caused.subarray(causedFirst[edge]!, causedFirst[edge + 1]!).includes(action);
  }
}

/**
 * A fair cycle through the vertex `start` of a fair component. It is empty if the run may stutter at `start`. Returns
 * null if the cycle needs more than `detoursMax` segments or the time runs out.
 */
export const fairTour = (
  graph: FairGraph,
  component: FairComponent,
  start: number,
  isExpired: () => boolean = () => false,
): Tour | null => {
  const builder = new CycleBuilder(graph, component, start);
  const here = (): number => {
    const last = builder.steps.at(-1);
    return last === undefined ? start : graph.targets[last.edge]!;
  };
  for (let detours = 0; detours < detoursMax && !isExpired(); detours++) {
    const wanted = builder.open();
    if (wanted === null && here() === start) return builder.steps;
    const isHome = (_vertex: number, edge: number): boolean => graph.targets[edge] === start;
    if (!builder.go(here(), wanted ?? isHome)) return null;
  }
  return null;
};
