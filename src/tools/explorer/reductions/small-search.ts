import type { Prepared } from "../../simulator/index.ts";
import { createExploration } from "../exploration.ts";
import type { ExploreOptions } from "../explore-options.ts";
import { Findings } from "../results/findings.ts";
import { Search } from "../search/search.ts";
import { addInitialStates, inputOf } from "../search/search-setup.ts";
import { isLimit } from "../search/search-status.ts";
import { initialStates } from "../states/initial-states.ts";

const smallStatesMax = 5_000;

/**
 * Whether the search ends within a few states without partial-order reduction. This trial has its own tables, so it
 * doesn't change the numbering of states and messages, on which the choice of ample steps depends.
 */
export const isSmallSearch = (prepared: Prepared, options: ExploreOptions): boolean => {
  const trial = createExploration(prepared, options, { syncsEagerly: true });
  const findings = new Findings(trial, options);
  const origins = initialStates(trial);
  const search = new Search({
    ...inputOf(trial, options),
    statesMax: Math.min(smallStatesMax, trial.resolved.statesMax),
    onViolation: (found) => found.map(({ property }) => findings.stopsAt(property)).includes(true),
  });
  addInitialStates(search, trial, origins, null);
  search.run();
  // A search that refutes eager sync ends at once, and is repeated without it.
  return !isLimit(search.cut) || trial.steps.eager.isRefuted;
};
