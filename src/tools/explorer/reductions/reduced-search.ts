import type { Exploration } from "../exploration.ts";
import type { ExploreOptions, ReductionEffort } from "../explore-options.ts";
import type { Violation } from "../properties/monitor.ts";
import { Search } from "../search/search.ts";
import type { SearchInput } from "../search/search-input.ts";
import { addInitialStates, budgetsOf, inputOf, resetMonitor } from "../search/search-setup.ts";
import type { InitialState } from "../states/initial-states.ts";
import { LocalClosure } from "./local-closure.ts";
import { permutePrediction } from "./permute-prediction.ts";
import { Reduction, StepRecorder } from "./reduction.ts";
import { SampledSteps } from "./sampled-steps.ts";
import { isSmallSearch } from "./small-search.ts";

const stepsMaxDefault = 15_000;
/** An analysis of this many local steps is cheap. A longer one may cost far more than the search that it shortens. */
const cheapStepsMax = 1_000;
const triedMaxDefault = 20_000;
const roundsMaxDefault = 8;
/**
 * The maximum number of times that the prediction is extended with `Confluence.lifted` steps. If more are needed, ample
 * steps are disabled.
 */
const liftsMax = 30;

const analysisExpiredText = "the analysis took too long";
const asymmetryText = "the processes are not interchangeable";
const violationText = "it could hide the shortest counterexample";

/** Receives the violations of trial searches. */
export interface EarlyViolations {
  /** Called as soon as a search finds violations. `reduction` is the reduction that this search uses, if any. */
  readonly announce: (found: readonly Violation[], reduction: Reduction | null) => void;
  /**
   * Called after a search has ended, with its first violation, provided that the violating run also exists without the
   * reduction.
   */
  readonly keep: (search: Search, violation: Parameters<SearchInput["onViolation"]>) => void;
}

/** A search together with the reduction that it uses. */
export interface ReducedSearch {
  readonly search: Search;
  readonly reduction: Reduction;
  /** Whether the search has already been run. */
  readonly isRun: boolean;
}

const effortOf = ({ reduction }: ExploreOptions): ReductionEffort => (typeof reduction === "object" ? reduction : {});

const stepsMaxOf = ({ prepared }: Exploration, options: ExploreOptions): number =>
  effortOf(options).stepsMax ?? prepared.setup.bounds?.foreseenMax ?? stepsMaxDefault;

const noItems = new Int32Array(0);

/** Why a reduction would be unsound for this search, or null. */
const obstacleOf = ({ monitor, environment }: Exploration): string | null => {
  if (monitor.inspects) return "a property inspects all processes at once";
  return environment?.isPredictable === false
    ? "there are partitions, forged messages, or traitors that replay what they receive"
    : null;
};

/** Whether the analysis has used its third of the memory limit. */
const exceedsMemoryShare = ({ local, resolved }: Exploration): boolean => local.bytes > resolved.bytesMax / 3;

/** Whether the analysis has used up its time. */
const isAnalysisExpired = ({ expired, hurries }: ExploreOptions): boolean =>
  expired?.() === true || hurries?.() === true;

/** The closure of all local steps, before it is computed. */
const closureOf = (
  exploration: Exploration,
  options: ExploreOptions,
  origins: readonly InitialState[],
): LocalClosure => {
  const { local, resolved, injector, steps } = exploration;
  const expired = (): boolean => exceedsMemoryShare(exploration) || isAnalysisExpired(options);
  const closure = new LocalClosure(steps.nodes.length, local, { budgets: budgetsOf(resolved), expired });
  for (const { locals, messages, traitors } of origins) {
    const words = injector?.injectionsIn(traitors, noItems, 0, 0).map(({ message }) => message) ?? [];
    closure.begin(locals, [...messages, ...words]);
  }
  return closure;
};

/**
 * Reduction from sampled steps. Each round runs a reduced search and adds the unpredicted steps that it took to the
 * sample, until a round takes none.
 *
 * That last round is sound although it skips steps. Suppose a full run contains an unpredicted step, and take a
 * shortest such run. All its earlier steps are predicted, so the reduction is valid for them: ample steps commute with
 * them (see `Confluence.lifted`), dead messages have no effect, and merged states behave alike. The reduced search
 * therefore has an equivalent run that ends with the unpredicted step, from the same local state or its representative.
 * But the last round took no such step.
 */
class Rounds {
  readonly #exploration: Exploration;
  readonly #options: ExploreOptions;
  readonly #origins: readonly InitialState[];
  readonly #sample: SampledSteps;
  readonly #early: EarlyViolations;
  #violation: Parameters<SearchInput["onViolation"]> | null = null;

  constructor(
    exploration: Exploration,
    options: ExploreOptions,
    origins: readonly InitialState[],
    early: EarlyViolations,
  ) {
    this.#exploration = exploration;
    this.#options = options;
    this.#origins = origins;
    this.#early = early;
    this.#sample = new SampledSteps(exploration.steps.nodes.length, exploration.local, budgetsOf(exploration.resolved));
  }

  run(make: (reduction: Reduction) => SearchInput, hasMessageFaults: boolean): ReducedSearch | string {
    const { triedMax = triedMaxDefault, roundsMax = roundsMaxDefault } = effortOf(this.#options);
    for (const { locals } of this.#origins)
      for (const [node, state] of locals.entries()) this.#sample.visit(node, state);
    for (const order of ["breadth-first", "depth-first"] as const) {
      const reduction = new StepRecorder();
      const expired = (): boolean => isAnalysisExpired(this.#options);
      const search = this.#search({ ...this.#input(null), order, statesMax: triedMax, reduction, expired }, null);
      if (search.cut === "asymmetry") return asymmetryText;
      if (this.#violation !== null) this.#early.keep(search, this.#violation);
      for (const row of reduction.taken) this.#sample.meet(row);
    }
    for (let round = 0; round < roundsMax && !this.#hasViolation; round++) {
      if (isAnalysisExpired(this.#options)) return analysisExpiredText;
      const reduction = this.#reduction(hasMessageFaults);
      if (typeof reduction === "string") return reduction;
      const hasUnpredicted = (): boolean => reduction.unpredicted.size > 0;
      // Once this round takes an unpredicted step, it will have to be repeated. It then continues only up to `cap`
      // states.
      const cap = triedMax * (1 << round);
      let distinct = 0;
      const input: SearchInput = {
        ...this.#input(reduction),
        reduction,
        progress: (...found) => {
          distinct = found[0];
          this.#options.progress?.(...found);
        },
        expired: () => this.#isExpired() || (hasUnpredicted() && (distinct > cap || isAnalysisExpired(this.#options))),
      };
      const search = this.#search(input, reduction);
      if (this.#violation !== null && !hasUnpredicted() && search.cut !== "asymmetry")
        this.#early.keep(search, this.#violation);
      // The search ran out of time. It is incomplete, so no "holds" verdict depends on it.
      if (this.#isExpired()) return { search, reduction, isRun: true };
      // A violation counts only if the round took no unpredicted step. Otherwise it may not exist in any real run.
      if (this.#hasViolation && !hasUnpredicted()) return this.#end(reduction, violationText);
      if (!hasUnpredicted()) {
        if (search.cut === "asymmetry") return this.#end(reduction, asymmetryText);
        if (this.#violation === null) return { search, reduction, isRun: true };
        resetMonitor(this.#exploration);
        const again = new Search(make(reduction));
        addInitialStates(again, this.#exploration, this.#origins, reduction);
        return { search: again, reduction, isRun: false };
      }
      this.#violation = null;
      this.#sample.absorb(reduction);
    }
    return this.#hasViolation
      ? violationText
      : `the local steps were still not all predicted after ${roundsMax} rounds`;
  }

  /** Builds a reduction from the sample, after extending the sample until no `lifted` step is missing. */
  #reduction(hasMessageFaults: boolean): Reduction | string {
    const { local, resolved, symmetry } = this.#exploration;
    for (let lifts = 0; ; lifts++) {
      const isLast = lifts === liftsMax;
      if (symmetry !== null) permutePrediction(this.#sample, local, symmetry, this.#sample);
      if ((symmetry?.refusal ?? null) !== null) return asymmetryText;
      const scope = { hasMessageFaults, isAmpleAllowed: !isLast };
      const reduction = new Reduction(this.#sample, local, resolved.network, scope, symmetry);
      if (reduction.lifted.length === 0) return reduction;
      reduction.undo();
      if (isAnalysisExpired(this.#options)) return analysisExpiredText;
      for (const [state, event] of reduction.lifted) this.#sample.add(state, event);
    }
  }

  /** Whether a violation was found that should stop the search. */
  get #hasViolation(): boolean {
    return this.#violation !== null && this.#options.goesOn !== true;
  }

  #end(reduction: Reduction, why: string): string {
    reduction.undo();
    return why;
  }

  #isExpired(): boolean {
    return this.#options.expired?.() === true;
  }

  #input(reduction: Reduction | null): SearchInput {
    return {
      ...inputOf(this.#exploration, this.#options),
      onViolation: (...violation) => {
        this.#early.announce(violation[0], reduction);
        this.#violation ??= violation;
        return this.#hasViolation;
      },
    };
  }

  #search(input: SearchInput, reduction: Reduction | null): Search {
    // Reset the properties: an earlier round with an incomplete prediction may have passed them events that no real run
    // has.
    resetMonitor(this.#exploration);
    const search = new Search(input);
    addInitialStates(search, this.#exploration, this.#origins, reduction);
    search.run();
    return search;
  }
}

/**
 * Prepares a search with partial-order reduction, or returns the reason why that is not possible. It predicts the local
 * steps by their closure if that is small enough, and otherwise by sampling.
 */
export const reducedSearch = (
  exploration: Exploration,
  options: ExploreOptions,
  origins: readonly InitialState[],
  make: (reduction: Reduction) => SearchInput,
  early: EarlyViolations,
): ReducedSearch | string => {
  const obstacle = obstacleOf(exploration);
  if (obstacle !== null) return obstacle;
  const { local, resolved, environment, symmetry } = exploration;
  const hasMessageFaults = resolved.lossesMax > 0 || resolved.duplicatesMax > 0 || environment !== null;
  const closure = closureOf(exploration, options, origins);
  const stepsMax = stepsMaxOf(exploration, options);
  // A caller who sets the effort of the analysis gets the analysis.
  const isCostly = options.reduction === true && !closure.run(Math.min(cheapStepsMax, stepsMax));
  if (isCostly && !isAnalysisExpired(options) && isSmallSearch(exploration.prepared, options))
    return "the search is shorter than the analysis";
  if (!closure.run(stepsMax)) {
    if (exceedsMemoryShare(exploration)) return "the analysis needs more than a third of the memory";
    if (isAnalysisExpired(options)) return analysisExpiredText;
    if (effortOf(options).triedMax === 0) return `the local closure has more than ${stepsMax} steps`;
    return new Rounds(exploration, options, origins, early).run(make, hasMessageFaults);
  }
  if (symmetry !== null) permutePrediction(closure, local, symmetry, null);
  if ((symmetry?.refusal ?? null) !== null) return asymmetryText;
  const reduction = new Reduction(
    closure,
    local,
    resolved.network,
    { hasMessageFaults, isAmpleAllowed: true },
    symmetry,
  );
  const search = new Search(make(reduction));
  addInitialStates(search, exploration, origins, reduction);
  return { search, reduction, isRun: false };
};
