import type { Verdict } from "../checkers/index.ts";
import type { Prepared } from "../simulator/index.ts";
import { expectedIn } from "../simulator/occurrences/expected.ts";
import { sumOf } from "../simulator/occurrences/occurrences.ts";
import { createExploration, type Exploration } from "./exploration.ts";
import type { ExploreOptions } from "./explore-options.ts";
import { decideLiveness, fairnessText } from "./liveness/liveness.ts";
import type { InternalLivenessFinding } from "./liveness/liveness-finding.ts";
import { type EarlyViolations, reducedSearch } from "./reductions/reduced-search.ts";
import type { Reduction } from "./reductions/reduction.ts";
import { counterexampleOf, type ExploredRun } from "./results/counterexample.ts";
import { boundsOf } from "./results/describe-bounds.ts";
import type { ExploreResult } from "./results/explore-result.ts";
import { type Finding, Findings } from "./results/findings.ts";
import { narrowingsOf } from "./results/narrowings.ts";
import { verdictsOf } from "./results/verdicts.ts";
import { Search } from "./search/search.ts";
import type { SearchInput } from "./search/search-input.ts";
import { addInitialStates, inputOf, resetMonitor } from "./search/search-setup.ts";
import { type Cut, isLimit } from "./search/search-status.ts";
import { type InitialState, initialStates } from "./states/initial-states.ts";

/** Replays the path to a violation. */
const runTo = (
  {
    exploration,
    origins,
    search,
    code = "unknown",
  }: {
    readonly exploration: Exploration;
    readonly origins: readonly InitialState[];
    readonly search: Search;
    readonly code: string | undefined;
  },
  property: string,
  { parent, event, choice }: Omit<Finding, "clause">,
): ExploredRun => {
  const { start, steps } = search.paths.to(parent);
  const kind = exploration.prepared.setup.properties.find(({ id }) => id === property)?.kind ?? "safety";
  return counterexampleOf(exploration, origins[start]!, [...steps, [event, choice]], { property, kind, code });
};

/** Records the violations of the initial states. Returns true if they end the search. */
const stopsAtStart = (
  exploration: Exploration,
  origins: readonly InitialState[],
  findings: Findings,
  code = "unknown",
): boolean => {
  let stops = false;
  for (const origin of origins)
    for (const violation of origin.violations) {
      const [property] = findings.idsOf([violation]);
      if (property === undefined || findings.early.has(property)) continue;
      findings.announce([violation], null);
      findings.early.set(property, counterexampleOf(exploration, origin, [], { property, kind: "safety", code }));
      stops = findings.stopsAt(violation.property) || stops;
    }
  return stops;
};

const wantsReduction = ({ reduction = false }: ExploreOptions): boolean => reduction !== false;

interface FinishedSearch {
  readonly search: Search;
  readonly origins: readonly InitialState[];
  /** The reduction that was used, or the reason why there is none. */
  readonly reduction: Reduction | string;
}

const searchOf = (exploration: Exploration, options: ExploreOptions, findings: Findings): FinishedSearch => {
  const origins = initialStates(exploration);
  const make = (reduction: Reduction | null): SearchInput => ({
    ...inputOf(exploration, options),
    reduction,
    onViolation: (found, parent, event, choice) => {
      findings.announce(found, reduction);
      return found
        .map(({ property, clause }) => findings.add(property, { clause, parent, event, choice }))
        .includes(true);
    },
  });
  const keep: EarlyViolations["keep"] = (search, [found, parent, event, choice]) => {
    for (const id of findings.idsOf(found))
      if (!findings.early.has(id))
        findings.early.set(
          id,
          runTo({ exploration, origins, search, code: options.code }, id, { parent, event, choice }),
        );
  };
  const isOver = stopsAtStart(exploration, origins, findings, options.code);
  const early: EarlyViolations = { keep, announce: (...found) => findings.announce(...found) };
  const whyUnreduced = isOver ? "an initial state has a violation" : "not requested";
  const reduced =
    wantsReduction(options) && !isOver ? reducedSearch(exploration, options, origins, make, early) : whyUnreduced;
  if (typeof reduced !== "string") {
    if (!reduced.isRun) reduced.search.run();
    return { search: reduced.search, origins, reduction: reduced.reduction };
  }
  if (wantsReduction(options)) resetMonitor(exploration);
  const search = new Search(make(null));
  addInitialStates(search, exploration, origins, null);
  if (isOver) search.stop("violation");
  search.run();
  return { search, origins, reduction: reduced };
};

/** The fraction of the time that the safety search gets if liveness is checked too. */
const safetyTimeShare = 0.75;

/** Options that expire once `part` of the time has passed. Unchanged if the caller gave no `isPast`. */
const until = (part: number, options: ExploreOptions): ExploreOptions => {
  const { expired, isPast } = options;
  return isPast === undefined ? options : { ...options, expired: () => expired?.() === true || isPast(part) };
};

const forSafety = ({ setup }: Prepared, options: ExploreOptions): ExploreOptions => {
  const isShared = options.liveness === true && setup.properties.some(({ kind }) => kind === "liveness");
  return isShared ? until(safetyTimeShare, options) : options;
};

/**
 * Model-checks a scenario: tries every order of events, every random draw and every fault within the bounds, on the
 * protocol's own code. Each state is visited once, and each local step is computed once and cached.
 *
 * Safety verdicts hold within the bounds that the result lists. Liveness is unknown unless `liveness` is set.
 *
 * @throws UsageError if the scenario relies on time: a synchronous model, or faults at fixed times.
 */
export const explore = (prepared: Prepared, options: ExploreOptions = {}): ExploreResult => {
  const exploration = createExploration(prepared, options, { syncsEagerly: true });
  const findings = new Findings(exploration, options);
  const { search, origins, reduction } = searchOf(exploration, forSafety(prepared, options), findings);
  if (exploration.steps.eager.isRefuted) return explore(prepared, { ...options, sync: exploration.resolved.sync });
  const isUncut = search.cut === null || search.cut === "asymmetry";
  if (typeof reduction !== "string" && reduction.unpredicted.size > 0 && isUncut)
    return { ...explore(prepared, { ...options, reduction: false }), irreducible: "a step was not predicted" };
  if (search.cut === "asymmetry")
    return { ...explore(prepared, { ...options, symmetry: false }), asymmetry: exploration.symmetry!.refusal! };
  const counterexamples = new Map<string, ExploredRun>();
  for (const [property, firstViolations] of findings.firstViolations)
    counterexamples.set(
      property,
      runTo({ exploration, origins, search, code: options.code }, property, firstViolations),
    );
  for (const [property, run] of findings.early) if (!counterexamples.has(property)) counterexamples.set(property, run);
  const verdicts = verdictsOf(exploration, search, counterexamples);
  const livenessCut = options.liveness === true ? livenessOf(prepared, options, verdicts, counterexamples) : null;
  const limit = [search.cut, livenessCut].find(isLimit);
  const bounds = [...boundsOf(prepared, exploration.resolved), ...(options.liveness === true ? [fairnessText] : [])];
  if (exploration.workloads.leftOut !== undefined) bounds.push(`not every workload: ${exploration.workloads.leftOut}`);
  const complete = search.cut === null;
  return {
    scenario: prepared.scenario.id,
    model: prepared.model,
    parameters: prepared.parameters,
    generated: search.generated,
    distinct: search.distinct,
    ...(exploration.symmetry === null
      ? {}
      : { standsFor: { distinct: search.standsFor, generated: search.standsForSteps } }),
    depth: search.depth,
    complete,
    cut: search.cut,
    open: search.open,
    ...(search.cut === null || search.lastLevel === null ? {} : { lastLevel: search.lastLevel }),
    verdicts,
    counterexamples,
    bounds,
    ...(exploration.obstacle === null ? {} : { asymmetry: exploration.obstacle }),
    ...(typeof reduction === "string" ? {} : { reduction: reduction.report }),
    ...(typeof reduction === "string" && wantsReduction(options) ? { irreducible: reduction } : {}),
    noOps: search.noOps,
    calls: exploration.local.calls,
    localSteps: exploration.local.size,
    bytes: search.bytes,
    ...(limit !== undefined && { unfinished: { limit, narrowings: narrowingsOf(exploration) } }),
    ...(complete && { occurrences: sumOf([[...expectedIn(prepared.setup)], exploration.monitor.witness.occurrences]) }),
  };
};

/** Runs one search per liveness property, and updates `verdicts` and `counterexamples` in place. Returns why one of them is incomplete, or null. */
const livenessOf = (
  prepared: Prepared,
  options: ExploreOptions,
  verdicts: Verdict[],
  counterexamples: Map<string, ExploredRun>,
): Cut | null => {
  const { properties } = prepared.setup;
  const share = (1 - safetyTimeShare) / properties.filter(({ kind }) => kind === "liveness").length;
  let part = safetyTimeShare;
  let firstCut: Cut | null = null;
  for (const [at, property] of properties.entries()) {
    if (property.kind !== "liveness") continue;
    part += share;
    const { verdict, run, cut }: InternalLivenessFinding = decideLiveness(prepared, until(part, options), property);
    verdicts[at] = verdict;
    firstCut ??= cut ?? null;
    if (run !== undefined) counterexamples.set(property.id, run);
  }
  return firstCut;
};
