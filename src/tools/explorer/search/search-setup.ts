import type { Exploration } from "../exploration.ts";
import type { ExploreOptions } from "../explore-options.ts";
import type { Budgets } from "../faults/budgets.ts";
import type { Reduction } from "../reductions/reduction.ts";
import type { ResolvedOptions } from "../resolve-options.ts";
import { type InitialState, initialStates } from "../states/initial-states.ts";
import type { NodeImage } from "../states/node-image.ts";
import type { Search } from "./search.ts";
import type { SearchInput } from "./search-input.ts";

/** The fault budgets at the start of a run. */
export const budgetsOf = (resolved: ResolvedOptions): Budgets => ({
  crashes: resolved.crashesMax,
  losses: resolved.lossesMax,
  duplicates: resolved.duplicatesMax,
  timeouts: resolved.timeoutsMax,
  partitions: resolved.partitionsMax,
  lies: resolved.liesMax,
  forgeries: resolved.forgeriesMax,
});

/** The default input of a search: no reduction, no hooks, and violations are ignored. */
export const inputOf = (exploration: Exploration, options: ExploreOptions): SearchInput => {
  const { resolved, atoms, local, monitor, budgets, symmetry, environment, prepared } = exploration;
  const images = new Map<number, NodeImage>();
  const imageOf = (state: number): NodeImage => {
    const image = images.get(state) ?? local.imageOf(state);
    images.set(state, image);
    return image;
  };
  return {
    nodes: prepared.setup.processes.length,
    atoms,
    local,
    monitor,
    budgets,
    network: resolved.network,
    order: resolved.order,
    prunesNoOps: resolved.prunesNoOps,
    depthMax: resolved.depthMax,
    statesMax: resolved.statesMax,
    bytesMax: resolved.bytesMax,
    // A search with a refuted reduction will be repeated, so it need not go on.
    expired: () => exploration.steps.eager.isRefuted || options.expired?.() === true,
    progress: options.progress,
    symmetry,
    reduction: null,
    loses: resolved.lossesMax > 0,
    duplicates: resolved.duplicatesMax > 0,
    environment,
    onNew: null,
    endsAt: null,
    edges: null,
    inspect: (locals) => exploration.inspect(locals.map(imageOf)),
    onViolation: () => false,
  };
};

/**
 * Discards what the properties saw in trial searches. It then passes the boot events to the properties again, because
 * later searches start after the boots.
 */
export const resetMonitor = (exploration: Exploration): void => {
  exploration.monitor.forget();
  exploration.symmetry?.resetMonitorRows();
  initialStates(exploration);
};

/** Adds the initial states to a search. */
export const addInitialStates = (
  search: Search,
  { resolved, budgets }: Exploration,
  origins: readonly InitialState[],
  reduction: Reduction | null,
): void => {
  for (const { locals, monitor, messages, traitors } of origins) {
    const representative = reduction === null ? locals : locals.map((state) => reduction.of(state));
    search.addInitial(representative, monitor, budgets.of(budgetsOf(resolved), traitors), messages);
  }
};
