import { counted } from "../../../model/text/numbers.ts";
import type { AnyProperty } from "../../checkers/index.ts";
import type { Exploration } from "../exploration.ts";
import type { ExploreOptions } from "../explore-options.ts";
import type { Violation } from "../properties/monitor.ts";
import { counterexampleOf } from "../results/counterexample.ts";
import { Search } from "../search/search.ts";
import type { SearchInput } from "../search/search-input.ts";
import { addInitialStates, inputOf } from "../search/search-setup.ts";
import { initialStates } from "../states/initial-states.ts";
import type { SearchStep } from "./lasso-graph.ts";
import { type LivenessFinding, type LivenessSearch, undecided, violatedBy, violatedIn } from "./liveness-finding.ts";
import { Quiescence } from "./quiescence.ts";

/** How many processes may stay down forever in a fair run. */
export const downMaxOf = ({ resolved, prepared }: Exploration): number =>
  resolved.recovers ? (prepared.setup.f ?? 0) : Number.POSITIVE_INFINITY;

/** A search that stops at the first quiescent state with a pending obligation. */
export interface QuiescenceSearch extends LivenessSearch {
  readonly quiescence: Quiescence;
  /** The first run in which the property itself has called `report.violated`. */
  readonly reported: Schedule | undefined;
  readonly hasThrown: boolean;
}

interface Schedule {
  /** An index into `origins`. */
  readonly start: number;
  readonly steps: readonly SearchStep[];
}

const isReport = (found: readonly Violation[]): boolean => found.some(({ property }) => property === 0);

/** Searches until it finds a quiescent state with a pending obligation, or runs out of states or budget. */
export const searchForQuiescence = (
  exploration: Exploration,
  options: ExploreOptions,
  property: AnyProperty,
  more: Partial<Pick<SearchInput, "edges">> = {},
): QuiescenceSearch => {
  const { local, steps, monitor, budgets, resolved, prepared } = exploration;
  const { network } = resolved;
  const quiescence = new Quiescence({ local, steps, monitor, network, budgets, downMax: downMaxOf(exploration) });
  // On a lossy network, quiescence assumes that all messages in transit are lost. With bounded delays the network may
  // not drop messages forever, so a quiescent state would prove nothing.
  const mayQuiesce = prepared.model.timing === "asynchronous" || network !== "set";
  const endsAt = mayQuiesce ? (state: Int32Array): boolean => quiescence.look(state) : null;
  let reported: Schedule | undefined;
  let hasThrown = false;
  const onViolation: SearchInput["onViolation"] = (found, parent, event, choice) => {
    if (isReport(found)) {
      const { start, steps } = search.paths.to(parent);
      reported ??= { start, steps: [...steps, [event, choice]] };
      return true;
    }
    hasThrown = true;
    // A graph with gaps decides nothing, but a quiescent state may still be found.
    return more.edges !== undefined;
  };
  const search: Search = new Search({ ...inputOf(exploration, options), ...more, onViolation, endsAt });
  const origins = initialStates(exploration);
  addInitialStates(search, exploration, origins, null);
  const start = origins.findIndex(({ violations }) => isReport(violations));
  if (start >= 0) {
    reported = { start, steps: [] };
    search.stop("violation");
  }
  search.run();
  const code = options.code ?? "unknown";
  return { exploration, search, origins, property, code, quiescence, reported, hasThrown };
};

/**
 * The counterexample that ends in a quiescent state, or in a report of the property. Null if none was found or the
 * property gets no verdict.
 */
export const finiteCounterexample = (searched: QuiescenceSearch): LivenessFinding | null => {
  const { exploration, origins, property, code, quiescence, reported } = searched;
  if (exploration.monitor.refusalOf(0) !== null) return null;
  if (reported !== undefined) {
    const label = { property: property.id, kind: "safety", code } as const;
    return violatedIn(searched, counterexampleOf(exploration, origins[reported.start]!, reported.steps, label));
  }
  const { found } = quiescence;
  return found === null ? null : violatedBy(searched, found.number, { closing: found.closing, loop: [] });
};

/** Looks only for quiescent counterexamples. `obstacle` tells the user why cycles were not searched. */
export const findQuiescentViolation = (
  exploration: Exploration,
  options: ExploreOptions,
  property: AnyProperty,
  obstacle: string,
): LivenessFinding => {
  const searched = searchForQuiescence(exploration, options, property);
  const { distinct, cut } = searched.search;
  const { monitor, local } = exploration;
  const seen = `${cut === null ? "" : "the first "}${counted(distinct, "state")}`;
  const why = monitor.refusalOf(0) ?? local.refusal;
  const none = `no run gets stuck in ${seen}. Infinite runs were not checked, because ${obstacle}`;
  return finiteCounterexample(searched) ?? undecided(searched, why ?? none);
};
